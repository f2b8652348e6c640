# SPDX-License-Identifier: MIT
"""The two parts of a model, and how each is trained and judged on simulated networks."""

import math
from abc import ABC, abstractmethod
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import ClassVar, NamedTuple

import pandas as pd

from neural_consensus.adapt import decisions, probe, recipes, runs
from neural_consensus.adapt.changes import AFTER, BEFORE, pooled
from neural_consensus.adapt.decisions import Decision
from neural_consensus.adapt.workshop import CHOICE, NO_CLASSES, TEST, Stage, Workshop
from neural_consensus.compare.runs import Run, Sample
from neural_consensus.compare.scoring.diagnoses import DIAGNOSED, FALSE_WHEN_HEALTHY

FORECAST, CLASSIFIER = "forecast", "classifier"
FINE_TUNED, HALFWAY = "fine-tuned", "halfway back"
HEALTHY_RUN_S = 900  # longer than the youth of a path
# These lies look like loss, so a model that learns them accuses honest servers.
UNLEARNED = "--fault-weights=byzantine-selective:0,byzantine-vote-withholding:0"

Models = Mapping[str, Path]  # by name


class Trial(NamedTuple):
    """A candidate beside the model from which it was trained."""

    stage: Stage
    candidate: str
    scores: pd.DataFrame
    decision: Decision


@dataclass(frozen=True)  # type: ignore[misc]  # older versions of mypy refuse abstract dataclasses
class Part(ABC):
    name: ClassVar[str]
    workshop: Workshop

    @abstractmethod
    def train(self, *ways: str) -> list[Path]:
        """The original model with this part trained anew, in each of these ways of `recipes`."""

    @abstractmethod
    def scores(self, stage: Stage, models: Models) -> pd.DataFrame:
        """On the same held-out data. The column `observers` says how many watch a server, at most."""

    @abstractmethod
    def decide(self, scores: pd.DataFrame) -> Decision:
        ...

    def candidates(self) -> Models:
        return {FINE_TUNED: self.train(recipes.ADAPTED)[0]}

    def judge(self, stage: Stage, candidates: Models) -> list[Trial]:
        scores = self.scores(stage, {BEFORE: self.workshop.original, **candidates})
        return [self.trial_of(stage, name, scores[~scores.detector.isin(set(candidates) - {name})])
                for name in candidates]

    def trial_of(self, stage: Stage, candidate: str, scores: pd.DataFrame) -> Trial:
        pair = scores.replace({"detector": {candidate: AFTER}}).reset_index(drop=True)
        return Trial(stage, candidate, pair, self.decide(pair))

    def best_of(self, trials: Sequence[Trial]) -> Trial:
        return trials[0]

    def final_test(self, chosen: Trial, model: Path) -> Trial:
        (trial,) = self.judge(TEST, {chosen.candidate: model})
        return trial

    def more_data(self, times: float) -> str:
        """What gives so many times as much held-out data."""
        return f"--runs={math.ceil(times * len(self.workshop.comparison.seeds))}"


@dataclass(frozen=True)
class Classifier(Part):
    name = CLASSIFIER
    probes: Mapping[str, Sequence[str]]  # by case, the faults of the probe that its servers can have

    def train(self, *ways: str) -> list[Path]:
        return self.train_with([recipes.of_classifier(way, self.workshop.minutes) for way in ways])

    def with_minutes(self, minutes: float) -> "Classifier":
        return replace(self, workshop=replace(self.workshop, minutes=minutes))

    def training_faults(self, sample: Sample) -> Sequence[str]:
        """Three kinds of runs take turns. A model forgets what its training lacks, and a few runs with random
        faults have too few clear examples of slowness."""
        case, sizes = sample.case, sample.comparison
        at_random = sizes.faults if case.value_of("fault-weights") else (*sizes.faults, UNLEARNED)
        in_turn = probe.training_options_of(self.probes[case.name], self.workshop.servers[case.name],
                                            sample.seed, sizes.duration_s)
        return [(), at_random, in_turn][sample.seed % 3]

    def train_with(self, recipes: Sequence[Sequence[str]]) -> list[Path]:
        workshop, sizes = self.workshop, self.workshop.comparison
        warm_up_s = min(sizes.warm_up_s, runs.FEATURE_MEMORY_S)
        jobs = [workshop.job_of(sample, *sample.observations, *self.training_faults(sample))
                for sample in workshop.training_samples(sizes.duration_s, warm_up_s, multiple=3)]
        data = [f"--data={job.place}" for job in jobs]
        return workshop.trained(self.name, [[*recipe, *data] for recipe in recipes], jobs)

    def candidates(self) -> Models:
        (tuned,) = self.train(recipes.ADAPTED)
        return {FINE_TUNED: tuned, HALFWAY: self.workshop.halfway_back(tuned)}

    def scores(self, stage: Stage, models: Models) -> pd.DataFrame:
        return self.scores_in(runs.of_classifiers, self.name, stage, models)

    def scores_in(self, runs_of: Callable[[Sample], list[Run]], label: str, stage: Stage,
                  models: Models) -> pd.DataFrame:
        return self.workshop.scores(label, stage, models, runs_of, self.workshop.shared_forecast)

    def decide(self, scores: pd.DataFrame) -> Decision:
        return decisions.on_classifier(scores)

    def judge(self, stage: Stage, candidates: Models) -> list[Trial]:
        """The probe can only veto, so it is needless if no candidate gains in the choice."""
        def runs_of(sample: Sample) -> list[Run]:
            case = sample.case.name
            return runs.of_probe(sample, self.probes[case], self.workshop.servers[case])

        trials = super().judge(stage, candidates)
        if stage is CHOICE and not any(trial.decision.has_gain for trial in trials):
            return trials
        probed = self.scores_in(runs_of, "probe", stage, {BEFORE: self.workshop.original, **candidates})
        return [self.trial_of(stage, name, pd.concat([scores, probed[probed.detector.isin([BEFORE, name])]]))
                for _, name, scores, _ in trials]

    def best_of(self, trials: Sequence[Trial]) -> Trial:
        def rank(trial: Trial) -> tuple[float, float]:
            figures = pooled(trial.scores)[AFTER]
            return figures[FALSE_WHEN_HEALTHY], -figures[DIAGNOSED]

        return min(trials, key=rank)

    def final_test(self, chosen: Trial, model: Path) -> Trial:
        trial = super().final_test(chosen, model)
        return trial._replace(decision=decisions.on_classifier(trial.scores, chosen.scores))


class Forecast(Part):
    name = FORECAST

    def train(self, *ways: str) -> list[Path]:
        """These runs have no warm-up, in which partitions would have no label."""
        workshop = self.workshop
        jobs = [workshop.job_of(sample, "--heartbeat-trace")
                for sample in workshop.training_samples(HEALTHY_RUN_S, warm_up_s=0)]
        recordings = [f"--recording={job.place}/heartbeats.csv" for job in jobs]
        return workshop.trained(self.name, [recipes.of_forecast(way) + recordings for way in ways], jobs)

    def scores(self, stage: Stage, models: Models) -> pd.DataFrame:
        def runs_of(sample: Sample) -> list[Run]:
            return runs.of_forecasts(sample, self.workshop.servers[sample.case.name])

        return self.workshop.scores(self.name, stage, models, runs_of, NO_CLASSES)

    def decide(self, scores: pd.DataFrame) -> Decision:
        return decisions.on_forecast(scores, self.workshop.target)
