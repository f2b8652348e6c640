# SPDX-License-Identifier: MIT
"""False positives and wrong reports of a class under jitter and load: conditions, tables and the picture."""

from pathlib import Path

import pandas as pd

from neural_consensus.compare.comparison import Comparison
from neural_consensus.compare.figures import Figures
from neural_consensus.compare.report import summary_picture
from workflow.false_positives.measure import BLACKOUT, TRUSTED_AGAIN, measure
from workflow.shared import presets
from workflow.shared.deciders import note_of
from workflow.shared.settings import PERIOD_S

FIGURES = {"false-positives": "false_positives", "false-named": "healthy_wrong_reports",
           "false-blackout": TRUSTED_AGAIN}


def conditions_of(settings: presets.Settings) -> pd.DataFrame:
    """Each network at each level. What is null is left out."""
    rows = []
    for sweep, parts in settings["sweeps"].items():
        for topology, network in parts["networks"].items():
            for level, more in parts["levels"].items():
                if network is not None and more is not None:
                    case = presets.case_of(f"{topology}, {sweep} {level}", network, more, settings["options"])
                    rows.append((case.name, sweep, topology, level, case))
    return pd.DataFrame(rows, columns=["family", "sweep", "topology", "level", "case"])


def with_each_limit(detectors: dict[str, str], limits: list[float]) -> dict[str, str]:
    """The first limit keeps the name of its detector."""
    return {name if limit == limits[0] else f"{name}, limit {limit}": f"{text},false-alarms={limit}"
            for name, text in detectors.items() for limit in limits}


def files_of(figures: Figures, peers: int) -> dict[str, pd.DataFrame]:
    mistakes = presets.columns_of(figures, {"false_positives": "per_pair_hour", "p_a": "p_a"})
    named = presets.columns_of(figures, {"healthy_wrong_reports": "per_node_hour"})
    return {"false_positives.csv": mistakes.assign(per_node_hour=peers * mistakes.per_pair_hour),
            "named.csv": named.assign(promised=[text.rpartition("=")[2] for text in named.text]),
            "blackout.csv": presets.columns_of(figures, {TRUSTED_AGAIN: "trust_s_mean"})}


def main(settings: presets.Settings, detectors: dict[str, str], folder: Path, cores: int) -> None:
    conditions = conditions_of(settings)
    cases = conditions.pop("case")
    warm_up_s = settings["warmup"] * PERIOD_S
    comparison = Comparison(tuple(cases[conditions.sweep != BLACKOUT]),
                            with_each_limit(detectors, settings["false_alarms"]),
                            presets.seeds_of(settings, settings["runs"]["test"]),
                            warm_up_s=warm_up_s, duration_s=settings["run_s"] - warm_up_s)
    result = measure(comparison, list(cases[conditions.sweep == BLACKOUT]), folder, cores)

    ((home, tuning),) = result.tunings.items()
    files = files_of(result.figures, tuning.cluster.observers)
    presets.write_tables(folder, {name: conditions.merge(table) for name, table in files.items()})
    note = f"The best settings are those of {home}. {note_of(detectors)}"
    tables = {name: presets.cases_by_detectors(result.figures, figure) for name, figure in FIGURES.items()}
    presets.write_page(folder, tables, [note])
    columns = ("false_positives", "healthy_wrong_reports")
    rates = Figures(row for row in result.figures.rows if row.figure in columns)
    summary_picture.draw(rates, list(detectors), folder / "false_positives.png", note, columns=columns)


if __name__ == "__main__":
    main(snakemake.params.settings, snakemake.params.detectors, Path(snakemake.output[0]).parent,
         snakemake.threads)
