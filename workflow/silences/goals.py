"""What a learned detector should reach, and whether it does. The same with all weights at 0 should not."""

from __future__ import annotations

import pandas as pd

from workflow.silences.judge import DEFAULT_PROMISE, LEARNED, LEAST_RATE


def verdict(value: float, most: float) -> str:
    """The figure, and whether it misses its goal. One that could not be measured does."""
    figure = "-" if pd.isna(value) else f"{value:.2f}"
    return figure if value <= most else f"{figure} (missed)"


def worst(ratios: pd.DataFrame, column: str) -> float:
    """Of the networks, the highest mean over the rates."""
    means = ratios.groupby("network")[column].agg(lambda mine: mine.mean(skipna=False))
    return float(means.max(skipna=False))


def mean(ratios: pd.DataFrame, column: str) -> float:
    return float(ratios[column].mean(skipna=False))


def goals(curves: pd.DataFrame, ratios: pd.DataFrame, restarts: pd.DataFrame) -> pd.DataFrame:
    """A row for each goal of which there are measurements."""
    judged = ratios[ratios.mistakes_per_hour >= LEAST_RATE]
    phones, simulated = (judged[judged.kind == kind] for kind in ("phones", "simulated"))
    rows = [
        [what, f"{most:g}", *(verdict(figure(among, whose + column), most) for whose in ("", "control_"))]
        for what, among, figure, column, most in [
            ("time over the best constant timeout's: phones, mean", phones, mean, "over_constant", 0.75),
            ("the same: phones, worst recording", phones, worst, "over_constant", 1),
            ("the same: worst simulated network", simulated, worst, "over_constant", 1.05),
            ("time over the best rule's: all networks, mean", judged, mean, "over_rules", 0.95),
            ("the same: phones, mean", phones, mean, "over_rules", 0.95),
        ]
        if not among.empty
    ]
    promised = curves[(curves.detector == LEARNED) & curves.promised.notna()]
    kept = promised.mistakes_per_hour / promised.promised
    rows += [
        [what, f"{most:g}", verdict(value, most), "-"]
        for what, value, most in [
            ("time over the best gossip's: simulated networks, mean",
             mean(simulated, "together_over_constant"), 0.9),
            ("time after a restart of the observer, over that without: worst network",
             (restarts.restarted_s / restarts.old_s).max(), 1.3),
            ("wrong suspicions over promised ones: worst network, by default",
             kept[promised.promised == DEFAULT_PROMISE].max(), 2),
            ("the same: with any promise", kept.max(), 2),
        ]
    ]
    head = ["measure", "goal, at most", "neural detector", "with all weights at 0"]
    return pd.DataFrame(rows, columns=head)
