# SPDX-License-Identifier: MIT
"""Compare's question of speed for several forecasts, all against the same tuned timeout."""

from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np

from neural_consensus.compare.baselines import BEST_TIMEOUT, Tuning, choose
from neural_consensus.compare.cases import of_file
from neural_consensus.compare.comparison import Comparison
from neural_consensus.compare.engine import Engine, first_runs, runs_with_baselines
from neural_consensus.compare.figures import Estimate, Figures
from neural_consensus.compare.report.drawing import error_bar
from neural_consensus.compare.report.fairness import verdict_on_speed
from neural_consensus.compare.report.words import cell, short_cell
from neural_consensus.compare.settings import TIMEOUT
from neural_consensus.plot_style import COLOURS, plt, save
from neural_consensus.sweep.runner import Runner
from workflow.shared import presets

PRETRAINED = "pretrained"
NEURAL = "neural"


class Speed(NamedTuple):
    """Of one forecast in one case."""

    detection_s: Estimate
    false_positives: Estimate
    over_timeout: Estimate
    verdict: str


Speeds = Mapping[str, Mapping[str, Speed]]  # by case, and by the name of the forecast


def engine_of(settings: presets.Settings, forecast: str, runner: Runner) -> Engine:
    detectors = {NEURAL: f"neural:classes=0,forecast={forecast}"}
    standard = {case.name: case for case in of_file("standard")}
    comparison = Comparison(tuple(standard[name] for name in settings["cases"]), detectors,
                            presets.seeds_of(settings, settings["runs"]), questions=("speed",))
    return Engine(comparison, runner)


def common_timeout(tunings: Iterable[Tuning]) -> str:
    """The fastest of the timeouts that are tuned for the forecasts in one case. Against its own timeout, a
    forecast with fewer false positives could fall on the slow side of a cliff, and seem much faster."""
    best = (choose(tuning.of_family(TIMEOUT), tuning.limit).best for tuning in tunings)
    return min(best, key=lambda trial: trial.detection_s).setting.text


def measure(engines: Mapping[str, Engine]) -> dict[str, Figures]:
    """Of the baselines, only the best timeout has runs. The runner keeps those that forecasts share."""
    for name, engine in engines.items():
        engine.simulate(f"{name} (1 of 2)", [run for sample in engine.samples for run in first_runs(sample)])
    tunings = {name: engine.tune() for name, engine in engines.items()}
    lineups = {case: {BEST_TIMEOUT: common_timeout(each[case] for each in tunings.values())}
               for case in tunings[PRETRAINED]}
    for name, engine in engines.items():
        own = tunings[name]
        engine.simulate(f"{name} (2 of 2)", [
            run for sample in engine.samples
            for run in runs_with_baselines(sample, lineups[sample.case.name], own[sample.case.name])])
    return {name: engine.pool(lineups) for name, engine in engines.items()}


def speeds_in(measured: Mapping[str, Figures]) -> Speeds:
    wanted = ((NEURAL, "detection_s"), (NEURAL, "false_positives"), (BEST_TIMEOUT, "neural_over_this"))
    return {case: {name: Speed._make([*(figures.by_case(*figure)[case] for figure in wanted),
                                      verdict_on_speed(figures, case, NEURAL, BEST_TIMEOUT)])
                   for name, figures in measured.items()}
            for case in measured[PRETRAINED].cases}


def median_seed(speeds: Mapping[str, Speed]) -> Speed:
    """By the ratio to the best timeout. Of two middle ones, it is the slower."""
    trained = sorted((speed for name, speed in speeds.items() if name != PRETRAINED),
                     key=lambda speed: speed.over_timeout.value)
    return trained[len(trained) // 2]


def table_of(speeds: Speeds) -> list[list[str]]:
    rows = [["case", *next(iter(speeds.values())), "median seed over best timeout"]]
    for case, own in speeds.items():
        median = median_seed(own)
        cells = [f"{short_cell(each.detection_s)} ({short_cell(each.false_positives)})"
                 for each in own.values()]
        rows.append([case, *cells, f"{cell(median.over_timeout)}, {median.verdict}"])
    return rows


def draw(speeds: Speeds, path: Path) -> None:
    picture, axes = plt.subplots(figsize=(8, 4.6))
    names = list(next(iter(speeds.values())))
    for place, name in enumerate(names):
        ratios = [own[name].over_timeout for own in speeds.values()]
        rows = np.arange(len(ratios)) + 0.7 * ((place + 0.5) / len(names) - 0.5)
        axes.errorbar([ratio.value for ratio in ratios], rows, xerr=np.hstack(list(map(error_bar, ratios))),
                      fmt="D" if name == PRETRAINED else "o", markersize=4, elinewidth=0.8, label=name,
                      color="black" if name == PRETRAINED else COLOURS[place % len(COLOURS)])
    axes.axvline(1, color="#888888", linewidth=1)
    axes.set_yticks(range(len(speeds)), speeds)
    axes.invert_yaxis()
    axes.set_xlabel("time to detect a crash, over that of the best timeout")
    axes.legend()
    save(picture, path, "Left of 1, the forecast is faster. Lines are 95 % intervals.")


def main(snakemake: Any) -> None:
    settings, folder = snakemake.params.settings, Path(snakemake.output[0]).parent
    files = {PRETRAINED: snakemake.input.pretrained,
             **{f"seed {seed}": file for seed, file in zip(settings["seeds"], snakemake.input.trained)}}
    runner = presets.runner_of(folder, snakemake.threads)
    measured = measure({name: engine_of(settings, file, runner) for name, file in files.items()})
    presets.write_tables(folder, {f"{name.replace(' ', '-')}.csv": figures.to_table()
                                  for name, figures in measured.items()})
    speeds = speeds_in(measured)
    presets.write_page(folder, {"forecast-seeds": table_of(speeds)})
    draw(speeds, folder / "forecast_seeds.png")


if __name__ == "__main__":
    main(snakemake)
