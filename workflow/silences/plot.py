"""Mean time to notice a crash against wrong suspicions: at a glance, and with a panel for each network."""

import numpy as np
import pandas as pd
from matplotlib import pyplot as plt
from matplotlib import ticker

from workflow.shared.deciders import note_of_models
from neural_consensus.plot_style import COLOURS, plain, save
from workflow.silences.judge import CONSTANT, LEARNED, LEAST_RATE, RULES, time_at

LINES = {
    "best constant timeout": ([CONSTANT], COLOURS[7]),
    "best hand-written rule": (RULES, COLOURS[1]),
    "neural detector": ([LEARNED], COLOURS[4]),
}
RATES = np.geomspace(2, 50, 36)


def times_of(curves: pd.DataFrame, detectors: list[str]) -> np.ndarray:
    """At each rate the time of the quickest detector; of several networks the geometric mean."""
    times = [
        np.fmin.reduce([[time_at(rate, mine[mine.detector == name]) for rate in RATES] for name in detectors])
        for _, mine in curves[curves.promised.isna()].groupby("network")
    ]
    return np.exp(np.log(times).mean(axis=0))


def draw_curves(axes: plt.Axes, curves: pd.DataFrame, title: str) -> None:
    for label, (detectors, colour) in LINES.items():
        axes.plot(RATES, times_of(curves, detectors), color=colour, label=label, linewidth=2)
    axes.set(xscale="log", xlim=(RATES[0], RATES[-1]), ylim=(0, None), title=title)
    axes.set_xticks([2, 3, 5, 10, 20, 50])
    axes.xaxis.set_major_formatter(ticker.ScalarFormatter())
    axes.minorticks_off()
    axes.grid(alpha=0.3)


def draw_ratios(axes: plt.Axes, ratios: pd.DataFrame) -> None:
    judged = ratios[ratios.mistakes_per_hour >= LEAST_RATE]
    means = judged.groupby(["kind", "network"], sort=False)[["over_constant", "rules_over_constant"]].mean()
    simulated = means.index.get_level_values("kind") == "simulated"
    places = -(np.arange(len(means)) + 1.2 * simulated)
    axes.axvline(1, color=COLOURS[7], linewidth=2)
    axes.hlines(places, means.over_constant, 1, color=COLOURS[4], alpha=0.35, linewidth=3)
    axes.plot(means.rules_over_constant, places, "D", color=COLOURS[1], markersize=5,
              label="best hand-written rule")
    axes.plot(means.over_constant, places, "o", color=COLOURS[4], markersize=7, label="neural detector")
    axes.legend(loc="lower left", frameon=True, facecolor="#f2f2f2", borderaxespad=0.8, labelspacing=0.2)
    axes.set_yticks(places, [plain(network) for _, network in means.index])
    for name, mine in (("real networks", places[~simulated]), ("simulated networks", places[simulated])):
        if len(mine):
            axes.text(0.02, mine[0] + 0.8, name, fontweight="bold", va="center")
    axes.set(xlim=(0, max(1.2, 1.05 * means.max().max())), ylim=(places[-1] - 0.7, places[0] + 1.4))
    axes.set(title="Each network, at 3 to 30 false positives an hour")
    axes.set_xlabel("detection time; 1 is the best constant timeout")


def at_a_glance(curves: pd.DataFrame, ratios: pd.DataFrame) -> plt.Figure:
    figure, (left, right) = plt.subplots(1, 2, figsize=(10.5, 4.4), width_ratios=[1, 1.1])
    phones = curves[curves.kind == "phones"]
    shown, name = (curves, "All networks") if phones.empty else (phones, "Real phones in cars")
    draw_curves(left, shown, f"{name}: {shown.groupby('network').hours.first().sum():.0f} hours, held out")
    left.set(xlabel="false positives per pair-hour", ylabel="detection time, s")
    left.legend()
    draw_ratios(right, ratios)
    figure.tight_layout()
    return figure


def by_network(curves: pd.DataFrame) -> plt.Figure:
    networks = curves.network.unique()
    columns = min(5, len(networks))
    rows = -(-len(networks) // columns)
    figure, grid = plt.subplots(rows, columns, figsize=(2.6 * columns, 2.3 * rows + 0.4), squeeze=False)
    for axes, network in zip(grid.flat, networks):
        draw_curves(axes, curves[curves.network == network], plain(network))
    for axes in grid.flat[len(networks):]:
        axes.axis("off")
    figure.supxlabel("false positives per pair-hour")
    figure.supylabel("detection time, s")
    lines, labels = grid.flat[0].get_legend_handles_labels()
    figure.legend(lines, labels, loc="lower center", ncol=3, bbox_to_anchor=(0.5, 1))
    figure.tight_layout()
    return figure


measured = pd.read_csv(snakemake.input.curves)
note = note_of_models([snakemake.params.model])
save(at_a_glance(measured, pd.read_csv(snakemake.input.ratios)), snakemake.output.picture, note)
save(by_network(measured), snakemake.output.curves, note)
