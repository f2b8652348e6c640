#!/usr/bin/python3
# SPDX-License-Identifier: MIT
"""Compares how a recorded and a simulated network fall silent."""

import argparse
import subprocess
import sys
import tempfile
from pathlib import Path

import numpy as np
import pandas as pd

sys.path.append(str(Path(__file__).parents[1]))  # for the style of pictures
from importers.program import stop  # noqa: E402
from silences.detectors import PROGRAMS, times_to_notice  # noqa: E402
from silences.measures import RATES, read_pairs, silences_of_pair, table_of, together  # noqa: E402
from silences.picture import draw  # noqa: E402

DESCRIPTION = """\
Reads a recording of heartbeats, or of their round trips, and simulates heartbeats between two hosts in
a network of the project for as long. Prints for both how long their silences are, what comes before and
after them, and how soon detectors notice a crash at so many wrong suspicions an hour."""

EXAMPLES = """\
examples:
  compare-silences.py drive.csv.gz --topology=lte-driving --out=results/silences
  compare-silences.py monday.csv --with=tuesday.csv

FILE is a heartbeats.csv, another table or a log of ping that scripts/import-recording.py reads without
options, also gzipped."""


def as_heartbeats(file: str, path: str) -> str:
    """Writes a recording of any form as a heartbeats.csv, and returns its path."""
    script = Path(__file__).with_name("import-recording.py")
    if subprocess.run([sys.executable, str(script), f"--out={path}", "--", file]).returncode:
        sys.exit(2)
    return path


def names_of(files: list[str]) -> list[str]:
    """Recordings of several days may have one name in several folders."""
    short = [Path(file).name for file in files]
    return [f"recorded {name}" for name in (short if len(set(short)) == len(files) else files)]


def simulate(topology: str, hours: float, period: float, seed: int, folder: str) -> str:
    """Records the answers to heartbeats that a host with a radio sends to one on wires, where the network has
    radios."""
    radios = ["--radios=1"] if topology.startswith(("lte", "starlink")) else []
    command = [
        str(PROGRAMS / "consensus-scenario"),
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
    rows = pd.read_csv(f"{folder}/round-trips.csv")
    recording = f"{folder}/one-way.csv"
    rows[rows.observer == 1].to_csv(recording, index=False)
    return recording


def main() -> None:
    parser = argparse.ArgumentParser(
        description=DESCRIPTION, epilog=EXAMPLES, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("file", metavar="FILE", help="recording of a real network")
    add = parser.add_argument
    add("--topology", default="lte-driving", help="network to simulate (default: %(default)s)")
    add("--with", dest="other", metavar="FILE", help="another recording, instead of a simulation")
    parser.add_argument("--seed", type=int, default=1, help="of the simulation (default: 1)")
    parser.add_argument("--out", metavar="DIR", help="folder for the table as silences.csv, and silences.png")
    options = parser.parse_args()
    if not (PROGRAMS / "consensus-scenario").exists():
        stop(f"no {PROGRAMS}/consensus-scenario, see scripts/build.sh")
    if options.other == options.file:
        stop(f"{options.file} twice, expected another recording")
    with tempfile.TemporaryDirectory() as folder:
        recording = as_heartbeats(options.file, f"{folder}/recorded.csv")
        recorded = read_pairs(recording)
        hours = sum(float(np.ptp(pair.sent_s)) for pair in recorded) / 3600
        period = float(np.median(np.diff(recorded[0].sent_s)))
        if options.other:
            names = names_of([options.file, options.other])
            other = as_heartbeats(options.other, f"{folder}/other.csv")
        else:
            names = [*names_of([options.file]), f"simulated {options.topology}"]
            other = simulate(options.topology, hours, period, options.seed, folder)
        files = dict(zip(names, (recording, other)))
        table, named = {}, {}
        for name, file in files.items():
            pairs = read_pairs(file)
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
            frame.to_csv(f"{options.out}/silences.csv", index_label="measure", float_format="%.4g")
            draw(named, f"{options.out}/silences.png")


if __name__ == "__main__":
    main()
