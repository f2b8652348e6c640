# SPDX-License-Identifier: MIT
"""Scores a run in which leaders crash: how long does the request at the worst moment wait?"""

import csv
import json
import math
import statistics
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from neural_consensus.compare.scoring.score import Score, summary_of

AROUND_S = 2  # requests count that are under way within this time of a crash or of a transfer


class Request(NamedTuple):
    call_s: float
    end_s: float  # of the run, if it got no answer


def requests_by_client(run: Path, end_s: float) -> list[list[Request]]:
    history = run / "history.ndjson"
    lines = history.read_text().splitlines() if history.exists() else []
    clients: dict[int, list[Request]] = {}
    for operation in map(json.loads, lines):
        request = Request(operation["call"], operation["ret"] if operation["ret"] >= 0 else end_s)
        clients.setdefault(operation["client"], []).append(request)
    return list(clients.values())


def new_leaders(run: Path, start_s: float, end_s: float) -> list[float]:
    with (run / "roles.csv").open(newline="") as file:
        times = [float(row["time_s"]) for row in csv.DictReader(file) if row["role"] == "leader"]
    return [time_s for time_s in times if start_s <= time_s < end_s]


def worst_request(requests: list[Request], moments: list[float]) -> Request | None:
    """The first request of the longest outage around the moments. A request that is lost by chance also
    waits long, but is no outage: later ones overtake it."""
    first_answer_s = math.inf  # to this request or a later one
    outages = []
    for place, request in reversed(list(enumerate(requests))):
        first_answer_s = min(first_answer_s, request.end_s)
        if any(request.call_s - AROUND_S <= moment <= first_answer_s + AROUND_S for moment in moments):
            outages.append((first_answer_s - request.call_s, place, first_answer_s))
    if not outages:
        return None
    _, place, outage_end_s = max(outages)
    # Its own packets may be lost, too, so the first three requests of the outage tell when it is answered.
    ends = [request.end_s for request in requests[place:place + 3] if request.call_s <= outage_end_s]
    return Request(requests[place].call_s, statistics.median_low(ends))


def scores_of(run: Path, detector: str, down_s: float, end_s: float,
              closed_loop_s: float = 0) -> Iterator[Score]:
    """A wait is a lower bound if the end of the run, or the return of the crashed server, may have cut it.
    Only clients in a closed loop get a throughput, since that of the others is their offered load."""
    clients = requests_by_client(run, end_s)
    if closed_loop_s:
        answers = sum(request.end_s < end_s for requests in clients for request in requests)
        yield Score(detector, "answers_per_s", answers, closed_loop_s)
    crash, heap = summary_of(run)["faults"][:2]
    incidents = {"crash_wait_s": (crash["start_s"], crash["start_s"])}
    if heap["end_s"] is not None:
        incidents["memory_wait_s"] = (heap["start_s"], heap["end_s"])
    for figure, (start_s, crash_s) in incidents.items():
        moments = [*new_leaders(run, start_s, crash_s), crash_s]  # a transfer in time has its cost, too
        found = [request for requests in clients if (request := worst_request(requests, moments))]
        if found:
            worst = max(found, key=lambda request: request.end_s - request.call_s)
            is_capped = worst.end_s >= min(crash_s + down_s, end_s)
            yield Score(detector, figure, worst.end_s - worst.call_s, is_capped=is_capped)
