# SPDX-License-Identifier: MIT
"""Measures the failover time of one cluster, and the traffic and processor time of its detector."""

import json
import resource
import statistics
import subprocess
import tempfile
from pathlib import Path
from typing import Any

import pandas as pd

from neural_consensus.programs import IN_BULK
from workflow.shared.programs import PROGRAMS

START_UP_S = 4  # until the first leader serves clients
AFTER_CRASH_S = 2
LEAST_TIMED_S = 2


def simulate(*options: str) -> float:
    """Returns the run's processor time in seconds."""
    def used_s() -> float:
        usage = resource.getrusage(resource.RUSAGE_CHILDREN)
        return usage.ru_utime + usage.ru_stime

    command, before = [f"{PROGRAMS}/consensus-scenario", *IN_BULK, *options], used_s()
    done = subprocess.run(command, capture_output=True, text=True)
    if done.returncode != 0:
        raise RuntimeError(f"{' '.join(command)}: {done.stderr}")
    return used_s() - before


def summary_of(*options: str) -> Any:
    with tempfile.TemporaryDirectory(prefix="many-servers-") as folder:
        simulate(*options, f"--out={folder}")
        return json.loads(Path(folder, "summary.json").read_text())


def crash_figures(options: list[str], crash_s: float, seeds: int) -> dict[str, float]:
    crash = [f"--fault=host-crash@{crash_s}s:node=leader", f"--duration={crash_s + AFTER_CRASH_S}s"]
    summaries = [summary_of(*options, *crash, f"--seed={seed}") for seed in range(1, seeds + 1)]
    faults = [summary["faults"][0] for summary in summaries]
    if not all(fault.get("failover_done") for fault in faults):
        raise RuntimeError(f"{' '.join(options + crash)}: a run has no complete failover")
    times = [fault["failover_s"] for fault in faults]
    rates = [detector["bytes_per_s"] for summary in summaries for detector in summary["detectors"].values()]
    return {"seeds": seeds, "failover_s": statistics.mean(times), "failover_max_s": max(times),
            "bytes_per_s": statistics.mean(rates)}


def processor_share(options: list[str], span_s: float) -> float:
    """Processor seconds for a simulated second, without those of the start-up."""
    short, long = (simulate(*options, f"--duration={START_UP_S + more:.1f}s") for more in (0, span_s))
    return (long - short) / span_s


def measure(settings: dict[str, Any], acting: str, watch: str, servers: int) -> dict[str, Any]:
    plain = [*settings["options"].split(), f"--nodes={servers}"]
    options = [*plain, f"--act-on={acting}", f"--watch={watch}"]
    pairs = servers * (servers - 1 if watch == "all" else int(watch))
    span_s = max(LEAST_TIMED_S, round(settings["timed_pair_seconds"] / pairs))
    added = processor_share(options, span_s) - processor_share(plain, span_s)
    seeds = settings["seeds"] if pairs <= settings["most_pairs"] else 1
    return {"act_on": acting, "watch": watch, "servers": servers,
            **crash_figures(options, settings["crash_s"], seeds),
            "processor_ms_per_s": 1000 * added / servers}


if __name__ == "__main__":
    cluster = snakemake.wildcards
    row = measure(snakemake.params.settings, cluster.many_acting, cluster.many_watch, int(cluster.many_count))
    pd.DataFrame([row]).to_csv(snakemake.output[0], index=False)
