# SPDX-License-Identifier: MIT
"""A comparison on recordings of heartbeats: the first half of each tunes, and the second half is scored."""

import os
from collections.abc import Iterable
from concurrent.futures import ThreadPoolExecutor

import numpy as np
import pandas as pd

from neural_consensus.compare import baselines, frontier
from neural_consensus.compare.comparison import Case, Comparison
from neural_consensus.compare.engine import Result, baselines_of, figures_of
from neural_consensus.compare.figures import Figure, Figures
from neural_consensus.compare.scoring import replay
from neural_consensus.compare.scoring.replay import Recording
from neural_consensus.compare.scoring.score import CLUSTER, PAIR, Score
from neural_consensus.messages import Refusal, refusing, stop
from neural_consensus.progress import say
from neural_consensus.recording import read_recording

LEAST_HEARTBEATS = 200  # of a pair
WARM_UP_SHARE = 0.1  # of a recording, at most, before the part that tunes
FIGURES = {replay.RATE: "false_positives", replay.TIME: "detection_s", "replayed_p_a": "p_a"}


def heartbeats_in(path: str) -> pd.DataFrame:
    """A file that names no servers has one pair."""
    with refusing(path):
        beats = read_recording(path)
        if (count := replay.heartbeats_of_a_pair(beats)) < LEAST_HEARTBEATS:
            raise Refusal(f"{count} heartbeats of a pair, expected at least {LEAST_HEARTBEATS}")
        if not replay.cluster_of(beats).period_s > 0:
            raise Refusal("most heartbeats were sent at the same time, expected a period between them")
        beats = beats.sort_values("sent_s", kind="stable", ignore_index=True)
        middle = len(beats) // 2
        if min(beats.arrived_s[:middle].count(), beats.arrived_s[middle:].count()) < LEAST_HEARTBEATS // 4:
            raise Refusal("hardly a heartbeat arrives in one half, expected a recording without faults")
    beats[PAIR] += int((beats[PAIR] == 0).any(axis=None)) * np.array([1, 2])
    return beats


def parts_of(beats: pd.DataFrame, comparison: Comparison) -> list[Recording]:
    """The part that tunes, and then stretches of equally many heartbeats. What precedes each warms it up."""
    cluster, sent_s = replay.cluster_of(beats), beats.sent_s.to_numpy()
    first = min(np.searchsorted(sent_s, sent_s[0] + comparison.warm_up_s), int(WARM_UP_SHARE * len(beats)))
    bounds = [first, *np.linspace(len(beats) // 2, len(beats), len(comparison.seeds) + 1).astype(int)]
    parts = []
    for start, end in zip(bounds, bounds[1:]):
        scored = beats[start:end]
        before = beats[np.searchsorted(sent_s, sent_s[start] - comparison.warm_up_s):start]
        parts.append(Recording(cluster, before.merge(scored[PAIR].drop_duplicates()), scored))
    return parts


def table_of(scores: Iterable[Score]) -> pd.DataFrame:
    return pd.DataFrame(scores, columns=Score._fields)


def scores_of(stretch: Recording, seed: int, texts: list[str], comparison: Comparison) -> pd.DataFrame:
    """A stretch counts once with its mean time, so that ratios pair the same stretches. If a setting detects
    none of its crashes, its time is a bound."""
    scores = replay.of_all(stretch, texts, [*comparison.lists, *comparison.curves.values()])
    means = (score if score.figure != replay.TIME else
             score._replace(part=score.part / score.whole, whole=1) if score.whole else
             score._replace(is_capped=True) for score in scores)
    return table_of([*means, Score(CLUSTER, "observers", stretch.cluster.observers)]).assign(seed=seed)


def measure(case: Case, beats: pd.DataFrame, comparison: Comparison,
            jobs: int | None) -> tuple[baselines.Tuning, pd.DataFrame]:
    say(f"Replaying {case.name}")
    first_half, *stretches = parts_of(beats, comparison)
    tried = table_of(replay.scores_of(first_half, None, comparison.timeout_s, comparison.lists))
    reference = comparison.detectors[comparison.reference]
    tuning = baselines.tuning_of(tried, reference, case.target, comparison.timeout_s, comparison.lists)
    if not tuning.trials:
        stop(f"{case.name}: no timeout works in the first half, expected a recording without faults")
    texts = [trial.setting.text for trial in tuning.trials]
    with ThreadPoolExecutor(jobs or len(os.sched_getaffinity(0))) as pool:
        tables = pool.map(lambda stretch, seed: scores_of(stretch, seed, texts, comparison), stretches,
                          comparison.seeds)
        return tuning, pd.concat(tables, ignore_index=True)


def compare(comparison: Comparison, recordings: list[pd.DataFrame], jobs: int | None) -> Result:
    """`recordings` has the heartbeats of each case."""
    tunings, scores = {}, {}
    for case, beats in zip(comparison.cases, recordings):
        tunings[case.name], scores[case.name] = measure(case, beats, comparison, jobs)
    lineups = baselines_of(comparison, tunings)
    figures: list[Figure] = []
    points: list[frontier.Point] = []
    for name, tuning in tunings.items():
        detectors = {**comparison.detectors, **lineups[name]}
        figures += figures_of(comparison, name, scores[name].replace({"figure": FIGURES}), detectors)
        points += frontier.points_of(comparison, name, tuning, scores[name])
    return Result(comparison, tunings, lineups, Figures(figures), frontier=points)
