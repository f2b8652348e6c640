# SPDX-License-Identifier: MIT
"""Compares how a recorded and a simulated network fall silent."""

import subprocess
import sys
import tempfile
from pathlib import Path

import numpy as np
import pandas as pd

from neural_consensus.importers.output import replacing_result, set_aside, spare
from neural_consensus.messages import refusing, stop
from neural_consensus.programs import program
from neural_consensus.recording import PAIR, RADIOS, pairs_of, read_recording
from neural_consensus.silences.detectors import times_to_notice
from neural_consensus.silences.measures import RATES, silences_of_pair, table_of, together
from neural_consensus.silences.picture import draw
from neural_consensus.usage.compare_silences import parser


def names_of(files: list[str]) -> list[str]:
    """Recordings of several days may have one name in several folders."""
    short = [Path(file).name for file in files]
    return [f"recorded {name}" for name in (short if len(set(short)) == len(files) else files)]


def simulate(topology: str, hours: float, period: float, seed: int, folder: str) -> pd.DataFrame:
    """Records the answers to heartbeats that a host with a radio sends to one on wires, where the network has
    radios."""
    radios = ["--radios=1"] if topology.startswith(("lte", "starlink", RADIOS)) else []
    command = [
        program("consensus-scenario"),
        "--stack=auto",
        f"--topology={topology}",
        f"--duration={hours * 3600:.0f}s",
        f"--ns3::HeartbeatMonitor::Interval={period:.6f}s",
        f"--RngRun={seed}",
        f"--out={folder}",
        *"--nodes=2 --clients=0 --round-trip-trace".split(),
        *radios,
    ]
    if subprocess.run(command, stdout=subprocess.DEVNULL).returncode:
        sys.exit(2)
    return read_recording(f"{folder}/round-trips.csv").query("observer == 1")


def read(file: str) -> pd.DataFrame:
    with refusing(file):
        return read_recording(file)


def main() -> None:
    usage = parser()
    options = usage.parse_args()
    if bool(options.file) == bool(options.recording):
        usage.error("expected one recording")
    options.file = options.file or options.recording
    if options.other == options.file:
        stop(f"{options.file} twice, expected another recording")
    if options.out:
        spare([options.file, options.other or options.topology.removeprefix(RADIOS)],
              f"{options.out}/silences.csv")
    with tempfile.TemporaryDirectory() as folder:
        recording = read(options.file)
        recorded = list(pairs_of(recording).values())
        hours = sum(float(np.ptp(pair.sent_s)) for pair in recorded) / 3600
        period = float(np.median(np.diff(recorded[0].sent_s)))
        if options.other:
            names = names_of([options.file, options.other])
            other = read(options.other)
        else:
            names = [*names_of([options.file]), f"simulated {options.topology}"]
            other = simulate(options.topology, hours, period, options.seed, folder)
        table, named = {}, {}
        for name, rows in zip(names, (recording, other)):
            pairs, file = list(pairs_of(rows).values()), f"{folder}/replayed.csv"
            rows.drop(columns=[] if rows.target.any() else PAIR).to_csv(file, index=False)  # no servers 0
            silences = together([silences_of_pair(pair) for pair in pairs])
            table[name] = table_of(silences)
            for detector, times in times_to_notice(file, RATES).items():
                table[name] |= {f"{detector} at {rate} an hour, s": time for rate, time in zip(RATES, times)}
            named[name] = (silences, pairs[0])
        frame = pd.DataFrame(table)
        frame["ratio"] = frame.iloc[:, 1] / frame.iloc[:, 0]
        print(f"{hours:.1f} hours, a heartbeat each {period:.3f} s\n")
        print(frame.to_string(float_format=lambda value: f"{value:.3g}"))
        if options.out:
            Path(options.out).mkdir(parents=True, exist_ok=True)
            set_aside(Path(options.out, "silences.png"))
            with replacing_result(Path(options.out, "silences.csv")) as path:
                frame.to_csv(path, index_label="measure", float_format="%.4g")
            draw(named, f"{options.out}/silences.png")


if __name__ == "__main__":
    main()
