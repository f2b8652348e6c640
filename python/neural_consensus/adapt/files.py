# SPDX-License-Identifier: MIT
"""Writes the model with its card, its figures and its picture, and spares the user's own files."""

import shlex
import shutil
import sys
from collections.abc import Sequence
from pathlib import Path

from neural_consensus.adapt.adaptation import Outcome
from neural_consensus.adapt.card import card_of, figures_of
from neural_consensus.adapt.python_file import PythonModel, is_python, weights_of
from neural_consensus.adapt.report import is_replayed, warning_of
from neural_consensus.adapt.workshop import Workshop
from neural_consensus.compare.report.words import listed, short_names
from neural_consensus.importers.output import output, replacing_result, set_aside
from neural_consensus.sweep import job_options

COMMAND = "neural-consensus adapt"


def is_own_card(card: Path) -> bool:
    lines = card.read_text(errors="replace").splitlines() if card.is_file() else []
    return any(line.startswith("| made by |") and COMMAND in line for line in lines)


def lacks_picture(out: Path) -> bool:
    """Whether the card has trials, which come with figures and a picture, and one of these is missing."""
    has_trials = "\nResult: " in Path(f"{out}.md").read_text(errors="replace")
    return has_trials and not all(Path(f"{out}.{suffix}").exists() for suffix in ("csv", "png"))


def write_card(out: Path, workshop: Workshop, outcomes: Sequence[Outcome], picture_format: str) -> str:
    """With its figures and its picture. Returns the line that names them."""
    card, drawing, shown = Path(f"{out}.md"), Path(f"{out}.png"), Path(f"{out}.{picture_format}")
    table = Path(f"{out}.csv")
    taken = [path for path in (card, table, drawing, shown) if path.exists()]
    if taken and not is_own_card(card):
        return f"No card is written, since {taken[0]} exists and is not from adapt."
    command = f"{COMMAND} {shlex.join(job_options.left_out_of(sys.argv[1:]))}"
    with output(str(card)) as file:
        file.write(card_of(out, workshop.original, command, outcomes, workshop.target))
    set_aside(drawing, picture_format)
    for path in (drawing, shown):
        path.unlink(missing_ok=True)
    tried = [outcome for outcome in outcomes if outcome.trials]
    with replacing_result(table):
        table.unlink(missing_ok=True)
        if not tried:
            return f"Card: {card}"
        figures_of(tried, workshop.target).to_csv(table, index=False, float_format="%.6g")
    from neural_consensus.adapt import picture  # matplotlib takes half a second to load

    networks = listed(list(short_names([case.name for case in workshop.comparison.cases]).values()))
    is_recorded = any(is_replayed(outcome.trials[-1].scores) for outcome in tried)
    subject = workshop.original.name + ("" if is_recorded else f" on {networks}")
    picture.draw(tried, workshop.target, subject, drawing, picture_format)
    return f"Card: {card}, figures: {table}, picture: {shown}"


def content_at(model: Path, file: Path) -> bytes:
    """What a copy of the model has in that file."""
    return PythonModel.of(model).content_at(file) if is_python(model) else model.read_bytes()


def copy(model: Path, file: Path) -> None:
    if is_python(model) and (weights := PythonModel.of(model).weights):
        shutil.rmtree(weights_of(file), ignore_errors=True)
        shutil.copytree(weights, weights_of(file))
    with output(str(file)) as written:
        written.buffer.write(content_at(model, file))


def write(model: Path, out: Path, workshop: Workshop, outcomes: Sequence[Outcome],
          picture_format: str) -> list[str]:
    """Returns the lines that say what was written. The last one has the option that adapt advises, or says
    that it advises none."""
    is_kept = model == workshop.original and out.is_file()
    has_other = is_kept and out.read_bytes() != content_at(model, out)
    has_card = is_kept and is_own_card(Path(f"{out}.md")) and not lacks_picture(out)
    warning = warning_of(outcomes)
    advice = warning or "Use the model with " + shlex.quote(f"--detector={workshop.text_of(out)}")
    if has_other:
        return [f"Nothing is written: {out} has another model, which only an adapted one replaces.",
                *filter(None, [warning])]
    if has_card:
        return [f"Nothing is written: {out} is this model already, and keeps its card.", advice]
    copy(model, out)
    return [write_card(out, workshop, outcomes, picture_format), advice]
