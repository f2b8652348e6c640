# SPDX-License-Identifier: MIT
"""Lets a new and a shipped model meet the same faults, each in its own runs. These judge their incidents."""

import argparse
import shutil
import sys
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any, NamedTuple

import pandas as pd

from neural_consensus.compare import cases
from neural_consensus.compare.comparison import Case, Comparison
from neural_consensus.compare.engine import Engine
from neural_consensus.compare.runs import NO_ANOMALY_SCORES
from neural_consensus.compare.scoring.incidents import false_seconds, faults_in, rows_of, spells_of
from neural_consensus.compare.scoring.score import label_of
from neural_consensus.sweep.runner import Job, Runner
from workflow.shared.presets import Settings, case_of, seeds_of
from workflow.shared.programs import PROGRAMS

COLUMNS = ["group", "case", "seed", "side", "figure", "part", "whole"]
KEEP_INCIDENTS = ["sh", "-c", 'cp "$0/incidents.csv" "$0/incident-spells.csv" "$1"']
SHORT_WARM_UP_S = 15
BEFORE_FAULT_S, AFTER_FAULT_S = 3, 5

Sides = Mapping[str, str]  # for `new` and `shipped`, the text of --detector


class Trial(NamedTuple):
    """A run of which only the incidents count."""

    group: str
    case: Case
    seed: int
    hours: float = 0  # of a healthy run


def healthy_trials(settings: Settings, seeds: range) -> Iterator[Trial]:
    recordings = [Case(name, tuple(option.format(data=settings["data"]) for option in text.split()))
                  for name, text in settings["recordings"].items()
                  if text and (settings["data"] or "{data}" not in text)]
    groups = {f"healthy {group}": cases.of_file(group) for group in settings["cases"]}
    groups |= {"recordings": recordings, "validators": [case_of("validators", settings["validators"])]}
    times = (f"--warm-up={settings['warm_up_s']}s", f"--duration={settings['duration_s']}s")
    for group, own in groups.items():
        for case in own:
            for seed in seeds:
                yield Trial(group, Case(case.name, case.options + times), seed, settings["duration_s"] / 3600)


def trials_of_faults(settings: Settings, seeds: range) -> Iterator[Trial]:
    for group, length_s in (("listed", settings["fault_s"]), ("lasting", settings["lasting_s"])):
        for fault in settings[group]:
            kind, colon, keys = fault.partition(":")
            for topology in settings["topologies"]:
                for seed in seeds:
                    warm_up_s = SHORT_WARM_UP_S if group == "listed" and seed % 2 else settings["warm_up_s"]
                    options = (f"--topology={topology}", f"--warm-up={warm_up_s}s",
                               f"--duration={BEFORE_FAULT_S + length_s + AFTER_FAULT_S}s",
                               f"--fault={kind}@{BEFORE_FAULT_S}s+{length_s}s{colon}{keys}")
                    yield Trial(group, Case(fault, options, seed_key=f"{fault} {topology}"), seed)


def figures_in(run: Path, label: str, trial: Trial) -> Iterator[tuple[str, float, float]]:
    """Each with its part and its whole. Of a listed fault the first row counts, not a crash that follows."""
    rows, spells = rows_of(run, label), spells_of(run, label)
    named, incidents = faults_in(rows[rows.outcome == "right"]), rows[rows.outcome != "missed"]
    is_liar = trial.case.name.startswith("byzantine")
    accuses = (incidents["class"] == "byzantine").any()
    yield "liar_found" if is_liar else "accused", int(accuses), 1
    yield "baseless", spells.baseless.sum(), trial.hours or 1
    yield "baseless_s", false_seconds(spells), trial.hours or 1
    yield "faults_named", len(named), len(faults_in(rows))
    yield "named", int(1 in named), 1
    yield "named_to_the_end", int(1 in named and len(incidents) == len(rows)), 1


def scores_of_trials(title: str, runner: Runner, trials: list[Trial], sides: Sides) -> pd.DataFrame:
    def job_of(trial: Trial, detector: str) -> Job:
        options = [*trial.case.options, f"--detector={detector}", NO_ANOMALY_SCORES,
                   f"--RngRun={trial.case.rng_run(trial.seed)}"]
        place = runner.place_of(options, "incidents")
        return Job(f"{trial.case.name}, seed {trial.seed}", options, place, KEEP_INCIDENTS)

    detectors = dict.fromkeys(sides.values())
    if runner.complete(title, [job_of(trial, text) for trial in trials for text in detectors]):
        sys.exit(1)
    return pd.DataFrame([(trial.group, trial.case.name, trial.seed, side, *figure)
                         for trial in trials for side, text in sides.items()
                         for figure in figures_in(job_of(trial, text).place, label_of(text), trial)],
                        columns=COLUMNS)


def scores_of_cases(group: str, runner: Runner, settings: Settings, seeds: range,
                    sides: Sides) -> pd.DataFrame:
    """The runs with random faults that compare makes, without its baselines."""
    own = tuple(cases.of_file(group))
    engine = Engine(Comparison(own, sides, seeds, warm_up_s=settings["warm_up_s"],
                               duration_s=settings["duration_s"]), runner)
    runs = [run for sample in engine.samples for run in sample.faults_of(sample.detectors)]
    engine.simulate(f"The {group} cases", runs)
    scores = engine.scores.rename(columns={"network": "case"})
    return pd.concat(scores[scores.detector == text].assign(group=group, side=side)
                     for side, text in sides.items())[COLUMNS]


def measure(settings: Settings, sides: Sides, seeds: range, folder: Path, cores: int) -> pd.DataFrame:
    how = argparse.Namespace(jobs=cores, slurm=False, per_job=1)
    runner = Runner(folder, f"{PROGRAMS}/consensus-scenario", how)
    tables = [scores_of_trials("Healthy clusters", runner, list(healthy_trials(settings, seeds)), sides),
              scores_of_trials("Listed faults", runner, list(trials_of_faults(settings, seeds)), sides),
              *(scores_of_cases(group, runner, settings, seeds, sides) for group in settings["cases"])]
    if settings["etcd"] and shutil.which("etcd"):
        trials = [Trial("etcd", case_of("etcd", settings["etcd"]), seed) for seed in seeds]
        tables.append(scores_of_trials("Real etcd, in real time", runner, trials, sides))
    if settings["swarm"]:
        trials = [Trial("swarm", case_of("a-swarm", settings["swarm"]), seed) for seed in seeds]
        runner = Runner(folder / "swarm", f"{PROGRAMS}/a-swarm", how)
        tables.append(scores_of_trials("The swarm", runner, trials, sides))
    return pd.concat(tables)


def main(snakemake: Any) -> None:
    settings, detector = snakemake.params.settings, snakemake.wildcards.accepted
    sides = {side: f"{detector}:model={snakemake.input[side]}" for side in ("new", "shipped")}
    seeds = seeds_of(settings, settings["runs"][detector])
    table = Path(snakemake.output.scores)
    scores = measure(settings, sides, seeds, table.with_suffix(""), snakemake.threads)
    scores.assign(detector=detector).to_csv(table, index=False)


if __name__ == "__main__":
    main(snakemake)
