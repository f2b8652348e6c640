# SPDX-License-Identifier: MIT
"""Writes and draws the acceptance table."""

from pathlib import Path
from typing import Any

import pandas as pd

from neural_consensus.plot_style import plt, save
from workflow.acceptance.goals import verdicts_of
from workflow.shared import presets

FEW_RUNS = 5  # with fewer, even a large loss is within chance
INCIDENTS = ("baseless", "incidents")  # the false ones, and all
COLOURS = {"shipped": "#aaaaaa", "new": "#0072b2"}


def cell_of(verdict: Any) -> str:
    values = f"{verdict.shipped:.3g} to {verdict.new:.3g}"
    if verdict.runs > 1:
        values += f" ±{verdict.margin:.2g}"
    notes = [] if pd.isna(verdict.goal) else [f"goal {verdict.goal:.3g}"]
    if verdict.worst_case:
        notes.append(verdict.worst_case)
    if verdict.runs < FEW_RUNS:
        notes.append(f"only {verdict.runs} run{'s' * (verdict.runs > 1)}")
    remarks = ["misses the goal"] * verdict.misses_goal + ["worse"] * verdict.is_worse
    cell = f"**{values}, {', '.join(remarks)}**" if remarks else values
    return f"{cell} ({'; '.join(notes)})" if notes else cell


def table_of(verdicts: pd.DataFrame) -> list[list[str]]:
    rows = [["measure", *(f"`{name}`" for name in verdicts.detector.unique())]]
    for measure, own in verdicts.groupby("measure", sort=False):
        rows.append([measure, *map(cell_of, own.itertuples())])
    return rows


def draw(by_case: pd.DataFrame, path: Path) -> None:
    healthy = by_case[by_case.group.str.fullmatch("healthy .*")]
    detectors = healthy.detector.unique()
    figure, (panels,) = plt.subplots(1, len(detectors), figsize=(10, 9), sharex=True, sharey=True,
                                     squeeze=False)
    for axes, detector in zip(panels, detectors):
        own = healthy[healthy.detector == detector]
        for shift, (side, colour) in zip((-0.2, 0.2), COLOURS.items()):
            bars, every = (own[(own.side == side) & (own.figure == figure)] for figure in INCIDENTS)
            places = [place + shift for place in range(len(bars))]
            false, whole = (list(each.part / each.whole) for each in (bars, every))
            drawn = axes.barh(places, whole, 0.4, color=colour, alpha=0.3)
            axes.barh(places, false, 0.4, color=colour, label="before" if side == "shipped" else side)
            axes.bar_label(drawn, [f"{a:.0f} of {b:.0f}" for a, b in zip(false, whole)], padding=2, size=8)
            axes.set_yticks(range(len(bars)), bars.case)
        axes.set(title=detector, xlabel="false incidents in a healthy hour, of all (pale)")
    panels[0].invert_yaxis()
    panels[0].legend()
    figure.tight_layout()
    save(figure, path)


def main(snakemake: Any) -> None:
    folder = Path(snakemake.output.tables).parent
    scores = pd.concat(map(pd.read_csv, snakemake.input))
    verdicts = pd.concat(pd.DataFrame(verdicts_of(own)).assign(detector=detector)
                         for detector, own in scores.groupby("detector", sort=False))
    by_case = scores.groupby(["detector", "group", "case", "figure", "side"], sort=False, as_index=False)
    sums = by_case[["part", "whole"]].sum()
    presets.write_tables(folder, {"acceptance.csv": verdicts, "cases.csv": sums})
    recordings = ", ".join(scores.case[scores.group == "random recorded"].unique()) or "none"
    presets.write_page(folder, {"acceptance": table_of(verdicts)}, [
        "A cell leads from the pretrained model to the new one, and ± is the 95 % margin of their "
        f"difference on the same runs. *Worse* means beyond that margin. The recordings are: {recordings}."])
    draw(sums, folder / "acceptance.png")


if __name__ == "__main__":
    main(snakemake)
