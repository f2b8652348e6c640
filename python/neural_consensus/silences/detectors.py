# SPDX-License-Identifier: MIT
"""How quick detectors can be on a recording, at so many wrong suspicions an hour."""

import subprocess
import sys
import tempfile

import numpy as np
import pandas as pd

from neural_consensus.programs import program

# The setting of each that trades speed against mistakes, with its lowest and highest value.
SETTINGS = {
    "fixed-timeout": ("timeout", 0.1, 20.0),
    "chen-nfd-e": ("alpha", 0.01, 20.0),
    "phi-gaussian": ("threshold", 0.3, 300.0),
    "cassandra": ("threshold", 0.4, 40.0),
}
STEPS = 40


def times_to_notice(recording: str, rates: tuple[int, ...]) -> dict[str, list[float]]:
    """For each detector the mean time from a crash to its suspicion, in seconds, with the quickest setting
    that is wrong at most so often an hour; nan where there is none."""
    command = [program("replay-detectors"), "--quiet", f"--recording={recording}"]
    for detector, (setting, low, high) in SETTINGS.items():
        values = "/".join(f"{value:.4g}" for value in np.geomspace(low, high, STEPS))
        command.append(f"--detector={detector}:{setting}={values}")
    with tempfile.TemporaryDirectory() as folder:
        if subprocess.run([*command, f"--qos={folder}/qos.csv"]).returncode:
            sys.exit(2)
        rows = pd.read_csv(f"{folder}/qos.csv")
    rows["crash_s"] = rows.t_d_mean_s * rows.heartbeats
    found: dict[str, list[float]] = {}
    for detector in SETTINGS:
        own = rows[rows.detector == detector].groupby("parameters")
        sums = own[["mistakes", "hours", "crash_s", "heartbeats"]].sum()
        rate = sums.mistakes / sums.hours
        time = sums.crash_s / sums.heartbeats
        found[detector] = [float(time[rate <= allowed].min()) for allowed in rates]
    return found
