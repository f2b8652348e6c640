# SPDX-License-Identifier: MIT
"""Trains and tests every source on every target. Each seed has its own data, trainings and tests, so the
spread of the seeds covers all three."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import NamedTuple

import pandas as pd

from neural_consensus.adapt.parts import Classifier, Forecast
from neural_consensus.adapt.recorded import BLOCKS, RecordedForecast
from neural_consensus.adapt.runs import of_classifiers
from neural_consensus.adapt.workshop import TEST, remove
from neural_consensus.compare.report.words import short_names
from neural_consensus.compare.runs import samples_of
from neural_consensus.sweep.outlook import Outlook, simulated_s
from neural_consensus.sweep.runner import Job

PRETRAINED, SCRATCH = "pretrained", "scratch"
UNLABELLED = "unlabelled"  # the pretrained classifier, fine-tuned on healthy minutes alone
SEEDS_OF_A_RUN = 2000  # of the simulator: the first half is for targets, and the second for sources
MOST_RUNS = 50  # whose seeds stay within their stage

Network = Classifier | Forecast  # the part that is trained, on one case


class Source(NamedTuple):
    file: Path
    rehearsed: Sequence[Job] = ()  # runs of its training, if the experiment has trained it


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

    def source_of(self, name: str, run: int) -> Source:
        """A network that is also a target has other data as a source."""
        source = self.sources[name]
        if isinstance(source, Path):
            return Source(source)
        subject, minutes = f"source {self.short_names[name]}", source.workshop.minutes
        part = self.prepared(source, run, subject, minutes, SEEDS_OF_A_RUN // 2)
        return Source(*part.train_source()) if isinstance(part, Classifier) else Source(part.train(None)[0])

    def tuned(self, part: Network, sources: Mapping[str, Source]) -> dict[str, Path]:
        """All sources and the model from scratch, after the minutes of this part."""
        files = {name: source.file for name, source in sources.items() if name != UNLABELLED}
        if isinstance(part, Forecast):
            return dict(zip([*files, SCRATCH], part.train(*files.values(), None)))
        part = replace(part, rehearsals=dict(each for each in sources.values() if each.rehearsed))
        trainings = {UNLABELLED: part.training_without_labels(sources[UNLABELLED].file)}
        trainings |= {name: part.training_of(start) for name, start in (*files.items(), (SCRATCH, None))}
        return dict(zip(trainings, part.workshop.trained(part.name, list(trainings.values()))))

    def scores_on(self, target: str, run: int, sources: Mapping[str, Source]) -> pd.DataFrame:
        """All models meet the same held-out runs."""
        network, subject = self.targets[target], self.short_names[target]
        models = {label_of(name, 0): source.file for name, source in sources.items()}
        for minutes in self.minutes:
            part = self.prepared(network, run, f"{subject}, {minutes:g} min", minutes)
            models |= {label_of(name, minutes): file for name, file in self.tuned(part, sources).items()}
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
            labelled_s = sum(training_s(target, minutes) for minutes in self.minutes)
            of_seed += testing_s(target) + labelled_s * (1 + (UNLABELLED in self.sources))
        return self.runs * of_seed

    def scores(self) -> pd.DataFrame:
        runner = next(iter(self.targets.values())).workshop.runner
        runner.outlook = Outlook(self.planned_s, ", and the time to train")
        tables = []
        for run in range(self.runs):
            sources = {name: self.source_of(name, run) for name in self.sources}
            tables += [self.scores_on(target, run, sources) for target in self.targets]
            remove(job for source in sources.values() for job in source.rehearsed)
        return pd.concat(tables, ignore_index=True)
