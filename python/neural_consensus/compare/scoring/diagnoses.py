# SPDX-License-Identifier: MIT
"""Counts the false incidents and correct diagnoses of classifiers that share a run: the former for each
minute, and the latter for each fault.

The sums are those of the scorers `healthy` and `faults`."""

import re
from collections.abc import Iterator
from pathlib import Path

from neural_consensus.compare.scoring.minutes import HOUR_S, Row, by_minute, rates, read_rows
from neural_consensus.compare.scoring.score import Score
from neural_consensus.texts import labels_of

HEALTHY, FAULTS, PROBE = "healthy", "faults", "probe"  # kinds of runs
FALSE_WHEN_HEALTHY, FALSE_AMONG_FAULTS = "healthy_baseless", "baseless_among_faults"
ALL_INCIDENTS = "healthy_incidents"  # of a healthy hour, whatever explains them
FALSE_SECONDS = "healthy_baseless_s"  # for which false incidents are open in a healthy hour
CONGESTED = "healthy_congested"  # incidents that congestion explains in a healthy hour
DIAGNOSED = "faults_named"
INCIDENTS_RIGHT = "incidents_right"  # a share of those among faults
RIGHT = ("right", "repeated")  # outcomes
OF_KIND = "diagnosed:"  # begins the figure of each kind of fault in a probe
OF_RANDOM_KIND = "random:"  # the same among random faults
NOISE = "healthy_noise"  # incidents of a healthy hour that are false, or that congestion or slowness explains
DELAY = "slowness_known_s"  # from the start of a fault that makes a server or link slow, to its diagnosis


def judged_faults(run: Path, incidents: list[Row]) -> Iterator[Row]:
    """Each fault that counts. Its `outcome` is `right` if it has a right incident."""
    for number, fault in enumerate(read_rows(run / "faults.csv"), 1):
        outcomes = {row["outcome"] for row in incidents if str(number) in row["faults"].split("/")}
        if outcomes:
            yield fault | {"outcome": "right" if "right" in outcomes else "missed"}


def diagnosed(detector: str, figure: str, fault: Row) -> Score:
    return Score(detector, figure, int(fault["outcome"] == "right"))


def is_slowness(spell: Row) -> bool:
    """Pauses and missing votes have the class slow, too, but no classifier finds them."""
    return spell["class"] in ("slow", "pre-failure") and not re.search("paused|votes", spell["diagnosis"])


def delays(detector: str, run: Path, spells: list[Row]) -> Iterator[Score]:
    """A resource that runs out shows only after a while, so it is left out."""
    for number, fault in enumerate(read_rows(run / "faults.csv"), 1):
        known_s = [float(spell["known_s"]) for spell in filter(is_slowness, spells)
                   if spell["outcome"] == "right" and str(number) in spell["faults"].split("/")]
        if known_s and fault["kind"] != "degrade":
            yield Score(detector, DELAY, max(min(known_s) - float(fault["start_s"]), 0))


def false_seconds(detector: str, minutes: list[list[Row]], hours: float) -> Iterator[Score]:
    """All seconds of an incident count for the minute in which it begins."""
    for spells in minutes:
        seconds = sum(float(spell["false_s"]) for spell in spells)
        yield Score(detector, FALSE_SECONDS, seconds, hours / len(minutes))


def scores_of(run: Path, detectors: list[str], kind: str, start_s: float,
              duration_s: float) -> Iterator[Score]:
    rows = read_rows(run / "incidents.csv")
    spells = read_rows(run / "incident-spells.csv")
    for label, text in labels_of(detectors).items():
        faults = list(judged_faults(run, [row for row in rows if row["detector"] == label]))
        told = [row for row in spells if row["detector"] == label]
        false = by_minute((row for row in told if row["baseless"] == "1"), start_s, duration_s)
        if kind == HEALTHY:
            yield from rates(text, FALSE_WHEN_HEALTHY, false, duration_s / HOUR_S)
            every = by_minute(told, start_s, duration_s)
            yield from false_seconds(text, every, duration_s / HOUR_S)
            yield from rates(text, ALL_INCIDENTS, every, duration_s / HOUR_S)
            congested = by_minute((row for row in told if row["congested"] == "1"), start_s, duration_s)
            yield from rates(text, CONGESTED, congested, duration_s / HOUR_S)
            noise = [row for row in told if "1" in (row["baseless"], row["congested"])]
            yield from rates(text, NOISE, by_minute(noise, start_s, duration_s), duration_s / HOUR_S)
        elif kind == FAULTS:
            yield from rates(text, FALSE_AMONG_FAULTS, false, duration_s / HOUR_S)
            yield from (diagnosed(text, DIAGNOSED, fault) for fault in faults)
            yield from (diagnosed(text, OF_RANDOM_KIND + fault["kind"], fault) for fault in faults)
            yield Score(text, INCIDENTS_RIGHT, sum(row["outcome"] in RIGHT for row in told), len(told))
            yield from delays(text, run, told)
        else:
            yield from (diagnosed(text, OF_KIND + fault["kind"], fault) for fault in faults)
