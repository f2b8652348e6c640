"""Means over the seeds with their intervals of 95 %, as CSV and as a table for a page."""

from pathlib import Path

import numpy as np
import pandas as pd

from neural_consensus.importers.cells import as_text
from neural_consensus.intervals import mean_interval
from neural_consensus.sweep.figures import FIGURES, VERDICT, is_share
from neural_consensus.texts import markdown, without_markup


def means_of(table: pd.DataFrame) -> pd.DataFrame:
    """A row for each combination of options and each figure; `runs` have the figure."""
    vary = [name for name in table.columns if name not in (*FIGURES, "seed", VERDICT)]
    groups = table.groupby(vary if len(vary) > 1 else vary[0], sort=False) if vary else [((), table)]
    rows = []
    for labels, group in groups:
        for figure in [name for name in table.columns if name in FIGURES]:
            values = group[figure].dropna()
            low, high = np.clip(mean_interval(values), 0, 1 if is_share(figure) else None)
            labels = labels if isinstance(labels, tuple) else (labels,)
            rows.append([*labels, figure, len(values), values.mean(), low, high])
    return pd.DataFrame(rows, columns=[*vary, "figure", "runs", "mean", "low", "high"])


def save(table: pd.DataFrame, path: Path) -> None:
    """Writes a table that people open in spreadsheets; without_mark() gives back what as_text() marked."""
    names = {name: table[name].map(as_text) for name in table.select_dtypes(exclude=["number", "bool"])}
    table.assign(**names).rename(columns=as_text).to_csv(path, index=False)


def page_of(means: pd.DataFrame) -> list[str]:
    """A row for each combination, a column for each figure."""
    vary = list(means.columns[: list(means.columns).index("figure")])
    figures = list(dict.fromkeys(means.figure))
    rows: dict[tuple[str, ...], list[str]] = {}
    for row in means.itertuples(index=False):
        cell = "" if pd.isna(row.mean) else f"{row.mean:.3g}"
        if not pd.isna(row.low):
            cell += f" ({row.low:.3g} to {row.high:.3g})"
        rows.setdefault(tuple(row[: len(vary)]), []).append(cell)
    return markdown([[*map(without_markup, map(str, labels)), *cells]
                     for labels, cells in [(vary, figures), *rows.items()]], len(vary))
