# SPDX-License-Identifier: MIT
"""Takes the steps of the tool adapt for the classifier, with each amount of data. All attempts watch the same
test runs, also those that adapt would drop."""

import dataclasses
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pandas as pd

from neural_consensus.adapt import options
from neural_consensus.adapt.changes import AFTER, BEFORE
from neural_consensus.adapt.parts import Classifier
from neural_consensus.adapt.recipes import ADAPTED, SCRATCH
from neural_consensus.adapt.workshop import CHOICE, TEST, Workshop
from neural_consensus.compare.figures import FIGURES, estimate_of
from workflow.shared.presets import write_page, write_tables
from workflow.unseen_pauses.report import NOTE, ORIGINAL, SHIPPED, TITLES, Point, draw, rows_of


def choices_of(part: Classifier, attempts: list[Path]) -> Iterator[tuple[Path, str]]:
    """What adapt decides on each attempt."""
    scores = part.scores(CHOICE, {BEFORE: part.workshop.original, **{file.stem: file for file in attempts}})
    for file in attempts:
        pair = scores[scores.detector.isin([BEFORE, file.stem])].replace({"detector": {file.stem: AFTER}})
        decision = part.decide(pair)
        yield file, "yes" if decision.is_adapted else f"no: {decision.reason}"


def points_of(recording: str, workshop: Workshop, sizes: list[float], shipped: Path) -> Iterator[Point]:
    origins = {workshop.original: (ORIGINAL, 0.0)}
    for minutes in sizes:
        adapted, scratch = Classifier(dataclasses.replace(workshop, minutes=minutes)).train(ADAPTED, SCRATCH)
        origins |= {adapted: (ADAPTED, minutes), scratch: (SCRATCH, minutes)}
    origins[shipped] = SHIPPED, 0
    part = Classifier(workshop)
    kept = dict(choices_of(part, [file for file, (way, _) in origins.items() if way == ADAPTED]))
    scores = part.scores(TEST, {file.stem: file for file in origins})
    for file, (way, minutes) in origins.items():
        for figure in TITLES:
            own = scores[(scores.detector == file.stem) & (scores.figure == figure)]
            estimate = estimate_of(own, FIGURES["classes"][figure])
            yield Point(recording, way, minutes, kept.get(file, ""), figure, *estimate[:4])


def main(snakemake: Any) -> None:
    settings, picture = snakemake.params.settings, Path(snakemake.output.picture)
    points: list[Point] = []
    for name, own in settings["recordings"].items():
        if own:
            workshop, _ = options.plan_of(options.parse([
                *settings["options"].split(), *own.split(), f"--model={snakemake.input.model}",
                f"--jobs={snakemake.threads}", f"--work={picture.parent}/runs/{name}", "--out=unused.ncm"]))
            points += points_of(name, workshop, settings["minutes"], Path(snakemake.input.shipped))
    table = pd.DataFrame(points)
    write_tables(picture.parent, {f"{picture.stem}.csv": table})
    write_page(picture.parent, {picture.stem: rows_of(table)}, [NOTE])
    draw(table, picture)


if __name__ == "__main__":
    main(snakemake)
