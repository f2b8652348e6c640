# SPDX-License-Identifier: MIT
"""The table of a comparison, for the terminal and for a page, and the notes below it."""

import textwrap

import pandas as pd

from neural_consensus.texts import aligned, markdown

ENOUGH_RUNS = 20
COLUMNS = {"detection_s": "detection time, s", "neural_over_this": "time of neural / this time",
           "false_positives": "false positives per pair-hour", "mean_f1": "mean F1 of the classes",
           "warned": "resource crashes warned of", "lead_s": "their lead time, s",
           "false_warnings": "false warnings per server-hour", "crash_wait_s": "wait after a crash, s",
           "memory_wait_s": "wait when out of memory, s"}


def cell_of(value: float, low: float, high: float) -> str:
    """With the longer side of the interval, or with its upper end where that side exceeds the value."""
    digits = 0 if value >= 10 else 1 if value >= 3 else 3 if 0 < value < 0.1 else 2
    margin = max(high - value, value - low)
    spread = f" (<{high:.{digits}f})" if margin > value else f" ±{margin:.{digits}f}" if margin > 0 else ""
    return "<0.001" if 0 < high < 0.001 else f"{value:.{digits}f}{spread}"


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
    size = f"{runs} runs of each kind, with 95 % intervals." if runs > 1 else "One run of each kind."
    notes = [size if runs >= ENOUGH_RUNS else f"A quick look: a claim needs --runs={ENOUGH_RUNS}. {size}",
             "False positives are of healthy runs, and false warnings of runs with faults.",
             "The F1 is over the classes that occur. Baselines know only two, and warn by a suspicion.",
             "The best are the fastest, in hindsight, whose false positives do not exceed neural's interval."]
    for network, own in figures.groupby("network", sort=False):
        settings = own[own.setting != own.detector].drop_duplicates("detector").setting
        notes.append(f"- {network}: {own.out_of[own.figure == 'warned'].max():.0f} crashes to warn of; "
                     f"baselines {'  '.join(settings)}".replace("nan crashes", "no crashes"))
    return notes
