# SPDX-License-Identifier: MIT
"""What an adaptation has changed, for the terminal and for the model's card."""

import math
import textwrap
from collections.abc import Iterator, Sequence
from pathlib import Path

import pandas as pd

from neural_consensus.adapt.adaptation import Outcome
from neural_consensus.adapt.changes import (Measure, change_of, classes_in, figure, mean_f1, pooled,
                                            time_at_equal_rates)
from neural_consensus.adapt.parts import CLASSIFIER
from neural_consensus.sweep.plan import digest_of
from neural_consensus.texts import aligned, code, markdown, without_markup

WIDTH = 100
TITLE = "On test data that chose nothing, with intervals of 95 %:"


def measures_of(part: str, figures: pd.DataFrame, target: float) -> Iterator[tuple[str, Measure]]:
    if part == CLASSIFIER:
        yield "mean F1", mean_f1
        for name in classes_in(figures):
            yield f"F1 of {name}", figure(f"f1_{name}")
        yield "wrong reports per observer-hour", figure("wrong_reports")
        yield "share of faults named", figure("faults_named")
        yield "incidents in a healthy hour", figure("healthy_incidents")
        yield "baseless incidents in a healthy hour", figure("healthy_baseless")
        return
    yield "lone observer: s at equal false positives", time_at_equal_rates(target)
    yield "lone observer: s to detect a crash", figure("lone_s")
    yield "lone observer: false positives per pair-hour", figure("lone_false_positives")
    if "detection_s" in figures.index:
        yield "cluster: s to detect a crash", figure("detection_s")
        yield "cluster: false positives per pair-hour", figure("false_positives")


def table_of(outcomes: Sequence[Outcome], target: float) -> list[list[str]]:
    """Empty if nothing is adapted."""
    rows = []
    for outcome in outcomes:
        if not outcome.is_adapted:
            continue
        for name, measure in measures_of(outcome.part, pooled(outcome.scores), target):
            change = change_of(outcome.scores, measure)
            digits = 1 if "hour" in name else 2 if "F1" in name else 3
            margin = f" +/- {change.margin:.{digits}f}" if math.isfinite(change.margin) else ""
            rows.append([name, f"{change.before:.{digits}f}", f"{change.after:.{digits}f}",
                         f"{change.difference:+.{digits}f}{margin}"])
    return [["", "before", "after", "change"], *rows] if rows else []


def sentence_of(outcome: Outcome) -> str:
    if outcome.is_adapted:
        doubt = f" But the test does not confirm this: {outcome.reason}." if outcome.reason else ""
        return f"The {outcome.part} is adapted, since held-out data show a gain.{doubt}"
    return f"The {outcome.part} stays as it was: {outcome.reason}."


def terminal_lines(outcomes: Sequence[Outcome], table: list[list[str]]) -> list[str]:
    lines = [textwrap.fill(sentence_of(outcome), WIDTH, break_on_hyphens=False) for outcome in outcomes]
    return [*lines, "", TITLE, "", *aligned(table)] if table else lines


def card_of(model: Path, original: Path, command: str, outcomes: Sequence[Outcome],
            table: list[list[str]]) -> str:
    facts = [["", ""], ["made by", code(command)],
             ["from", f"{code(original.name)}, SHA-256 `{digest_of(str(original))}`"],
             ["SHA-256", f"`{digest_of(str(model))}`"]]
    lines = [f"# {code(model.name)}", "", *markdown(facts, numbers_from=2), "",
             *(without_markup(sentence_of(outcome)) for outcome in outcomes)]
    if table:
        lines += ["", TITLE, "", *markdown(table), "", "Elsewhere it may be worse than the original."]
    return "\n".join(lines) + "\n"
