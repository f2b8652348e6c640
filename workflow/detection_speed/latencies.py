# SPDX-License-Identifier: MIT
"""The table detection_latency.csv: a row for each network, detector and kind of outage."""

from pathlib import Path
from typing import Any

import pandas as pd

from neural_consensus.compare.baselines import FAMILIES
from neural_consensus.compare.engine import Engine, Result
from neural_consensus.compare.scoring.outages import of_kind
from neural_consensus.compare.scoring.score import label_of, summary_of
from workflow.shared import presets
from workflow.shared.times import tabulate

KEYS = ["family", "detector", "text", "kind"]
CRASHES = ("host-crash", "process-crash")
REPLICATES = 1000  # of the bootstrap


def with_tuning(table: pd.DataFrame, column: str = "detector") -> pd.DataFrame:
    """Says whether a setting is `tuned` to its network, or `one` for all."""
    is_tuned = [name.startswith(tuple(FAMILIES)) for name in table[column]]
    return table.assign(tuning=["tuned" if tuned else "one" for tuned in is_tuned])


def times_of(result: Result) -> pd.DataFrame:
    tables = []
    for kind in result.comparison.outages:
        names = {of_kind("detection_s", kind): "t_d_s_mean", of_kind("detected", kind): "noticed_share"}
        tables.append(presets.columns_of(result.figures, names).assign(kind=kind))
    return with_tuning(pd.concat(tables))


def outages_in(place: Path) -> dict[str, Any]:
    """Each crash is there a second time, with the kind `crash`."""
    ended = [fault for fault in summary_of(place)["faults"] if fault["end_s"] is not None]
    return {"faults": ended + [{**fault, "kind": "crash"} for fault in ended if fault["kind"] in CRASHES]}


def deprecated_of(case: str, engine: Engine, result: Result) -> pd.DataFrame:
    """For older scripts. These times leave out the outages that no observer has noticed."""
    outages: dict[str, list[dict[str, Any]]] = {}
    for run, place in engine.made:
        if run.case.name == case and run.scorer == "outages":
            outages.setdefault(run.arguments["detector"], []).append(outages_in(place))
    times = pd.concat(tabulate(own, {label_of(text): text}, REPLICATES) for text, own in outages.items())
    rows = []
    for name, text in {**result.comparison.detectors, **result.baselines[case]}.items():
        errors = result.figures.get(case, name, "false_positives")
        hears_others = "gossip=" in text or name in ("neural", "neural witness", "neural vitals")
        rows.append({"family": case, "detector": name, "text": text,
                     "keeps": errors is not None and errors.value <= result.tunings[case].limit,
                     "league": "witnesses" if hears_others else "alone"})
    return with_tuning(pd.DataFrame(rows).merge(times.rename(columns={"detector": "text"})))


def latencies_of(engine: Engine, result: Result) -> pd.DataFrame:
    """The deprecated rows and columns come last."""
    times = times_of(result)
    older = pd.concat([deprecated_of(case, engine, result) for case in result.baselines])
    more = [column for column in older if column not in times]
    return pd.concat([times.merge(older[KEYS + more], how="left"), older[older.kind == "crash"]])
