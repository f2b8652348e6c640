# SPDX-License-Identifier: MIT
"""Runs a cluster with and without acting on the same seeds, and judges whether acting harms clients."""

import json
import subprocess
import tempfile
from pathlib import Path
from typing import Any

import pandas as pd
from scipy import stats

from neural_consensus.programs import IN_BULK
from workflow.harm.clusters import draw_cluster, with_seed
from workflow.shared.programs import PROGRAMS

# Both runs get this much on top, so that one late request beside none is no infinite ratio.
MEASURES = {"latency_ms": 0.0, "lost_s_per_hour": 2.0}
CONFIDENCE = 0.95
GIVES_UP_S = 5  # the clients' Timeout
SEEDS_A_CLUSTER = 100


def mean_latency_ms(requests: list[dict[str, float]], run_s: float) -> float:
    """A request without an answer, whose `ret` is -1, counts with the time that its client waited."""
    waits = [each["ret"] - each["call"] if each["ret"] >= 0 else min(GIVES_UP_S, run_s - each["call"])
             for each in requests]
    return 1000 * sum(waits) / len(waits)


def measure(options: list[str], run_s: float) -> dict[str, float]:
    with tempfile.TemporaryDirectory(prefix="harm-") as folder:
        # Lies in heartbeats have an effect only on the side that has heartbeats.
        command = [f"{PROGRAMS}/consensus-scenario", *IN_BULK, "--allow-unused", *options, f"--out={folder}"]
        done = subprocess.run(command, capture_output=True, text=True)  # its warnings would fill the screen
        if done.returncode != 0:
            raise RuntimeError(f"{' '.join(command)}: {done.stderr}")
        summary = json.loads(Path(folder, "summary.json").read_text())
        requests = [json.loads(line) for line in Path(folder, "history.ndjson").read_text().splitlines()]
    return {"latency_ms": mean_latency_ms(requests, run_s),
            "lost_s_per_hour": summary["clients"]["lost_s_per_hour"],
            "elections": summary["raft"]["elections_won"]}


def run_pairs(settings: dict[str, Any], options: list[str], seeds: range) -> pd.DataFrame:
    """A row for each seed, with the columns `default_*` and `acting_*`."""
    sides = {"default": [], "acting": settings["acting"].split()}
    return pd.DataFrame([
        {f"{side}_{name}": value
         for side, own in sides.items()
         for name, value in measure([*with_seed(options, seed), *own], settings["run_s"]).items()}
        for seed in seeds])


def ratio_of(pairs: pd.DataFrame, name: str) -> float:
    means = pairs.mean() + MEASURES[name]
    return float(means[f"acting_{name}"] / means[f"default_{name}"])


def harms(pairs: pd.DataFrame, name: str, tolerated: float) -> bool:
    """Whether the mean rises by more than is tolerated, and the rise is beyond chance (paired t-test)."""
    rise = pairs[f"acting_{name}"] - pairs[f"default_{name}"]
    least = rise.mean() - stats.t.ppf(CONFIDENCE, len(rise) - 1) * rise.sem()
    return ratio_of(pairs, name) > tolerated and bool(least > 0)


def judge(settings: dict[str, Any], number: int, networks: Path) -> dict[str, Any]:
    """One seed clears most clusters. The others are judged by further seeds alone, since the first one was
    picked for its bad result."""
    options = draw_cluster(settings, number, networks)
    seed = settings["first_seed"] + SEEDS_A_CLUSTER * number
    pairs = run_pairs(settings, options, range(seed, seed + 1))
    first = {f"first_{name}_ratio": ratio_of(pairs, name) for name in MEASURES}
    repeated = max(first.values()) > settings["tolerated"]
    if repeated:
        seed += 1
        pairs = run_pairs(settings, options, range(seed, seed + settings["repeats"]))
    return {"cluster": number, "seeds": len(pairs), **first, **pairs.mean().to_dict(),
            **{f"{name}_ratio": ratio_of(pairs, name) for name in MEASURES},
            "harmed": repeated and any(harms(pairs, name, settings["tolerated"]) for name in MEASURES),
            "options": " ".join(with_seed(options, seed))}


if "snakemake" in globals():
    folder = Path(snakemake.output.table).parents[1] / "networks"
    rows = [judge(snakemake.params.settings, number, folder) for number in snakemake.params.numbers]
    pd.DataFrame(rows).to_csv(snakemake.output.table, index=False, float_format="%.5g")
