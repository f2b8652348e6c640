# SPDX-License-Identifier: MIT
"""Whether two detectors err alike, so that they may get a verdict. Any detector is faster, or diagnoses more,
if it accepts more errors."""

import math
from itertools import permutations, product

from neural_consensus.compare.comparison import DEFAULT_TARGET
from neural_consensus.compare.figures import OF_REFERENCE, TARGET, Estimate, Figures
from neural_consensus.compare.report.verdicts import NO_VERDICT, UNDECIDED, verdict_of, verdict_on_shares
from neural_consensus.compare.report.words import in_sentence, number

FAR = 2  # so many times a limit exceeds it clearly, however wide the interval of two or three runs is
MOST_SUSPECTED = 0.01  # share of the time in which a healthy peer may be suspected
MOST_INCIDENTS = 10  # in a healthy hour, with which few diagnoses are right by chance
INCIDENTS = {"healthy_slow": "incidents of slowness", "healthy_baseless": "false incidents"}


def is_clearly_more(ours: Estimate, theirs: Estimate) -> bool:
    """Whether the interval of the difference excludes 0. It is made of the facing sides of both intervals
    (Zou and Donner, 2008)."""
    margin = math.hypot(ours.value - ours.low, theirs.high - theirs.value)
    return ours.value - theirs.value > margin or ours.value > FAR * theirs.high


def errs_clearly_more(figures: Figures, case: str, one: str, other: str, figure: str) -> bool:
    """One of the two is the reference. Its share of their errors shows what the paired runs add to the two
    rates."""
    ours, theirs = (figures.by_case(name, figure)[case] for name in (one, other))
    if share := figures.get(case, other, OF_REFERENCE + figure):
        return share.low > 0.5 or is_clearly_more(ours, theirs)
    if share := figures.get(case, one, OF_REFERENCE + figure):
        return share.high < 0.5 or is_clearly_more(ours, theirs)
    return is_clearly_more(ours, theirs)


def target_of(figures: Figures, case: str, reference: str) -> float:
    target = figures.get(case, reference, TARGET)
    return target.value if target else DEFAULT_TARGET


def allowed_in(figures: Figures, case: str, reference: str) -> float:
    """The false positives that the target allows in all healthy time. Below one, no rate can be told from
    it."""
    rate = figures.get(case, reference, "false_positives")
    return target_of(figures, case, reference) * rate.out_of if rate else math.inf


def has_more_false_positives(figures: Figures, case: str, one: str, other: str, target: float) -> bool:
    ours, theirs = (figures.get(case, name, "false_positives") for name in (one, other))
    if not ours or not theirs:
        return False
    misses_target = ours.low > target or ours.value > FAR * max(target, theirs.high)
    return misses_target and errs_clearly_more(figures, case, one, other, "false_positives")


def unequal_speeds(figures: Figures, case: str, reference: str, baseline: str) -> str:
    """Why the detection times get no verdict, or nothing. A suspicion that never ends is a single false
    positive, so its time counts, too."""
    target = target_of(figures, case, reference)
    for pair in permutations((reference, baseline)):
        one, other = map(in_sentence, pair)
        if has_more_false_positives(figures, case, pair[0], pair[1], target):
            ours, theirs = (figures.by_case(name, "false_positives")[case].value for name in pair)
            return (f"{one} clearly exceeds both the target and {other}: {number(ours)} against "
                    f"{number(theirs)} false positives per pair-hour")
        ours, theirs = (1 - trusted.value if (trusted := figures.get(case, name, "p_a")) else math.nan
                        for name in pair)
        if ours > max(MOST_SUSPECTED, FAR * theirs):
            return (f"{one} suspects healthy peers far longer than {other}: for {number(100 * ours)} against "
                    f"{number(100 * theirs)}\N{NO-BREAK SPACE}% of the time")
    return ""


def verdict_on_speed(figures: Figures, case: str, reference: str, baseline: str) -> str:
    """The baseline needs the figure neural_over_this."""
    if unequal_speeds(figures, case, reference, baseline):
        return NO_VERDICT
    if allowed_in(figures, case, reference) < 1:
        return UNDECIDED
    return verdict_of(figures.by_case(baseline, "neural_over_this")[case])


def unequal_diagnoses(figures: Figures, case: str, reference: str, baseline: str) -> str:
    """Why the diagnoses get no verdict, or nothing. All incidents of slowness count, since real slowness
    excuses many that were raised at random."""
    for figure, (one, other) in product(INCIDENTS, permutations((reference, baseline))):
        ours, theirs = (figures.get(case, name, figure) for name in (one, other))
        is_noisy = ours and ours.value > MOST_INCIDENTS
        if ours and theirs and is_noisy and errs_clearly_more(figures, case, one, other, figure):
            return (f"{in_sentence(one)} clearly has more {INCIDENTS[figure]} in a healthy hour: "
                    f"{number(ours.value)} against {number(theirs.value)}")
    return ""


def verdict_on_diagnoses(figures: Figures, case: str, reference: str, baseline: str) -> str:
    """The baseline needs the figure named_minus_this."""
    if unequal_diagnoses(figures, case, reference, baseline):
        return NO_VERDICT
    theirs = figures.by_case(baseline, "faults_named")[case].value
    return verdict_on_shares(figures.by_case(baseline, "named_minus_this")[case], theirs)
