# SPDX-License-Identifier: MIT
"""Tests whether two models differ on the same faults, crashes or minutes. An incident counts as a whole for
the minute in which it begins, so a long one is a single piece of evidence."""

from typing import NamedTuple

import numpy as np
import pandas as pd
from scipy import stats

from neural_consensus.adapt.changes import AFTER, BEFORE, RUN
from neural_consensus.intervals import SEED

SIGNIFICANCE = 0.05


class Paired(NamedTuple):
    before: float
    after: float
    out_of: float  # hours, faults or crashes
    p_value: float

    @property
    def is_significant(self) -> bool:
        return self.p_value < SIGNIFICANCE


def p_value_of(differences: np.ndarray) -> float:
    """Of a two-sided permutation test. If the models are alike, each difference may have either sign."""
    differing = differences[differences != 0]
    if len(differing) < 2:
        return 1.0
    return float(stats.permutation_test((differing,), np.sum, permutation_type="samples", vectorized=True,
                                        batch=1000, random_state=SEED).pvalue)


def paired(scores: pd.DataFrame, figure: str) -> Paired:
    """Within a run, the first score of one model pairs with the first of the other, and so on."""
    own = scores[(scores.figure == figure) & scores.detector.isin([BEFORE, AFTER])]
    sums = own.groupby("detector")[["part", "whole"]].sum()
    values = sums.part / sums.whole
    turn = own.groupby([*RUN, "detector"]).cumcount()
    parts = own.set_index([*RUN, turn, "detector"]).part.unstack().dropna()
    differences = (parts[AFTER] - parts[BEFORE]).to_numpy(float)
    return Paired(values[BEFORE], values[AFTER], sums.whole[BEFORE], p_value_of(differences))
