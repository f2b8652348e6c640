# SPDX-License-Identifier: MIT
"""Draws the faults that are diagnosed against the incidents of a healthy hour, over the key wrong-reports."""

import subprocess
from pathlib import Path
from typing import Any

import pandas as pd

from neural_consensus.compare.runs import NO_ANOMALY_SCORES, observing
from neural_consensus.compare.scoring.incidents import faults_named, rows_of, spells_of
from neural_consensus.plot_style import COLOURS, plt, save
from neural_consensus.texts import labels_of
from workflow.acceptance.trials import long_trials
from workflow.shared import presets
from workflow.shared.programs import PROGRAMS
from workflow.trust.runs import places_of

NETWORK, POOLED, RULES = "cluster network", "pooled odds of the classifier", "alert rules"
STYLES = {NETWORK: (COLOURS[4], "o"), POOLED: (COLOURS[1], "s"), RULES: (COLOURS[7], "D")}
DIAGNOSED, NOISE = "faults diagnosed, %", "incidents of slowness in a healthy hour"


def draw(table: pd.DataFrame, path: Path) -> None:
    figure, axes = plt.subplots(figsize=(6, 4))
    for name, own in table.groupby("decided by", sort=False):
        colour, marker = STYLES[name]
        axes.plot(own[NOISE], own[DIAGNOSED], color=colour, marker=marker, label=name)
        for _, point in own[own["decided by"] != RULES].iterrows():
            axes.annotate(f"{point['wrong-reports']:g}", (point[NOISE], point[DIAGNOSED]), (5, -9),
                          textcoords="offset points", color=colour, size=8)
    axes.set_xscale("symlog", linthresh=2)
    axes.xaxis.set_major_formatter("{x:g}")
    axes.set(xlabel=NOISE, ylabel=DIAGNOSED, xlim=(-0.2, 2 * max(table[NOISE].max(), 1)))
    axes.legend()
    save(figure, path, "The numbers are values of wrong-reports, whose default is 1.")


def main(snakemake: Any) -> None:
    folder = Path(snakemake.output.tables).parent
    settings = snakemake.params.settings | snakemake.params.settings["thresholds"]
    runner, bare = presets.runner_of(folder, snakemake.threads), folder / "pooled.ncm"
    subprocess.run([f"{PROGRAMS}/adapt-detector", f"--model={snakemake.input.model}", "--cluster=none",
                    f"--out={bare}"], check=True)
    points = {f"neural:model={model},forecast={snakemake.input.model},wrong-reports={value:g}": (name, value)
              for name, model in ((NETWORK, snakemake.input.model), (POOLED, bare))
              for value in settings["wrong_reports"]} | {"alert-rules": (RULES, 1)}
    options = [*observing(points), NO_ANOMALY_SCORES]
    faulty, healthy = (places_of(f"The {part} runs", runner, long_trials(settings, part), options)
                       for part in ("random", "healthy"))
    rows = []
    for label, text in labels_of(points).items():
        scores = [faults_named(label, rows_of(place, label)) for place in faulty]
        slowness = sum(spells_of(place, label).kind.str.match("slow|pre-failure").sum() for place in healthy)
        share = sum(each.part for each in scores) / sum(each.whole for each in scores)
        rows.append((*points[text], 100 * share, slowness / (len(healthy) * settings["long_s"] / 3600)))
    table = pd.DataFrame(rows, columns=["decided by", "wrong-reports", DIAGNOSED, NOISE])
    draw(table, folder / "thresholds.png")
    presets.write_page(folder, {"thresholds": [list(table), *table.round(2).astype(str).to_numpy().tolist()]})


if __name__ == "__main__":
    main(snakemake)
