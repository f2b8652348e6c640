# SPDX-License-Identifier: MIT
"""From all runs a row for each fault (faults.csv),
and the tables of doc/real-systems/real-servers.md (tables.md)."""

import json
from pathlib import Path
from typing import Any

import pandas as pd
from scipy.stats import mannwhitneyu, norm

from neural_consensus.intervals import rate_interval
from neural_consensus.texts import markdown

DETECTORS = {
    "neural": "neural `core`", "phi-gaussian": "`phi-gaussian`", "fixed-timeout": "fixed timeout of 1.2 s",
}


def rows_of(series: Any, path: str) -> list[dict[str, Any]]:
    """The faults of one series."""
    rows = []
    for run in json.loads(Path(path).read_text()):
        for fault in run["faults"]:
            suspected = fault.pop("suspected")
            rows.append({**series._asdict(), "seed": run["seed"], **fault, **suspected})
    return rows


def faults_of(series: list[Any], paths: list[str]) -> pd.DataFrame:
    """The faults of several series."""
    return pd.DataFrame([row for each, path in zip(series, paths) for row in rows_of(each, path)])


def spread(values: pd.Series) -> str:
    """Median and range, in seconds."""
    values = values.dropna()
    return f"{values.median():.2f} ({values.min():.2f}-{values.max():.2f})" if len(values) else "-"


def together(pairs: list[tuple[pd.Series, pd.Series]]) -> float:
    """The chance of such differences in all networks at once (van Elteren's test)."""
    excess = variance = 0.0
    for real, simulated in pairs:
        product, weight = len(real) * len(simulated), 1 / (len(real) + len(simulated) + 1)
        excess += weight * (mannwhitneyu(simulated, real).statistic - product / 2)
        variance += weight * product / 12
    return float(2 * norm.sf(abs(excess) / variance**0.5))


def elections(faults: pd.DataFrame, names: dict[str, str]) -> str:
    """Real and simulated servers in each network."""
    mine = faults[(faults.part == "elections") & (faults.led == 1)]
    rows = [["network", *(f"{names[system]}, s" for system in mine.system.unique()), "difference", "p"]]
    pairs = []
    for network, there in mine.groupby("network", sort=False):
        pauses = [of.pause_s for _, of in there.groupby("system", sort=False)]
        row = [f"`{network}`", *(spread(each) for each in pauses)]
        if len(pauses) == 2:
            real, simulated = pauses
            pairs.append((real, simulated))
            row.append(f"{100 * (simulated.median() / real.median() - 1):+.0f} %")
            row.append(f"{mannwhitneyu(real, simulated).pvalue:.2f}")
        rows.append(row)
    if len(pairs) > 1:
        rows.append(["all together", "", "", "", f"{together(pairs):.3f}"])
    return "\n".join(markdown(rows))


def systems(faults: pd.DataFrame, names: dict[str, str]) -> str:
    """The pause after each fault, by system."""
    mine = faults[faults.part == "systems_compared"]
    kinds = list(mine.fault.unique())
    rows = [["system", *(f"{kind}, s" for kind in kinds)]]
    for system, there in mine.groupby("system", sort=False):
        rows.append([names[system], *(spread(there[there.fault == kind].pause_s) for kind in kinds)])
    return "\n".join(markdown(rows))


def noticed(times: pd.Series) -> str:
    """The median time, and how often there was one."""
    known = times.dropna()
    return f"{known.median():.2f} ({len(known)}/{len(times)})" if len(known) else f"- (0/{len(times)})"


def detection(faults: pd.DataFrame) -> str:
    """What detectors notice of real and of simulated servers."""
    parts = faults.part.isin(["systems_compared", "detection"])
    mine = faults[parts & faults.system.isin(["etcd", "simulated"])]
    looks = {"suspected by `core`": "neural", "suspected by `phi-gaussian`": "phi-gaussian",
             "right class by `core`": "named_s"}
    rows = [["fault", *(f"{look}: {system}" for look in looks for system in mine.system.unique())]]
    for fault, there in mine.groupby("fault", sort=False):
        systems_there = dict(list(there.groupby("system", sort=False)))
        rows.append([fault, *(noticed(systems_there[system][column])
                              for column in looks.values() for system in mine.system.unique())])
    return "\n".join(markdown(rows))


def mistakes(series: list[Any], paths: list[str], names: dict[str, str]) -> str:
    """Wrong suspicions for each hour of an observed pair."""
    counts: dict[tuple[str, str], list[float]] = {}
    for each, path in zip(series, paths):
        if each.part == "elections":
            for run in json.loads(Path(path).read_text()):
                for name, found in run["detectors"].items():
                    sums = counts.setdefault((each.system, name), [0, 0])
                    sums[0] += found["mistakes"]
                    sums[1] += found["hours"]
    rows = [["servers", "detector", "observed hours, summed over pairs", "false positives an hour"]]
    for (system, name), (wrong, hours) in counts.items():
        low, high = rate_interval(wrong, hours)
        rate = f"{wrong / hours:.1f} ({low:.1f}-{high:.1f})"
        rows.append([names[system], DETECTORS[name], f"{hours:.1f}", rate])
    return "\n".join(markdown(rows))


def acting(faults: pd.DataFrame) -> str:
    """What clients get from a slow leader."""
    rows = [["the leader's fault", "`--act-on=neural`", "answers a second", "leader replaced"]]
    for (fault, acts), there in faults[faults.part == "acting"].groupby(["fault", "acts"], sort=False):
        rows.append([fault, acts, f"{there.answers_per_s.median():.0f} ({there.answers_per_s.min():.0f}-"
                     f"{there.answers_per_s.max():.0f})", f"{there.replaced.sum()} of {len(there)}"])
    return "\n".join(markdown(rows))


if "snakemake" in globals():
    all_series, inputs = snakemake.params.series, list(snakemake.input)
    labels = {system: each["name"] for system, each in snakemake.params.settings["systems"].items()}
    table = faults_of(all_series, inputs)
    table.to_csv(snakemake.output.faults, index=False, float_format="%.4f")
    Path(snakemake.output.tables).write_text("".join(f"<!-- {name} -->\n{text}\n\n" for name, text in {
        "real-elections": elections(table, labels),
        "real-systems": systems(table, labels),
        "real-detection": detection(table),
        "real-mistakes": mistakes(all_series, inputs, labels),
        "real-acting": acting(table),
    }.items()))
