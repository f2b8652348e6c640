# SPDX-License-Identifier: MIT
"""The options of sweep, compare, adapt and transfer that say where their runs are made."""

import argparse
import shutil
from collections.abc import Iterator, Sequence

from neural_consensus.importers.options import Options
from neural_consensus.messages import stop
from neural_consensus.sweep.resources import MEM_MB, resources_in

JOBS_ON_SLURM = 100  # at a time, by default
WITH_VALUES = ("--jobs", "--per-job", "--resource")


def add_to(options: Options) -> None:
    add = options.add_argument
    add("--jobs", type=int, metavar="N",
        help=f"jobs at a time (default: the cores; on Slurm {JOBS_ON_SLURM})")
    add("--slurm", action="store_true",
        help="make the runs on a Slurm cluster that shares this folder, and wait for them. An interruption "
             "cancels the jobs, so use tmux or nohup")
    add("--per-job", type=int, default=1, metavar="N",
        help="runs in one job (default: 1): on Slurm each job takes some seconds more than its runs")
    add("--resource", action="append", default=[], metavar="NAME=VALUE",
        help=f"on Slurm, for each job; any number of runtime (minutes, or as 2h), mem_mb (default: "
             f"{MEM_MB}), mem_mb_per_cpu, cpus_per_task, slurm_account, slurm_partition, constraint, tmpdir, "
             "and slurm_extra with further options of sbatch")


def check(options: Options, given: argparse.Namespace) -> None:
    if given.jobs is not None and given.jobs < 1:
        options.error("argument --jobs: expected at least 1")
    if given.per_job < 1:
        options.error("argument --per-job: expected at least 1")
    if given.resource and not given.slurm:
        options.error("argument --resource: expected with --slurm")
    try:
        resources_in(given.resource)
    except ValueError as error:
        options.error(f"argument --resource: {error}")
    for name in ("sbatch", "squeue", "scancel") if given.slurm else ():
        if not shutil.which(name):
            stop(f"--slurm needs Slurm's program {name}, which is not on the PATH")


def left_out_of(words: Sequence[str]) -> Iterator[str]:
    """A command line without these options, which change no result."""
    rest = iter(words)
    for word in rest:
        if word in WITH_VALUES:
            next(rest, None)
        elif word.partition("=")[0] not in (*WITH_VALUES, "--slurm"):
            yield word
