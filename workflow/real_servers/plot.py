# SPDX-License-Identifier: MIT
"""One picture: how long clients wait after the leader's host crashed, for real and simulated servers, and
how long after other faults, by system."""

import textwrap
from typing import Any

import numpy as np
import pandas as pd

from neural_consensus.plot_style import plt, save

COLOURS = {
    "etcd": "#d55e00", "simulated": "#0072b2", "ovsdb": "#009e73", "zookeeper": "#cc79a7", "nats": "#e69f00",
}


def strips(axis: Any, groups: dict[str, list[tuple[str, pd.Series]]]) -> None:
    """For each group, in a row of its own, a line of dots for each of its colours, and their medians."""
    for row, series in enumerate(groups.values()):
        for place, (colour, values) in enumerate(series):
            height = row + 0.7 * ((place + 0.5) / len(series) - 0.5)
            heights = np.full(len(values), height)
            axis.plot(values, heights, "o", color=colour, markersize=3.2, alpha=0.45, mec="none")
            axis.plot([values.median()], [height], "|", color=colour, markersize=11, markeredgewidth=2.4)
    axis.set_yticks(range(len(groups)), [textwrap.fill(name, 18) for name in groups])
    axis.set_ylim(len(groups) - 0.5, -0.5)
    axis.tick_params(axis="y", length=0)
    axis.grid(axis="x", color="#ececec", linewidth=0.6)
    axis.set_axisbelow(True)


def by_system(faults: pd.DataFrame, group: str) -> dict[str, list[tuple[str, pd.Series]]]:
    """The pauses of each group, a colour for each system."""
    return {name: [(COLOURS[system], of.pause_s) for system, of in there.groupby("system", sort=False)]
            for name, there in faults.groupby(group, sort=False)}


def draw(faults: pd.DataFrame, settings: dict[str, Any], path: str) -> None:
    """The picture."""
    figure, (left, right) = plt.subplots(1, 2, figsize=(9.3, 4.6))
    crashes = faults[(faults.part == "elections") & (faults.led == 1)]
    strips(left, by_system(crashes, "network"))
    left.set_xlim(left=0)
    left.set_xlabel("s without a committed write, after the leader's host crashed")
    left.set_title("real etcd and simulated Raft", loc="left")

    compared = faults[faults.part == "systems_compared"]
    strips(right, by_system(compared, "fault"))
    ticks = [0.1, 0.3, 1, 3, 10]
    right.set_xscale("log")
    right.set_xticks(ticks, [f"{tick:g}" for tick in ticks])
    right.minorticks_off()
    right.set_xlabel("s without a committed write")
    right.set_title("five servers on lan, by fault", loc="left")

    systems = dict.fromkeys([*crashes.system, *compared.system])
    for system in systems:
        right.plot([], [], "o", color=COLOURS[system], label=settings["systems"][system]["name"])
    figure.legend(*right.get_legend_handles_labels(), loc="lower center", ncols=len(systems))
    figure.tight_layout(rect=(0, 0.06, 1, 1))
    save(figure, path)


if "snakemake" in globals():
    draw(pd.read_csv(snakemake.input.faults), snakemake.params.settings, snakemake.output.picture)
