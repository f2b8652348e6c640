# SPDX-License-Identifier: MIT
"""Whether watch-hosts does what simulated observers do, and what a replay of its recording does."""

import csv
import json
import subprocess
import tempfile
from datetime import datetime
from pathlib import Path
from typing import NamedTuple

import numpy as np

from neural_consensus.intervals import rate_interval
from workflow.shared.programs import PROGRAMS
from neural_consensus.texts import markdown, seconds

SAME_S = 0.002  # logs have milliseconds


class Suspicion(NamedTuple):
    """When an observer began to suspect a peer, in seconds of the run or of a recording."""

    observer: int
    target: int
    time: float


def number_of(peer: str) -> int:
    """Of a host, by its address in the simulated network."""
    return int(peer.rpartition(".")[2])


def logged(folder: Path) -> list[Suspicion]:
    """Suspicions that watch-hosts told, as times since 1970."""
    found = []
    for log in sorted((folder / "run/servers").glob("*.log")):
        suspected = set()
        for line in log.read_text().splitlines():
            if not line.startswith("{"):
                continue
            said = json.loads(line)
            if said["event"] == "suspected" and said["peer"] not in suspected:
                suspected.add(said["peer"])
                time = datetime.fromisoformat(said["time"]).timestamp()
                found.append(Suspicion(int(log.stem), number_of(said["peer"]), time))
            elif said["event"] != "suspected":
                suspected.discard(said["peer"])
    return found


def span_of(folder: Path) -> tuple[float, float]:
    """Beginning and end of a run in real time, since 1970."""
    summary = json.loads((folder / "run/summary.json").read_text())
    began = datetime.fromisoformat(summary["real_time"]["began"]).timestamp()
    return began, began + seconds(summary["options"]["duration"])


def validity(folder: Path) -> str:
    """Whether the machine kept up with real time."""
    summary = json.loads((folder / "run/summary.json").read_text())
    return "yes" if summary["real_time"]["valid"] else "no"


def simulated(folder: Path) -> list[Suspicion]:
    """Suspicions of simulated observers, in seconds of the run."""
    with (folder / "run/suspicions.csv").open(newline="") as rows:
        return [Suspicion(int(row["observer"]), int(row["target"]), float(row["time_s"]))
                for row in csv.DictReader(rows) if row["suspected"] == "1"]


def detection_times(folder: Path, suspicions: list[Suspicion]) -> list[float]:
    """From each crash to the first suspicion of each observer."""
    found: list[float] = []
    for fault in json.loads((folder / "run/summary.json").read_text())["faults"]:
        target = int(fault["target"])
        first: dict[int, float] = {}
        for each in sorted(suspicions, key=lambda suspicion: suspicion.time):
            if each.target == target and fault["start_s"] <= each.time < fault["end_s"]:
                first.setdefault(each.observer, each.time - fault["start_s"])
        found += first.values()
    return found


def replayed(recording: Path) -> list[Suspicion]:
    """What the same detector makes of a recording, as times since 1970."""
    with tempfile.TemporaryDirectory() as folder:
        out = Path(folder) / "suspicions.csv"
        subprocess.run([f"{PROGRAMS}/replay-detectors", "--quiet", f"--recording={recording}",
                        "--detector=neural", f"--suspicions={out}"], check=True)
        with out.open(newline="") as rows:
            return [Suspicion(int(row["observer"]), int(row["target"]), float(row["time_s"]))
                    for row in csv.DictReader(rows) if row["suspected"] == "1"]


def differences(folder: Path) -> tuple[int, int]:
    """Suspicions while recordings were written: how many, and how many only live or only in the replay."""
    live = logged(folder)
    total = alone = 0
    for recording in sorted((folder / "rec").glob("*.rec")):
        again = replayed(recording)
        until = max((each.time for each in again), default=0)
        here = [each for each in live if each.observer == int(recording.stem) and each.time <= until + SAME_S]
        total += len(here)
        for one, others in ((here, again), (again, here)):
            alone += sum(not any(each.target == other.target and abs(each.time - other.time) < SAME_S
                                 for other in others) for each in one)
    return total, alone


def quiet_row(name: str, folder: Path) -> list[str]:
    """Wrong suspicions of hosts that were all well."""
    begin, end = span_of(folder)
    mistakes = sum(begin <= each.time < end for each in logged(folder))
    hosts = len(list((folder / "rec").glob("*.rec")))
    hours = hosts * (hosts - 1) * (end - begin) / 3600
    low, high = rate_interval(mistakes, hours)
    total, alone = differences(folder)
    return [f"`{name}`", f"{hours:.0f}", str(mistakes), f"{mistakes / hours:.2f} ({low:.2f} to {high:.2f})",
            f"{total - alone} of {total}", validity(folder)]


def crash_row(name: str, folder: Path) -> list[str]:
    """Times to notice the same crashes."""
    begin, _ = span_of(folder)
    own = detection_times(folder, [each._replace(time=each.time - begin) for each in logged(folder)])
    theirs = detection_times(folder, simulated(folder))
    return [f"`{name}`", f"{np.median(own):.3f}", f"{np.median(theirs):.3f}",
            f"{np.median(own) / np.median(theirs):.2f}", f"{len(own)}, {len(theirs)}", validity(folder)]


if "snakemake" in globals():
    inputs = snakemake.input
    quiet = [quiet_row(name, Path(folder)) for name, folder in zip(snakemake.params.quiet, inputs.quiet)]
    crashes = [crash_row(name, Path(folder)) for name, folder in zip(snakemake.params.crashes, inputs.real)]
    of_crashes = ["network", "`watch-hosts`, s", "simulated observers, s", "ratio", "detected", "valid"]
    of_mistakes = ["network", "hours of pairs", "false positives", "an hour (95 % interval)",
                   "the same in a replay", "valid"]
    lines = ["<!-- watched-crashes -->", *markdown([of_crashes, *crashes]),
             "<!-- watched-quiet -->", *markdown([of_mistakes, *quiet])]
    Path(snakemake.output[0]).write_text("\n".join(lines) + "\n")
