# SPDX-License-Identifier: MIT
"""The rule by which each part is kept, on paired runs of the whole cluster."""

from collections.abc import Iterator
from typing import NamedTuple

import pandas as pd

from neural_consensus.adapt.changes import AFTER, BEFORE
from neural_consensus.adapt.paired import Paired, paired
from neural_consensus.compare.figures import Kind, estimate_of
from neural_consensus.compare.scoring.diagnoses import (DIAGNOSED, FALSE_AMONG_FAULTS, FALSE_SECONDS,
                                                        FALSE_WHEN_HEALTHY, OF_KIND)
from neural_consensus.compare.scoring.suspicions import DETECTION, FALSE_POSITIVES

NAMES = {FALSE_WHEN_HEALTHY: "false incidents", FALSE_AMONG_FAULTS: "false incidents among faults",
         DIAGNOSED: "correct diagnoses", FALSE_SECONDS: "the seconds of false incidents"}
OF_CLASSIFIER = (FALSE_WHEN_HEALTHY, DIAGNOSED)
NO_WORSE = (*OF_CLASSIFIER, FALSE_AMONG_FAULTS, FALSE_SECONDS)
OF_FORECAST = (DETECTION, FALSE_POSITIVES)
LEAST_SEEDS = 3
LEAST_FAULTS = 100
LEAST_FALSE_POSITIVES = 5  # that the target allows in the held-out hours
# The probes have a veto if a kind of fault loses more diagnoses than both of these, or all of them.
MOST_LOST, MOST_LOST_SHARE = 2, 0.1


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


def probe_of(scores: pd.DataFrame) -> pd.DataFrame:
    """By kind of fault: the correct diagnoses before and after, and the number of `faults`."""
    own = scores[scores.figure.str.startswith(OF_KIND)]
    kinds = own.groupby([own.figure.str.slice(len(OF_KIND)), "detector"])
    table = kinds.part.sum().unstack(fill_value=0).reindex(columns=[BEFORE, AFTER])
    return table.assign(faults=kinds.size().groupby(level=0).max()).astype(int)


def vetoes_of(probe: pd.DataFrame, of_choice: pd.DataFrame) -> Iterator[str]:
    """Kinds that models often miss vary by chance, so the final test pools its probe with that of the
    choice. Gains there offset no loss, since they may be why the candidate was chosen."""
    earlier = of_choice.reindex(probe.index, fill_value=0)
    both = probe + earlier
    lost = probe[BEFORE] - probe[AFTER] + (earlier[BEFORE] - earlier[AFTER]).clip(lower=0)
    is_weaker = (lost > MOST_LOST) & (lost > MOST_LOST_SHARE * both.faults)
    is_blind = (probe[AFTER] == 0) & (probe[BEFORE] > 0) & ((earlier[AFTER] == 0) | (probe[BEFORE] > 1))
    for kind in probe.index[is_weaker | is_blind]:
        shows_both = not is_blind[kind] and earlier[AFTER][kind] <= earlier[BEFORE][kind]
        before, after, faults = (both if shows_both else probe).loc[kind]
        yield f"it diagnoses {after} of {faults} {kind} faults instead of {before}"


def harms_of_classifier(scores: pd.DataFrame, of_choice: pd.DataFrame) -> Iterator[str]:
    for where, own in dict([*networks_of(scores), ("", scores)]).items():
        for figure in NO_WORSE:
            change = paired(own, figure)
            if change.is_significant and gain_of(figure, change) < 0:
                yield f"{where}{in_words(figure, change)} significantly"
        earlier = of_choice[of_choice.network.isin(own.network)]
        yield from (where + veto for veto in vetoes_of(probe_of(own), probe_of(earlier)))


def on_classifier(scores: pd.DataFrame, of_choice: pd.DataFrame | None = None) -> Decision:
    """The final test also has the scores of the choice."""
    changes = {figure: paired(scores, figure) for figure in OF_CLASSIFIER}
    gains, setbacks = gains_in(changes), setbacks_in(changes)
    if harm := next(harms_of_classifier(scores, scores[:0] if of_choice is None else of_choice), ""):
        return Decision(harm, is_harmful=True, forgone=frozenset(gains))
    seeds, faults = scores.seed.nunique(), changes[DIAGNOSED].out_of
    if (times := max(LEAST_SEEDS / seeds, LEAST_FAULTS / max(faults, 1))) > 1:
        reason = f"{faults:.0f} faults of {seeds} seed{'s' * (seeds > 1)} prove nothing"
        return Decision(reason, setbacks=setbacks, more_data=times, forgone=frozenset(gains))
    if gains:
        return Decision(f"{in_words(gains[0], changes[gains[0]])} significantly", frozenset(gains), setbacks)
    return Decision("no significant gain in false incidents or correct diagnoses", setbacks=setbacks)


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
