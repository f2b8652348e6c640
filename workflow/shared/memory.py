# SPDX-License-Identifier: MIT
"""The megabytes that a large step asks a cluster for. Snakemake passes the arguments by their names.

The factors are rounded up from the growth of the peak memory with a few shards of the corpus. For each
megabyte of shards, train-detector took 4.4, evaluate-detector with --scores 9.6, and a process that fits
trees 2.6.
"""

from typing import Any

from neural_consensus.sweep.resources import MEM_MB

BASE = 2000  # for libraries, and for inputs that are folders
FOR_ROWS, FOR_TREES = 10, 3  # times the size of the input
PYTHON = 300  # a process with the libraries of the studies


def of_runs(wildcards: Any, threads: int) -> int:
    """A step that makes a run on each core, and pools their scores."""
    return MEM_MB * (threads + 1)


def of_rows(wildcards: Any, input: Any) -> int:
    """A step that holds all rows of its input."""
    return BASE + round(FOR_ROWS * input.size_mb)


def of_trees(wildcards: Any, input: Any, threads: int) -> int:
    """A step that fits trees on each core, to windows from all of its input."""
    return BASE + PYTHON * threads + round(max(FOR_ROWS, FOR_TREES * threads) * input.size_mb)
