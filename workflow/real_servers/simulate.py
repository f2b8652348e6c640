# SPDX-License-Identifier: MIT
"""Runs consensus-scenario with each seed, and keeps what clients and detectors noticed of each fault."""

import bisect
import csv
import json
import subprocess
import sys
import tempfile
from collections.abc import Iterable
from pathlib import Path
from typing import Any

from neural_consensus.texts import seconds


def elections_in(roles: Iterable[dict[str, str]]) -> list[tuple[float, int, int]]:
    """The time, server and term of each new leader, from the rows of roles.csv."""
    found: dict[tuple[int, int], float] = {}
    for row in roles:
        if row["role"] == "leader":
            found.setdefault((int(row["server"]), int(row["term"])), float(row["time_s"]))
    return sorted((time, server, term) for (server, term), time in found.items())


def longest_pause(answers: list[float], crash: float, until: float) -> tuple[float, float]:
    """The beginning and the end of the longest time without an answer, around and after a crash."""
    first = max(bisect.bisect_right(answers, crash) - 1, 0)
    times = [*answers[first:bisect.bisect_left(answers, until)], until]
    return max(zip(times, times[1:]), key=lambda pause: pause[1] - pause[0], default=(crash, until))


def faults_in(folder: Path) -> list[dict[str, Any]]:
    """A row for each fault."""
    summary = json.loads((folder / "summary.json").read_text())
    operations = [json.loads(line) for line in (folder / "history.ndjson").read_text().splitlines()]
    known = sorted((operation["ret"], operation["op"]) for operation in operations if operation["ret"] >= 0)
    writes = [time for time, kind in known if kind == "put"]
    elections = elections_in(csv.DictReader((folder / "roles.csv").read_text().splitlines()))
    ends = [fault["start_s"] for fault in summary["faults"][1:]] + [seconds(summary["options"]["duration"])]
    rows = []
    for fault, until in zip(summary["faults"], ends):
        start, end = fault["start_s"], fault["end_s"]
        pause = longest_pause(writes, start, until)
        before = [server for time, server, _ in elections if time <= start]
        answers = sum(start <= time < end for time, _ in known)
        rows.append({
            "led": int(bool(before) and fault["target"] == str(before[-1])),
            "replaced": int(any(start < time < until for time, _, _ in elections)),
            "pause_s": pause[1] - pause[0],
            "answers_per_s": answers / (end - start),
            "suspected": {name: notice["median_s"] for name, notice in fault["suspected"].items()},
            "named_s": (fault.get("named") or {}).get("median_s"),
            "class": (fault.get("named") or {}).get("class"),
        })
    return rows


def measure(folder: Path) -> dict[str, Any]:
    """What is kept of a run."""
    summary = json.loads((folder / "summary.json").read_text())
    detectors = {name: {"hours": found["pair_hours"], "mistakes": found["mistakes"]}
                 for name, found in summary["detectors"].items()}
    return {"real_time": summary.get("real_time"), "detectors": detectors, "faults": faults_in(folder)}


def run(program: str, options: list[str], seed: int, tries: int) -> dict[str, Any]:
    """A run on a machine that kept up; a busy one gets further tries."""
    for attempt in range(1, tries + 1):
        with tempfile.TemporaryDirectory(prefix="real-servers-") as folder:
            subprocess.run([program, "--quiet", *options, f"--RngRun={seed}", f"--out={folder}"], check=True)
            found = measure(Path(folder))
        if not found["real_time"] or found["real_time"]["valid"]:
            return {"seed": seed, "tries": attempt, **found}
        print(f"seed {seed}: the machine was too busy, try {attempt} of {tries}", file=sys.stderr)
    raise SystemExit(f"seed {seed}: the machine was too busy {tries} times; run fewer at a time")


if "snakemake" in globals():
    parameters = snakemake.params
    runs = [run(parameters.program, parameters.options, seed, parameters.tries) for seed in parameters.seeds]
    Path(snakemake.output[0]).write_text(json.dumps(runs, indent=1))
