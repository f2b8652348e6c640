"""What a sweep keeps of each run: a row with the figures of its summary.json and qos.csv that matter."""

import json
from pathlib import Path
from typing import Any

import pandas as pd

# By column: what a picture calls it. Nothing is below 0.
FIGURES = {
    "detection_s": "time until a crash is suspected (s)",
    "detection_max_s": "longest time until a crash is suspected (s)",
    "undetected": "crashes not suspected (share)",
    "mistakes_per_hour": "wrong suspicions per hour of a pair",
    "no_writes_s": "time without writes after a fault (s)",
    "no_writes_max_s": "longest time without writes after a fault (s)",
    "elections": "elections won",
    "leaderless_s": "time without a leader (s)",
    "longest_pause_s": "longest time without a block (s)",
    "throughput_per_s": "answers per second",
    "availability": "operations answered (share)",
    "latency_p50_s": "median latency (s)",
    "latency_p99_s": "99th percentile of latency (s)",
    "latency_max_s": "longest latency (s)",
}
USUAL = ["detection_s", "mistakes_per_hour", "latency_p99_s"]  # in the picture, if the file names none


def rows_of(folder: Path) -> list[dict[str, Any]]:
    """A row for each detector of a run, or a single one without any; what does not exist is missing."""
    summary = json.loads((folder / "summary.json").read_text())
    clients = summary.get("clients") or {}
    latency = clients.get("latency_s") or {}
    pauses = [fault["no_writes_s"] for fault in summary.get("faults", [])
              if fault.get("no_writes_s") is not None]
    of_run = {
        "no_writes_s": sum(pauses) / len(pauses) if pauses else None,
        "no_writes_max_s": max(pauses, default=None),
        "elections": summary.get("raft", {}).get("elections_won"),
        "leaderless_s": summary.get("raft", {}).get("leaderless_s"),
        "longest_pause_s": summary.get("tendermint", {}).get("longest_pause_s"),
        "throughput_per_s": clients.get("throughput_per_s"),
        "availability": clients.get("availability"),
        **{f"latency_{name}_s": latency.get(name) for name in ("p50", "p99", "max")},
    }
    if not summary.get("detectors"):
        return [{"detector": "none", **of_run}]
    pairs = pd.read_csv(folder / "qos.csv", dtype={"parameters": str}, keep_default_na=False, na_values=[""])
    groups = pairs.fillna({"parameters": ""}).groupby(["detector", "parameters"], sort=False)
    return [{"detector": ":".join(filter(None, name)), **quality(group), **of_run} for name, group in groups]


def quality(pairs: pd.DataFrame) -> dict[str, float | None]:
    """Of one detector, over all pairs of servers: each detected crash and each hour counts the same."""
    crashes, detected, hours = pairs.crashes.sum(), pairs.detected.sum(), pairs.hours.sum()
    return {
        "detection_s": float((pairs.t_d_mean_s * pairs.detected).sum() / detected) if detected else None,
        "detection_max_s": float(pairs.t_d_max_s.max()) if detected else None,
        "undetected": float(1 - detected / crashes) if crashes else None,
        "mistakes_per_hour": float(pairs.mistakes.sum() / hours) if hours else None,
    }


def tidy(runs: list[tuple[dict[str, str], int, Path]]) -> pd.DataFrame:
    """A row for each run: the options that vary, the seed, and the figures that any run has. A run with
    several detectors has a row for each."""
    rows = []
    for labels, seed, folder in runs:
        found = rows_of(folder)
        for row in found:
            own = row.pop("detector")
            label = labels.get("detector", own)
            name = label if len(found) == 1 or label == own else f"{label}: {own}"
            rows.append({**labels, "detector": name, "seed": seed, **row})
    vary = list(runs[0][0])
    table = pd.DataFrame(rows).reindex(columns=[*dict.fromkeys([*vary, "detector"]), "seed", *FIGURES])
    if "detector" not in vary and table.detector.nunique() == 1:
        table = table.drop(columns="detector")
    return table.drop(columns=[name for name in FIGURES if table[name].isna().all()])
