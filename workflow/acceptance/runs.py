# SPDX-License-Identifier: MIT
"""Lets a new and a shipped model meet the same faults. The runs judge their incidents."""

import math
import shutil
import sys
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

import pandas as pd

from neural_consensus.compare import cases
from neural_consensus.compare.comparison import Comparison
from neural_consensus.compare.engine import Engine
from neural_consensus.compare.runs import NO_ANOMALY_SCORES, observing
from neural_consensus.compare.scoring.diagnoses import RIGHT
from neural_consensus.compare.scoring.incidents import false_seconds, faults_in, rows_of, spells_of
from neural_consensus.sweep.runner import Job, Runner
from neural_consensus.texts import labels_of
from workflow.acceptance.trials import Trial, long_trials, trials_of_faults, trials_of_noisy_disks
from workflow.shared.presets import Settings, case_of, runner_of, seeds_of
from workflow.shared.programs import PROGRAMS

COLUMNS = ["group", "case", "seed", "side", "figure", "part", "whole"]
KEEP_INCIDENTS = ["sh", "-c", 'cp "$0/incidents.csv" "$0/incident-spells.csv" "$0/faults.csv" "$1"']
TRACE_OF_A_LIE_S = 12  # the features remember one for 10 s

Sides = Mapping[str, str]  # for `new` and `shipped`, the text of --detector


def named_in(rows: pd.DataFrame) -> set[int]:
    return faults_in(rows[rows.outcome == "right"])


def honest_accused(spells: pd.DataFrame, faults: pd.DataFrame) -> int:
    """How many spells call a server byzantine that had not lied during them, or just before."""
    lies = faults[faults.kind.str.startswith("byzantine")].fillna({"end_s": math.inf})
    return sum(not ((lies.target == spell.target) & (lies.start_s <= spell.end_s)
                    & (spell.start_s <= lies.end_s + TRACE_OF_A_LIE_S)).any()
               for spell in spells[spells["class"] == "byzantine"].itertuples())


def figures_in(run: Path, label: str, trial: Trial) -> Iterator[tuple[str, float, float]]:
    """Each with its part and its whole. Of a listed fault the first rows count, not a crash that follows."""
    rows, spells = rows_of(run, label), spells_of(run, label)
    named, incidents = named_in(rows), rows[rows.outcome != "missed"]
    listed = sum(option.startswith("--fault=") for option in trial.case.options)
    is_named = named >= set(range(1, listed + 1))
    is_liar = trial.case.name.startswith("byzantine")
    accuses = (incidents["class"] == "byzantine").any()
    yield "liar_found" if is_liar else "accused", int(accuses), 1
    yield "not_right", (~spells.outcome.isin(RIGHT)).sum(), len(spells)
    yield "baseless", spells.baseless.sum(), trial.hours or 1
    yield "incidents", len(spells), trial.hours or 1
    yield "slowness", spells["class"].isin(["slow", "pre-failure"]).sum(), trial.hours or 1
    yield "baseless_s", false_seconds(spells), trial.hours or 1
    yield "faults_named", len(named), len(faults_in(rows))
    yield "named", int(is_named), 1
    yield "named_to_the_end", int(is_named and len(incidents) == len(rows)), 1
    injected = pd.read_csv(run / "faults.csv", dtype={"target": str}).rename(lambda row: row + 1)
    yield "honest_accused", honest_accused(spells, injected), trial.hours or 1
    faults = injected.loc[sorted(faults_in(rows))]
    for kind, own in faults.groupby("kind"):
        yield f"kind {kind}", own.index.isin(named).sum(), len(own)


def scores_of_trials(title: str, runner: Runner, trials: list[Trial], sides: Sides) -> pd.DataFrame:
    """Both sides watch in one run. With one forecast, each has the results that it has alone."""
    labels = {text: label for label, text in labels_of(dict.fromkeys(sides.values())).items()}

    def job_of(trial: Trial) -> Job:
        options = [*trial.case.options, *observing(labels), NO_ANOMALY_SCORES,
                   f"--RngRun={trial.case.rng_run(trial.seed)}"]
        place = runner.place_of(options, "incidents and faults")
        return Job(f"{trial.case.name}, seed {trial.seed}", options, place, KEEP_INCIDENTS)

    if runner.complete(title, [job_of(trial) for trial in trials]):
        sys.exit(1)
    return pd.DataFrame([(trial.group, trial.case.name, trial.seed, side, *figure)
                         for trial in trials for side, text in sides.items()
                         for figure in figures_in(job_of(trial).place, labels[text], trial)],
                        columns=COLUMNS)


def scores_of_compare(runner: Runner, settings: Settings, seeds: range, sides: Sides) -> pd.DataFrame:
    """The runs of compare with random faults, without its baselines. In further ones, leaders fail."""
    own = tuple(cases.of_file("standard"))
    engine = Engine(Comparison(own, sides, seeds, warm_up_s=settings["warm_up_s"],
                               duration_s=settings["duration_s"]), runner)
    runs = [run for sample in engine.samples for run in sample.faults_of(sample.detectors)]
    runs += [sample.foresight(text, [f"--act-on={text}"]) for sample in engine.samples
             for text in sample.detectors]
    engine.simulate("The standard cases", runs)
    scores = engine.scores.rename(columns={"network": "case"})
    return pd.concat(scores[scores.detector == text].assign(group="compare", side=side)
                     for side, text in sides.items())[COLUMNS]


def measure(settings: Settings, sides: Sides, seeds: range, folder: Path, cores: int) -> pd.DataFrame:
    runner, parts = runner_of(folder, cores), settings["parts"]
    etcd, swarm = case_of("etcd", settings["etcd"]), case_of("a-swarm", settings["swarm"])
    trials = {"random": long_trials(settings, "random"),
              "healthy": long_trials(settings, "healthy"),
              "noisy-disks": trials_of_noisy_disks(settings),
              "probe": trials_of_faults(settings, seeds)}
    if shutil.which("etcd"):
        trials["etcd"] = (Trial("etcd", etcd, seed) for seed in seeds)
    tables = [scores_of_trials(f"The part {part}", runner, list(own), sides)
              for part, own in trials.items() if part in parts]
    if "compare" in parts:
        tables.append(scores_of_compare(runner, settings, seeds, sides))
    if "swarm" in parts:
        runner = runner_of(folder / "swarm", cores, f"{PROGRAMS}/a-swarm")
        tables.append(scores_of_trials("The swarm", runner, [Trial("swarm", swarm, seed) for seed in seeds],
                                       sides))
    return pd.concat(tables)


def main(snakemake: Any) -> None:
    settings, detector = snakemake.params.settings, snakemake.wildcards.accepted
    sides = {side: f"{detector}:model={snakemake.input[side]},forecast={snakemake.input.shipped}"
             for side in ("new", "shipped")}
    seeds = seeds_of(settings, settings["runs"][detector])
    table = Path(snakemake.output.scores)
    scores = measure(settings, sides, seeds, table.with_suffix(""), snakemake.threads)
    scores.assign(detector=detector).to_csv(table, index=False)


if __name__ == "__main__":
    main(snakemake)
