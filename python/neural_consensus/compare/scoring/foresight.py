# SPDX-License-Identifier: MIT
"""Scores a run in which leaders run out of resources: do they leave in time, and what do clients lose?"""

import csv
from collections.abc import Iterator
from pathlib import Path

from neural_consensus.compare.scoring.score import Score, summary_of
from neural_consensus.compare.scoring.waits import requests_by_client


def rows_in(path: Path) -> list[dict[str, str]]:
    with path.open(newline="") as file:
        return list(csv.DictReader(file))


def leader_before(time_s: float, roles: list[dict[str, str]]) -> str | None:
    leaders = [row["server"] for row in roles if row["role"] == "leader" and float(row["time_s"]) < time_s]
    return leaders[-1] if leaders else None


def scores_of(run: Path, detector: str, turn_s: float, end_s: float) -> Iterator[Score]:
    """Each fault has a turn of its own. Requests are a sample of its time, of which the late ones lose their
    share. A fault that found no leader does not count."""
    limit_s = summary_of(run)["clients"]["latency_limit_s"]
    requests = [request for own in requests_by_client(run, end_s) for request in own]
    roles = rows_in(run / "roles.csv")
    for fault in rows_in(run / "faults.csv"):
        start_s = float(fault["start_s"])
        if fault["kind"] != "degrade" or leader_before(start_s, roles) != fault["target"]:
            continue
        crashes = fault["class"] == "pre-failure"
        if crashes:
            has_left = leader_before(float(fault["end_s"]), roles) != fault["target"]
            yield Score(detector, "left_in_time", int(has_left))
        waits = [each.end_s - each.call_s for each in requests if start_s <= each.call_s < start_s + turn_s]
        if waits:
            lost_s = turn_s * sum(wait > limit_s for wait in waits) / len(waits)
            yield Score(detector, "lost_s", lost_s)
            yield Score(detector, "crash_lost_s" if crashes else "recovery_lost_s", lost_s)
