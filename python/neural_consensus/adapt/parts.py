# SPDX-License-Identifier: MIT
"""The two parts of a model, and how each is trained and scored on simulated networks."""

import dataclasses
import math
from abc import ABC, abstractmethod
from collections.abc import Iterator, Mapping
from pathlib import Path

import pandas as pd

from neural_consensus.adapt import decisions, recipes
from neural_consensus.adapt.decisions import Decision
from neural_consensus.adapt.workshop import TEST, Stage, Workshop
from neural_consensus.compare.runs import NO_ANOMALY_SCORES, Run, Sample

FORECAST, CLASSIFIER = "forecast", "classifier"
HEALTHY_RUN_S = 900  # longer than the youth of a path

Models = Mapping[str, Path]  # by name


class Part(ABC):
    name: str

    def __init__(self, workshop: Workshop) -> None:
        self.workshop = workshop

    @abstractmethod
    def train(self, *ways: str) -> list[Path]:
        """The original model with this part trained anew, in each of these ways of `recipes`."""

    @abstractmethod
    def scores(self, stage: Stage, models: Models) -> pd.DataFrame:
        """On the same held-out data. The column `observers` says how many watch a server, at most."""

    @abstractmethod
    def decide(self, scores: pd.DataFrame) -> Decision:
        ...

    def more_data(self, times: float) -> str:
        """What gives so many times as much held-out data."""
        return f"--runs={math.ceil(times * len(self.workshop.comparison.seeds))}"


class Classifier(Part):
    name = CLASSIFIER

    def train(self, *ways: str) -> list[Path]:
        """adapt-detector holds out every fourth run, and fits the report rules on these."""
        workshop, sizes = self.workshop, self.workshop.comparison
        samples = workshop.training_samples(sizes.duration_s, sizes.warm_up_s, least_runs=4)
        samples.sort(key=lambda sample: sample.case.name)
        jobs = [workshop.job_of(sample.faults()) for sample in samples]
        data = [f"--data={job.place}" for job in jobs]
        options = [recipes.of_classifier(way, workshop.minutes) + data for way in ways]
        return workshop.trained(self.name, options, jobs)

    def scores(self, stage: Stage, models: Models) -> pd.DataFrame:
        def runs_of(sample: Sample) -> Iterator[Run]:
            run = sample.faults_of_baselines(sample.detectors)
            yield dataclasses.replace(run, options=[*run.options, NO_ANOMALY_SCORES])
            if stage is TEST:  # only the report shows its incidents
                yield sample.healthy(tunes=False)

        texts = {name: self.workshop.text_of(file) for name, file in models.items()}
        return self.workshop.scores(self.name, stage, texts, runs_of)

    def decide(self, scores: pd.DataFrame) -> Decision:
        return decisions.on_classifier(scores)


class Forecast(Part):
    name = FORECAST

    def __init__(self, workshop: Workshop, servers: dict[str, int]) -> None:
        """`servers` has their number in each case whose crashes are simulated, beside the replays."""
        super().__init__(workshop)
        self.servers = servers

    def train(self, *ways: str) -> list[Path]:
        """These runs have no warm-up, in which partitions would have no label."""
        workshop = self.workshop
        observing = f"--detector={workshop.text_of(workshop.original)},classes=0"  # for readings of the heap
        jobs = [workshop.job_of(sample.healthy(), observing)
                for sample in workshop.training_samples(HEALTHY_RUN_S, warm_up_s=0)]
        recordings = [f"--recording={job.place}/heartbeats.csv" for job in jobs]
        return workshop.trained(self.name, [recipes.of_forecast(way) + recordings for way in ways], jobs)

    def scores(self, stage: Stage, models: Models) -> pd.DataFrame:
        texts = {name: f"{self.workshop.text_of(file)},classes=0" for name, file in models.items()}
        arguments = {"models": {texts[name]: str(file) for name, file in models.items()},
                     "target": self.workshop.target}

        def runs_of(sample: Sample) -> Iterator[Run]:
            yield dataclasses.replace(sample.healthy(), scorer="forecasts", arguments=arguments)
            if sample.case.name in self.servers:
                yield sample.outages_in_turn("host-crash", self.servers[sample.case.name], [])

        return self.workshop.scores(self.name, stage, texts, runs_of)

    def decide(self, scores: pd.DataFrame) -> Decision:
        return decisions.on_forecast(scores, self.workshop.target)
