# SPDX-License-Identifier: MIT
"""The rule by which each part is kept, on paired runs of the whole cluster."""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

import pandas as pd

from neural_consensus.adapt.changes import AFTER, AS_QUIET, BEFORE
from neural_consensus.adapt.holds import MORE_NATURAL_SLOWNESS
from neural_consensus.adapt.paired import SIGNIFICANCE, Paired, paired
from neural_consensus.compare.figures import Kind, estimate_of
from neural_consensus.compare.scoring.diagnoses import (DIAGNOSED, FALSE_AMONG_FAULTS, FALSE_SECONDS,
                                                        FALSE_WHEN_HEALTHY, NOISE, OF_KIND, OF_RANDOM_KIND)
from neural_consensus.compare.scoring.suspicions import DETECTION, FALSE_POSITIVES

NAMES = {FALSE_WHEN_HEALTHY: "false incidents", FALSE_AMONG_FAULTS: "false incidents among faults",
         DIAGNOSED: "correct diagnoses", FALSE_SECONDS: "the seconds of false incidents",
         NOISE: "incidents that are false or of natural slowness"}
OF_QUIET = (FALSE_WHEN_HEALTHY, NOISE)
OF_FORECAST = (DETECTION, FALSE_POSITIVES)
LEAST_SEEDS = 3
LEAST_FAULTS = 100
LEAST_FALSE_POSITIVES = 5  # that the target allows in the held-out hours
# A kind of fault has a veto if it loses more diagnoses than both of these.
MOST_LOST, MOST_LOST_SHARE = 2, 0.5
MORE_FALSE_SECONDS = 360  # in an hour; holds do nothing against incidents that never close
UNUSABLE_NOISE = 60  # incidents an hour


class Decision(NamedTuple):
    reason: str
    gains: frozenset[str] = frozenset()  # the figures for which the part is kept
    setbacks: frozenset[str] = frozenset()  # the figures that got worse, if only by chance
    is_harmful: bool = False
    more_data: float = 0  # how many times as much held-out data would decide, if that is what lacks
    forgone: frozenset[str] = frozenset()  # the figures in which a rejected classifier gains significantly

    @property
    def is_adapted(self) -> bool:
        return bool(self.gains)

    @property
    def has_gain(self) -> bool:
        return bool(self.gains or self.forgone)


def contradiction(choice: Decision, test: Decision) -> str:
    """How the test contradicts the choice, or nothing. It need not prove the gain a second time."""
    if test.is_harmful:
        return f"in the final test, {test.reason}"
    return "in the final test, its gain turns into a loss" if choice.gains <= test.setbacks else ""


def gain_of(figure: str, change: Paired) -> float:
    return change.after - change.before if figure == DIAGNOSED else change.before - change.after


def in_words(figure: str, change: Paired) -> str:
    return f"{NAMES[figure]} {'rise' if change.after > change.before else 'fall'}"


def setbacks_in(changes: dict[str, Paired]) -> frozenset[str]:
    return frozenset(figure for figure, change in changes.items() if gain_of(figure, change) < 0)


def gains_in(changes: dict[str, Paired]) -> list[str]:
    return [figure for figure, change in changes.items()
            if change.is_significant and gain_of(figure, change) > 0]


def networks_of(scores: pd.DataFrame) -> Iterator[tuple[str, pd.DataFrame]]:
    """The scores of each, after the words that name it if there are several."""
    for network, own in scores.groupby("network"):
        yield f"on {network} " if scores.network.nunique() > 1 else "", own


def kinds_of(scores: pd.DataFrame, before: str = BEFORE) -> pd.DataFrame:
    """By kind of fault, in the probe and among the random faults together: the correct diagnoses before and
    after, and the number of `faults`."""
    pair = scores[scores.detector.isin([before, AFTER])]
    own = pair[pair.figure.str.startswith((OF_KIND, OF_RANDOM_KIND))]
    kinds = own.groupby([own.figure.map(lambda figure: figure.partition(":")[2]), "detector"])
    table = kinds.part.sum().unstack(fill_value=0).reindex(columns=[before, AFTER])
    faults = kinds.size().groupby(level=0).max()
    return table.set_axis([BEFORE, AFTER], axis=1).assign(faults=faults).astype(int)


def diagnoses_of(scores: pd.DataFrame, before: str) -> Paired:
    """Fault by fault, in the probe and among the random faults together."""
    figures = [prefix + kind for kind in kinds_of(scores).index for prefix in (OF_KIND, OF_RANDOM_KIND)]
    return paired(scores, *figures, before=before)


def largest_loss(kinds: pd.DataFrame) -> str:
    lost = kinds[BEFORE] - kinds[AFTER]
    if not (lost > 0).any():
        return ""
    before, after, faults = kinds.loc[lost.idxmax()]
    return f"the candidate diagnoses {after} of {faults} {lost.idxmax()} faults instead of {before}"


def losses_against(before: str, scores: pd.DataFrame) -> Iterator[str]:
    """The vetoes and the significant losses of diagnoses, on each network and on all."""
    for where, own in dict([*networks_of(scores), ("", scores)]).items():
        kinds = kinds_of(own, before)
        lost = kinds[BEFORE] - kinds[AFTER]
        if veto := largest_loss(kinds[(lost > MOST_LOST) & (lost > MOST_LOST_SHARE * kinds[BEFORE])]):
            yield where + veto
        if lost.sum() > 0 and diagnoses_of(own, before).is_significant:
            yield f"{where}correct diagnoses fall significantly"


def rises_of(figures: Iterable[str], scores: pd.DataFrame, allowed: float = 0) -> Iterator[str]:
    """The significant ones by more than is `allowed`, on each network and on all."""
    for where, own in dict([*networks_of(scores), ("", scores)]).items():
        for figure in figures:
            change = paired(own, figure)
            if change.is_significant and change.after > change.before + allowed:
                yield f"{where}{in_words(figure, change)} significantly"


def gain_in_diagnoses(scores: pd.DataFrame) -> str:
    """At equal quiet, in all or in one kind of the probe, whose faults are alike. Each kind gets an equal
    share of the significance level."""
    total, kinds = diagnoses_of(scores, AS_QUIET), kinds_of(scores, AS_QUIET)
    if not total.after > total.before:
        return ""
    probed = kinds_of(scores[scores.figure.str.startswith(OF_KIND)], AS_QUIET)
    for kind in probed.index[probed[AFTER] > probed[BEFORE]]:
        is_significant = paired(scores, OF_KIND + kind, before=AS_QUIET).p_value * len(probed) < SIGNIFICANCE
        if is_significant and kinds[AFTER][kind] > kinds[BEFORE][kind]:
            return f"correct diagnoses of {kind} faults rise significantly"
    return "correct diagnoses rise significantly" if total.is_significant else ""


def on_classifier(scores: pd.DataFrame, chosen_for: frozenset[str] = frozenset()) -> Decision:
    """A candidate may gain in diagnoses at equal quiet, or in quiet without a loss against the original as it
    is. The final test asks only whether it is harmful on the way that it was `chosen_for`."""
    quiet = {figure: paired(scores, figure) for figure in OF_QUIET}
    quieter, more_diagnoses = gains_in(quiet), gain_in_diagnoses(scores)
    setbacks = setbacks_in({**quiet, DIAGNOSED: diagnoses_of(scores, AS_QUIET)})
    gains = {figure: f"{in_words(figure, quiet[figure])} significantly" for figure in quieter}
    gains = ({DIAGNOSED: more_diagnoses} if more_diagnoses else {}) | gains
    at_equal_quiet = [*losses_against(AS_QUIET, scores), *rises_of([NOISE], scores, MORE_NATURAL_SLOWNESS),
                      *rises_of([FALSE_SECONDS], scores, MORE_FALSE_SECONDS)]
    as_it_is = [*losses_against(BEFORE, scores),
                *rises_of([*OF_QUIET, FALSE_AMONG_FAULTS, FALSE_SECONDS], scores)]
    harms = {figure: at_equal_quiet if figure == DIAGNOSED else as_it_is
             for figure in [*sorted(chosen_for)] or gains or [DIAGNOSED]}
    if all(harms.values()):
        reason = next(iter(harms.values()))[0]
        return Decision(with_largest_loss(reason, scores), is_harmful=True, forgone=frozenset(gains))
    seeds, faults = scores.seed.nunique(), kinds_of(scores).faults.sum()
    if (times := max(LEAST_SEEDS / seeds, LEAST_FAULTS / max(faults, 1))) > 1:
        reason = f"{faults:.0f} faults of {seeds} seed{'s' * (seeds > 1)} prove nothing"
        return Decision(reason, setbacks=setbacks, more_data=times, forgone=frozenset(gains))
    if kept_for := [figure for figure in gains if figure in harms and not harms[figure]]:
        return Decision(gains[kept_for[0]], frozenset(kept_for), setbacks)
    return Decision(with_largest_loss("no significant gain in false incidents or correct diagnoses", scores),
                    setbacks=setbacks)


def with_largest_loss(reason: str, scores: pd.DataFrame) -> str:
    loss = "" if "the candidate diagnoses" in reason else largest_loss(kinds_of(scores))
    return f"{reason}. In its largest loss, {loss}" if loss else reason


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
            yield f"{where}the cluster detects crashes significantly later"


def on_forecast(scores: pd.DataFrame, target: float) -> Decision:
    changes = {figure: paired(scores, figure) for figure in OF_FORECAST}
    gains, setbacks = gains_in(changes), setbacks_in(changes)
    if lack := lack_of_hours(changes[FALSE_POSITIVES].out_of, target):
        return lack
    if harm := next(harms_of_forecast(scores, target), ""):
        return Decision(harm, is_harmful=True)
    if DETECTION in gains:
        return Decision("the cluster detects crashes significantly sooner", frozenset([DETECTION]), setbacks)
    if FALSE_POSITIVES in gains and any(misses_target(own, BEFORE, target) for _, own in networks_of(scores)):
        return Decision("false positives return to their target", frozenset([FALSE_POSITIVES]), setbacks)
    return Decision("the cluster does not detect crashes significantly sooner", setbacks=setbacks)
