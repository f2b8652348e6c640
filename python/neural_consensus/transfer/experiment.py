# SPDX-License-Identifier: MIT
"""Trains and tests every source on every target. Each seed has its own data, trainings and tests, so the
spread of the seeds covers all three."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path

import pandas as pd

from neural_consensus.adapt.parts import Classifier, Forecast
from neural_consensus.adapt.recorded import BLOCKS, RecordedForecast
from neural_consensus.adapt.runs import of_classifiers
from neural_consensus.adapt.workshop import TEST
from neural_consensus.compare.report.words import short_names
from neural_consensus.compare.runs import samples_of
from neural_consensus.sweep.outlook import Outlook, simulated_s

PRETRAINED, SCRATCH = "pretrained", "scratch"
SEEDS_OF_A_RUN = 2000  # of the simulator: the first half is for targets, and the second for sources
MOST_RUNS = 50  # whose seeds stay within their stage

Network = Classifier | Forecast  # the part that is trained, on one case


def label_of(source: str, minutes: float) -> str:
    """Of a model, in the column `detector` of the scores."""
    return f"{source} after {minutes:g} minutes"


def training_s(network: Network, minutes: float) -> float:
    """The simulated seconds of the data for so many minutes."""
    if isinstance(network, RecordedForecast):
        return 0
    if isinstance(network, Forecast):
        return 60 * minutes
    samples = replace(network, workshop=replace(network.workshop, minutes=minutes)).training_samples()
    return sum(sample.warm_up_s + sample.comparison.duration_s for sample in samples)


def testing_s(network: Network) -> float:
    """The simulated seconds in which one seed tests all models."""
    sizes = network.workshop.comparison
    if isinstance(network, Forecast):
        return 0 if isinstance(network, RecordedForecast) else sizes.warm_up_s + sizes.duration_s
    lineup = replace(sizes, seeds=range(1), detectors={name: name for name in ("neural", *network.baselines)})
    return sum(simulated_s(run.options) for run in of_classifiers(samples_of(lineup)[0]))


@dataclass(frozen=True)
class Experiment:
    part: str
    sources: Mapping[str, Path | Network]  # by name, without the model from scratch
    targets: Mapping[str, Network]
    minutes: Sequence[float]  # rising, without 0
    seed: int
    runs: int

    @property
    def models(self) -> list[tuple[str, float]]:
        """The source and the minutes of each one that a target tests."""
        return ([(source, minutes) for source in self.sources for minutes in (0, *self.minutes)]
                + [(SCRATCH, minutes) for minutes in self.minutes])

    @property
    def short_names(self) -> dict[str, str]:
        """Of sources and targets."""
        return short_names(list(dict.fromkeys([*self.sources, SCRATCH, *self.targets])))

    def prepared(self, network: Network, run: int, subject: str, minutes: float, offset: int = 0) -> Network:
        """For one seed. The seeds share out the held-out blocks of a recording."""
        first = self.seed + run * SEEDS_OF_A_RUN + offset
        comparison = replace(network.workshop.comparison, seeds=range(first, first + 1))
        workshop = replace(network.workshop, comparison=comparison, minutes=minutes,
                           subject=f"Seed {run + 1} of {self.runs}, {subject}")
        if isinstance(network, RecordedForecast):
            return replace(network, workshop=workshop, minutes=minutes,
                           blocks=range(run, max(BLOCKS, self.runs), self.runs))
        return replace(network, workshop=workshop)

    def file_of(self, name: str, run: int) -> Path:
        """A network that is also a target has other data as a source."""
        source = self.sources[name]
        if isinstance(source, Path):
            return source
        subject, minutes = f"source {self.short_names[name]}", source.workshop.minutes
        return self.prepared(source, run, subject, minutes, SEEDS_OF_A_RUN // 2).train(None)[0]

    def scores_on(self, target: str, run: int, files: Mapping[str, Path]) -> pd.DataFrame:
        """All models meet the same held-out runs."""
        network, subject = self.targets[target], self.short_names[target]
        models = {label_of(source, 0): file for source, file in files.items()}
        for minutes in self.minutes:
            part = self.prepared(network, run, f"{subject}, {minutes:g} min", minutes)
            trained = part.train(*files.values(), None)
            models |= {label_of(source, minutes): file for source, file in zip([*files, SCRATCH], trained)}
        part = self.prepared(network, run, subject, 0)
        scores = part.lone_scores(TEST, models) if isinstance(part, Forecast) else part.scores(TEST, models)
        # A single seed on a recording gets its intervals from the blocks.
        return scores.assign(network=target, seed=run if self.runs > 1 else scores.seed)

    @property
    def planned_s(self) -> float:
        """The simulated seconds of all runs, roughly."""
        sources = [each for each in self.sources.values() if not isinstance(each, Path)]
        of_seed = sum(training_s(source, source.workshop.minutes) for source in sources)
        for target in self.targets.values():
            of_seed += testing_s(target) + sum(training_s(target, minutes) for minutes in self.minutes)
        return self.runs * of_seed

    def scores(self) -> pd.DataFrame:
        runner = next(iter(self.targets.values())).workshop.runner
        runner.outlook = Outlook(self.planned_s, ", and the time to train")
        tables = []
        for run in range(self.runs):
            files = {name: self.file_of(name, run) for name in self.sources}
            tables += [self.scores_on(target, run, files) for target in self.targets]
        return pd.concat(tables, ignore_index=True)
