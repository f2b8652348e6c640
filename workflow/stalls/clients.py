# SPDX-License-Identifier: MIT
"""What clients lose with one policy on one kind of hosts: a row for each seed."""

import json

import numpy as np
import pandas as pd

from neural_consensus.texts import seconds
from workflow.stalls.plan import simulated


def without_majority(pauses: pd.DataFrame, servers: int) -> float:
    """The seconds in which so many hosts pause that no leader can commit, less 50 ms each time."""
    times = np.concatenate([pauses.start_s, pauses.start_s + pauses.pause_s])
    order = np.argsort(times, kind="stable")
    paused = np.cumsum(np.repeat([1, -1], len(pauses))[order])
    turns = times[order][np.flatnonzero(np.diff(2 * paused >= servers, prepend=False))]
    return float(np.maximum(turns[1::2] - turns[::2] - 0.05, 0).sum())


def measure(pauses: str, options: list[str]) -> dict[str, float]:
    """Without the first election."""
    with simulated(f"--host-stalls={pauses}", *options) as run:
        summary = json.loads((run / "summary.json").read_text())
        stuck = without_majority(pd.read_csv(run / "pauses.csv"), int(summary["options"]["nodes"]))
    hours = seconds(summary["options"]["duration"]) / 3600
    return {"lost_s_per_hour": summary["clients"]["lost_s_per_hour"],
            "least_s_per_hour": stuck / hours,
            "elections_per_hour": (summary["raft"]["elections_won"] - 1) / hours}


if "snakemake" in globals():
    rows = pd.DataFrame([measure(snakemake.input.pauses, options) for options in snakemake.params.runs])
    rows = rows.assign(host=snakemake.wildcards.stalling, policy=snakemake.wildcards.stall_policy)
    rows.to_csv(snakemake.output.table, index_label="run")
