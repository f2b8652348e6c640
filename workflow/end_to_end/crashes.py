# SPDX-License-Identifier: MIT
"""Compare's question of the clients' waits, for each policy of elections."""

import itertools
import json
from pathlib import Path
from typing import Any

import pandas as pd

from neural_consensus.compare.comparison import Comparison
from neural_consensus.compare.engine import Engine
from neural_consensus.compare.figures import Figures, ratio_of
from neural_consensus.compare.scoring.score import summary_of
from workflow.end_to_end.plan import cluster_of, policy_options
from workflow.end_to_end.simulate import chosen_in
from workflow.shared import presets

KEYS = ["family", "policy"]
PARTS = ["suspected_s", "stood_s", "elected_s", "answered_s"]


def acting_in(family: str, settings: presets.Settings, folder: Path) -> dict[str, list[str]]:
    chosen = chosen_in(folder / "chosen.csv", family)
    tuned_s = json.loads((folder / f"timeouts/{family}.json").read_text())["timeout_s"]
    acting = {}
    for name in settings["crash"]["policies"]:
        policy = settings["policies"][name]
        acting[name] = policy_options(settings, policy, chosen, tuned_s if "timeout" in policy else 1)
    return acting


def parts_of(crash: dict[str, Any], wait_s: float) -> dict[str, float]:
    """When each step of the failover was over, from the crash on."""
    if crash["failover_s"] is None:
        return {}
    suspicions = [notice["median_s"] for notice in crash["suspected"].values() if notice["noticed"]]
    return {"suspected_s": min([*suspicions, crash["detection_s"]]), "stood_s": crash["detection_s"],
            "elected_s": crash["failover_s"], "answered_s": max(wait_s, crash["failover_s"])}


def crashes_of(engine: Engine, waits: pd.DataFrame) -> pd.DataFrame:
    wait_of = waits.set_index(["network", "detector", "seed"]).part
    rows = []
    for run, place in engine.made:
        summary, policy = summary_of(place), run.arguments["detector"]
        wait_s = wait_of[run.case.name, policy, run.seed]
        latency = summary["clients"]["latency_s"]
        rows.append({"family": run.case.name, "policy": policy, "run": run.seed, "pause_s": wait_s,
                     **parts_of(summary["faults"][0], wait_s), "p50_s": latency["p50"],
                     "p99_s": latency["p99"], "elections": summary["raft"]["elections_won"]})
    return pd.DataFrame(rows)


def means_of(figures: Figures, crashes: pd.DataFrame) -> pd.DataFrame:
    """With the length of each step of the failover."""
    pauses = presets.columns_of(figures, {"crash_wait_s": "pause_s"}).drop(columns="text")
    pauses.columns = [*KEYS, "pause_s", "pause_low_s", "pause_high_s", "bound"]
    means = crashes.drop(columns=["run", "pause_s"]).groupby(KEYS).mean()
    means[PARTS] = means[PARTS].diff(axis=1).fillna(means[PARTS])
    return pauses.merge(means.reset_index())


def ratios_of(waits: pd.DataFrame) -> pd.DataFrame:
    rows = []
    for family, own in waits.groupby("network", sort=False):
        for (policy, ours), (other, theirs) in itertools.permutations(own.groupby("detector", sort=False), 2):
            if ratio := ratio_of(ours, theirs):
                rows.append((family, policy, other, ratio.value, ratio.low, ratio.high, ratio.bound))
    return pd.DataFrame(rows, columns=[*KEYS, "to", "ratio", "low", "high", "bound"])


def main(settings: presets.Settings, folder: Path, cores: int) -> None:
    run = settings["crash"]
    families = run.get("families", settings["families"])
    cases = [presets.case_of(family, *cluster_of(settings, family, "crash")) for family in families]
    comparison = Comparison(tuple(cases), {"neural": "neural"}, presets.seeds_of(settings, run["runs"]),
                            questions=("waits",), warm_up_s=run["from_s"])
    engine = presets.engine_of(comparison, folder / "crash", cores)
    figures = presets.waits_with(engine, {family: acting_in(family, settings, folder) for family in families})
    waits = engine.scores[engine.scores.figure == "crash_wait_s"]
    crashes = crashes_of(engine, waits)
    presets.write_tables(folder, {"compare.csv": figures.to_table(), "crashes.csv": crashes,
                                  "end_to_end.csv": means_of(figures, crashes),
                                  "ratios.csv": ratios_of(waits)})


if __name__ == "__main__":
    main(snakemake.params.settings, Path(snakemake.output[0]).parent, snakemake.threads)
