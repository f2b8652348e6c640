# SPDX-License-Identifier: MIT
"""Runs the example's two protocols in the same random scenarios, and lets check-history judge them."""

import json
import sys
from pathlib import Path
from typing import Any, NamedTuple

import pandas as pd

from neural_consensus.sweep.histories import check_with, is_linearizable
from neural_consensus.sweep.runner import Job
from workflow.protocols.scenarios import options_of
from workflow.shared.presets import runner_of, write_page
from workflow.shared.programs import PROGRAMS

PROTOCOLS = ("paxos", "broken-paxos")
CHECK = check_with(f"{PROGRAMS}/check-history")


class Verdict(NamedTuple):
    protocol: str
    scenario: int
    elections: int
    commits: int
    is_linearizable: bool
    is_warned_of: bool  # whether the run says that servers have applied different commands


def verdict_on(protocol: str, scenario: int, run: Path) -> Verdict:
    summary = json.loads((run / "summary.json").read_text())
    return Verdict(protocol, scenario, summary["cluster"]["elections_won"], summary["cluster"]["commits"],
                   is_linearizable(run) is True, summary["safety"]["agreement"] is False)


def rows_of(verdicts: pd.DataFrame, heading: str = "protocol") -> list[list[str]]:
    rows = [[heading, "scenarios", "elections", "commands", "histories that are not linearizable",
             "runs that warn"]]
    for protocol, own in verdicts.groupby("protocol", sort=False):
        counts = (len(own), own.elections.sum(), own.commits.sum(), (~own.is_linearizable).sum(),
                  own.is_warned_of.sum())
        rows.append([str(protocol), *(f"{count:,}" for count in counts)])
    return rows


def main(snakemake: Any) -> None:
    folder = Path(snakemake.output.tables).parent
    runner = runner_of(folder, snakemake.threads, snakemake.input.program)
    jobs = {}
    for protocol in PROTOCOLS:
        for number in range(snakemake.params.settings["scenarios"]):
            options = [f"--protocol={protocol}", *options_of(number)]
            place = runner.place_of(options, " ".join(CHECK))
            jobs[protocol, number] = Job(f"{protocol}, scenario {number}", options, place, CHECK)
    if runner.complete("Random scenarios", list(jobs.values())):
        sys.exit(1)
    verdicts = pd.DataFrame([verdict_on(*scenario, job.place) for scenario, job in jobs.items()])
    verdicts.to_csv(snakemake.output.scenarios, index=False)
    write_page(folder, {"paxos-safety": rows_of(verdicts)})


if __name__ == "__main__":
    main(snakemake)
