# SPDX-License-Identifier: MIT
"""What the studies that are presets of `compare` share. They choose cases and runs, and score nothing."""

import argparse
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any

import pandas as pd

from neural_consensus.compare.baselines import Tuning
from neural_consensus.compare.comparison import Case, Comparison
from neural_consensus.compare.engine import Engine
from neural_consensus.compare.figures import Figures
from neural_consensus.compare.report.words import cell
from neural_consensus.sweep.runner import Runner
from neural_consensus.texts import markdown
from workflow.shared.programs import PROGRAMS

Settings = dict[str, Any]


def case_of(name: str, *options: str) -> Case:
    """Each text may hold several options."""
    return Case(name, tuple(" ".join(options).split()))


def seeds_of(settings: Settings, runs: int) -> range:
    return range(settings["first_seed"] + 1, settings["first_seed"] + 1 + runs)


def runner_of(folder: Path, cores: int, simulator: str = f"{PROGRAMS}/consensus-scenario") -> Runner:
    return Runner(folder, simulator, argparse.Namespace(jobs=cores, slurm=False, per_job=1))


def engine_of(comparison: Comparison, folder: Path, cores: int) -> Engine:
    return Engine(comparison, runner_of(folder, cores))


def tunings_of(comparison: Comparison, folder: Path, cores: int) -> dict[str, Tuning]:
    """Makes only the runs from which baselines are chosen, and the reference's, which set their limit."""
    engine = engine_of(comparison, folder, cores)
    runs = [run for sample in engine.samples
            for run in (sample.tuning(), *sample.healthy_of([engine.reference]))]
    engine.simulate("Tuning the baselines", runs)
    return engine.tune()


def waits_with(engine: Engine, acting: Mapping[str, Mapping[str, list[str]]]) -> Figures:
    """The clients' waits. `acting` has, by case and by name, the options that say what starts elections."""
    runs = [sample.waits(name, options) for sample in engine.samples
            for name, options in acting[sample.case.name].items()]
    engine.simulate("Crashed leaders", runs)
    return engine.pool({case: {name: name for name in names} for case, names in acting.items()})


def columns_of(figures: Figures, names: Mapping[str, str]) -> pd.DataFrame:
    """A row for each case and detector. `names` has the column of each wanted figure, and NAME_low and
    NAME_high hold its interval. `bound` is `lower` if a value of the row is only a bound."""
    rows: dict[tuple[str, str], dict[str, Any]] = {}
    for each in figures.rows:
        if name := names.get(each.figure):
            first = {"family": each.network, "detector": each.detector, "text": each.setting, "bound": ""}
            row = rows.setdefault((each.network, each.detector), first)
            estimate = each.estimate
            row |= {name: estimate.value, f"{name}_low": estimate.low, f"{name}_high": estimate.high}
            row["bound"] = row["bound"] or estimate.bound
    columns = [f"{name}{end}" for name in names.values() for end in ("", "_low", "_high")]
    return pd.DataFrame(rows.values(), columns=["family", "detector", "text", *columns, "bound"])


def cases_by_detectors(figures: Figures, figure: str) -> list[list[str]]:
    """A table of one figure."""
    detectors = figures.detectors_with(figure)
    rows = [["network", *detectors]]
    for case in figures.cases:
        estimates = [figures.get(case, detector, figure) for detector in detectors]
        if any(estimates):
            rows.append([case, *map(cell, estimates)])
    return rows


def write_tables(folder: Path, tables: Mapping[str, pd.DataFrame]) -> None:
    for name, table in tables.items():
        table.to_csv(folder / name, index=False, float_format="%.6g")


def write_page(folder: Path, tables: Mapping[str, list[list[str]]], notes: Iterable[str] = ()) -> None:
    """tables.md, with the marks that workflow.shared.page looks for."""
    marked = ["\n".join([f"<!-- {name} -->", *markdown(rows)]) for name, rows in tables.items()]
    (folder / "tables.md").write_text("\n\n".join([*marked, *notes]) + "\n")
