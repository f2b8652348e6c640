# SPDX-License-Identifier: MIT
"""Whether a difference is shown, or equality, or neither, and how many runs it would take."""

import math
from collections.abc import Callable

from scipy import special

from neural_consensus.compare.figures import Estimate
from neural_consensus.sweep.plan import MOST_SEEDS

FASTER, SLOWER, EQUAL, UNDECIDED = "faster", "slower", "not clearly different", "undecided"
NO_VERDICT = "no verdict"  # between unequal rates of errors
LEAST_GAIN = 0.05  # ratios that are closer to 1 make no claim
TIE = 0.1  # an interval has to lie so close to equality
ENOUGH_RUNS = 20  # for a claim
OUTCOMES = {FASTER: "wins", EQUAL: "ties", SLOWER: "loses", UNDECIDED: "is undecided",
            NO_VERDICT: f"has {NO_VERDICT}"}


def verdict_of(ratio: Estimate) -> str:
    """A bound has only one end of its interval, and a single run has none."""
    if ratio.high < 1 and ratio.value <= 1 - LEAST_GAIN:
        return FASTER
    if ratio.low > 1 and ratio.value >= 1 + LEAST_GAIN:
        return SLOWER
    return EQUAL if 1 - TIE <= ratio.low and ratio.high <= 1 + TIE else UNDECIDED


def verdict_on_shares(difference: Estimate, theirs: float) -> str:
    """From our share minus theirs."""
    if difference.low > 0:
        return "wins"
    if difference.high < 0:
        return "loses"
    return "ties" if max(-difference.low, difference.high) <= TIE * theirs else UNDECIDED


def outcome_of(verdict: str) -> str:
    """As it follows the name of a detector."""
    return OUTCOMES.get(verdict, verdict)


def runs_to_decide(estimate: Estimate, runs: int, verdict: Callable[[Estimate], str] = verdict_of,
                   is_student: bool = True) -> int | None:
    """If the value and the spread of the runs stay as they are. None if these are unknown, or if compare
    cannot make so many runs. Student's interval also gains from the degrees of freedom."""
    def width_with(count: int) -> float:
        return (float(special.stdtrit(count - 1, 0.975)) if is_student else 1) / math.sqrt(count)

    if estimate.bound or math.isnan(estimate.high):
        return None
    margin = max(estimate.high - estimate.value, estimate.value - estimate.low)
    for more in range(runs + 1, MOST_SEEDS + 1):
        narrower = margin * width_with(more) / width_with(runs)
        expected = estimate._replace(low=estimate.value - narrower, high=estimate.value + narrower)
        if verdict(expected) != UNDECIDED:
            return more
    return None
