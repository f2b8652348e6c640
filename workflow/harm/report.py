# SPDX-License-Identifier: MIT
"""The tables and the picture of the search for harm."""

from pathlib import Path

import pandas as pd
from scipy import stats

from neural_consensus.plot_style import COLOURS, plt, save
from neural_consensus.texts import markdown

TITLES = {"latency_ms": "mean latency, ms", "lost_s_per_hour": "lost time, s an hour"}
MANY_ELECTIONS = 10  # more than without acting, in one run


def worst_ratio(clusters: pd.DataFrame) -> pd.Series:
    return clusters[[f"{name}_ratio" for name in TITLES]].max(axis=1)


def elects_in_vain(clusters: pd.DataFrame, tolerated: float) -> pd.Series:
    gains = clusters[[f"{name}_ratio" for name in TITLES]].min(axis=1) < 1 / tolerated
    return (clusters.acting_elections - clusters.default_elections > MANY_ELECTIONS) & ~gains


def counts_of(clusters: pd.DataFrame, tolerated: float) -> dict[str, float]:
    first = clusters[[f"first_{name}_ratio" for name in TITLES]]
    more_lost = clusters.acting_lost_s_per_hour - clusters.default_lost_s_per_hour
    return {
        "all": len(clusters),
        "better by over a tenth with the first seed, and not worse":
            ((first.min(axis=1) < 1 / tolerated) & (first.max(axis=1) <= tolerated)).sum(),
        "worse by over a tenth with the first seed": (first.max(axis=1) > tolerated).sum(),
        "of these, also worse in the mean of further seeds":
            ((clusters.seeds > 1) & (worst_ratio(clusters) > tolerated)).sum(),
        "of these, *harmed*: worse beyond chance": clusters.harmed.sum(),
        "of these, at least twice as bad": (clusters.harmed & (worst_ratio(clusters) >= 2)).sum(),
        "of the harmed, those that lose over 60 s an hour more":
            (clusters.harmed & (more_lost > 60)).sum(),
        "largest extra lost time of a harmed one, s an hour": max([0, *more_lost[clusters.harmed]]),
        f"*restless*: over {MANY_ELECTIONS} further elections, and not better by a tenth":
            elects_in_vain(clusters, tolerated).sum(),
    }


def summary(clusters: pd.DataFrame, tolerated: float) -> list[str]:
    """Twins have a column of their own, since Raft does not tolerate them."""
    has_twin = clusters.options.str.contains("byzantine-twin")
    others, twins = counts_of(clusters[~has_twin], tolerated), counts_of(clusters[has_twin], tolerated)
    return markdown([["clusters", "without a twin", "with a twin"],
                     *([what, f"{others[what]:.0f}", f"{twins[what]:.0f}"] for what in others)])


def means(clusters: pd.DataFrame) -> list[str]:
    """Geometric means of the first seeds, since only bad results get further ones."""
    def row(name: str, some: pd.DataFrame) -> list[str]:
        ratios = (stats.gmean(some[f"first_{measure}_ratio"]) for measure in TITLES)
        return [name, str(len(some)), *(f"{ratio:.2f}" for ratio in ratios)]

    topologies = clusters.groupby(clusters.options.str.extract(r"--topology=(?:\S*/)?(uneven|\S+)")[0])
    head = ["topology", "clusters", "mean latency over the default's", "lost time over the default's"]
    return markdown([head, *(row(f"`{name}`", some) for name, some in topologies), row("all", clusters)])


def worst(clusters: pd.DataFrame, listed: int) -> list[str]:
    """Harmed clusters come first, and then the restless ones."""
    ranked = clusters.assign(ratio=worst_ratio(clusters)).sort_values(["harmed", "restless", "ratio"],
                                                                      ascending=False)
    return markdown([
        ["harmed", "seeds", "mean latency over the default's", "lost time over the default's", "options",
         "further elections"],
        *(["yes" if row.harmed else "no", str(row.seeds), f"{row.latency_ms_ratio:.2f}",
           f"{row.lost_s_per_hour_ratio:.2f}", f"`{row.options}`",
           f"{row.acting_elections - row.default_elections:.0f}"]
          for row in ranked.head(listed).itertuples())])


def draw(clusters: pd.DataFrame, acting: str, path: str) -> None:
    figure, panels = plt.subplots(1, 2, figsize=(9, 4.2))
    for panel, (name, title) in zip(panels, TITLES.items()):
        # A logarithmic axis has no place for 0.
        values = clusters[[f"default_{name}", f"acting_{name}"]].clip(lower=1 if "lost" in name else 0.01)
        ends = [values.min().min() / 1.5, values.max().max() * 1.5]
        panel.fill_between(ends, ends, ends[1], color=COLOURS[5], alpha=0.07, linewidth=0)
        panel.plot(ends, ends, color=COLOURS[7], linewidth=0.8)
        for harmed, colour, label in [(False, COLOURS[4], "not harmed"), (True, COLOURS[5], "harmed")]:
            some = values[clusters.harmed == harmed]
            panel.scatter(*some.to_numpy().T, s=12, color=colour, alpha=0.7, linewidths=0,
                          label=f"{label}: {len(some)}")
        panel.text(0.04, 0.95, "acting is worse", transform=panel.transAxes, color=COLOURS[5], va="top")
        panel.set(xscale="log", yscale="log", xlim=ends, ylim=ends, title=title,
                  xlabel="with Raft's default timeout", ylabel=f"with {acting.split()[0]}")
    panels[0].legend(loc="upper left", bbox_to_anchor=(0, 0.9))
    save(figure, path, f"Each dot is one of {len(clusters)} random clusters. "
                       "Where the first seed was worse, it shows the mean of further seeds.")


if "snakemake" in globals():
    settings = snakemake.params.settings
    table = pd.concat(map(pd.read_csv, snakemake.input), ignore_index=True)
    table["restless"] = elects_in_vain(table, settings["tolerated"])
    table.to_csv(snakemake.output.clusters, index=False)
    Path(snakemake.output.tables).write_text("\n".join([
        "<!-- harm-summary -->", *summary(table, settings["tolerated"]), "",
        "<!-- harm-means -->", *means(table), "",
        "<!-- harm-worst -->", *worst(table, settings["listed"]), ""]))
    draw(table, settings["acting"], snakemake.output.picture)
