# SPDX-License-Identifier: MIT
"""Says under a table or a picture which network decides on the suspicions of each neural detector."""

from collections import Counter
from collections.abc import Iterable, Mapping
from typing import Any


def sentence_of(deciders: Mapping[str, str]) -> str:
    """For a table or a picture, from the decider of each detector; empty without any."""
    names: dict[str, list[str]] = {}
    for name, decider in deciders.items():
        names.setdefault(decider, []).append(name)
    listed = {decider: " and ".join(", ".join(own).rsplit(", ", 1)) for decider, own in names.items()}
    parts = [f"those of {own} by {decider}" if place else f"The suspicions of {own} are decided by {decider}"
             for place, (decider, own) in enumerate(listed.items())]
    return ", ".join([*parts[:-2], ", and ".join(parts[-2:])]) + "." if parts else ""


def note_of_runs(summaries: Iterable[Mapping[str, Any]]) -> str:
    """The same from the summary.json of runs. One name may stand for several detectors."""
    found: dict[str, dict[str, None]] = {}
    deadlines: Counter[str] = Counter()
    for summary in summaries:
        for name, figures in (summary.get("detectors") or {}).items():
            if "decided_by" in figures:
                found.setdefault(name, {})[figures["decided_by"]] = None
                deadlines.update(figures.get("deadlines_by", {}))
    sentence = sentence_of({name: " or ".join(deciders) for name, deciders in found.items()})
    by_rules = round(100 * (1 - deadlines["forecast"] / sum(deadlines.values()))) if deadlines else 0
    return f"{sentence} But rules set {by_rules} % of the deadlines." if by_rules else sentence
