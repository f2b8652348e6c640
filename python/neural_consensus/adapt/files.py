# SPDX-License-Identifier: MIT
"""Writes the model with its card and its picture, and spares the user's own files."""

import shlex
import sys
from collections.abc import Sequence
from pathlib import Path

from neural_consensus.adapt.adaptation import Outcome
from neural_consensus.adapt.card import card_of
from neural_consensus.adapt.workshop import Workshop
from neural_consensus.importers.output import output, set_aside

COMMAND = "neural-consensus adapt"


def is_own_card(card: Path) -> bool:
    lines = card.read_text(errors="replace").splitlines() if card.is_file() else []
    return any(line.startswith("| made by |") and COMMAND in line for line in lines)


def write_card(out: Path, workshop: Workshop, outcomes: Sequence[Outcome]) -> str:
    """With its picture. Returns the line that names them."""
    card, drawing = Path(f"{out}.md"), Path(f"{out}.png")
    taken = [path for path in (card, drawing) if path.exists()]
    if taken and not is_own_card(card):
        return f"No card is written, since {taken[0]} exists and is not from adapt."
    command = f"{COMMAND} {shlex.join(sys.argv[1:])}"
    with output(str(card)) as file:
        file.write(card_of(out, workshop.original, command, outcomes, workshop.target))
    set_aside(drawing)
    drawing.unlink(missing_ok=True)
    tried = [outcome for outcome in outcomes if outcome.trials]
    if not tried:
        return f"Card: {card}"
    from neural_consensus.adapt import picture  # matplotlib takes half a second to load

    picture.draw(tried, workshop.target, drawing)
    return f"Card: {card}, picture: {drawing}"


def write(model: Path, out: Path, workshop: Workshop, outcomes: Sequence[Outcome]) -> list[str]:
    """Returns the lines that say what was written."""
    content = model.read_bytes()
    if model == workshop.original and out.is_file() and out.read_bytes() != content:
        return [f"Nothing is written: {out} has another model, which only an adapted one replaces."]
    advice = f"Use the model with {shlex.quote('--detector=' + workshop.text_of(out))}"
    if model == workshop.original and out.is_file() and is_own_card(Path(f"{out}.md")):
        return [f"Nothing is written: {out} is this model already, and keeps its card.", advice]
    with output(str(out)) as file:
        file.buffer.write(content)
    return [write_card(out, workshop, outcomes), advice]
