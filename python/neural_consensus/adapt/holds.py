# SPDX-License-Identifier: MIT
"""Chooses the holds that make a classifier quieter, from the lengths of its incidents in healthy runs."""

import math
from collections.abc import Mapping

import pandas as pd

from neural_consensus.compare.scoring.diagnoses import FALSE_LENGTH, NOISE, NOISE_LENGTH

Holds = Mapping[str, float]  # seconds by cause

LEAST_NOISE = 6  # fewer incidents of a cause cannot fall significantly
# A model that sees fainter faults also sees more real slowness, of which a short recording repeats a few long
# episodes. So many more incidents an hour earn a diagnosis by chance for about one fault in a hundred.
MORE_NATURAL_SLOWNESS = 10


def lengths_in(scores: pd.DataFrame, model: str, figure: str) -> dict[str, list[float]]:
    """Of the incidents of each cause, the longest first."""
    own = scores[(scores.detector == model) & scores.figure.str.startswith(figure)]
    return {name.removeprefix(figure): sorted(rows.part, reverse=True)
            for name, rows in own.groupby("figure")}


def hold_leaving(most: int, lengths: list[float]) -> float:
    """The shortest one, in tenths of a second, that leaves at most so many incidents."""
    return (math.floor(round(10 * lengths[most], 6)) + 1) / 10 if len(lengths) > most else 0


def as_quiet_as(scores: pd.DataFrame, model: str, other: str) -> Holds:
    """For each cause, the model keeps at most one false incident more than the other, which may be chance.
    With those of natural slowness, it also keeps at most MORE_NATURAL_SLOWNESS more in an hour."""
    hours = scores.whole[(scores.detector == model) & (scores.figure == NOISE)].sum()
    holds: dict[str, float] = {}
    for figure, more in (FALSE_LENGTH, 1), (NOISE_LENGTH, 1 + round(MORE_NATURAL_SLOWNESS * hours)):
        theirs = lengths_in(scores, other, figure)
        for cause, own in lengths_in(scores, model, figure).items():
            holds[cause] = max(holds.get(cause, 0), hold_leaving(len(theirs.get(cause, [])) + more, own))
    return {cause: hold_s for cause, hold_s in sorted(holds.items()) if hold_s > 0}


def down_to_a_tenth(scores: pd.DataFrame, model: str) -> Holds:
    return {cause: hold_leaving(max(len(own) // 10, 1), own)
            for cause, own in lengths_in(scores, model, NOISE_LENGTH).items() if len(own) >= LEAST_NOISE}


def in_words(holds: Holds) -> str:
    return ", ".join(f"{cause} {hold_s:g} s" for cause, hold_s in holds.items())
