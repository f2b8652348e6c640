# SPDX-License-Identifier: MIT
"""Trains both parts on each amount of data, and scores all models with the same test seeds. Unlike the
tool adapt, it keeps every attempt, since a choice would need further data."""

from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

import pandas as pd

from neural_consensus.adapt.changes import (AFTER, BEFORE, Measure, change_of, figure, mean_f1,
                                            time_at_equal_rates)
from neural_consensus.adapt.parts import Classifier, Forecast, Models, Part
from neural_consensus.adapt.recipes import ADAPTED, SCRATCH
from neural_consensus.adapt.workshop import NO_CLASSES, TEST, Workshop
from neural_consensus.compare.runs import Run, Sample
from neural_consensus.compare.scoring.forecasts import TIMEOUT
from workflow.radios.report import F1, TIME, WRONG, Point, draw, rows_of
from workflow.shared.adapting import classifier_of
from workflow.shared.presets import Settings, write_page, write_tables
from workflow.shared.programs import PROGRAMS

WAYS = (ADAPTED, SCRATCH)


def options_of(network: Settings, settings: Settings) -> list[str]:
    return [*network["options"].split(), f"--model={settings['model']}", f"--seed={settings['first_seed']}",
            f"--program={PROGRAMS}/{network['program']}"]


def class_scores(workshop: Workshop, models: Models) -> pd.DataFrame:
    return workshop.scores(Classifier.name, TEST, models, lambda sample: sample.faults_of(sample.detectors))


def replay_scores(workshop: Workshop, models: Models) -> pd.DataFrame:
    """Of lone observers, on the heartbeats of the original's healthy runs."""
    def runs_of(sample: Sample) -> list[Run]:
        files = {name: str(file) for name, file in models.items()}
        return [sample.observed_by(sample.detectors[0], ["--heartbeat-trace"], sample.comparison.duration_s,
                                   "forecasts", models=files, target=workshop.target)]

    return workshop.scores(Forecast.name, TEST, {BEFORE: workshop.original}, runs_of, NO_CLASSES)


def measured(network: str, parts: Sequence[Part], score: Callable[[Workshop, Models], pd.DataFrame],
             measures: dict[str, Measure]) -> list[Point]:
    """`parts` differ only in their minutes."""
    models = {BEFORE: parts[0].workshop.original}
    origins = {TIMEOUT: (TIMEOUT, 0.0)} if TIME in measures else {}
    for part in parts:
        for way, model in zip(WAYS, part.train(*WAYS)):
            models[model.stem] = model
            origins[model.stem] = way, part.workshop.minutes
    scores = score(parts[0].workshop, models)
    points = []
    for name, (way, minutes) in origins.items():
        pair = scores[scores.detector.isin([BEFORE, name])].replace({"detector": {name: AFTER}})
        for title, measure in measures.items():
            points.append(Point(network, way, minutes, title, *change_of(pair, measure)))
    return points


def main(snakemake: Any) -> None:
    settings, picture = snakemake.params.settings, Path(snakemake.output.picture)
    points: list[Point] = []
    for key, network in settings["networks"].items():
        if not network:
            continue
        part = classifier_of(options_of(network, settings), picture.parent / "runs" / key, snakemake.threads)
        workshop, sizes = part.workshop, [part.with_minutes(each) for each in network.get("minutes", [4])]
        points += measured(network["name"], sizes, class_scores,
                           {F1: mean_f1, WRONG: figure("wrong_reports")})
        points += measured(network["name"], [Forecast(size.workshop) for size in sizes], replay_scores,
                           {TIME: time_at_equal_rates(workshop.target)})
    table = pd.DataFrame(points)
    write_tables(picture.parent, {"radios.csv": table, "forecasts.csv": table[table.measure == TIME]})
    write_page(picture.parent, {"radios": rows_of(points)})
    draw(table, picture)


if __name__ == "__main__":
    main(snakemake)
