# SPDX-License-Identifier: MIT
"""The card of an adapted model: its origin, and the figures behind each decision.

MODEL.csv has a row for each candidate, stage and figure, with these columns:
- `part`, `candidate`, `stage`: what was tried, and whether on the runs of the `choice` or of the `test`
- `decides`: 1 for the rows on which the printed decision rests
- `figure`: named as in compare/report/files.py; `healthy_noise` counts needless incidents, and `random:KIND`
  and `diagnosed:KIND` are the shares of one kind among the random faults and in the probe, a run with each
  kind in turn
- `before`, `after`, `out_of`: the values of the original and of the candidate, and their faults, crashes or
  hours
- `p`, `margin`: the result of the permutation test, or on a recording half of the 95 % interval of the change
"""

import math
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import NamedTuple

import pandas as pd

from neural_consensus.adapt.adaptation import Outcome
from neural_consensus.adapt.changes import AFTER, BEFORE, SingleFigure, change_of, pooled
from neural_consensus.adapt.decisions import MOST_LOST, kinds_of
from neural_consensus.adapt.paired import SIGNIFICANCE, paired
from neural_consensus.adapt.parts import Trial
from neural_consensus.adapt.report import Row, is_replayed, rows_of, sentences_of, table_of
from neural_consensus.compare.scoring.diagnoses import DELAY, OF_KIND, OF_RANDOM_KIND
from neural_consensus.sweep.plan import digest_of
from neural_consensus.texts import code, markdown, without_markup

NOTE = ("Elsewhere the model may be worse than the original. Each table below sets a candidate beside the "
        f"model from which it was trained. A change is significant if p is below {SIGNIFICANCE}, or if it "
        "exceeds its 95 % margin. A gain counts only among random faults. The *probe* injects each kind of "
        f"fault in turn. A kind that loses more than {MOST_LOST} diagnoses in either, and over half of them, "
        "is a veto.")
KINDS = {OF_RANDOM_KIND: "correct diagnoses of random faults", OF_KIND: "correct diagnoses in the probe"}
AT_EQUAL_RATES = "lone_s_at_equal_rates"  # the name of the only figure that is no single one


class Evidence(NamedTuple):
    """Either a paired test, or the margin of the change."""

    out_of: float = math.nan
    p: float = math.nan
    margin: float = math.nan


def evidence_of(row: Row, trial: Trial) -> Evidence:
    if row.measure == SingleFigure(DELAY):  # the models have diagnosed other faults, so nothing pairs
        return Evidence()
    if isinstance(row.measure, SingleFigure) and not is_replayed(trial.scores):
        change = paired(trial.scores, row.measure.name)
        return Evidence(change.out_of, change.p_value)
    return Evidence(margin=change_of(trial.scores, row.measure).margin)


def cells_of(row: Row, trial: Trial) -> list[str]:
    out_of, p, margin = evidence_of(row, trial)
    if is_replayed(trial.scores):
        return [row.cell(margin)]
    return ["-", "-"] if math.isnan(p) else [f"{round(out_of, 2):g}", f"{p:.4f}"]


def section_of(outcome: Outcome, trial: Trial, target: float) -> Iterator[str]:
    heads = ["margin of the change"] if is_replayed(trial.scores) else ["hours, faults or crashes", "p"]
    mark = ", which has decided" * (trial is outcome.deciding)
    yield from ["", f"## {outcome.part.capitalize()}: {trial.stage.name}{mark}", ""]
    yield from [f"Result: {without_markup(trial.decision.reason)}.", ""]
    yield from markdown([["", BEFORE, AFTER, *heads],
                         *([*row.cells(trial.scores), *cells_of(row, trial)]
                           for row in rows_of(outcome.part, trial.scores, target))])
    for prefix, title in KINDS.items():
        if not (kinds := kinds_of(trial.scores, prefix)).empty:
            yield from ["", *markdown([[title, *kinds.columns], *kinds.itertuples()])]


def figures_in(part: str, trial: Trial, target: float) -> Iterator[tuple[object, ...]]:
    for row in rows_of(part, trial.scores, target):
        values = row.measure(pooled(trial.scores))
        name = row.measure.name if isinstance(row.measure, SingleFigure) else AT_EQUAL_RATES
        yield name, values[BEFORE], values[AFTER], *evidence_of(row, trial)
    for prefix in KINDS:
        for kind, before, after, faults in kinds_of(trial.scores, prefix).itertuples():
            yield prefix + kind, before / faults, after / faults, *Evidence(faults)


def figures_of(outcomes: Sequence[Outcome], target: float) -> pd.DataFrame:
    """Those of the card, as a table for programs."""
    rows = [(outcome.part, "fine-tuned", trial.stage.name, int(trial is outcome.deciding), *figure)
            for outcome in outcomes for trial in outcome.trials
            for figure in figures_in(outcome.part, trial, target)]
    return pd.DataFrame(rows, columns=["part", "candidate", "stage", "decides", "figure", BEFORE, AFTER,
                                       *Evidence._fields])


def card_of(model: Path, original: Path, command: str, outcomes: Sequence[Outcome], target: float) -> str:
    facts = [["", ""], ["made by", code(command)],
             ["from", f"{code(original.name)}, SHA-256 `{digest_of(str(original))}`"],
             ["SHA-256", f"`{digest_of(str(model))}`"]]
    lines = [f"# {code(model.name)}", "", *markdown(facts, numbers_from=2), "",
             *map(without_markup, sentences_of(outcomes))]
    if table := table_of(outcomes, target):
        lines += ["", *markdown(table), "", NOTE]
    for outcome in outcomes:
        for trial in outcome.trials:
            lines += section_of(outcome, trial, target)
    return "\n".join(lines) + "\n"
