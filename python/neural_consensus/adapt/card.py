# SPDX-License-Identifier: MIT
"""The card of an adapted model: its origin, and the figures behind each decision."""

from collections.abc import Iterator, Sequence
from pathlib import Path

from neural_consensus.adapt.adaptation import Outcome
from neural_consensus.adapt.changes import AFTER, BEFORE, SingleFigure, change_of
from neural_consensus.adapt.decisions import MOST_LOST, probe_of
from neural_consensus.adapt.paired import SIGNIFICANCE, paired
from neural_consensus.adapt.parts import Trial
from neural_consensus.adapt.report import Row, is_replayed, rows_of, sentences_of, table_of
from neural_consensus.sweep.plan import digest_of
from neural_consensus.texts import code, markdown, without_markup

NOTE = ("Elsewhere the model may be worse than the original. Each table below sets a candidate beside the "
        f"model from which it was trained. A change is significant if p is below {SIGNIFICANCE}, or if it "
        "exceeds its 95 % margin. The candidate *halfway back* is the mean of the original and the "
        "fine-tuned weights. A *probe* injects each kind of fault in turn. It rejects a candidate that "
        f"loses more than {MOST_LOST} diagnoses of one kind, if these are over a tenth of its faults. The "
        "test adds the faults and losses of the choice's probe to its own. A fall to zero is rejected, too, "
        "unless it is a single diagnosis in the test, and the candidate has found that kind in the choice.")


def evidence_of(row: Row, trial: Trial) -> dict[str, str]:
    """By the title of its column."""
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
    if not (probe := probe_of(trial.scores)).empty:
        yield ""
        yield from markdown([["correct diagnoses in the probe", *probe.columns],
                             *(list(map(str, kind)) for kind in probe.itertuples())])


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
