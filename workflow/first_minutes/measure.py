# SPDX-License-Identifier: MIT
"""Runs new observers on one topology with one profile: a row for each span of time and seed."""

import json
import random
import subprocess
import tempfile
from pathlib import Path
from typing import Any

import pandas as pd

from neural_consensus.programs import IN_BULK
from workflow.shared.programs import PROGRAMS

AFTER_SPAN_S = 20  # in which a crash at the end of the span is detected
ALL_HEARD_S = 2  # no crash comes before all observers have heard the server
SEEDS_A_SPAN = 1000


def pair_hours(servers: int, span: dict[str, float], crash_s: float) -> float:
    """Pairs with the crashed server count until the crash."""
    healthy = servers * (servers - 1) * (span["to_s"] - span["from_s"])
    return (healthy - 2 * (servers - 1) * (span["to_s"] - crash_s)) / 3600


def measure(options: list[str], servers: int, span: dict[str, float], seed: int) -> dict[str, float]:
    crash_s = random.Random(seed).uniform(max(span["from_s"], ALL_HEARD_S), span["to_s"] - 1)
    with tempfile.TemporaryDirectory(prefix="first-minutes-") as folder:
        subprocess.run([f"{PROGRAMS}/consensus-scenario", *IN_BULK, *options, f"--nodes={servers}",
                        f"--fault=host-crash@{crash_s:.3f}s:node=random",
                        f"--duration={span['to_s'] + AFTER_SPAN_S}s", f"--seed={seed}", f"--out={folder}"],
                       check=True)
        summary = json.loads(Path(folder, "summary.json").read_text())
        mistakes = pd.read_csv(Path(folder, "mistakes.csv")).start_s
    (crash,) = summary["faults"]
    suspected, deadlines = crash["suspected"]["neural"], summary["detectors"]["neural"]["deadlines_by"]
    return {"seed": seed, "hours": pair_hours(servers, span, crash["start_s"]),
            "mistakes": int(mistakes.between(span["from_s"], span["to_s"]).sum()),
            "detection_s": suspected["median_s"],
            "by_forecast": deadlines.get("forecast", 0) / sum(deadlines.values())}


def measure_all(settings: dict[str, Any], topology: str, profile: str, constant: str) -> pd.DataFrame:
    """The profile `constant` is the control: `core` with the forecast of that file."""
    detector = "--detector=neural:classes=0"
    own = [f"--profile={profile}", detector]
    if profile == "constant":
        own = ["--profile=core", f"{detector},forecast={constant}"]
    options = [*settings["options"].split(), f"--topology={topology}", *own]
    spans = {name: span for name, span in settings["spans"].items() if span}
    return pd.DataFrame([
        {"topology": topology, "profile": profile, "span": name,
         **measure(options, settings["servers"], span, settings["first_seed"] + SEEDS_A_SPAN * place + run)}
        for place, (name, span) in enumerate(spans.items()) for run in range(span["seeds"])])


if "snakemake" in globals():
    table = measure_all(snakemake.params.settings, snakemake.wildcards.first_topology,
                        snakemake.wildcards.first_profile, snakemake.input.constant)
    table.to_csv(snakemake.output.table, index=False)
