# SPDX-License-Identifier: MIT
"""Each classical detector's time to detect a crash, over that of a fixed timeout that is as often wrong.

It is drawn from the table `frontier-targets`, of the study or of the manual:

python3 -m workflow.frontier.plot results/frontier/tables.md doc/images/detection_frontier.png
"""

import sys
from pathlib import Path

from neural_consensus.plot_style import COLOURS, plt, save
from workflow.shared.page import rows_of, tables_in

BASELINE = "fixed-timeout"
MARKERS = "osD^vPX*"
TICKS = [0.25, 0.5, 1, 2, 4]


def ratios_in(text: str) -> tuple[list[str], dict[str, dict[str, float]]]:
    """The networks, and the ratios by detector and network. There is none where one of the two detectors
    is wrong too often."""
    (_, *networks), *rows = rows_of(tables_in(text)["frontier-targets"])
    times = {
        detector: {network: float(cell.strip("()")) for network, cell in zip(networks, cells) if cell != "-"}
        for detector, *cells in rows
    }
    fixed = times.pop(BASELINE, {})
    return networks, {
        detector: {network: own[network] / fixed[network] for network in own if network in fixed}
        for detector, own in times.items()
    }


def draw(text: str, path: Path) -> None:
    networks, ratios = ratios_in(text)
    figure, axis = plt.subplots(figsize=(7.5, 1.2 + 0.33 * len(ratios)))
    for number, network in enumerate(networks):
        shift = 0.5 * ((number + 0.5) / len(networks) - 0.5)
        rows = {row + shift: own[network] for row, own in enumerate(ratios.values()) if network in own}
        look = {"color": COLOURS[number % len(COLOURS)], "marker": MARKERS[number % len(MARKERS)]}
        axis.plot(list(rows.values()), list(rows), linestyle="", markersize=5, label=network, **look)
    axis.axvline(1, color="#555555", linewidth=1, zorder=0)
    axis.set_xscale("log")
    axis.set_xticks(TICKS, [f"{tick:g}" for tick in TICKS])
    axis.set_xticks([], minor=True)
    axis.set_xlabel("time to detect a crash, over that of a tuned fixed timeout (left of 1: faster)")
    axis.set_yticks(range(len(ratios)), list(ratios))
    axis.invert_yaxis()
    axis.grid(axis="y", color="#ececec", linewidth=0.6)
    axis.set_title("Classical detectors beside a fixed timeout, at one wrong suspicion an hour", loc="left")
    axis.legend(title="network", loc="center left", bbox_to_anchor=(1, 0.5))
    save(figure, path)


if "snakemake" in globals():
    draw(Path(snakemake.input.tables).read_text(), Path(snakemake.output.picture))
elif __name__ == "__main__":
    draw(Path(sys.argv[1]).read_text(), Path(sys.argv[2]))
