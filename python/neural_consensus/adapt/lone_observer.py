# SPDX-License-Identifier: MIT
"""The rule by which a forecast is kept on a recording, which has no cluster but only lone observers."""

import math

import pandas as pd

from neural_consensus.adapt.changes import AFTER, BEFORE, change_of, figure, pooled, time_at_equal_rates
from neural_consensus.adapt.decisions import Decision, lack_of_hours
from neural_consensus.compare.scoring.suspicions import DETECTION

TIME, ERRORS = "lone_s", "lone_false_positives"  # with the default setting
LEAST_GAIN, LARGE_GAIN = 0.01, 0.1  # shares of a detection time
MOST_SLOWER = 1.03
MOST_MORE_ERRORS = 1.3


def harm_in(figures: pd.DataFrame, target: float) -> str:
    """A detector that was far over its target may get slower to approach it."""
    time, errors = figures.loc[TIME], figures.loc[ERRORS]
    if errors[AFTER] > MOST_MORE_ERRORS * max(errors[BEFORE], target):
        return f"false positives per pair-hour rise from {errors[BEFORE]:.3g} to {errors[AFTER]:.3g}"
    errs_less = errors[BEFORE] > MOST_MORE_ERRORS * max(errors[AFTER], target)
    if time[AFTER] > MOST_SLOWER * time[BEFORE] and not errs_less:
        return f"the detection time rises from {time[BEFORE]:.3g} to {time[AFTER]:.3g} s"
    return ""


def on_forecast(scores: pd.DataFrame, target: float) -> Decision:
    hours = scores.whole[(scores.figure == ERRORS) & (scores.detector == BEFORE)].sum()
    if lack := lack_of_hours(hours, target):
        return lack
    if harm := harm_in(pooled(scores), target):
        return Decision(harm, is_harmful=True)
    equal, default = change_of(scores, time_at_equal_rates(target)), change_of(scores, figure(TIME))
    gain, margin = -equal.difference / equal.before, equal.margin / equal.before
    if not gain >= LEAST_GAIN:
        return Decision("it is no faster at equal false positives",
                        setbacks=frozenset([DETECTION] if gain < 0 else []))
    # A few silences move the time at equal rates, but hardly that of the default setting.
    is_default_faster = default.difference + default.margin < -LARGE_GAIN * default.before
    if gain > margin or (gain >= LARGE_GAIN and is_default_faster):
        return Decision(f"it is faster at equal false positives, by {100 * gain:.0f} ±{100 * margin:.0f} %, "
                        f"and by {-100 * default.difference / default.before:.0f} "
                        f"±{100 * default.margin / default.before:.0f} % with its default setting",
                        frozenset([DETECTION]))
    return Decision(f"a gain of {100 * gain:.0f} ±{100 * margin:.0f} % may be chance",
                    more_data=2 * (margin / gain) ** 2 if math.isfinite(margin) else 2)
