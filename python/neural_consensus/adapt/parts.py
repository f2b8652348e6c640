# SPDX-License-Identifier: MIT
"""The two parts of a model, and how each is trained and scored on simulated networks."""

import dataclasses
import math
from abc import ABC, abstractmethod
from collections.abc import Iterator
from pathlib import Path

import pandas as pd

from neural_consensus.adapt import decisions
from neural_consensus.adapt.decisions import Decision
from neural_consensus.adapt.workshop import Stage, Workshop
from neural_consensus.compare.runs import NO_ANOMALY_SCORES, Run, Sample

FORECAST, CLASSIFIER = "forecast", "classifier"
HEALTHY_RUN_S = 900  # longer than the youth of a path
CLASSIFIER_TRAINING = ("--known=labels", "--all-windows", "--epochs=3", "--learning-rate=0.005",
                       "--windows-per-epoch=30000", "--input-noise=0.2")


class Part(ABC):
    name: str

    def __init__(self, workshop: Workshop) -> None:
        self.workshop = workshop

    @abstractmethod
    def train(self) -> Path:
        """The original model with this part adapted."""

    @abstractmethod
    def scores(self, stage: Stage, model: Path) -> pd.DataFrame:
        """Of the original and of this model, on held-out data."""

    @abstractmethod
    def decide(self, scores: pd.DataFrame) -> Decision:
        ...

    def more_data(self, times: float) -> str:
        """What gives so many times as much held-out data."""
        return f"--runs={math.ceil(times * len(self.workshop.comparison.seeds))}"


class Classifier(Part):
    name = CLASSIFIER

    def train(self) -> Path:
        """adapt-detector holds out every fourth run, and fits offsets and thresholds on these."""
        workshop, sizes = self.workshop, self.workshop.comparison
        samples = workshop.training_samples(sizes.duration_s, sizes.warm_up_s, least_runs=4)
        samples.sort(key=lambda sample: sample.case.name)
        jobs = [workshop.job_of(sample.faults()) for sample in samples]
        data = [f"--data={job.place}" for job in jobs]
        return workshop.fine_tuned(self.name, [*CLASSIFIER_TRAINING, *data], jobs)

    def scores(self, stage: Stage, model: Path) -> pd.DataFrame:
        def runs_of(sample: Sample) -> Iterator[Run]:
            run = sample.faults_of_baselines(sample.detectors)
            yield dataclasses.replace(run, options=[*run.options, NO_ANOMALY_SCORES])

        texts = self.workshop.text_of(self.workshop.original), self.workshop.text_of(model)
        return self.workshop.scores(self.name, stage, texts, runs_of)

    def decide(self, scores: pd.DataFrame) -> Decision:
        return decisions.on_classifier(scores)


class Forecast(Part):
    name = FORECAST

    def __init__(self, workshop: Workshop, servers: dict[str, int]) -> None:
        """`servers` has their number in each case."""
        super().__init__(workshop)
        self.servers = servers

    def train(self) -> Path:
        """These runs have no warm-up, in which partitions would have no label."""
        workshop = self.workshop
        observing = f"--detector={workshop.text_of(workshop.original)},classes=0"  # for readings of the heap
        jobs = [workshop.job_of(sample.healthy(), observing)
                for sample in workshop.training_samples(HEALTHY_RUN_S, warm_up_s=0)]
        recordings = [f"--recording={job.place}/heartbeats.csv" for job in jobs]
        return workshop.fine_tuned(self.name, recordings, jobs)

    def scores(self, stage: Stage, model: Path) -> pd.DataFrame:
        original = self.workshop.original
        before, after = (f"{self.workshop.text_of(file)},classes=0" for file in (original, model))
        arguments = {"models": {before: str(original), after: str(model)}, "target": self.workshop.target}

        def runs_of(sample: Sample) -> Iterator[Run]:
            yield dataclasses.replace(sample.healthy(), scorer="forecasts", arguments=arguments)
            yield sample.outages_in_turn("host-crash", self.servers[sample.case.name], [])

        return self.workshop.scores(self.name, stage, (before, after), runs_of)

    def decide(self, scores: pd.DataFrame) -> Decision:
        return decisions.on_forecast(scores, self.workshop.target)
