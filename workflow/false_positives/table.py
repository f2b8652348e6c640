"""Mistakes and wrongly named classes per hour of a node in each condition, promised and measured, and
how long suspicions outlive a blackout."""

import json
from pathlib import Path

import pandas as pd

from workflow.shared.deciders import note_of
from neural_consensus.intervals import rate_interval, upper_rate
from neural_consensus.texts import labels_of, markdown
from workflow.false_positives.plan import FAULTS, texts_of
from workflow.shared.live import accuracies
from workflow.shared.times import tabulate


def rate_of(count, hours):
    low, high = rate_interval(count, hours)
    return {
        "node_hours": hours, "count": count, "per_node_hour": count / hours, "low": low, "high": high,
        "upper": upper_rate(count, hours),
    }


def mistakes_in(folders, texts, settings):
    """A row for each detector."""
    flat = [text for group in texts.values() for text in group]
    wrong = accuracies(flat, folders, settings)
    labels = {text: label for label, text in labels_of(flat).items()}
    rows = []
    for name, group in texts.items():
        found = wrong[labels[group[0]]]
        rate = rate_of(found["mistakes"], found["pair_hours"] / settings["peers"])
        rows.append({"detector": name, **rate, "p_a": found["p_a"]})
    return rows


def named_in(folders, texts, hours, settings):
    """A row for each neural detector and promised rate, with the count of each class."""
    labels = {text: label for label, text in labels_of([text for group in texts.values() for text in group]).items()}
    named = pd.concat([pd.read_csv(f"{folder}/named.csv") for folder in folders])
    rows = []
    for name, group in texts.items():
        if name.startswith("neural"):
            for promised, text in zip(settings["false_alarms"], group):
                counts = named[named.detector == labels[text]].groupby("class")["count"].sum()
                rows.append({"detector": name, "promised": promised, **rate_of(int(counts.sum()), hours), **counts})
    return rows


def blackout_in(folders, texts, settings):
    """A row for each detector: from the end of a fault until it trusts again."""
    summaries = [json.loads((Path(folder) / "summary.json").read_text()) for folder in folders]
    flat = [text for group in texts.values() for text in group]
    firsts = {group[0]: name for name, group in texts.items()}
    shown = {label: firsts[text] for label, text in labels_of(flat).items() if text in firsts}
    return tabulate(summaries, shown, settings["replicates"]).to_dict("records")


def number(value):
    return "-" if pd.isna(value) else f"{value:.2f}"


def rate_text(row):
    """Where nothing was seen, what that rules out."""
    return f"{row['per_node_hour']:.2f}" if row["count"] else f"< {row['upper']:.1f}"


def pages_of(named, blackout):
    """The tables of the page, by name; mistakes are in the picture, with their figures."""
    pages = {}
    rows = []
    classes = [name for name in ("pre-failure", "crashed", "byzantine", "partitioned", "slow") if name in named]
    for (name, promised), group in named.groupby(["detector", "promised"], sort=False):
        rate = rate_of(int(group["count"].sum()), group.node_hours.sum())
        counts = [int(group[each].sum()) for each in classes]
        worst = group.sort_values("per_node_hour").iloc[-1]
        rows.append([
            name, f"{promised:g}", rate_text(rate), f"{rate['low']:.2f} to {rate['high']:.2f}", *counts,
            f"{worst.per_node_hour:.1f} in {worst.topology}, {worst.sweep} {worst.level}" if worst["count"] else "-",
        ])
    pages["false-named"] = markdown(
        [["detector", "target", "measured", "95 %", *classes, "worst condition"], *rows]
    )
    networks = list(dict.fromkeys(blackout.topology))
    rows = [
        [name, *(
            f"{number(row.trust_s_mean)}, {number(row.trust_s_max)} ({100 * row.noticed_share:.0f} %)"
            for network in networks for row in group[group.topology == network].itertuples()
        )]
        for name, group in blackout.groupby("detector", sort=False)
    ]
    pages["false-blackout"] = markdown([["detector", *networks], *rows])
    return pages


if "snakemake" in globals():
    settings, found = snakemake.params.settings, snakemake.params.found  # noqa: F821
    texts = texts_of(pd.read_csv(snakemake.input.chosen), settings)  # noqa: F821
    mistakes, named, blackout = [], [], []
    for condition, folders in found.items():
        place = {key: settings["catalogue"][condition][key] for key in ("sweep", "topology", "level")}
        if place["sweep"] == FAULTS:
            blackout += [{**place, **row} for row in blackout_in(folders, texts, settings)]
            continue
        rows = mistakes_in(folders, texts, settings)
        mistakes += [{**place, **row} for row in rows]
        named += [{**place, **row} for row in named_in(folders, texts, rows[0]["node_hours"], settings)]
    mistakes, named, blackout = map(pd.DataFrame, (mistakes, named, blackout))
    for table, path in ((mistakes, "mistakes"), (named, "named"), (blackout, "blackout")):
        table.to_csv(snakemake.output[path], index=False, float_format="%.6g")  # noqa: F821
    pages, note = pages_of(named, blackout), note_of({name: group[0] for name, group in texts.items()})
    lines = [line for name, table in pages.items() for line in (f"<!-- {name} -->", *table, "", note, "")]
    Path(snakemake.output.tables).write_text("\n".join(lines))  # noqa: F821
