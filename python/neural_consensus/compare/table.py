# SPDX-License-Identifier: MIT
"""The table of a comparison, for the terminal and for a page, and the notes below it."""

import textwrap

import pandas as pd

from neural_consensus.texts import aligned, markdown

ENOUGH_RUNS = 20
COLUMNS = {"detection_s": "detection time, s", "time_over_best": "over the best timeout's",
           "false_positives": "false positives per pair-hour", "mean_f1": "mean F1 of the classes",
           "warned": "share of crashes warned of", "lead_s": "lead time, s",
           "false_warnings": "false warnings per server-hour", "crash_wait_s": "wait after a crash, s",
           "memory_wait_s": "wait when out of memory, s"}


def cell_of(value: float, low: float, high: float) -> str:
    """With the longer side of the interval."""
    digits = 0 if value >= 10 else 1 if value >= 3 else 2
    margin = max(high - value, value - low)
    return f"{value:.{digits}f}" + (f" ±{margin:.{digits}f}" if margin > 0 else "")


def rows_of(figures: pd.DataFrame) -> list[list[str]]:
    rows: list[list[str]] = []
    for network, of_network in figures.groupby("network", sort=False):
        for place, (detector, own) in enumerate(of_network.groupby("detector", sort=False)):
            cells = {row.figure: cell_of(row.value, row.low, row.high) for row in own.itertuples()}
            rows.append(["" if place else network, detector, *(cells.get(figure, "-") for figure in COLUMNS)])
    return rows


def page_of(figures: pd.DataFrame) -> list[str]:
    return ["<!-- compare -->", *markdown([["network", "detector", *COLUMNS.values()], *rows_of(figures)], 2)]


def text_of(figures: pd.DataFrame) -> list[str]:
    heads = [["", "", "", *textwrap.wrap(head, 11, break_on_hyphens=False)][-4:]
             for head in ["network", "detector", *COLUMNS.values()]]
    return aligned([*zip(*heads), *rows_of(figures)])


def notes_of(figures: pd.DataFrame, runs: int) -> list[str]:
    best = figures[figures.detector.str.startswith("best ")].drop_duplicates(["network", "detector"])
    size = f"Runs of each kind: {runs}. Intervals are of 95 %."
    return [size if runs >= ENOUGH_RUNS else f"A quick look: a claim needs --runs={ENOUGH_RUNS}. {size}",
            "Warnings are of crashes from a resource that runs out. Waits are the longest of any request.",
            "The best settings are the fastest with no more false positives than neural, in hindsight:",
            *(f"- {row.network}: {row.setting}" for row in best.itertuples())]
