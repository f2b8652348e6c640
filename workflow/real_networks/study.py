# SPDX-License-Identifier: MIT
"""Trains the classifier on each network as `adapt --quick` does, and on the same data from scratch. Both get
the holds that make them about as quiet as the pretrained one, and then meet the same held-out runs."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, NamedTuple

import pandas as pd

from neural_consensus.adapt import holds
from neural_consensus.adapt.changes import AFTER, BEFORE
from neural_consensus.adapt.decisions import diagnoses_of
from neural_consensus.adapt.parts import Classifier, Models, QuickClassifier, Trial
from neural_consensus.adapt.recipes import ADAPTED, SCRATCH, epochs_of, of_classifier
from neural_consensus.adapt.workshop import CHOICE, TEST, Stage
from workflow.real_networks.report import PRETRAINED, draw, figures_of, rows_of
from workflow.shared.adapting import classifier_of
from workflow.shared.presets import Settings, write_page, write_tables


@dataclass(frozen=True)
class Trained(QuickClassifier):
    """Judges models that are trained already."""

    models: Models = field(default_factory=dict)

    def trained_candidates(self) -> Models:
        return self.models


class Attempt(NamedTuple):
    """A training from scratch, scored on the runs from which adapt chooses its candidates."""

    epochs: int
    diagnosed: float
    file: Path


def trials_of(part: Classifier, stage: Stage, models: Models) -> list[Trial]:
    trained = Trained(part.workshop, part.probes, models=models)
    return trained.judge(stage, trained.candidates())


def attempts_from_scratch(part: Classifier, longer: Settings) -> Iterator[Attempt]:
    """Ends with the first one that diagnoses no more faults than the one with half its epochs."""
    minutes, length, before = part.workshop.minutes, longer["first"], -1.0
    while length <= longer["last"]:
        (file,) = part.train_with([of_classifier(SCRATCH, minutes, length)])
        (trial,) = trials_of(part, CHOICE, {SCRATCH: file})
        diagnosed = diagnoses_of(trial.scores, BEFORE).after
        yield Attempt(epochs_of(minutes, length), diagnosed, file)
        if diagnosed <= before:
            return
        length, before = 2 * length, diagnosed


def tested(part: Classifier, best: Attempt) -> pd.DataFrame:
    """A row for each model and figure."""
    trials = trials_of(part, TEST, {ADAPTED: part.train(ADAPTED)[0], SCRATCH: best.file})
    tables = [figures_of(trials[0].scores, BEFORE).assign(model=PRETRAINED, epochs=0, holds="", kept="")]
    for trial, epochs in zip(trials, (epochs_of(part.workshop.minutes), best.epochs)):
        tables.append(figures_of(trial.scores, AFTER).assign(
            model=trial.candidate, epochs=epochs, holds=holds.in_words(trial.holds),
            kept=f"{'yes' if trial.decision.is_adapted else 'no'}: {trial.decision.reason}"))
    return pd.concat(tables)


def main(snakemake: Any) -> None:
    settings, folder = snakemake.params.settings, Path(snakemake.output.picture).parent
    figures, lengths = {}, {}
    for name, own in settings["networks"].items():
        if own:
            words = [*settings["options"].split(), *own.split()]
            part = classifier_of(words, folder / "runs" / name.replace(" ", "-"), snakemake.threads)
            attempts = list(attempts_from_scratch(part, settings["longer"]))
            figures[name] = tested(part, max(attempts, key=lambda attempt: attempt.diagnosed))
            lengths[name] = pd.DataFrame(attempts).drop(columns="file")
    table, by_length = (pd.concat(each, names=["network"]).reset_index("network")
                        for each in (figures, lengths))
    write_tables(folder, {"real_networks.csv": table, "lengths.csv": by_length})
    write_page(folder, {"real-networks": rows_of(table)})
    draw(table, Path(snakemake.output.picture))


if __name__ == "__main__":
    main(snakemake)
