# SPDX-License-Identifier: MIT
"""Chooses the settings of the baselines, and of each detector that has a list. All studies choose here."""

import statistics
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field

import numpy as np
import pandas as pd

from neural_consensus.compare.scoring import replay
from neural_consensus.compare.scoring.operator_rule import RULE
from neural_consensus.compare.scoring.score import CLUSTER
from neural_consensus.compare.settings import (PHI, TIMEOUT, Cluster, ListedSetting, Setting, SettingList,
                                               grid_of)

BEST_TIMEOUT, BEST_PHI, BEST_SINGLE = "best timeout", "best phi", "best single setting"
FAMILIES = {BEST_TIMEOUT: TIMEOUT, BEST_PHI: PHI}
SLOW_SIDE = ", slow side"  # after the name of a baseline that sits on a cliff
# A cliff: allowing 1.5 times the false positives saves a fifth of the detection time.
CLIFF_RATE = 1.5
CLIFF_TIME = 0.8
# The scores that have the false positives and the detection time of a setting.
REPLAYED, SIMULATED = (replay.RATE, replay.TIME), ("false_positives", "detection_s")


@dataclass(frozen=True)
class Trial:
    """What a setting achieves in a replay, or in runs of its own."""

    setting: Setting | ListedSetting
    false_positives: float
    detection_s: float


@dataclass(frozen=True)
class Choice:
    best: Trial  # on a cliff its fast side, which is the harder one to beat
    slow_side: Trial | None = None


@dataclass(frozen=True)
class Tuning:
    """All that the healthy runs of a case say about the settings."""

    cluster: Cluster
    limit: float  # false positives per pair-hour that a baseline may have
    trials: list[Trial]  # of the baselines
    listed: Mapping[str, list[Trial]] = field(default_factory=dict)  # by the text of each SettingList

    def of_family(self, family: str) -> list[Trial]:
        return [trial for trial in self.trials if trial.setting.family == family]


def fastest_within(limit: float, rates: Sequence[float], times: Sequence[float]) -> int:
    """The place of the fastest setting whose false positives keep to the limit, or else exceed it least."""
    excess = np.maximum(np.asarray(rates, float) - limit, 0)
    return int(np.lexsort((np.asarray(times, float), excess))[0])


def least_time(limit: float, rates: np.ndarray, times: np.ndarray) -> float:
    """The least mean detection time at exactly this rate, or NaN if no setting keeps to it. Taking turns with
    the next faster setting uses up the rest of the limit, so a cliff costs the baseline little."""
    if not (rates <= limit).any():
        return float("nan")
    best = fastest_within(limit, rates.tolist(), times.tolist())
    is_faster = times < times[best]
    if not is_faster.any():
        return float(times[best])
    return float(np.interp(limit, [rates[best], rates[is_faster].min()],
                           [times[best], times[is_faster].max()]))


def choose(trials: Sequence[Trial], limit: float) -> Choice:
    rates = [trial.false_positives for trial in trials]
    times = [trial.detection_s for trial in trials]
    stricter = trials[fastest_within(limit / CLIFF_RATE, rates, times)]
    at_limit = trials[fastest_within(limit, rates, times)]
    looser = trials[fastest_within(limit * CLIFF_RATE, rates, times)]
    for fast, slow in ((looser, at_limit), (at_limit, stricter)):
        if fast.detection_s < CLIFF_TIME * slow.detection_s:
            return Choice(fast, slow)
    return Choice(at_limit)


def choose_single(tunings: Sequence[Tuning]) -> Choice | None:
    """One setting for all cases: it keeps to the limit of each, and has the least geometric mean of times.
    Cases with different periods of heartbeats have no settings in common."""
    if len({tuning.cluster.period_s for tuning in tunings}) > 1:
        return None
    by_case = [{trial.setting: trial for trial in tuning.trials} for tuning in tunings]
    overall = []
    for setting in by_case[0]:
        if all(setting in trials for trials in by_case):
            own = [trials[setting] for trials in by_case]
            share_of_limit = max(trial.false_positives / tuning.limit for trial, tuning in zip(own, tunings))
            mean_s = np.exp(np.mean([np.log(trial.detection_s) for trial in own]))
            overall.append(Trial(setting, share_of_limit, float(mean_s)))
    return choose(overall, 1) if overall else None


def cluster_in(scores: pd.DataFrame) -> Cluster:
    """From the scores of a case."""
    facts = scores[scores.detector == CLUSTER].groupby("figure").part.first()
    return Cluster(int(facts.servers), int(facts.observers), float(facts.period_s))


def tuning_of(scores: pd.DataFrame, reference: str, target: float, timeout_s: float,
              lists: Sequence[SettingList] = ()) -> Tuning:
    """From the healthy runs of a case. All settings may use the target, or the reference's rate if higher.
    If the reference has a list, that is its lowest rate."""
    groups = scores.groupby(["detector", "figure"])
    pooled = (groups.part.sum() / groups.whole.sum()).dropna().to_dict()
    runs = groups.size().to_dict()

    def trials_of(settings: Iterable[Setting | ListedSetting], figures: tuple[str, str]) -> list[Trial]:
        trials = []
        for setting in settings:
            rate, time = ((setting.text, figure) for figure in figures)
            if rate in pooled and time in pooled and runs[rate] == runs[CLUSTER, "servers"]:
                trials.append(Trial(setting, pooled[rate], pooled[time]))
        return trials

    cluster = cluster_in(scores)
    listed = {each.text: trials_of(each.settings(cluster), REPLAYED if each.replayer else SIMULATED)
              for each in lists}
    of_reference = min((trial.false_positives for trial in listed.get(reference, [])),
                       default=pooled.get((reference, "false_positives"), 0))
    of_baselines = trials_of(grid_of(cluster, timeout_s), REPLAYED)
    return Tuning(cluster, max(target, of_reference), of_baselines, listed)


def choices_of(tunings: Mapping[str, Tuning]) -> dict[str, dict[str, Choice]]:
    """By case, and by the name of the baseline."""
    single = choose_single(list(tunings.values())) if len(tunings) > 1 else None
    choices: dict[str, dict[str, Choice]] = {case: {} for case in tunings}
    for case, tuning in tunings.items():
        for name, family in FAMILIES.items():
            if trials := tuning.of_family(family):
                choices[case][name] = choose(trials, tuning.limit)
        if single:
            choices[case][BEST_SINGLE] = single
    return choices


def best_rule(scores: pd.DataFrame, reference: str) -> str:
    """The setting of the operator's rule that warns of most crashes with at least the precision of the
    reference, or else the most precise one. Of equal ones, it is that with the fewest warnings."""
    sums = scores[scores.figure == "precision"].groupby("detector")[["part", "whole"]].sum()
    precision = sums.part / sums.whole.clip(lower=1)
    sums["shortfall"] = (precision.get(reference, 0) - precision).clip(lower=0)
    tried = sums[sums.index.str.startswith(f"{RULE}:")]
    return str(tried.index[np.lexsort((tried.whole, -tried.part, tried.shortfall))[0]])


def with_tuned_rule(scores: pd.DataFrame, reference: str) -> tuple[pd.DataFrame, str | None]:
    """Keeps for each seed only the setting of the operator's rule that is best on all other seeds. A single
    seed has to choose in hindsight. The kept scores all get the text of the most frequent setting."""
    is_rule = scores.detector.str.startswith(f"{RULE}:")
    if not is_rule.any():
        return scores, None
    tried = scores[is_rule]
    counts = scores[scores.network.isin(tried.network) & (scores.figure == "precision")]
    settings = {}
    for seed in tried.seed.unique():
        others = counts[counts.seed != seed]
        settings[seed] = best_rule(counts if others.empty else others, reference)
    usual = statistics.mode(settings.values())
    kept = tried[tried.detector == tried.seed.map(settings)]
    return pd.concat([scores[~is_rule], kept.assign(detector=usual)]), usual
