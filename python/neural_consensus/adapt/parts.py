# SPDX-License-Identifier: MIT
"""The two parts of a model, and how each is trained and judged on simulated networks."""

import math
from abc import ABC, abstractmethod
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import ClassVar, NamedTuple

import pandas as pd

from neural_consensus.adapt import decisions, recipes, runs
from neural_consensus.adapt.changes import AFTER, BEFORE
from neural_consensus.adapt.decisions import Decision
from neural_consensus.adapt.device import Device
from neural_consensus.adapt.python_file import is_python
from neural_consensus.adapt.python_model import PythonRecipe
from neural_consensus.adapt.recipes import Recipe
from neural_consensus.adapt.workshop import CHOICE, NO_CLASSES, TEST, Stage, Training, Workshop
from neural_consensus.compare.runs import Run, Sample
from neural_consensus.sweep.runner import Job

FORECAST, CLASSIFIER = "forecast", "classifier"
HEALTHY_RUN_S = 900  # longer than the youth of a path

Models = Mapping[str, Path]  # by name


class Trial(NamedTuple):
    """A fine-tuned model beside the one from which it was trained."""

    stage: Stage
    scores: pd.DataFrame
    decision: Decision


@dataclass(frozen=True)  # type: ignore[misc]  # older versions of mypy refuse abstract dataclasses
class Part(ABC):
    name: ClassVar[str]
    workshop: Workshop

    @abstractmethod
    def train(self, *starts: Path | None) -> list[Path]:
        """Each of these models with this part fine-tuned, all on the same data. None stands for a part from
        scratch, beside the original's other part."""

    @abstractmethod
    def scores(self, stage: Stage, models: Models) -> pd.DataFrame:
        """On the same held-out data. The column `observers` says how many watch a server, at most."""

    @abstractmethod
    def decide(self, scores: pd.DataFrame) -> Decision:
        ...

    @property
    def first_stage(self) -> Stage:
        return CHOICE

    def judge(self, stage: Stage, candidate: Path) -> Trial:
        scores = self.scores(stage, {BEFORE: self.workshop.original, AFTER: candidate})
        return Trial(stage, scores, self.decide(scores))

    def more_data(self, times: float) -> str:
        """What gives so many times as much held-out data."""
        return f"--runs={math.ceil(times * len(self.workshop.comparison.seeds))}"


@dataclass(frozen=True)
class Classifier(Part):
    name = CLASSIFIER
    # By case, the faults of the probe that its servers can have. Only a decision needs them.
    probes: Mapping[str, Sequence[str]] = field(default_factory=dict)
    is_quick: bool = False  # it then has only the test
    baselines: Sequence[str] = ()  # detectors that are scored beside the models
    device: Device = Device()
    # By model, runs of its own training, which it rehearses in place of the varied ones.
    rehearsals: Mapping[Path, Sequence[Job]] = field(default_factory=dict)

    @property
    def first_stage(self) -> Stage:
        return TEST if self.is_quick else CHOICE

    def recipe_of(self, start: Path | None) -> Recipe:
        if start is None:
            return recipes.new_classifier(self.workshop.original, self.workshop.minutes, self.device)
        if is_python(start):
            return PythonRecipe(start, (f"{self.workshop.minutes:g}",), self.device)
        return recipes.tuned_classifier(start, "labels", self.rehearsals.get(start, ()), self.device)

    def training_samples(self) -> list[Sample]:
        sizes = self.workshop.comparison
        return self.workshop.training_samples(sizes.duration_s, min(sizes.warm_up_s, runs.FEATURE_MEMORY_S),
                                              multiple=runs.RUNS_OF_A_ROUND)

    def training_by(self, recipe: Recipe, has_faults: bool = True) -> Training:
        jobs = [self.workshop.job_of(sample, *sample.observations,
                                     *(runs.faults_to_train_on(sample) if has_faults else ()))
                for sample in self.training_samples()]
        return Training(recipe, [f"--data={job.place}" for job in jobs], jobs)

    def training_of(self, start: Path | None) -> Training:
        return self.training_by(self.recipe_of(start))

    def training_without_labels(self, start: Path) -> Training:
        """On as many minutes, of which it knows only that they are healthy."""
        return self.training_by(recipes.tuned_classifier(start, "healthy", (), self.device), has_faults=False)

    def train(self, *starts: Path | None) -> list[Path]:
        return self.workshop.trained(self.name, list(map(self.training_of, starts)))

    def train_source(self) -> tuple[Path, Sequence[Job]]:
        """A model from scratch, and some of its runs, which stay for its rehearsals."""
        training = self.training_of(None)
        spared = training.jobs[:runs.RUNS_OF_A_ROUND]
        return self.workshop.trained(self.name, [training], spared)[0], spared

    def scores(self, stage: Stage, models: Models) -> pd.DataFrame:
        def runs_of(sample: Sample) -> list[Run]:
            case = sample.case.name
            return runs.of_classifiers(sample) + runs.of_probe(sample, self.probes.get(case, ()),
                                                               self.workshop.servers[case])

        return self.workshop.scores(self.name, stage, models, runs_of, self.workshop.shared_forecast,
                                    self.baselines)

    def decide(self, scores: pd.DataFrame) -> Decision:
        return decisions.on_classifier(scores)


@dataclass(frozen=True)
class Forecast(Part):
    name = FORECAST

    def recipe_of(self, start: Path | None) -> Recipe:
        return Recipe(start) if start else recipes.new_forecast(self.workshop.original)

    def train(self, *starts: Path | None) -> list[Path]:
        """These runs have no warm-up, in which partitions would have no label."""
        workshop = self.workshop
        jobs = [workshop.job_of(sample, "--heartbeat-trace")
                for sample in workshop.training_samples(HEALTHY_RUN_S, warm_up_s=0)]
        data = [f"--recording={job.place}/heartbeats.csv" for job in jobs]
        return workshop.trained(self.name, [Training(self.recipe_of(start), data, jobs) for start in starts])

    def scores(self, stage: Stage, models: Models) -> pd.DataFrame:
        def runs_of(sample: Sample) -> list[Run]:
            return runs.of_forecasts(sample, self.workshop.servers[sample.case.name])

        return self.workshop.scores(self.name, stage, models, runs_of, NO_CLASSES)

    def lone_scores(self, stage: Stage, models: Models) -> pd.DataFrame:
        """Of lone observers, on the heartbeats of the original's healthy runs."""
        files = {name: str(file) for name, file in models.items()}
        duration_s = self.workshop.comparison.duration_s

        def runs_of(sample: Sample) -> list[Run]:
            return [sample.observed_by(sample.detectors[0], ["--heartbeat-trace"], duration_s, "forecasts",
                                       models=files, target=sample.case.target)]

        watcher = {"watcher": self.workshop.original}
        return self.workshop.scores(self.name, stage, watcher, runs_of, NO_CLASSES)

    def decide(self, scores: pd.DataFrame) -> Decision:
        return decisions.on_forecast(scores, self.workshop.target)
