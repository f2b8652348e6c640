# SPDX-License-Identifier: MIT
"""The table and the picture of the first minutes."""

from pathlib import Path

import numpy as np
import pandas as pd

from neural_consensus.plot_style import COLOURS, plt, save
from neural_consensus.texts import markdown


def figures_of(runs: pd.DataFrame) -> pd.DataFrame:
    """By topology, profile and span. A crash that was not detected leaves no mean time."""
    groups = runs.groupby(["topology", "profile", "span"], sort=False)
    return pd.DataFrame({"rate": groups.mistakes.sum() / groups.hours.sum(),
                         "detection_s": groups.detection_s.agg(lambda times: times.mean(skipna=False)),
                         "by_forecast": groups.by_forecast.mean()})


def table_of(figures: pd.DataFrame) -> list[list[str]]:
    spans = list(figures.index.unique("span"))
    rows = [["topology", "profile", *(f"{span}: {what}" for span in spans
                                      for what in ("false positives per pair-hour", "detection time, s")),
             f"{spans[0]}: deadlines by the forecast, %"]]
    for (topology, profile), own in figures.groupby(["topology", "profile"], sort=False):
        cells = [text for each in own.itertuples()
                 for text in (f"{each.rate:.1f}", f"{each.detection_s:.2f}")]
        rows.append([topology, profile, *cells, f"{100 * own.by_forecast.iloc[0]:.1f}"])
    return rows


def draw(figures: pd.DataFrame, target: float, path: str) -> None:
    """A bar for the mean of the profiles, and a dot for each."""
    topologies, spans = (list(figures.index.unique(level)) for level in ("topology", "span"))
    figure, panels = plt.subplots(1, 2, figsize=(10, 3.8), sharey=True)
    height = 0.8 / len(spans)
    for panel, measure in zip(panels, ("rate", "detection_s")):
        for place, span in enumerate(spans):
            values = figures[measure].xs(span, level="span").unstack("profile").loc[topologies]
            rows = -(np.arange(len(topologies)) + (place - (len(spans) - 1) / 2) * height)
            panel.barh(rows, values.mean(axis=1), height, color=COLOURS[(1, 2, 4)[place % 3]], label=span)
            panel.plot(values.to_numpy(), rows, ".", color=COLOURS[0], markersize=4, clip_on=False)
    panels[0].axvline(target, color=COLOURS[5], linewidth=1.5, label="target")
    panels[0].set(title="False positives", xlabel="per pair-hour")
    panels[0].set_yticks(-np.arange(len(topologies)), topologies)
    panels[1].set(title="Time to detect a crash", xlabel="s")
    panels[0].legend(loc="upper right")
    save(figure, path, "Dots are the profiles, and bars their mean.")


if "snakemake" in globals():
    measured = figures_of(pd.concat(map(pd.read_csv, snakemake.input), ignore_index=True))
    lines = ["<!-- first-minutes -->", *markdown(table_of(measured), numbers_from=2), ""]
    Path(snakemake.output.tables).write_text("\n".join(lines))
    draw(measured.drop("constant", level="profile", errors="ignore"), snakemake.params.target,
         snakemake.output.picture)
