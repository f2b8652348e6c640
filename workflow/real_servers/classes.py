# SPDX-License-Identifier: MIT
"""Faults of each kind in turn on real servers, and the confusion matrix of the classes that are reported."""

import json
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

import pandas as pd

from neural_consensus.texts import markdown

CLASSES = ["healthy", "crashed", "partitioned", "slow", "pre-failure", "byzantine"]
SERVERS = 5
LAST_S = 1  # of a fault, in which reports count
INCIDENT_FIGURES = {"correct": "faults diagnosed", "all_incidents": "all incidents",
                    "false_incidents": "false incidents"}  # by their keys in summary.json


class Fault(NamedTuple):
    """One of a run. A cut link lies between the server and the next one."""

    kind: str
    start: float
    server: int

    @property
    def neighbour(self) -> int:
        """The other end of a cut link."""
        return self.server % SERVERS + 1


def faults_of(settings: dict[str, Any], run: str) -> Iterator[Fault]:
    """Each round has each kind, and moves each kind on to another server."""
    kinds = list(settings["faults"])
    for place in range(settings["rounds"][run] * len(kinds)):
        yield Fault(kinds[place % len(kinds)], settings["from_s"] + place * settings["gap_s"],
                    (2 * place + place // len(kinds)) % SERVERS + 1)


def options_of(settings: dict[str, Any], system: str, run: str) -> list[str]:
    """What consensus-scenario is told."""
    faults = list(faults_of(settings, run))
    texts = [settings["faults"][each.kind].format(span=f"{each.start}s+{settings['lasts_s']}s",
                                                  server=each.server, neighbour=each.neighbour)
             for each in faults]
    return [f"--servers={settings['systems'][system]}", f"--nodes={SERVERS}", *settings["options"].split(),
            f"--duration={faults[-1].start + settings['gap_s']}s",
            f"--RngRun={settings['first_seed'] + list(settings['rounds']).index(run)}",
            *(f"--fault={text}" for text in texts)]


def confusion(verdicts: pd.DataFrame, settings: dict[str, Any]) -> dict[str, Counter[str]]:
    """For each kind, how often each class was the most frequent report on the server in the last second.
    For `none`, this is the second before a fault."""
    counts: dict[str, Counter[str]] = {kind: Counter() for kind in ["none", *settings["faults"]]}
    for fault in faults_of(settings, "judged"):
        concerned = verdicts[verdicts.target == fault.server]
        is_cut = "{neighbour}" in settings["faults"][fault.kind]
        during = concerned[concerned.observer == fault.neighbour] if is_cut else concerned
        for kind, rows, end in (("none", concerned, fault.start),
                                (fault.kind, during, fault.start + settings["lasts_s"])):
            counts[kind][rows["class"][rows.time_s.between(end - LAST_S, end)].mode()[0]] += 1
    return counts


if "snakemake" in globals():
    chosen = snakemake.params.settings
    table = [["system", "fault", *CLASSES]]
    incidents = [["system", *INCIDENT_FIGURES.values()]]
    for name, folder in zip(chosen["systems"], map(Path, snakemake.input)):
        reports = pd.read_csv(folder / "verdicts.csv")
        shipped, adapted = (confusion(reports[reports.detector.str.contains("adapted") == is_adapted], chosen)
                            for is_adapted in (False, True))
        summary = json.loads((folder / "summary.json").read_text())
        kept_up = summary["real_time"]["valid"]
        before, after = (figures["diagnosis"] for figures in summary["detectors"].values())
        incidents.append([name, *(f"{before[key]} → {after[key]}" for key in INCIDENT_FIGURES)])
        for row in shipped:
            cells = [f"{shipped[row][each]} → {adapted[row][each]}" for each in CLASSES]
            table.append([name + ("" if kept_up else " (machine too busy)") if row == "none" else "", row,
                          *(cell if cell != "0 → 0" else "" for cell in cells)])
    lines = ["<!-- real-classes -->", *markdown(table, 2), "",
             "<!-- real-incidents -->", *markdown(incidents, 1)]
    Path(snakemake.output.tables).write_text("\n".join(lines) + "\n")
