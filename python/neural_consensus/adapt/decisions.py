# SPDX-License-Identifier: MIT
"""The rule by which each part is kept, on paired runs of the whole cluster."""

from collections.abc import Iterator
from typing import NamedTuple

import pandas as pd

from neural_consensus.adapt.changes import AFTER, BEFORE
from neural_consensus.adapt.paired import Paired, paired
from neural_consensus.compare.figures import Kind, estimate_of
from neural_consensus.compare.scoring.diagnoses import (DIAGNOSED, FALSE_AMONG_FAULTS, FALSE_SECONDS,
                                                        FALSE_WHEN_HEALTHY, NOISE, OF_KIND, OF_RANDOM_KIND)
from neural_consensus.compare.scoring.suspicions import DETECTION, FALSE_POSITIVES

NAMES = {FALSE_WHEN_HEALTHY: "false incidents", FALSE_AMONG_FAULTS: "false incidents among faults",
         DIAGNOSED: "correct diagnoses of random faults", FALSE_SECONDS: "the seconds of false incidents",
         NOISE: "needless incidents"}
OF_QUIET = (FALSE_WHEN_HEALTHY, NOISE)
OF_FORECAST = (DETECTION, FALSE_POSITIVES)
LEAST_SEEDS = 3
LEAST_FAULTS = 100
LEAST_FALSE_POSITIVES = 5  # that the target allows in the held-out hours
# A kind of fault has a veto if it loses more diagnoses than both of these.
MOST_LOST, MOST_LOST_SHARE = 2, 0.5
MOST_LOST_POINTS = 2  # of the share of random faults, whether or not the loss is significant
FEW_INCIDENTS = 10  # an hour, which earn a diagnosis by chance for about one fault in a hundred
UNUSABLE_NOISE = 60  # incidents an hour


class Decision(NamedTuple):
    reason: str
    gains: frozenset[str] = frozenset()  # the figures for which the part is kept
    setbacks: frozenset[str] = frozenset()  # the figures that got worse, if only by chance
    is_harmful: bool = False
    more_data: float = 0  # how many times as much held-out data would decide, if that is what lacks

    @property
    def is_adapted(self) -> bool:
        return bool(self.gains)


def contradiction(choice: Decision, test: Decision) -> str:
    """How the test contradicts the choice, or nothing. It need not prove the gain a second time."""
    if test.is_harmful:
        return f"in the final test, {test.reason}"
    is_reversed = choice.gains <= test.setbacks
    return f"in the final test, its gain turns into a loss ({test.reason})" if is_reversed else ""


def gain_of(figure: str, change: Paired) -> float:
    return change.after - change.before if figure == DIAGNOSED else change.before - change.after


def evidence_of(figure: str, change: Paired) -> str:
    """The figures of a test, with its result."""
    if figure == DIAGNOSED:
        counts = (f"{change.before * change.out_of:.0f} to {change.after * change.out_of:.0f} "
                  f"of {change.out_of:.0f}")
    elif figure == DETECTION:
        counts = f"{change.before:.3f} to {change.after:.3f} s"
    else:
        unit = "per pair-hour" if figure == FALSE_POSITIVES else "an hour"
        counts = f"{change.before:.1f} to {change.after:.1f} {unit}"
    return f"from {counts} (p = {change.p_value:.2g})"


def in_words(figure: str, change: Paired) -> str:
    verb = "rise" if change.after > change.before else "fall" if change.after < change.before else "go"
    return f"{NAMES[figure]} {verb}{' significantly' * change.is_significant} {evidence_of(figure, change)}"


def setbacks_in(changes: dict[str, Paired]) -> frozenset[str]:
    return frozenset(figure for figure, change in changes.items() if gain_of(figure, change) < 0)


def gains_in(changes: dict[str, Paired]) -> list[str]:
    return [figure for figure, change in changes.items()
            if change.is_significant and gain_of(figure, change) > 0]


def networks_of(scores: pd.DataFrame) -> Iterator[tuple[str, pd.DataFrame]]:
    """The scores of each, after the words that name it if there are several."""
    for network, own in scores.groupby("network"):
        yield f"on {network} " if scores.network.nunique() > 1 else "", own


def kinds_of(scores: pd.DataFrame, prefix: str) -> pd.DataFrame:
    """By kind of fault, in the probe or among the random faults: the correct diagnoses before and after, and
    the number of `faults`."""
    own = scores[scores.figure.str.startswith(prefix)]
    kinds = own.groupby([own.figure.map(lambda figure: figure.removeprefix(prefix)), "detector"])
    table = kinds.part.sum().unstack(fill_value=0).reindex(columns=[BEFORE, AFTER])
    return table.assign(faults=kinds.size().groupby(level=0).max()).astype(int)


def lost_kinds(scores: pd.DataFrame) -> Iterator[str]:
    """The probe and the random faults count apart, so that a gain in one hides no loss in the other."""
    for prefix, where in (OF_KIND, "of the probe"), (OF_RANDOM_KIND, "among the random ones"):
        for kind, before, after, faults in kinds_of(scores, prefix).itertuples():
            if before - after > max(MOST_LOST, MOST_LOST_SHARE * before):
                yield f"the candidate diagnoses {after} of {faults} {kind} faults {where} instead of {before}"


def more_incidents(scores: pd.DataFrame) -> Iterator[str]:
    """A model that reports more also diagnoses more by chance. A far higher rate counts even if its incidents
    come in too few minutes to be significant."""
    for figure in (*OF_QUIET, FALSE_SECONDS):
        change = paired(scores, figure)
        is_far_more = figure != FALSE_SECONDS and change.after > 2 * change.before + FEW_INCIDENTS
        if is_far_more or (change.is_significant and change.after > change.before):
            yield in_words(figure, change)
    change = paired(scores, FALSE_AMONG_FAULTS)
    if change.is_significant and change.after > change.before + FEW_INCIDENTS:
        yield in_words(FALSE_AMONG_FAULTS, change)


def fewer_diagnoses(scores: pd.DataFrame) -> Iterator[str]:
    """An unusable model owes diagnoses to chance, so a usable one may have fewer."""
    noise, change = paired(scores, NOISE), paired(scores, DIAGNOSED)
    lost_points = round(100 * (change.before - change.after), 6)
    is_loss = lost_points > MOST_LOST_POINTS or (lost_points > 0 and change.is_significant)
    if is_loss and not noise.before > UNUSABLE_NOISE >= noise.after:
        yield in_words(DIAGNOSED, change)


def harms_of_classifier(scores: pd.DataFrame) -> Iterator[str]:
    """On each network, and on all."""
    for where, own in dict([*networks_of(scores), ("", scores)]).items():
        for find in (lost_kinds, fewer_diagnoses, more_incidents):
            yield from (where + harm for harm in find(own))


def on_classifier(scores: pd.DataFrame) -> Decision:
    """It may gain in the diagnoses of random faults, or in quiet. The probe can only veto."""
    seeds = scores.seed.nunique()
    faults = scores.whole[(scores.figure == DIAGNOSED) & (scores.detector == BEFORE)].sum()
    times = max(LEAST_SEEDS / seeds, LEAST_FAULTS / max(faults, 1))
    lack = f"{faults:.0f} random faults of {seeds} seed{'s' * (seeds > 1)} prove nothing"
    if not faults:
        return Decision(lack, more_data=times)
    changes = {figure: paired(scores, figure) for figure in (DIAGNOSED, *OF_QUIET)}
    harm, gains, setbacks = next(harms_of_classifier(scores), ""), gains_in(changes), setbacks_in(changes)
    if times > 1:
        return Decision(lack, setbacks=setbacks, is_harmful=bool(harm), more_data=times)
    if harm:
        return Decision(harm, is_harmful=True)
    if gains:
        return Decision(in_words(gains[0], changes[gains[0]]), frozenset(gains), setbacks)
    tests = ", and ".join(in_words(figure, changes[figure]) for figure in (DIAGNOSED, NOISE))
    return Decision(f"no significant gain: {tests}", setbacks=setbacks)


def lack_of_hours(hours: float, target: float) -> Decision | None:
    needed = LEAST_FALSE_POSITIVES / target
    if hours >= needed:
        return None
    return Decision(f"{hours:.2g} held-out pair-hours prove nothing", more_data=needed / max(hours, 1e-6))


def misses_target(scores: pd.DataFrame, model: str, target: float) -> bool:
    """Whether the whole interval of its false positives is above the target."""
    errors = scores[(scores.figure == FALSE_POSITIVES) & (scores.detector == model)]
    return estimate_of(errors, Kind.RATE).low > target


def harms_of_forecast(scores: pd.DataFrame, target: float) -> Iterator[str]:
    """A forecast may get slower only where the original is over its target."""
    for where, own in networks_of(scores):
        time, errors = (paired(own, figure) for figure in OF_FORECAST)
        # One bad seed widens the interval, so a significant rise to well over the target counts, too.
        has_risen = errors.is_significant and errors.after > max(errors.before, 2 * target)
        if has_risen or misses_target(own, AFTER, target):
            yield (f"{where}the candidate's {errors.after:.1f} false positives per pair-hour exceed the "
                   f"target of {target:g}")
        if time.is_significant and time.after > time.before and errors.before <= target:
            yield f"{where}the cluster detects crashes significantly later, {evidence_of(DETECTION, time)}"


def on_forecast(scores: pd.DataFrame, target: float) -> Decision:
    changes = {figure: paired(scores, figure) for figure in OF_FORECAST}
    gains, setbacks = gains_in(changes), setbacks_in(changes)
    if lack := lack_of_hours(changes[FALSE_POSITIVES].out_of, target):
        return lack
    if harm := next(harms_of_forecast(scores, target), ""):
        return Decision(harm, is_harmful=True)
    time, errors = (evidence_of(figure, changes[figure]) for figure in OF_FORECAST)
    if DETECTION in gains:
        return Decision(f"the cluster detects crashes significantly sooner, {time}", frozenset([DETECTION]),
                        setbacks)
    if FALSE_POSITIVES in gains and any(misses_target(own, BEFORE, target) for _, own in networks_of(scores)):
        return Decision(f"false positives return to their target, {errors}", frozenset([FALSE_POSITIVES]),
                        setbacks)
    return Decision(f"the cluster does not detect crashes significantly sooner, {time}", setbacks=setbacks)
