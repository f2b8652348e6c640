# SPDX-License-Identifier: MIT
"""Carries out a comparison. The tool compare and the studies call Engine.compare(), or its steps."""

import json
import sys
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path

import pandas as pd

from neural_consensus.compare import baselines
from neural_consensus.compare.baselines import BEST_PHI, BEST_TIMEOUT, SLOW_SIDE, Tuning
from neural_consensus.compare.comparison import WITH_FEATURES, Comparison
from neural_consensus.compare.figures import NO_VALUE, TARGET, Estimate, Figure, Figures, estimates_of
from neural_consensus.compare.frontier import Point, points_of
from neural_consensus.compare.runs import Run, Sample, samples_of
from neural_consensus.compare.scoring.score import CLUSTER, ORACLE, Score, label_of, summary_of
from neural_consensus.compare.settings import NO_CLASSIFIER, SettingList, untuned_timeout, without_classifier
from neural_consensus.messages import stop
from neural_consensus.sweep.outlook import Outlook, simulated_s
from neural_consensus.sweep.plan import digest_of
from neural_consensus.sweep.runner import Job, Runner

ALONE = " alone"  # follows the name of a protocol, in the runs in which no detector acts
RAFT = f"Raft{ALONE}"
OPERATOR = "operator's rule"
WITHOUT_CLASSES = "neural:classes=0"  # shows what acting owes to the classifier
ALL_CASES = "all cases"
USUAL_SERVERS = 5
HERE = Path(__file__).parent
SCORING = [HERE / "settings.py", *sorted(HERE.glob("scoring/*.py"))]  # a change makes kept scores stale

Lineups = Mapping[str, Mapping[str, str]]  # by case and by name, the text of each detector


@dataclass(frozen=True)
class Result:
    comparison: Comparison
    tunings: dict[str, Tuning]  # by case
    baselines: Lineups  # also the chosen settings of the detectors that have lists
    figures: Figures
    warnings: Figures = Figures([])  # of all cases together
    frontier: list[Point] = field(default_factory=list)


def untuned_name(comparison: Comparison) -> str:
    return f"timeout {1000 * comparison.timeout_s:g} ms"


def alone_in(figures: Figures) -> str:
    """The name of the runs in which no detector acts."""
    return next((row.detector for row in figures.rows if row.setting == RAFT), RAFT)


def baselines_of(comparison: Comparison, tunings: dict[str, Tuning]) -> Lineups:
    """With the chosen setting of each detector that has a list."""
    lineups: dict[str, dict[str, str]] = {case.name: {} for case in comparison.cases}
    for case, choices in baselines.choices_of(tunings).items():
        tuning = tunings[case]
        if comparison.timeout_s > tuning.cluster.period_s:
            untuned = untuned_timeout(tuning.cluster, comparison.timeout_s)
            lineups[case][untuned_name(comparison)] = untuned.text
        for name, text in comparison.detectors.items():
            if text in tuning.listed:
                if not tuning.listed[text]:
                    stop(f"{case}: no setting of {name} detects a crash in the replay")
                choices[name] = baselines.choose(tuning.listed[text], tuning.limit)
        for name, choice in choices.items():
            lineups[case][name] = choice.best.setting.text
            if choice.slow_side:
                lineups[case][name + SLOW_SIDE] = choice.slow_side.setting.text
    return lineups


def classifier_in(comparison: Comparison, lineup: Mapping[str, str]) -> str:
    """The text of the detector that also runs without its classifier, or its chosen setting."""
    return {**comparison.detectors, **lineup}[comparison.classifier]


def first_runs(sample: Sample) -> Iterator[Run]:
    """These need no baselines, and one of them tunes these."""
    if sample.comparison.asks("speed", "classes", "waits") or sample.comparison.lists:
        yield from sample.healthy()
    if sample.comparison.asks("classes", "warnings"):
        yield from sample.faults()


def runs_with_baselines(sample: Sample, lineup: Mapping[str, str], servers: int) -> Iterator[Run]:
    """The slow side of a cliff takes part only in the question of speed."""
    comparison = sample.comparison
    claimed = [text for name, text in lineup.items() if not name.endswith(SLOW_SIDE)]
    classical = [text for text in dict.fromkeys(claimed) if text not in sample.detectors]
    if comparison.asks("classes", "warnings"):
        yield from sample.faults_of(classical)
    if comparison.classifier:
        yield from sample.controls_of(classifier_in(comparison, lineup))
    if comparison.asks("speed"):
        yield from sample.healthy_of(lineup.values())
        for kind in comparison.outages:
            yield from sample.outages_in_turn(kind, servers, list(lineup.values()))
    if comparison.asks("waits") and sample.case.has_waits:
        for text in [*sample.detectors, *classical]:
            yield sample.waits(text, [f"--act-on={text}"])
        yield sample.waits(RAFT, [])
        tuned = [lineup[name] for name in (*comparison.detectors, BEST_TIMEOUT) if name in lineup]
        has_neural = "neural" in map(label_of, comparison.detectors.values())
        for text in dict.fromkeys([*sample.detectors, *tuned, *([WITHOUT_CLASSES] if has_neural else [])]):
            yield sample.foresight(text, [f"--act-on={text}"])


def expected_runs(sample: Sample) -> Iterator[Run]:
    """Like those with the baselines, before any is tuned."""
    comparison = sample.comparison
    lineup = {name: f"baseline-{name}" for name in (untuned_name(comparison), BEST_TIMEOUT, BEST_PHI)}
    return runs_with_baselines(sample, lineup, int(sample.case.value_of("nodes") or USUAL_SERVERS))


def figures_of(comparison: Comparison, case: str, scores: pd.DataFrame,
               detectors: Mapping[str, str]) -> Iterator[Figure]:
    reference = scores[scores.detector == detectors[comparison.reference]]
    facts = scores[scores.detector == CLUSTER]
    observers = int(max(facts.part[facts.figure == "observers"], default=1))
    for name, text in detectors.items():
        own = scores[scores.detector == text]
        against = None if name == comparison.reference else reference
        for question in comparison.questions:
            if question != "speed" and name.endswith(SLOW_SIDE):
                continue
            if question != "classes" and name == NO_CLASSIFIER:
                continue
            for figure, estimate in estimates_of(question, own, against, observers):
                if estimate:
                    yield Figure(case, name, text, figure, estimate)
    if comparison.asks("speed") and (reference.figure == "false_positives").any():
        target = next(each.target for each in comparison.cases if each.name == case)
        yield Figure(case, comparison.reference, detectors[comparison.reference], TARGET,
                     Estimate(target, NO_VALUE, NO_VALUE, 1))


class Engine:
    """Collects the scores of the runs of one comparison."""

    def __init__(self, comparison: Comparison, runner: Runner) -> None:
        self.comparison = comparison
        self.runner = runner
        self.samples = samples_of(comparison)
        self.made: list[tuple[Run, Path]] = []  # each run, and the folder with its summary
        self.scores = pd.DataFrame(columns=[*Score._fields, "network", "seed"])
        self._tables: list[pd.DataFrame] = []
        self._places: set[tuple[str, Path]] = set()  # of `made`, each with its case

    @property
    def reference(self) -> str:
        """The text of the reference detector."""
        return self.comparison.detectors[self.comparison.reference]

    def compare(self) -> Result:
        runs = [run for sample in self.samples for run in first_runs(sample)]
        needs_baselines = self.comparison.questions != ("warnings",) or self.comparison.lists
        later = [run for sample in self.samples if needs_baselines for run in expected_runs(sample)]
        self.runner.outlook = Outlook(sum(simulated_s(run.options) for run in runs + later))
        if not needs_baselines:
            self.simulate("Runs with faults", runs)
            return Result(self.comparison, {}, {}, self.pool({}), self.pool_warnings())
        is_neural = any(label_of(text) in WITH_FEATURES for text in self.comparison.detectors.values())
        self.simulate(f"{'Neural detectors' if is_neural else 'Detectors'} (1 of 2)", runs)
        lists = [*self.comparison.lists, *self.comparison.curves.values()]
        self.try_settings([each for each in lists if not each.replayer])
        tunings = self.tune()
        lineups = baselines_of(self.comparison, tunings)
        runs = [run for sample in self.samples
                for run in runs_with_baselines(sample, lineups[sample.case.name],
                                               tunings[sample.case.name].cluster.servers)]
        self.simulate("Beside the baselines (2 of 2)", runs)
        return Result(self.comparison, tunings, lineups, self.pool(lineups), self.pool_warnings(lineups),
                      self.frontier(tunings))

    def try_settings(self, lists: Sequence[SettingList]) -> None:
        """Gives each of their settings runs of its own. The cluster is known from the runs so far."""
        if not lists:
            return
        runs = []
        for sample in self.samples:
            cluster = baselines.cluster_in(self.scores[self.scores.network == sample.case.name])
            texts = [setting.text for each in lists for setting in each.settings(cluster)]
            runs += sample.trials_of(texts, cluster.servers)
        self.simulate("Settings that cannot be replayed", runs)

    def tune(self) -> dict[str, Tuning]:
        """By case, from the healthy runs so far."""
        timeout_s = self.comparison.timeout_s
        tunings = {}
        for case in self.comparison.cases:
            scores = self.scores[self.scores.network == case.name]
            tunings[case.name] = baselines.tuning_of(scores, self.reference, case.target, timeout_s,
                                                     self.comparison.lists)
        return tunings

    def simulate(self, label: str, runs: Sequence[Run]) -> None:
        """Makes the runs that are missing, and adds the scores of all, each only once. A failed run ends the
        program."""
        new = []
        for run in runs:
            job = self._job_of(run)
            if (run.case.name, job.place) not in self._places:
                self._places.add((run.case.name, job.place))
                new.append((run, job))
        if self.runner.complete(label, [job for _, job in new]):
            sys.exit(1)
        for run, job in new:
            self.made.append((run, job.place))
            table = pd.read_csv(job.place / "scores.csv")
            if not table.empty:
                self._tables.append(table.assign(network=run.case.name, seed=run.seed))
        if self._tables:
            self.scores = pd.concat(self._tables, ignore_index=True)

    def pool(self, lineups: Lineups) -> Figures:
        """The figures of all runs so far, for the comparison's own detectors and for those of `lineups`."""
        scores, rule = baselines.with_tuned_rule(self._with_chosen(lineups), self.reference)
        references = {**({OPERATOR: rule} if rule else {}), ORACLE: ORACLE, self._alone(): RAFT}
        if any(run.scorer == "foresight" for run, _ in self.made):
            references[WITHOUT_CLASSES] = WITHOUT_CLASSES
        rows: list[Figure] = []
        for case in self.comparison.cases:
            lineup, detectors = lineups.get(case.name, {}), dict(self.comparison.detectors)
            if self.comparison.classifier:
                detectors[NO_CLASSIFIER] = without_classifier(classifier_in(self.comparison, lineup))
            detectors |= {**lineup, **references}
            rows += figures_of(self.comparison, case.name, scores[scores.network == case.name], detectors)
        return Figures(rows)

    def pool_warnings(self, lineups: Lineups | None = None) -> Figures:
        """Of all cases that have the operator's rule together, since one case has few crashes."""
        scores, rule = baselines.with_tuned_rule(self._with_chosen(lineups or {}), self.reference)
        if not rule or not self.comparison.asks("warnings"):
            return Figures([])
        scores = scores[scores.network.isin(scores.network[scores.detector == rule])]
        runs = scores.groupby(["network", "seed"]).ngroup()  # each has faults of its own
        detectors = {**self.comparison.detectors, OPERATOR: rule, ORACLE: ORACLE}
        comparison = replace(self.comparison, questions=("warnings",))
        return Figures(figures_of(comparison, ALL_CASES, scores.assign(seed=runs), detectors))

    def frontier(self, tunings: Mapping[str, Tuning]) -> list[Point]:
        if not self.comparison.asks("speed"):
            return []
        scores = self.scores
        return [point for case, tuning in tunings.items()
                for point in points_of(self.comparison, case, tuning, scores[scores.network == case])]

    def _alone(self) -> str:
        """Names a user's protocol in the place of Raft."""
        summaries = [summary_of(place) for run, place in self.made if run.arguments.get("detector") == RAFT]
        protocols = {"Raft" if "real_time" in each else each.get("system", "Raft") for each in summaries}
        return " or ".join(sorted(protocols) or ["Raft"]) + ALONE

    def _with_chosen(self, lineups: Lineups) -> pd.DataFrame:
        """All scores, and those of each case's chosen setting once more under the text of its list."""
        scores, own = self.scores, self.comparison.detectors
        chosen = [scores[(scores.network == case) & (scores.detector == text)].assign(detector=own[name])
                  for case, lineup in lineups.items() for name, text in lineup.items()
                  if own.get(name, text) != text]
        return pd.concat([scores, *chosen], ignore_index=True)

    def _job_of(self, run: Run) -> Job:
        scoring = [run.scorer, json.dumps(run.arguments)]
        version = [digest_of(str(file)) for file in SCORING]
        place = self.runner.place_of(run.options, " ".join([*version, *scoring]))
        scorer = [sys.executable, "-m", "neural_consensus.compare.scoring", *scoring]
        return Job(f"{run.case.name}, seed {run.seed}, {run.scorer}", run.options, place, scorer)
