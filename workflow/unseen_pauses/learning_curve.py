# SPDX-License-Identifier: MIT
"""Trains the classifier on each amount of data, from the pretrained weights and from scratch. Both ways get
the same search for their epochs and learning rate. From scratch, that search tends to end at its longest
training, so a further model gets several times as many epochs."""

import itertools
from pathlib import Path
from typing import Any

import pandas as pd

from neural_consensus.adapt.parts import Classifier
from neural_consensus.adapt.recipes import ADAPTED, SCRATCH, of_classifier
from neural_consensus.adapt.workshop import CHOICE
from neural_consensus.compare.scoring.diagnoses import ALL_INCIDENTS, CONGESTED, DIAGNOSED, FALSE_SECONDS
from workflow.shared.presets import Settings, write_page, write_tables
from workflow.unseen_pauses.points import LONGER, SHIPPED, Origin, Point, classifier_of, points_of
from workflow.unseen_pauses.report import draw
from workflow.unseen_pauses.savings import rows_of


def search(part: Classifier, tuning: Settings) -> pd.DataFrame:
    """A row for each recipe. Its `errors` are its false incidents and its faults without a diagnosis."""
    recipes = [(way, length, rate) for way in (ADAPTED, SCRATCH)
               for length, rate in itertools.product(tuning["lengths"], tuning["rates"][way])]
    files = part.train_with([of_classifier(way, part.workshop.minutes, *rest) for way, *rest in recipes])
    scores = part.scores(CHOICE, {file.stem: file for file in files})
    scores = scores[~scores.figure.isin([FALSE_SECONDS, CONGESTED, ALL_INCIDENTS])]
    errors = scores.part.mask(scores.figure == DIAGNOSED, scores.whole - scores.part)
    table = pd.DataFrame(recipes, columns=["way", "length", "rate"])
    return table.assign(errors=[errors[scores.detector == file.stem].sum() for file in files])


def trained(part: Classifier, recipes: pd.DataFrame, trainings: int) -> dict[Origin, list[Path]]:
    """The trainings have the same data. Their seeds choose its order, its noise and any new weights."""
    minutes = part.workshop.minutes
    files = iter(part.train_with([[*of_classifier(row.way, minutes, row.length, row.rate), f"--seed={seed}"]
                                  for row in recipes.itertuples() for seed in range(1, trainings + 1)]))
    return {Origin(way, minutes): list(itertools.islice(files, trainings)) for way in recipes.way}


def trained_longer(part: Classifier, recipes: pd.DataFrame, times: float) -> list[Path]:
    tuned = recipes.set_index("way").loc[SCRATCH]
    return part.train_with([of_classifier(SCRATCH, part.workshop.minutes, times * tuned.length, tuned.rate)])


def main(snakemake: Any) -> None:
    settings, picture = snakemake.params.settings, Path(snakemake.output.picture)
    points: list[Point] = []
    searches = []
    for name, own in settings["networks"].items():
        if not own:
            continue
        words, folder = [*settings["options"].split(), *own.split()], picture.parent / "runs" / name
        tuner = classifier_of(words + settings["tuning"]["options"].split(), folder / "tuning",
                              snakemake.threads)
        searches.append(search(tuner, settings["tuning"]).assign(deployment=name))
        best = searches[-1].loc[searches[-1].groupby("way").errors.idxmin()]
        part = classifier_of(words, folder / "curve", snakemake.threads)
        models = {Origin(SHIPPED): [part.workshop.original]}
        for minutes in settings["minutes"]:
            models |= trained(part.with_minutes(minutes), best, settings["trainings"])
        points += points_of(name, part, models)
        longer = {Origin(LONGER, each): trained_longer(part.with_minutes(each), best, settings["longer"])
                  for each in settings["minutes"]}
        points += points_of(name, part, longer)
    table = pd.DataFrame(points)
    write_tables(picture.parent, {
        "learning_curve.csv": table.drop(columns="kept").rename(columns={"recording": "deployment"}),
        "tuning.csv": pd.concat(searches)})
    write_page(picture.parent, {"data-saved": rows_of(table)})
    draw(table, picture)


if __name__ == "__main__":
    main(snakemake)
