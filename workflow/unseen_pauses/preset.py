# SPDX-License-Identifier: MIT
"""Lets adapt fine-tune a classifier for each JVM, and scores its attempt even if it does not keep it."""

from pathlib import Path
from typing import Any

import pandas as pd

from neural_consensus.adapt.adaptation import adapt_part
from neural_consensus.adapt.parts import Classifier
from neural_consensus.adapt.recipes import ADAPTED, SCRATCH
from workflow.shared.presets import write_page, write_tables
from workflow.unseen_pauses.points import ORIGINAL, SHIPPED, Origin, Point, classifier_of, points_of
from workflow.unseen_pauses.report import draw, rows_of

NOTE = ("All models watch the last quarter of each recording, and have the pretrained forecast. The "
        "intervals of 95 % cover other faults, but not other hours of the hosts. Public logs show troubled "
        "JVMs, and none is known to be of a consensus server.")


def attempts_of(part: Classifier) -> dict[Origin, list[Path]]:
    tuned, scratch = part.train(ADAPTED, SCRATCH)
    model, outcome = adapt_part(part)
    kept = f"yes: {outcome.trials[-1].candidate}" if outcome.is_adapted else f"no: {outcome.reason}"
    return {Origin(ADAPTED, part.workshop.minutes, kept): [model if outcome.is_adapted else tuned],
            Origin(SCRATCH, part.workshop.minutes): [scratch]}


def main(snakemake: Any) -> None:
    settings, picture = snakemake.params.settings, Path(snakemake.output.picture)
    points: list[Point] = []
    for name, own in settings["recordings"].items():
        if not own:
            continue
        words = [*settings["options"].split(), *own.split(), f"--model={snakemake.input.model}"]
        part = classifier_of(words, picture.parent / "runs" / name, snakemake.threads)
        models = {Origin(ORIGINAL): [part.workshop.original]}
        for minutes in settings["minutes"]:
            models |= attempts_of(part.with_minutes(minutes))
        points += points_of(name, part, models | {Origin(SHIPPED): [Path(snakemake.input.shipped)]})
    table = pd.DataFrame(points)
    write_tables(picture.parent, {f"{picture.stem}.csv": table})
    write_page(picture.parent, {picture.stem: rows_of(table)}, [NOTE])
    draw(table, picture)


if __name__ == "__main__":
    main(snakemake)
