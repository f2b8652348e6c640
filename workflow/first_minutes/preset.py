# SPDX-License-Identifier: MIT
"""Compare's question of speed without a warm-up, and after a long one."""

from pathlib import Path

import numpy as np

from neural_consensus.compare.cases import of_file
from neural_consensus.compare.comparison import Comparison
from neural_consensus.compare.figures import Figures
from neural_consensus.compare.report.drawing import error_bar
from neural_consensus.compare.report.tables import HEADS
from neural_consensus.compare.report.words import cell, short_cell
from neural_consensus.compare.runs import Sample
from neural_consensus.compare.scoring.outages import CRASH
from neural_consensus.plot_style import COLOURS, plt, save
from workflow.shared import presets

ALL_HEARD_S = 2  # no crash comes before all observers have heard the server
CRASH_GAP_S = 100  # at least, so that few observers have just restarted
CONTROLS = ("histogram", "constant")  # forecasts without a neural network
FIGURES = ("false_positives", "detection_s")


def detector_of(profile: str) -> str:
    if profile in CONTROLS:
        return f"neural:classes=0,forecast={profile},model=models/vitals.ncm"
    return f"neural:classes=0,model=models/{profile}.ncm"


def crash_times(sample: Sample, servers: int) -> dict[int, float]:
    """By server. Over all seeds, they are spread evenly over the span."""
    duration_s = sample.comparison.duration_s
    crashes = int(np.clip(duration_s // CRASH_GAP_S, 1, servers))
    gap_s = (duration_s - ALL_HEARD_S) / crashes
    return {1 + (sample.seed + turn) % servers: ALL_HEARD_S + (turn + sample.phase) * gap_s
            for turn in range(crashes)}


def measure(settings: presets.Settings, name: str, folder: Path, cores: int) -> Figures:
    span, servers = settings["spans"][name], settings["servers"]
    standard = {case.name: " ".join(case.options) for case in of_file("standard")}
    cases = [presets.case_of(topology, standard.get(topology, f"--topology={topology}"), f"--nodes={servers}",
                             settings["options"])
             for topology in settings["topologies"]]
    detectors = {profile: detector_of(profile) for profile in settings["profiles"]}
    comparison = Comparison(tuple(cases), detectors, presets.seeds_of(settings, span["seeds"]),
                            questions=("speed",), warm_up_s=span["from_s"],
                            duration_s=span["to_s"] - span["from_s"])
    engine = presets.engine_of(comparison, folder / f"{span['from_s']}-{span['to_s']}", cores)
    runs = []
    for sample in engine.samples:
        runs += sample.healthy(tunes=False) + sample.outages(CRASH, crash_times(sample, servers))
    engine.simulate(name, runs)
    return engine.pool({})


def table_of(spans: dict[str, Figures], settings: presets.Settings) -> list[list[str]]:
    first = next(iter(spans))
    heads = [f"{span}: {HEADS[figure]}" for span in spans for figure in FIGURES]
    rows = [["topology", "profile", *heads, f"{first}: deadlines by the forecast, %"]]
    for case in settings["topologies"]:
        for profile in settings["profiles"]:
            cells = [cell(own.get(case, profile, figure)) for own in spans.values() for figure in FIGURES]
            share = spans[first].by_case(profile, "by_forecast")[case].value
            rows.append([case, profile, *cells, f"{100 * share:.1f}"])
    return rows


def profiles_of(figures: Figures, settings: presets.Settings) -> list[list[str]]:
    """The detection time of each profile, with its false positives in brackets."""
    def both(case: str, profile: str) -> str:
        rate, time = (short_cell(figures.get(case, profile, figure)) for figure in FIGURES)
        return f"{time} ({rate})"

    profiles = settings["profiles"]
    return [["case", *profiles],
            *([case, *(both(case, profile) for profile in profiles)] for case in settings["topologies"])]


def draw(spans: dict[str, Figures], settings: presets.Settings, path: Path) -> None:
    cases, profile = settings["topologies"], settings["profiles"][0]
    picture, panels = plt.subplots(1, 2, figsize=(10, 4.6), sharey=True)
    height = 0.8 / len(spans)
    for panel, figure in zip(panels, FIGURES):
        for place, (span, figures) in enumerate(spans.items()):
            estimates = list(figures.by_case(profile, figure).values())
            rows = np.arange(len(cases)) + (place - (len(spans) - 1) / 2) * height
            bars = panel.barh(rows, [estimate.value for estimate in estimates], height, label=span,
                              xerr=np.hstack([error_bar(estimate) for estimate in estimates]),
                              color=COLOURS[(1, 2, 4)[place % 3]], error_kw={"elinewidth": 0.6})
            for bar, estimate in zip(bars, estimates):
                if estimate.bound:
                    panel.text(estimate.value, bar.get_y() + height / 2, " or more", va="center", size=7)
        panel.set_xlabel(HEADS[figure])
    panels[0].axvline(settings["target"], color=COLOURS[5], linewidth=1.5, label="target")
    panels[0].set_yticks(range(len(cases)), cases)
    panels[0].invert_yaxis()
    panels[0].legend(loc="upper right")
    save(picture, path, f"The profile is {profile}, and lines are 95 % intervals.")


def main(settings: presets.Settings, folder: Path, cores: int) -> None:
    spans = {name: measure(settings, name, folder, cores)
             for name, span in settings["spans"].items() if span}
    presets.write_page(folder, {"first-minutes": table_of(spans, settings),
                                "first-controls": profiles_of(list(spans.values())[-1], settings)})
    draw(spans, settings, folder / "first_minutes.png")


if __name__ == "__main__":
    main(snakemake.params.settings, Path(snakemake.output[0]).parent, snakemake.threads)
