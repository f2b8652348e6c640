"""Time to suspicion by family, kind of failure and detector, with the mistakes that come with it, and
the neural detector beside its best rival of each league on the same faults."""

import json
from pathlib import Path

import numpy as np
import pandas as pd

from workflow.shared.deciders import note_of
from neural_consensus.intervals import draws_of, ratio_interval
from neural_consensus.texts import labels_of, markdown
from workflow.detection_speed.plan import league_of, live_in
from workflow.shared.live import accuracies
from workflow.shared.times import tabulate

CRASHES = ("host-crash", "process-crash")
LEAGUES = {"alone": "one observer's heartbeats", "witnesses": "what others say, too"}


def summary_of(folder):
    """Of a run; each crash stands there a second time as a `crash` of either kind."""
    summary = json.loads((Path(folder) / "summary.json").read_text())
    summary["faults"] += [{**fault, "kind": "crash"} for fault in summary["faults"] if fault["kind"] in CRASHES]
    return summary


def times_in(family, summaries, texts, settings):
    """By kind and detector."""
    table = tabulate(summaries, labels_of(texts), settings["replicates"]).rename(columns={"detector": "text"})
    table.insert(0, "family", family)
    return table


def mistakes_in(family, folders, texts, settings):
    """By detector, without faults."""
    wrong = accuracies(texts, folders, settings)
    return pd.DataFrame([{"family": family, "text": text, **wrong[label]} for label, text in labels_of(texts).items()])


def ratio_of(summaries, ours, theirs, replicates):
    """Mean time to suspicion over that of a rival, over the crashes that both noticed; its interval
    draws whole runs."""
    sums = []
    for summary in summaries:
        pairs = [
            [fault["suspected"][label]["median_s"] for label in (ours, theirs)]
            for fault in summary["faults"] if fault["kind"] == "crash"
        ]
        sums.append(np.sum([pair for pair in pairs if None not in pair] or [[0, 0]], axis=0))
    sums = np.array(sums)
    low, high = ratio_interval(sums[:, 0], sums[:, 1], draws_of(len(sums), replicates))
    return {"ratio": sums[:, 0].sum() / sums[:, 1].sum(), "low": low, "high": high}


def sound_in(times):
    """The detectors whose one setting keeps to the limits and misses no crash in any network."""
    crashes = times[(times.kind == "crash") & (times.tuning == "one")]
    worst = crashes.groupby("detector", sort=False)[["keeps", "noticed_share"]].min()
    return worst.index[worst.all(axis=1) & (worst.noticed_share == 1)]


def rivals_in(times):
    """Whom the neural detector is up against, by league and network: with one setting the detector
    that is the quickest over all networks, and the quickest as tuned to this one."""
    crashes = times[(times.kind == "crash") & ~times.detector.str.startswith("neural")]
    one = crashes[(crashes.tuning == "one") & crashes.detector.isin(sound_in(times))]
    overall = one.groupby(["league", "detector"]).t_d_s_mean.mean().sort_values()
    best = overall.reset_index().groupby("league").head(1)[["league", "detector"]]
    tuned = crashes[(crashes.tuning == "tuned") & (crashes.noticed_share == 1)].sort_values("t_d_s_mean", kind="stable")
    return pd.concat([one.merge(best), tuned.groupby(["league", "family"], sort=False).head(1)])


def ratios_in(family, summaries, times, rivals, replicates):
    """Each neural detector beside its rivals, on the same crashes."""
    mine = times[(times.family == family) & (times.tuning == "one") & (times.kind == "crash")]
    labels = {text: label for label, text in labels_of(live_in(times, family)).items()}
    return [
        {
            "family": family, "detector": ours.detector, "rival": theirs.detector, "tuning": theirs.tuning,
            **ratio_of(summaries, labels[ours.text], labels[theirs.text], replicates),
        }
        for ours in mine[mine.detector.str.startswith("neural")].itertuples()
        for theirs in rivals[(rivals.family == family) & (rivals.league == ours.league)].itertuples()
    ]


def number(value, digits=2):
    return "-" if pd.isna(value) else f"{value:.{digits}f}"


def noticed(row):
    """A time, with the share of observers that noticed unless all did."""
    return number(row.t_d_s_mean) + (f" ({100 * row.noticed_share:.0f} %)" if row.noticed_share < 1 else "")


def interval(row):
    """A ratio with its interval, bold where it is on one side of 1."""
    if pd.isna(row.ratio):
        return "-"
    text = f"{number(row.ratio)} ({number(row.low)} to {number(row.high)})"
    return f"**{text}**" if row.high < 1 or row.low > 1 else text


def pages_of(times, rivals, mistakes, ratios):
    """The tables of the page, by name."""
    families = list(dict.fromkeys(times.family))
    one = times[times.tuning == "one"]
    pages = {}
    for league in LEAGUES:
        crashes = one[(one.kind == "crash") & (one.league == league)]
        rows = [[name, *map(noticed, group.itertuples())] for name, group in crashes.groupby("detector", sort=False)]
        best = rivals[(rivals.league == league) & (rivals.tuning == "tuned")].set_index("family").t_d_s_mean
        rows.append(["fastest baseline tuned to the network", *map(number, best.reindex(families))])
        pages[f"speed-{league}"] = markdown([["detector", *families], *rows])
    kinds = [kind for kind in dict.fromkeys(times.kind) if kind != "crash"]
    by_kind = one.groupby(["detector", "kind"], sort=False)[["t_d_s_mean", "noticed_share"]].mean().reset_index()
    rows = [[name, *map(noticed, group.itertuples())] for name, group in by_kind[by_kind.kind != "crash"].groupby("detector", sort=False)]
    pages["speed-kinds"] = markdown([["detector", *kinds], *rows])
    rows = []
    for name, group in mistakes[mistakes.tuning == "one"].groupby("detector", sort=False):
        worst = group.sort_values("mistakes_per_hour").iloc[-1]
        setting = ", ".join(part for part in group.text.iloc[0].partition(":")[2].split(",") if not part.startswith("model"))
        rows.append([
            name, setting if group["keeps"].all() else f"{setting}: the least bad, none kept to the limits",
            number(group.mistakes.sum() / group.pair_hours.sum()),
            f"{worst.mistakes_per_hour:.2f} in `{worst.family}`" if worst.mistakes else "0.00",
            number(worst.upper_per_hour), f"{group.p_a.min():.5f}",
        ])
    head = ["detector", "one setting", "mistakes per pair-hour", "most in a network", "its 95 % bound", "least P_A"]
    pages["speed-settings"] = markdown([head, *rows], numbers_from=2)
    against = {"one": "with one setting", "tuned": "tuned to the network"}
    rows = [
        [name, against[tuning], *(interval(row) for row in group.set_index("family").reindex(families).itertuples())]
        for (tuning, name), group in ratios.groupby(["tuning", "detector"], sort=False)
    ]
    pages["speed-ratios"] = markdown([["detector", "fastest baseline", *families], *rows], numbers_from=2)
    return pages


if "snakemake" in globals():
    settings, found = snakemake.params.settings, snakemake.params.found  # noqa: F821
    chosen = pd.read_csv(snakemake.input.chosen)  # noqa: F821
    chosen["league"] = chosen.detector.map(league_of)
    summaries = {family: [summary_of(folder) for folder in folders] for family, folders in found["times"].items()}
    times = [times_in(family, runs, live_in(chosen, family), settings) for family, runs in summaries.items()]
    mistakes = [mistakes_in(family, folders, live_in(chosen, family), settings) for family, folders in found["test"].items()]
    times, mistakes = (chosen.merge(pd.concat(tables), on=["family", "text"]) for tables in (times, mistakes))
    rivals = rivals_in(times)
    ratios = pd.DataFrame(
        [row for family, runs in summaries.items() for row in ratios_in(family, runs, times, rivals, settings["replicates"])],
        columns=["family", "detector", "rival", "tuning", "ratio", "low", "high"],
    )
    for table, path in ((times, "times"), (mistakes, "mistakes"), (ratios, "ratios")):
        table.to_csv(snakemake.output[path], index=False, float_format="%.6g")  # noqa: F821
    note = note_of(dict(zip(chosen.detector, chosen.text)))
    pages = pages_of(times, rivals, mistakes, ratios)
    lines = [line for name, table in pages.items() for line in (f"<!-- {name} -->", *table, "", note, "")]
    Path(snakemake.output.tables).write_text("\n".join(lines))  # noqa: F821
