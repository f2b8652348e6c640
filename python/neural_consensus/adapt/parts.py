# SPDX-License-Identifier: MIT
"""The two parts of a model, and how each is trained and judged on simulated networks."""

import math
from abc import ABC, abstractmethod
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import ClassVar, NamedTuple

import pandas as pd

from neural_consensus.adapt import decisions, holds, probe, recipes, runs
from neural_consensus.adapt.changes import AFTER, AS_QUIET, BEFORE, pooled
from neural_consensus.adapt.decisions import Decision
from neural_consensus.adapt.holds import Holds
from neural_consensus.adapt.workshop import CHOICE, HOLDS, NO_CLASSES, TEST, Stage, Workshop
from neural_consensus.compare.runs import Run, Sample
from neural_consensus.compare.scoring.diagnoses import DIAGNOSED, NOISE

FORECAST, CLASSIFIER = "forecast", "classifier"
FINE_TUNED, HALFWAY, HELD = "fine-tuned", "halfway back", "the original with holds"
RUNS_OF_A_ROUND = 4  # of the training of a classifier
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
    holds: Holds = {}
    holds_of_original: Holds = {}  # for the comparison at equal quiet


@dataclass(frozen=True)  # type: ignore[misc]  # older versions of mypy refuse abstract dataclasses
class Part(ABC):
    name: ClassVar[str]
    first_stage: ClassVar[Stage] = CHOICE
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

    def all_scores(self, stage: Stage, models: Models) -> pd.DataFrame:
        """With those that only a decision needs."""
        return self.scores(stage, models)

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
    # By candidate: its holds, and those that make the original as quiet.
    holds_of: dict[Path, tuple[Holds, Holds]] = field(default_factory=dict)

    def train(self, *ways: str) -> list[Path]:
        return self.train_with([recipes.of_classifier(way, self.workshop.minutes) for way in ways])

    def with_minutes(self, minutes: float) -> "Classifier":
        return replace(self, workshop=replace(self.workshop, minutes=minutes))

    def training_faults(self, samples: Sequence[Sample]) -> Iterator[Sequence[str]]:
        """One run in four has random faults, and the others have faults in turn. A model forgets what its
        training lacks, and random faults have too few clear examples of slowness."""
        sizes = samples[0].comparison
        in_turn = {case: probe.training_options(faults, self.workshop.servers[case], sizes.seeds.start,
                                                sizes.duration_s) for case, faults in self.probes.items()}
        for sample in samples:
            if sample.seed % RUNS_OF_A_ROUND:
                yield next(in_turn[sample.case.name])
            else:
                yield sizes.faults if sample.case.value_of("fault-weights") else (*sizes.faults, UNLEARNED)

    def train_with(self, recipes: Sequence[Sequence[str]]) -> list[Path]:
        workshop, sizes = self.workshop, self.workshop.comparison
        warm_up_s = min(sizes.warm_up_s, runs.FEATURE_MEMORY_S)
        samples = workshop.training_samples(sizes.duration_s, warm_up_s, multiple=RUNS_OF_A_ROUND)
        jobs = [workshop.job_of(sample, *sample.observations, *faults)
                for sample, faults in zip(samples, self.training_faults(samples))]
        data = [f"--data={job.place}" for job in jobs]
        return workshop.trained(self.name, [[*recipe, *data] for recipe in recipes], jobs)

    def trained_candidates(self) -> Models:
        (tuned,) = self.train(recipes.ADAPTED)
        return {FINE_TUNED: tuned, HALFWAY: self.workshop.halfway_back(tuned)}

    def candidates(self) -> Models:
        """Each trained one gets holds for the causes in which it is noisier than the original."""
        workshop, trained = self.workshop, self.trained_candidates()
        scores = self.scores_in(runs.of_healthy_cluster, HOLDS, {BEFORE: workshop.original, **trained})
        candidates = {name: self.add_candidate(file, holds.as_quiet_as(scores, name, BEFORE),
                                               holds.as_quiet_as(scores, BEFORE, name))
                      for name, file in trained.items()}
        if self.first_stage is CHOICE and (quieter := holds.down_to_a_tenth(scores, BEFORE)):
            candidates[HELD] = self.add_candidate(workshop.original, quieter, quieter)
        return candidates

    def add_candidate(self, file: Path, own: Holds, of_original: Holds) -> Path:
        held = self.workshop.with_holds(file, own)
        self.holds_of[held] = own, of_original
        return held

    def scores(self, stage: Stage, models: Models) -> pd.DataFrame:
        return self.scores_in(runs.of_classifiers, stage, models)

    def all_scores(self, stage: Stage, models: Models) -> pd.DataFrame:
        def runs_of(sample: Sample) -> list[Run]:
            case = sample.case.name
            return runs.of_classifiers(sample) + runs.of_probe(sample, self.probes[case],
                                                               self.workshop.servers[case])

        return self.scores_in(runs_of, stage, models)

    def scores_in(self, runs_of: Callable[[Sample], list[Run]], stage: Stage, models: Models) -> pd.DataFrame:
        return self.workshop.scores(self.name, stage, models, runs_of, self.workshop.shared_forecast)

    def decide(self, scores: pd.DataFrame) -> Decision:
        return decisions.on_classifier(scores)

    def judge(self, stage: Stage, candidates: Models) -> list[Trial]:
        """Beside the original, each candidate meets the original with the holds that make it as quiet."""
        original = self.workshop.original
        both = {name: self.holds_of.get(file, ({}, {})) for name, file in candidates.items()}
        baselines = {f"{AS_QUIET} as {name}": self.workshop.with_holds(original, of_original)
                     for name, (_, of_original) in both.items()}
        scores = self.all_scores(stage, {BEFORE: original, **candidates, **baselines})
        trials = []
        for name, baseline in zip(candidates, baselines):
            own = scores[scores.detector.isin([BEFORE, name, baseline])]
            trial = self.trial_of(stage, name, own.replace({"detector": {baseline: AS_QUIET}}))
            trials.append(trial._replace(holds=both[name][0], holds_of_original=both[name][1]))
        return trials

    def best_of(self, trials: Sequence[Trial]) -> Trial:
        """A gain in diagnoses comes first, since holds can make any model quiet."""
        def rank(trial: Trial) -> tuple[float, float, float]:
            diagnoses = decisions.diagnoses_of(trial.scores, AS_QUIET)
            gain = (diagnoses.after - diagnoses.before) * (DIAGNOSED in trial.decision.gains)
            return -gain, pooled(trial.scores)[AFTER][NOISE], -diagnoses.after

        return min(trials, key=rank)

    def final_test(self, chosen: Trial, model: Path) -> Trial:
        trial = super().final_test(chosen, model)
        return trial._replace(decision=decisions.on_classifier(trial.scores, chosen.decision.gains))


class QuickClassifier(Classifier):
    """With a single candidate, the test makes no choice."""

    first_stage = TEST

    def trained_candidates(self) -> Models:
        return {FINE_TUNED: self.train(recipes.ADAPTED)[0]}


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
