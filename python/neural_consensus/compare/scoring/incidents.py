# SPDX-License-Identifier: MIT
"""Scores the incidents that a run has printed. The run itself has merged and judged them."""

from collections.abc import Iterator
from pathlib import Path

import numpy as np
import pandas as pd

from neural_consensus.compare.scoring.diagnoses import INCIDENTS_RIGHT, RIGHT
from neural_consensus.compare.scoring.score import SETTLING_S, Score, squares_of
from neural_consensus.compare.scoring.truth import HEALTHY, PARTITIONED, Truth
from neural_consensus.texts import servers_in

LAG_S = 0.3  # of a diagnosis behind the end of its fault
# By figure, how the column `truth` marks a fault that is not identifiable.
UNIDENTIFIABLE = {"faults_faint": "(too faint)", "faults_look_alike": "(looks like another fault)"}


def rows_of(run: Path, label: str, file: str = "incidents.csv") -> pd.DataFrame:
    """The incidents of one detector, and the faults that it has missed."""
    rows = pd.read_csv(run / file, dtype={"target": str, "faults": str, "truth": str})
    return rows[rows.detector == label]


def spells_of(run: Path, label: str) -> pd.DataFrame:
    """A row for each time that one detector has opened an incident."""
    return rows_of(run, label, "incident-spells.csv")


def false_seconds(spells: pd.DataFrame) -> float:
    """For how long incidents were false, summed up."""
    return float(spells.false_s.sum())


def faults_in(rows: pd.DataFrame) -> set[int]:
    return {int(number) for numbers in rows.faults.dropna() for number in numbers.split("/")}


def faults_named(detector: str, rows: pd.DataFrame) -> Score:
    """A fault is named if it has a right incident."""
    named = faults_in(rows[rows.outcome == "right"])
    return Score(detector, "faults_named", len(named), len(faults_in(rows)))


def faults_unidentifiable(detector: str, rows: pd.DataFrame) -> Iterator[Score]:
    """Those that are not named, and of which fixed rules call nothing identifiable."""
    faults = faults_in(rows)
    for figure, mark in UNIDENTIFIABLE.items():
        has_mark = rows.truth.str.contains(mark, regex=False) & (rows.outcome != "right")
        yield Score(detector, figure, len(faults - faults_in(rows[~has_mark])), len(faults))


def healthy_called_faulty(detector: str, truth: Truth, spells: pd.DataFrame) -> Score:
    """The share of the time without a fault of a server in which it, or a link between two such servers, has
    an incident."""
    is_healthy = {server: np.ones(len(truth.times), bool) for server in truth.servers}
    for fault in truth.faults:
        if fault.failure_class == HEALTHY:
            continue
        cuts_all_links = fault.failure_class == PARTITIONED and len(fault.servers) == 1
        for server in truth.servers:
            if cuts_all_links or server in fault.servers:
                is_healthy[server] &= ~truth.during(fault.start_s, fault.end_s + LAG_S + SETTLING_S)
    is_blamed = {server: np.zeros(len(truth.times), bool) for server in truth.servers}
    for spell in spells.itertuples():
        during = truth.during(spell.start_s, spell.end_s)
        for place in spell.target.split("/"):
            ends = [server for server in servers_in(place) or truth.servers if server in is_healthy]
            for server in ends:
                is_blamed[server] |= during & np.all([is_healthy[end] for end in ends], axis=0)
    return Score(detector, "healthy_called_faulty", sum(map(np.sum, is_blamed.values())),
                 sum(map(np.sum, is_healthy.values())))


def of_healthy_run(detector: str, truth: Truth, run: Path, label: str) -> Iterator[Score]:
    spells = spells_of(run, label)
    hours = len(truth.times) * truth.tick_hours
    for figure, own in (("healthy_incidents", spells), ("healthy_baseless", spells[spells.baseless == 1]),
                        ("healthy_congested", spells[spells.congested == 1]),
                        ("healthy_slow", spells[spells["class"].isin(["slow", "pre-failure"])])):
        yield Score(detector, figure, len(own), hours, squares_of(own.start_s))
    yield Score(detector, "healthy_baseless_s", false_seconds(spells), hours)


def of_run_with_faults(detector: str, truth: Truth, run: Path, label: str) -> Iterator[Score]:
    rows, spells = rows_of(run, label), spells_of(run, label)
    yield faults_named(detector, rows)
    yield from faults_unidentifiable(detector, rows)
    yield Score(detector, INCIDENTS_RIGHT, spells.outcome.isin(RIGHT).sum(), len(spells))
    yield healthy_called_faulty(detector, truth, spells)
