# SPDX-License-Identifier: MIT
"""Scores the incidents that a run has printed. The run itself has merged and judged them."""

import math
from collections.abc import Iterator
from pathlib import Path

import numpy as np
import pandas as pd

from neural_consensus.compare.scoring.score import SETTLING_S, Score, squares_of
from neural_consensus.compare.scoring.truth import HEALTHY, PARTITIONED, Truth
from neural_consensus.texts import servers_in

LAG_S = 0.3  # of a diagnosis behind the end of its fault


def rows_of(run: Path, label: str) -> pd.DataFrame:
    """The incidents of one detector, and the faults that it has missed."""
    rows = pd.read_csv(run / "incidents.csv", dtype={"target": str, "faults": str})
    return rows[rows.detector == label]


def faults_in(rows: pd.DataFrame) -> set[int]:
    return {int(number) for numbers in rows.faults.dropna() for number in numbers.split("/")}


def faults_named(detector: str, truth: Truth, rows: pd.DataFrame) -> Score:
    """A fault is named if it has a right incident. One that the end of the run cuts short does not count."""
    cut_short = {fault.row for fault in truth.faults
                 if math.isinf(fault.end_s) and fault.start_s > truth.times[-1] - SETTLING_S}
    named = faults_in(rows[rows.outcome == "right"])
    return Score(detector, "faults_named", len(named - cut_short), len(faults_in(rows) - cut_short))


def healthy_called_faulty(detector: str, truth: Truth, incidents: pd.DataFrame) -> Score:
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
    for incident in incidents.itertuples():
        during = truth.during(incident.start_s, incident.end_s)
        for place in incident.target.split("/"):
            ends = [server for server in servers_in(place) or truth.servers if server in is_healthy]
            for server in ends:
                is_blamed[server] |= during & np.all([is_healthy[end] for end in ends], axis=0)
    return Score(detector, "healthy_called_faulty", sum(map(np.sum, is_blamed.values())),
                 sum(map(np.sum, is_healthy.values())))


def per_hour(detector: str, figure: str, truth: Truth, incidents: pd.DataFrame) -> Score:
    hours = len(truth.times) * truth.tick_hours
    return Score(detector, figure, len(incidents), hours, squares_of(incidents.start_s))


def of_healthy_run(detector: str, truth: Truth, rows: pd.DataFrame) -> Iterator[Score]:
    yield per_hour(detector, "healthy_incidents", truth, rows[rows.outcome != "missed"])
    yield per_hour(detector, "healthy_baseless", truth, rows[rows.baseless == 1])


def of_run_with_faults(detector: str, truth: Truth, rows: pd.DataFrame) -> Iterator[Score]:
    incidents = rows[rows.outcome != "missed"]
    right = incidents.outcome.isin(["right", "repeated"]) & (incidents.baseless == 0)
    yield faults_named(detector, truth, rows)
    yield Score(detector, "incidents_right", right.sum(), len(incidents))
    yield healthy_called_faulty(detector, truth, incidents)
