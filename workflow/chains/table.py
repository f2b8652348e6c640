# SPDX-License-Identifier: MIT
"""The tables of doc/real-systems/validators.md (tables.md),
and the scores by class behind the picture (classes.csv)."""

import json
from itertools import permutations, product
from pathlib import Path
from typing import Any

import pandas as pd

from neural_consensus.intervals import rate_interval
from neural_consensus.texts import markdown
from workflow.chains.plan import VOTES, WAYS

NAMES = {
    "neural": "neural detector", "tenderduty": "Tenderduty", "cosmos-sdk": "Cosmos SDK's rule",
    "phi-gaussian": "`phi-gaussian`", "fixed-timeout": "timeout of 1.2 s",
}


def read_json(path: Path) -> Any:
    return json.loads(path.read_text())


def scores(paths: list[str]) -> pd.DataFrame:
    """F1 of each class over windows, by network, model and what was known of the chain."""
    tables = []
    for path in map(Path, paths):
        network, model, way = path.parts[-4:-1]
        table = pd.read_csv(path)
        table = table[(table.scope == "identifiable") & (table.unit == "window")]
        table = table.assign(network=network, model=model, way=way)
        tables.append(table[["network", "model", "way", "class", "f1"]])
    return pd.concat(tables, ignore_index=True)


def classes(table: pd.DataFrame) -> str:
    """Mean F1: a row for each network and model."""
    mean = table[table["class"] == "macro"]
    rows = [["network", "model", *WAYS.values()]]
    for (network, model), group in mean.groupby(["network", "model"], sort=False):
        by_way = group.set_index("way").f1
        rows.append([f"`{network}`", f"`{model}`", *(f"{by_way[way]:.2f}" for way in WAYS)])
    return "\n".join(markdown(rows, numbers_from=2))


def watched(paths: list[str]) -> tuple[pd.DataFrame, str]:
    """How soon each detector noticed crashed validators, a row for each crash; and how often it was wrong."""
    found = []
    rows = [["chain", "detector", "crashes detected", "after, s", "false positives a day"]]
    for path in map(Path, paths):
        summary = read_json(path)
        faults = summary["faults"]
        healthy_s = faults[0]["start_s"]
        mistakes = pd.read_csv(path.parent / "mistakes.csv")
        early = mistakes[mistakes.start_s < healthy_s].detector.value_counts()
        pairs = pd.read_csv(path.parent / "qos.csv").groupby("detector").size().iloc[0]
        days = pairs * healthy_s / 86400
        for detector in summary["detectors"]:
            medians = [fault["suspected"][detector]["median_s"] for fault in faults]
            found += [{"preset": path.parent.name, "detector": detector, "after_s": each} for each in medians]
            times = pd.Series(medians, dtype=float).dropna()
            wrong = int(early.get(detector, 0))
            low, high = rate_interval(wrong, days)
            rate = f"{wrong / days:.1f} ({low:.1f}-{high:.1f})"
            after = f"{times.median():.2f}" if len(times) else "-"
            name = NAMES.get(detector, detector)
            rows.append([f"`{path.parent.name}`", name, f"{len(times)} of {len(faults)}", after, rate])
    return pd.DataFrame(found), "\n".join(markdown(rows, numbers_from=2))


def class_at(verdicts: pd.DataFrame, time: float) -> "pd.Series[Any]":
    """What each observer thought of each target last before a time."""
    earlier = verdicts[verdicts.time_s <= time]
    return earlier.groupby(["observer", "target"])["class"].last()


def suspected_at(suspicions: pd.DataFrame, detector: str, time: float) -> set[tuple[int, int]]:
    earlier = suspicions[(suspicions.detector == detector) & (suspicions.time_s <= time)]
    last = earlier.groupby(["observer", "target"]).suspected.last()
    return set(last[last == 1].index)


def class_by_votes(pair: tuple[int, int], silent: set[tuple[int, int]], mute: set[tuple[int, int]]) -> str:
    """What heartbeats and votes together say of a pair, which sends none of either, or one of them."""
    if pair in silent:
        return "crashed" if pair in mute else "partitioned"
    return "slow" if pair in mute else "healthy"


def votes(paths: list[str], moments: list[float]) -> str:
    """Who is right about a validator: is it well, has it crashed, is it cut off, or does its disk hang?"""
    kinds = {"partition": "partitioned", "host-crash": "crashed", "disk-stall": "slow"}
    right: dict[tuple[str, float], dict[str, list[bool]]] = {}
    for path in map(Path, paths):
        folder = path.parent
        suspicions = pd.read_csv(folder / "suspicions.csv")
        columns = ["time_s", "observer", "target", "class", "detector"]
        verdicts = pd.read_csv(folder / "verdicts.csv", usecols=columns)
        for fault, after in product(read_json(path)["faults"], moments):
            time = fault["start_s"] + after
            silent = suspected_at(suspicions, "phi-gaussian", time)
            mute = suspected_at(suspicions, VOTES.split(":")[0], time)
            latest = verdicts[verdicts.time_s > time - 1]
            said = {"witness" if "witness" in str(label) else "core": class_at(detector, time)
                    for label, detector in latest.groupby("detector")}
            ends = [int(end) for end in fault["target"].split("-")]
            for observer, target in permutations(range(1, 8), 2):
                if ends == [observer]:
                    continue  # who has failed judges nobody
                pair = (observer, target)
                is_hit = ends == [target] or set(ends) == set(pair)
                name = f"`{fault['kind']}`" if is_hit else "none"
                truth = kinds[fault["kind"]] if is_hit else "healthy"
                counts = right.setdefault((name, after), {"votes": [], "core": [], "witness": []})
                counts["votes"].append(class_by_votes(pair, silent, mute) == truth)
                for model, classes_said in said.items():
                    counts[model].append(classes_said.get(pair) == truth)
    rows = [["failure", "after", "heartbeats and votes", "`core`", "`witness`"]]
    for (name, after), counts in sorted(right.items()):
        rows.append([name, f"{after} s", *(f"{sum(each)} of {len(each)}" for each in counts.values())])
    return "\n".join(markdown(rows, numbers_from=1))


def clients_noticed(folder: Path, start: float, end: float) -> float | None:
    """When somebody waits for twice as long as anybody before the first fault."""
    history = pd.read_json(folder / "history.ndjson", lines=True)
    took = (history.ret - history.call).where(history.ret >= 0, float("inf"))
    limit = 2 * took[(history.call > 5) & (history.call < start - 5)].max()
    late = history.call[(took > limit) & (history.call + limit > start)] + limit
    return late.min() - start if len(late) and late.min() < end else None


def moment(time: float | None) -> str:
    return "-" if time is None else f"{time:.1f}"


def incidents(paths: list[str]) -> str:
    """Who noticed what first, in seconds after the first failure."""
    rows = [["incident", "monitor", "`phi-gaussian`", "neural: suspects", "neural: right class", "clients",
             "least margin"]]
    for path in map(Path, paths):
        summary = read_json(path)
        faults = summary["faults"]
        start = faults[0]["start_s"] if faults else None

        def first(notices: list[tuple[float, Any]]) -> float | None:
            known = [(at, notice["first_s"]) for at, notice in notices if notice]
            times = [at + after for at, after in known if after is not None]
            return min(times) - start if times and start is not None else None

        by_detector = {
            name: first([(fault["start_s"], fault["suspected"][name]) for fault in faults])
            for name in summary["detectors"]
        }
        monitors = [by_detector.get(name) for name in ("tenderduty", "op-conductor")]
        monitor = min((time for time in monitors if time is not None), default=None)
        named = first([(fault["start_s"], fault.get("named")) for fault in faults])
        end = float(summary["options"]["duration"].rstrip("s"))
        clients = clients_noticed(path.parent, start, end) if start is not None else None
        margin = summary.get("tendermint", {}).get("least_margin")
        times = [monitor, by_detector["phi-gaussian"], by_detector["neural"], named, clients]
        rows.append([f"`{path.parent.name}`", *map(moment, times),
                     "-" if margin is None else f"{100 * margin:.0f} %"])
    return "\n".join(markdown(rows))


if "snakemake" in globals():
    study = snakemake.params.settings
    by_class = scores(snakemake.input.scores)
    by_class.to_csv(snakemake.output.classes, index=False, float_format="%.4f")
    found, summary = watched(snakemake.input.watched)
    found.to_csv(snakemake.output.watched, index=False, float_format="%.4f")
    Path(snakemake.output.tables).write_text("".join(f"<!-- {name} -->\n{text}\n\n" for name, text in {
        "chain-classes": classes(by_class),
        "chain-watch": summary,
        "chain-votes": votes(snakemake.input.votes, study["votes"]["after_s"]),
        "chain-incidents": incidents(snakemake.input.incidents),
    }.items()))
