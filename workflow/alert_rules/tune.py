# SPDX-License-Identifier: MIT
"""Chooses the setting of the alert rules that names most faults, within the model's baseless incidents."""

import argparse
import itertools
import sys
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path
from typing import Any

import pandas as pd

from neural_consensus.sweep.runner import Job, Runner
from neural_consensus.texts import labels_of
from workflow.shared import presets
from workflow.shared.programs import PROGRAMS

CAUSES = ("processor", "memory", "disk", "link", "none")  # the last of crashes, cuts and lies
BASE_MISSED = 8  # heartbeats, at a factor of 1
OF_CORPUS_ONLY = ("--detector", "--oracle", "--observations", "--heartbeat-trace")

Point = tuple[float, float, float]  # the factor of the thresholds, and the seconds to hold and to keep firing


def text_of(points: Sequence[Point]) -> str:
    """The detector with a point for each cause. The last one sets `missed`, and the times of lies."""
    *of_resources, (of_silences, lie_hold_s, lie_keep_s) = points
    keys = [f"{cause}={factor:g},{cause}-hold={hold_s:g}s,{cause}-keep-firing={keep_s:g}s"
            for cause, (factor, hold_s, keep_s) in zip(CAUSES, of_resources)]
    keys += [f"missed={round(BASE_MISSED * of_silences)}", f"lie-hold={lie_hold_s:g}s",
             f"lie-keep-firing={lie_keep_s:g}s"]
    return f"alert-rules:{','.join(keys)}"


def counts_of(title: str, runner: Runner, runs: Mapping[str, str], detectors: list[str]) -> pd.DataFrame:
    """Summed over the runs, by detector and cause."""
    jobs = []
    for name, text in runs.items():
        options = [option for option in text.split() if not option.startswith(OF_CORPUS_ONLY)]
        options += [f"--detector={detector}" for detector in detectors]
        jobs.append(Job(name, options, runner.place_of(options, "false and all incidents"),
                        [sys.executable, "-m", "workflow.alert_rules.count"]))
    if runner.complete(title, jobs):
        sys.exit(1)
    rows = pd.concat(pd.read_csv(job.place / "counts.csv") for job in jobs)
    rows["detector"] = rows.detector.map(labels_of(detectors))
    every = pd.MultiIndex.from_product([detectors, CAUSES], names=["detector", "cause"])
    return rows.groupby(["detector", "cause"]).sum().reindex(every, fill_value=0)


def undominated(counts: Mapping[Point, tuple[int, ...]]) -> list[Point]:
    """The points at which more faults can be named only with more baseless incidents."""
    points: list[Point] = []
    for point in sorted(counts, key=lambda point: (counts[point][1], -counts[point][0])):
        if not points or counts[point][0] > counts[points[-1]][0]:
            points.append(point)
    return points


def best_points(tried: Sequence[Mapping[Point, tuple[int, ...]]], most_baseless: int) -> list[Point]:
    """`tried` has, for each cause, the faults named and the baseless incidents at each point. If no choice
    keeps to the limit, the one with the fewest baseless incidents wins."""
    def rank(points: Iterable[Point]) -> tuple[int, int, int]:
        named, baseless = map(sum, zip(*(counts[point] for counts, point in zip(tried, points))))
        return max(baseless, most_baseless), -named, baseless

    return list(min(itertools.product(*map(undominated, tried)), key=rank))


def main(snakemake: Any) -> None:
    settings, runs = snakemake.params.settings, snakemake.params.runs
    folder, model = Path(snakemake.output.tables).parent, settings["model"]
    how = argparse.Namespace(jobs=snakemake.threads, slurm=False, per_job=1)
    runner = Runner(folder, f"{PROGRAMS}/consensus-scenario", how)
    grid = {point: text_of([point] * len(CAUSES))
            for point in itertools.product(settings["factors"], settings["holds_s"], settings["keeps_s"])}
    counts = counts_of("The grid (1 of 2)", runner, runs, [model, *grid.values()])
    counts.to_csv(snakemake.output.grid)

    pairs = counts[["named", "baseless"]]
    tried = [{point: tuple(pairs.loc[text, cause]) for point, text in grid.items()} for cause in CAUSES]
    best = text_of(best_points(tried, counts.baseless[model].sum()))
    totals = counts_of("The best setting (2 of 2)", runner, runs, [model, best]).groupby("detector").sum()
    table = [["detector", "faults diagnosed correctly", "false incidents", "all incidents"],
             *([f"`{text}`", *map(str, totals.loc[text])] for text in (model, best))]
    presets.write_page(folder, {"alert-rules": table}, [f"On {len(runs)} validation runs."])


if __name__ == "__main__":
    main(snakemake)
