# SPDX-License-Identifier: MIT
"""Scores the classes that detectors report in a run, and their warnings of crashes."""

from collections.abc import Iterator
from pathlib import Path

import numpy as np
import pandas as pd

from neural_consensus.compare.replay import PAIR

CLASSES = ["healthy", "pre-failure", "crashed", "byzantine", "partitioned", "slow"]
TICK_S = 0.1
OUTAGES = ["crashed", "partitioned"]
COUNTED_S = 5  # of each outage
REFRACTORY_S = 10  # after an alarm
LEAST_S, MOST_S = 0.5, 5  # before a crash: an alarm is true


def spaced(times: np.ndarray, gap: float) -> list[int]:
    """The places of the first of the sorted times, and of each next one that is at least `gap` later."""
    places, place = [], 0
    while place < len(times):
        places.append(place)
        place = int(np.searchsorted(times, times[place] + gap))
    return places


def moments_of(run: Path) -> pd.DataFrame:
    """The labels, and whether each is scored: not in a grace period, and not late in an outage."""
    labels = pd.read_csv(run / "labels.csv", usecols=["time_s", *PAIR, "label", "grace"]).dropna()
    begins = labels.time_s.where(labels.label != labels.groupby(PAIR).label.shift())
    age = labels.time_s - begins.groupby([labels.observer, labels.target]).ffill()
    return labels.assign(is_scored=(labels.grace == 0) & ~(labels.label.isin(OUTAGES) & (age > COUNTED_S)))


def scores_of(run: Path, detectors: dict[str, str]) -> Iterator[tuple[str, str, float, float]]:
    """A detector without classes reports `crashed` while it suspects a server, and warns of a crash by
    suspecting a server that still runs."""
    moments = moments_of(run)
    mistakes = pd.read_csv(run / "mistakes.csv").rename(columns={"start_s": "time_s"}).sort_values("time_s")
    verdicts = pd.read_csv(run / "verdicts.csv", usecols=["time_s", *PAIR, "class", "detector"])
    suspicions = pd.read_csv(run / "suspicions.csv", dtype=moments.dtypes.to_dict())
    suspicions["class"] = np.where(suspicions.suspected > 0, "crashed", "healthy")
    faults = pd.read_csv(run / "faults.csv", dtype={"target": str, "detail": str})
    crashes = faults[faults.detail.str.contains("ended=crash", na=False)]
    running = moments[~moments.label.isin(OUTAGES)]
    hours = len(running.drop_duplicates(["time_s", "target"])) * TICK_S / 3600
    truth = moments.label[moments.is_scored].to_numpy()
    yield from (("truth", f"f1_{name}", (truth == name).sum(), len(truth)) for name in CLASSES)
    for label, text in detectors.items():
        classifies = (verdicts.detector == label).any()
        reports = verdicts if classifies else suspicions
        seen = pd.merge_asof(moments, reports[reports.detector == label], on="time_s", by=PAIR)
        reported = seen["class"].fillna("healthy")[seen.is_scored].to_numpy()
        for name in CLASSES:
            is_true, is_reported = truth == name, reported == name
            yield text, f"f1_{name}", 2 * (is_true & is_reported).sum(), is_true.sum() + is_reported.sum()

        signs = (seen[(seen["class"] == "pre-failure") & ~seen.label.isin(OUTAGES)] if classifies else
                 mistakes[mistakes.detector == label])
        alarms = [(str(target), times.iloc[place]) for target, times in signs.groupby("target").time_s
                  for place in spaced(times.to_numpy(), REFRACTORY_S)]
        leads = [crash.end_s - time for crash in crashes.itertuples() for target, time in alarms
                 if target == crash.target and LEAST_S <= crash.end_s - time <= MOST_S]
        yield text, "warned", len(leads), len(crashes)
        yield text, "lead_s", sum(leads), len(leads)
        yield text, "false_warnings", len(alarms) - len(leads), hours
