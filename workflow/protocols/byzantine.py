# SPDX-License-Identifier: MIT
"""Runs the example's PBFT in random scenarios with byzantine servers, and with a primary that
equivocates."""

import json
import sys
from pathlib import Path
from typing import Any, NamedTuple

import pandas as pd

from neural_consensus.sweep.runner import Job
from workflow.protocols.histories import CHECK, rows_of, verdict_on
from workflow.protocols.scenarios import TOPOLOGIES, byzantine_options_of
from workflow.shared.presets import runner_of, write_page

# The protocol, and how many more servers lie than it tolerates. The last two are controls.
VARIANTS = {"f": ("pbft", 0), "f + 1": ("pbft", 1), "f, in broken-pbft": ("broken-pbft", 0)}
KEEP_INCIDENTS = ["sh", "-c", 'cp "$0/incidents.csv" "$0/roles.csv" "$1"']


class Equivocation(NamedTuple):
    """What became of a primary that began to equivocate."""

    is_replaced: bool
    is_diagnosed: bool
    wrongly_named: int  # honest servers that an incident calls byzantine


def scenario_options_of(variant: str, number: int) -> list[str]:
    protocol, beyond_tolerated = VARIANTS[variant]
    return [f"--protocol={protocol}", *byzantine_options_of(number, beyond_tolerated)]


def equivocation_options_of(number: int) -> list[str]:
    return [f"--topology={TOPOLOGIES[number % len(TOPOLOGIES)]}", f"--nodes={(4, 7)[number % 2]}",
            "--detector=neural", "--fault=byzantine-equivocating@10s:node=leader", "--duration=15s",
            f"--RngRun={number + 1}"]


def equivocation_in(run: Path) -> Equivocation:
    (fault,) = json.loads((run / "summary.json").read_text())["faults"]
    primary = int(fault["target"])
    roles = pd.read_csv(run / "roles.csv").groupby("server").role.last()
    incidents = pd.read_csv(run / "incidents.csv", dtype={"target": str})
    named = set(incidents[incidents["class"] == "byzantine"].target.astype(int))
    return Equivocation(roles[primary] != "leader" and bool((roles == "leader").any()), primary in named,
                        len(named - {primary}))


def main(snakemake: Any) -> None:
    folder, settings = Path(snakemake.output.tables).parent, snakemake.params.settings
    runner = runner_of(folder, snakemake.threads, snakemake.input.program)

    def job(name: str, options: list[str], then: list[str]) -> Job:
        return Job(name, options, runner.place_of(options, " ".join(then)), then)

    scenarios = {(label, number): job(f"{label}, run {number}", scenario_options_of(label, number), CHECK)
                 for label in VARIANTS
                 for number in range(settings["scenarios"][label])}
    equivocations = [job(f"equivocation {number}", equivocation_options_of(number), KEEP_INCIDENTS)
                     for number in range(settings["equivocations"])]
    if runner.complete("Byzantine scenarios", [*scenarios.values(), *equivocations]):
        sys.exit(1)
    verdicts = pd.DataFrame([verdict_on(*scenario, each.place) for scenario, each in scenarios.items()])
    verdicts.to_csv(snakemake.output.scenarios, index=False)
    totals = pd.DataFrame([equivocation_in(each.place) for each in equivocations]).sum()
    write_page(folder, {
        "pbft-safety": rows_of(verdicts, "byzantine servers"),
        "pbft-equivocation": [["runs", "primary replaced", "primary diagnosed", "honest servers named"],
                              [str(count) for count in (len(equivocations), *totals)]]})


if __name__ == "__main__":
    main(snakemake)
