"""Four pictures: how long clients wait after the crash of a leader in each network,
by what drives elections; where that time goes; what clients get from a slow leader; and how long
they wait in scenarios that people know."""

import itertools

import numpy as np
import pandas as pd
from matplotlib.colors import LogNorm

from neural_consensus.plot_style import plt, save
from workflow.end_to_end.plan import deciders_in
from workflow.end_to_end.slow import BIN_S

PARTS = {
    "suspected_s": ("until the silence is detected", "#0072b2"),
    "stood_s": ("until a server asks for votes", "#56b4e9"),
    "elected_s": ("until the new leader commits", "#e69f00"),
    "answered_s": ("until the client is answered", "#bbbbbb"),
}
LOOKS = {
    "etcd": {"color": "#000000"},
    "silent": {"color": "#999999"},
    "writes": {"color": "#cc79a7"},
    "classical": {"color": "#0072b2", "linestyle": "--"},
    "adr": {"color": "#56b4e9", "linestyle": "--"},
    "core": {"color": "#e69f00", "linestyle": "-."},
    "actions": {"color": "#d55e00", "linewidth": 2.2},
    "oracle": {"color": "#009e73", "linestyle": ":"},
}
SHOWN = ["lan", "wan", "internet"]  # networks whose time is taken apart


def draw_pauses(table, names, path):
    """A row for each policy, and a column for each network."""
    families = list(dict.fromkeys(table.family))
    pauses = table.pivot(index="policy", columns="family", values="pause_s").reindex(index=names, columns=families)
    figure, cells = plt.subplots(figsize=(3.5 + 0.9 * len(families), 0.36 * len(names) + 0.8))
    cells.imshow(pauses, norm=LogNorm(0.08, 4), cmap="YlOrRd", aspect="auto")
    for row in table.itertuples():
        text = f"{'>' if row.bound == 'lower' else ''}{1000 * row.pause_s:.0f}"
        colour = "#ffffff" if row.pause_s > 0.9 else "#000000"
        cells.text(families.index(row.family), list(names).index(row.policy), text, ha="center", va="center", color=colour)
    cells.set_xticks(range(len(families)), families)
    cells.set_yticks(range(len(names)), names.values())
    cells.tick_params(length=0)
    cells.spines[:].set_visible(False)
    cells.set_title("wait after the leader's crash, ms")
    figure.tight_layout()
    save(figure, path, note)


def draw_parts(table, names, path):
    """For some networks, where the time goes on average."""
    families = [family for family in SHOWN if family in set(table.family)] or list(dict.fromkeys(table.family))[:1]
    figure, axes = plt.subplots(1, len(families), figsize=(4.2 * len(families) + 1.5, 0.33 * len(names) + 1.4), sharey=True, squeeze=False)
    for axis, family in zip(axes[0], families):
        mine = table[table.family == family].set_index("policy").reindex(names)
        left = np.zeros(len(mine))
        for part, (label, colour) in PARTS.items():
            axis.barh(range(len(mine)), mine[part], left=left, color=colour, label=label, height=0.7)
            left += mine[part].to_numpy()
        axis.set_title(family)
        axis.set_xlabel("s after the crash, mean")
        axis.grid(axis="x", color="#ececec", linewidth=0.6)
        axis.set_axisbelow(True)
    axes[0, 0].set_yticks(range(len(names)), names.values())
    axes[0, 0].invert_yaxis()
    handles, labels = axes[0, 0].get_legend_handles_labels()
    figure.legend(handles, labels, loc="lower center", ncol=4, bbox_to_anchor=(0.5, -0.07))
    figure.tight_layout()
    save(figure, path, note)


def draw_slow(courses, names, path):
    """Answers over time, a picture for each kind of slowness and network."""
    courses = courses[courses.fault.str.contains("leader")]
    families, faults = (list(dict.fromkeys(courses[name])) for name in ("family", "fault"))
    figure, axes = plt.subplots(
        len(families), len(faults), figsize=(3.6 * len(faults) + 1, 2.2 * len(families) + 0.6), sharex=True, sharey="row", squeeze=False
    )
    for (row, family), (column, fault) in itertools.product(enumerate(families), enumerate(faults)):
        axis, here = axes[row, column], courses[(courses.family == family) & (courses.fault == fault)]
        for policy, mine in here.groupby("policy", sort=False):
            axis.plot(mine.from_s + BIN_S / 2, 100 * mine.share, label=names[policy], **LOOKS[policy])
        axis.axhline(90, color="#999999", linewidth=0.7, linestyle=":")
        axis.set_title(f"{family}: {fault}")
    for axis in axes[-1]:
        axis.set_xlabel("s since the leader is slow")
    for axis in axes[:, 0]:
        axis.set_ylabel("answers, % of before")
        axis.set_ylim(bottom=0)
    figure.legend(*axes[0, 0].get_legend_handles_labels(), loc="lower center", ncol=3, bbox_to_anchor=(0.5, -0.09))
    figure.tight_layout()
    save(figure, path, note)


def draw_named(named, names, path):
    """A row for each scenario, a point for each policy."""
    waits = named.groupby(["story", "policy"], sort=False).pause_s.median().unstack()
    waits = waits.loc[waits.max(axis=1).sort_values(ascending=False).index]
    figure, axis = plt.subplots(figsize=(8, 0.3 * len(waits) + 1.5))
    axis.hlines(range(len(waits)), waits.min(axis=1), waits.max(axis=1), color="#d9d9d9", linewidth=1.5, zorder=1)
    policies = list(dict.fromkeys(named.policy))
    for policy, lift, marker in zip(policies, np.linspace(-0.24, 0.24, len(policies)), "osD^vP"):  # equal ones side by side
        axis.scatter(waits[policy], lift + np.arange(len(waits)), s=26, marker=marker, color=LOOKS[policy]["color"], label=names[policy], zorder=2)
    axis.set_xscale("log")
    axis.xaxis.set_major_formatter("{x:g}")
    axis.set_yticks(range(len(waits)), waits.index)
    axis.invert_yaxis()
    axis.set_xlabel("longest time without an answered write, s, median of the runs")
    figure.legend(loc="lower center", ncol=3, bbox_to_anchor=(0.5, -0.09))
    figure.tight_layout()
    save(figure, path, note)


table = pd.read_csv(snakemake.input.table)  # noqa: F821
chosen = pd.read_csv(snakemake.input.chosen)  # noqa: F821
note = deciders_in(snakemake.params.settings["policies"], dict(zip(chosen.detector, chosen.text)))  # noqa: F821
names = {name: policy["name"] for name, policy in snakemake.params.settings["policies"].items()}  # noqa: F821
crashed = {name: names[name] for name in table.policy}
draw_pauses(table, crashed, snakemake.output.picture)  # noqa: F821
draw_parts(table, crashed, snakemake.output.times)  # noqa: F821
draw_slow(pd.read_csv(snakemake.input.courses), names, snakemake.output.slow)  # noqa: F821
draw_named(pd.read_csv(snakemake.input.named), names, snakemake.output.named)  # noqa: F821
