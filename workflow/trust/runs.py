# SPDX-License-Identifier: MIT
"""Makes the runs of a part of the study, and keeps some of their files."""

import sys
from collections.abc import Iterable, Sequence
from pathlib import Path

from neural_consensus.sweep.runner import Job, Runner
from workflow.acceptance.trials import Trial

OF_INCIDENTS = ("incidents.csv", "incident-spells.csv", "spell-explanations.csv", "faults.csv")


def places_of(title: str, runner: Runner, trials: Iterable[Trial], options: Sequence[str],
              files: Sequence[str] = OF_INCIDENTS) -> list[Path]:
    """For each trial with these further options, the folder that has its files."""
    keep = ["sh", "-c", "cp " + " ".join(f'"$0/{name}"' for name in files) + ' "$1"']
    jobs = []
    for trial in trials:
        own = [*trial.case.options, *options, f"--RngRun={trial.case.rng_run(trial.seed)}"]
        jobs.append(Job(f"{trial.case.name}, seed {trial.seed}", own, runner.place_of(own, keep[-1]), keep))
    if runner.complete(title, jobs):
        sys.exit(1)
    return [job.place for job in jobs]
