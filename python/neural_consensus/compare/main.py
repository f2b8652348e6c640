# SPDX-License-Identifier: MIT
"""The tool compare: do the neural detectors beat timeouts on a network?"""

import argparse
import sys
from pathlib import Path

import pandas as pd

from neural_consensus.compare import options, runs
from neural_consensus.compare.figures import baselines_of, figures_of
from neural_consensus.compare.plot import draw
from neural_consensus.compare.table import notes_of, page_of, text_of
from neural_consensus.importers.output import output
from neural_consensus.importers.program import stop
from neural_consensus.sweep import plan
from neural_consensus.sweep.means import save
from neural_consensus.sweep.runner import Job, Runner, has_other_results

SCORERS = ("scores.py", "replay.py", "classes.py")  # a change of these makes the kept scores stale


def scores_of(runner: Runner, label: str, wanted: list[runs.Run]) -> pd.DataFrame:
    """Makes the runs that are missing, and returns the scores of all."""
    scoring = " ".join(plan.digest_of(str(Path(__file__).with_name(name))) for name in SCORERS)
    jobs = [Job(f"{run.network}, seed {run.seed}, {run.kind}", run.options,
                runner.place_of(run.options, " ".join([scoring, run.kind, *run.scored])),
                [sys.executable, "-m", "neural_consensus.compare.scores", run.kind, *run.scored])
            for run in wanted]
    if runner.complete(label, jobs):
        sys.exit(1)
    return pd.concat(pd.read_csv(job.place / "scores.csv").assign(network=run.network, seed=run.seed)
                     for run, job in zip(wanted, jobs))


def compare(given: argparse.Namespace) -> None:
    if has_other_results(given.out):
        stop(f"{given.out} has other results: name another folder with --out")
    runner = Runner(given.out, given.program, given)
    cases = [(network, seed) for seed in given.seeds for network in given.networks]
    healthy = scores_of(runner, "Healthy runs (1 of 2)", [runs.healthy(given, *case) for case in cases])
    own = {text: text for text in given.detector}
    detectors = {name: own | baselines_of(rows, given.timeout) for name, rows in healthy.groupby("network")}
    servers = healthy[healthy.figure == "servers"].groupby("network").part.max().astype(int)
    scores = pd.concat([healthy, scores_of(runner, "Runs with faults (2 of 2)", [
        run for name, seed in cases
        for run in runs.with_faults(given, name, seed, detectors[name], servers[name])])])
    figures = pd.concat(figures_of(name, scores[scores.network == name], detectors[name])
                        for name in given.networks)
    notes = notes_of(figures, len(given.seeds))
    save(figures, given.out / "compare.csv")
    (given.out / "compare.md").write_text("\n".join([*page_of(figures), "", *notes, ""]))
    draw(figures, healthy, given.out / "compare.png", notes[0])
    with output() as out:
        print("", *text_of(figures), "", *notes, "", f"Table:   {given.out}/compare.md, compare.csv",
              f"Picture: {given.out}/compare.png", sep="\n", file=out)


if __name__ == "__main__":
    try:
        compare(options.parse())
    except OSError as error:  # the disk is full, the folder is read-only
        stop(f"{error.filename or 'results'}: {error.strerror or error}")
