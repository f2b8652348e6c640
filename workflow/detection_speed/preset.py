# SPDX-License-Identifier: MIT
"""Compare's question of speed, for several neural detectors and kinds of outage."""

from pathlib import Path

import pandas as pd

from neural_consensus.compare.baselines import BEST_SINGLE, BEST_TIMEOUT
from neural_consensus.compare.comparison import Comparison
from neural_consensus.compare.engine import Engine, Result
from neural_consensus.compare.figures import ratio_of
from neural_consensus.compare.report import files, summary_picture
from neural_consensus.compare.report.notes import of_baselines
from neural_consensus.compare.report.words import cell
from neural_consensus.compare.scoring.outages import CRASH, of_kind
from workflow.detection_speed.latencies import latencies_of, with_tuning
from workflow.shared import presets
from workflow.shared.deciders import note_of
from workflow.shared.programs import SUSPICIONS_ALONE
from workflow.shared.settings import PERIOD_S, network_of


def comparison_of(settings: presets.Settings, detectors: dict[str, str]) -> Comparison:
    cases = [presets.case_of(name, network_of(settings, name), settings["options"], SUSPICIONS_ALONE)
             for name in settings["families"]]
    warm_up_s = settings["warmup"] * PERIOD_S
    return Comparison(tuple(cases), detectors, presets.seeds_of(settings, settings["runs"]["test"]),
                      questions=("speed",), warm_up_s=warm_up_s, duration_s=settings["run_s"] - warm_up_s,
                      outages=tuple(dict.fromkeys([CRASH, *settings["outages"]])))


def ratios_of(engine: Engine, result: Result) -> pd.DataFrame:
    """The detection time of each neural detector over that of the strongest baselines."""
    rows = []
    for family, times in engine.scores[engine.scores.figure == "detection_s"].groupby("network", sort=False):
        for name, text in result.comparison.detectors.items():
            for rival in (BEST_TIMEOUT, BEST_SINGLE):
                theirs = times[times.detector == result.baselines[family].get(rival)]
                if ratio := ratio_of(times[times.detector == text], theirs):
                    rows.append((family, name, rival, ratio.value, ratio.low, ratio.high, ratio.bound))
    return pd.DataFrame(rows, columns=["family", "detector", "rival", "ratio", "low", "high", "bound"])


def table_of(result: Result) -> list[list[str]]:
    kinds = result.comparison.outages
    figures = [*(of_kind("detection_s", kind) for kind in kinds), "false_positives"]
    rows = [["network", "detector", *(f"{kind}, s" for kind in kinds), "false positives per pair-hour"]]
    for case, baselines in result.baselines.items():
        for name in [*result.comparison.detectors, *baselines]:
            rows.append([case, name, *(cell(result.figures.get(case, name, figure)) for figure in figures)])
    return rows


def main(settings: presets.Settings, detectors: dict[str, str], folder: Path, cores: int) -> None:
    engine = presets.engine_of(comparison_of(settings, detectors), folder, cores)
    result = engine.compare()
    accuracy = {"false_positives": "mistakes_per_hour", "p_a": "p_a"}
    mistakes = with_tuning(presets.columns_of(result.figures, accuracy))
    presets.write_tables(folder, {
        "compare.csv": result.figures.to_table(),
        "tried.csv": files.tried_settings(result.tunings).rename(columns=presets.STUDY_COLUMNS),
        "chosen.csv": mistakes[["family", "detector", "tuning", "text"]],
        "detection_latency.csv": latencies_of(engine, result),
        "mistakes.csv": mistakes,
        "ratios.csv": with_tuning(ratios_of(engine, result), "rival"),
    })
    deciders = note_of(detectors)
    summary_picture.draw(result.figures, list(detectors), folder / "detection_latency.png", deciders)
    presets.write_page(folder, {"speed-kinds": table_of(result)}, [deciders, *of_baselines(result)])


if __name__ == "__main__":
    main(snakemake.params.settings, snakemake.params.detectors, Path(snakemake.output[0]).parent,
         snakemake.threads)
