# SPDX-License-Identifier: MIT
"""The card of an adapted model: its origin, and the figures behind each decision."""

from collections.abc import Iterator, Sequence
from pathlib import Path

from neural_consensus.adapt import holds
from neural_consensus.adapt.adaptation import Outcome
from neural_consensus.adapt.changes import AFTER, AS_QUIET, BEFORE, SingleFigure, change_of
from neural_consensus.adapt.decisions import MOST_LOST, kinds_of
from neural_consensus.adapt.paired import SIGNIFICANCE, paired
from neural_consensus.adapt.parts import Trial
from neural_consensus.adapt.report import Row, is_replayed, rows_of, sentences_of, table_of
from neural_consensus.compare.scoring.diagnoses import DELAY
from neural_consensus.sweep.plan import digest_of
from neural_consensus.texts import code, markdown, without_markup

NOTE = ("Elsewhere the model may be worse than the original. Each table below sets a candidate beside the "
        f"model from which it was trained. A change is significant if p is below {SIGNIFICANCE}, or if it "
        "exceeds its 95 % margin. The candidate *halfway back* is the mean of the original and the "
        "fine-tuned weights. Diagnoses are those of random faults, and of a *probe* that injects each kind "
        "in turn. The column *as quiet* is the original with the holds that make it as quiet as the "
        f"candidate. A kind of fault that loses more than {MOST_LOST} diagnoses, and over half of them, is a "
        "veto.")


def evidence_of(row: Row, trial: Trial) -> dict[str, str]:
    """By the title of its column."""
    if row.measure == SingleFigure(DELAY):  # the models have diagnosed other faults, so nothing pairs
        return {"hours, faults or crashes": "-", "p": "-"}
    if isinstance(row.measure, SingleFigure) and not is_replayed(trial.scores):
        change = paired(trial.scores, row.measure.name)
        return {"hours, faults or crashes": f"{round(change.out_of, 2):g}", "p": f"{change.p_value:.4f}"}
    return {"margin of the change": row.cell(change_of(trial.scores, row.measure).margin)}


def section_of(part: str, trial: Trial, target: float) -> Iterator[str]:
    rows = list(rows_of(part, trial.scores, target))
    evidence = [evidence_of(row, trial) for row in rows]
    yield from ["", f"## {part.capitalize()}, {trial.candidate}: {trial.stage.name}", ""]
    yield from [f"Result: {without_markup(trial.decision.reason)}.", ""]
    yield from markdown([["", BEFORE, AFTER, *evidence[0]],
                         *([*row.cells(trial.scores), *own.values()] for row, own in zip(rows, evidence))])
    if not (kinds := kinds_of(trial.scores)).empty:
        kinds.insert(1, AS_QUIET, kinds_of(trial.scores, AS_QUIET)[BEFORE])
        yield from ["", f"Holds of the candidate: {holds.in_words(trial.holds) or 'none'}. "
                        f"Holds of *as quiet*: {holds.in_words(trial.holds_of_original) or 'none'}.", ""]
        yield from markdown([["correct diagnoses", *kinds.columns],
                             *(list(map(str, kind)) for kind in kinds.itertuples())])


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
            lines += section_of(outcome.part, trial, target)
    return "\n".join(lines) + "\n"
