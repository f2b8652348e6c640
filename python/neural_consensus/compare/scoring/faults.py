# SPDX-License-Identifier: MIT
"""Scores a run with all kinds of faults: the classes and the warnings of each detector."""

from collections.abc import Iterator
from pathlib import Path

import numpy as np
import pandas as pd

from neural_consensus.compare.scoring import classes, crash_warnings, incidents, operator_rule
from neural_consensus.compare.scoring.score import ORACLE, Score, label_of
from neural_consensus.compare.scoring.truth import PRE_FAILURE, Truth, verdicts_of


def of_classifier(detector: str, truth: Truth, verdicts: pd.DataFrame) -> Iterator[Score]:
    reported = truth.at_ticks(verdicts)
    yield from classes.scores_of(detector, truth, reported)
    signs = crash_warnings.signs_in(truth, reported == PRE_FAILURE)
    yield from crash_warnings.scores_of(detector, truth, signs)


def of_suspicions(detector: str, truth: Truth, suspicions: pd.DataFrame,
                  mistakes: pd.DataFrame) -> Iterator[Score]:
    """A detector without classes reports `crashed` while it suspects a server, and warns of a crash by
    suspecting a server that still runs."""
    reports = suspicions.copy()
    reports["class"] = np.where(suspicions.suspected > 0, "crashed", "healthy")
    yield from classes.scores_of(detector, truth, truth.at_ticks(reports))
    signs = {server: sorted(own.start_s) for server, own in mistakes.groupby("target")}
    yield from crash_warnings.scores_of(detector, truth, signs)


def scores_of(run: Path, detector: str, with_references: bool) -> Iterator[Score]:
    """The references are the oracle and the operator's rule."""
    truth = Truth(run)
    verdicts = verdicts_of(run)
    label = label_of(detector)
    yield from incidents.of_run_with_faults(detector, truth, run, label)
    if label in verdicts:
        yield from of_classifier(detector, truth, verdicts[label])
    else:
        yield from of_suspicions(detector, truth, pd.read_csv(run / "suspicions.csv"),
                                 pd.read_csv(run / "mistakes.csv"))
    if with_references:
        yield from incidents.of_run_with_faults(ORACLE, truth, run, ORACLE)
        yield from of_classifier(ORACLE, truth, pd.read_csv(run / "oracle.csv"))
        for setting, fires in operator_rule.alerts_of(run, truth):
            yield from crash_warnings.scores_of(setting, truth, crash_warnings.signs_in(truth, fires))
