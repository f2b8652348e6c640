# SPDX-License-Identifier: MIT
"""Turns the values of --resource into options of sbatch. The names are those of Snakemake."""

import math
import os
import re
import shlex
from collections.abc import Mapping, Sequence

from neural_consensus.messages import note

MEM_MB = 1000  # of a job, by default
OPTIONS = {"runtime": "--time", "mem_mb": "--mem", "mem_mb_per_cpu": "--mem-per-cpu",
           "cpus_per_task": "--cpus-per-task", "slurm_account": "--account", "slurm_partition": "--partition",
           "constraint": "--constraint"}
NAMES = (*OPTIONS, "tmpdir", "slurm_extra")
LIMITS = {"time": "--time(=|$)|-t", "memory": "--mem(-per-.pu)?(=|$)"}  # their options of sbatch
MEGABYTES = {"": 1, "m": 1, "mb": 1, "mib": 1, "g": 1000, "gb": 1000, "gib": 1024}
MINUTES = {"": 1, "s": 1 / 60, "m": 1, "min": 1, "h": 60, "d": 1440}
MEMORY = (MEGABYTES, "megabytes, as 4000 or 4G")
AMOUNTS: dict[str, tuple[Mapping[str, float], str]] = {
    "runtime": (MINUTES, "minutes, or a time such as 2h or 02:00:00"), "mem_mb": MEMORY,
    "mem_mb_per_cpu": MEMORY, "cpus_per_task": ({"": 1}, "a number")}
SLURM_TIME = re.compile(r"\d+-\d+(:\d+){0,2}|\d+:\d+:\d+")  # without 1:30, which Slurm reads as 90 s


def value_of(name: str, text: str) -> str:
    """As sbatch takes it. Snakemake's quotes and products, as in 4*1024, are understood."""
    text = re.sub(r"""^(["'])(.*)\1$""", r"\2", text.strip())
    if not text:
        raise ValueError(f"expected {name}=VALUE")
    if name not in AMOUNTS or (name == "runtime" and SLURM_TIME.fullmatch(text)):
        return text
    units, expected = AMOUNTS[name]
    found = re.fullmatch(r"((?:\d{1,9}\*){0,3}\d{1,9}(?:\.\d+)?)([a-z]*)", text.lower().replace(" ", ""))
    if not found or found[2] not in units:
        raise ValueError(f"{name}={text}: expected {expected}")
    return str(math.ceil(math.prod(map(float, found[1].split("*"))) * units[found[2]]))


def is_in_extra(limit: str, resources: Mapping[str, str]) -> bool:
    """Whether slurm_extra sets the limit of time or of memory, which overrides the other resources."""
    try:
        words = shlex.split(resources.get("slurm_extra", ""))
    except ValueError:
        raise ValueError("slurm_extra: expected a closing quote") from None
    return any(re.match(LIMITS[limit], word) for word in words)


def resources_in(texts: Sequence[str]) -> dict[str, str]:
    """By name. A ValueError says what is wrong with a text."""
    resources = {"mem_mb": str(MEM_MB)}
    for text in texts:
        name, _, value = text.partition("=")
        name = "mem_mb" if name == "mem" else name
        if name in NAMES:
            resources[name] = value_of(name, value)
        else:  # Snakemake took any name
            note(f"--resource {name} has no effect: expected one of {', '.join(NAMES)}")
    if is_in_extra("memory", resources) or "mem_mb_per_cpu" in resources:
        del resources["mem_mb"]  # Slurm takes only one of them
    # With 0, the cluster's default applies. To Slurm it would mean no limit.
    return {name: value for name, value in resources.items() if name not in AMOUNTS or value != "0"}


def clusters_in(resources: Mapping[str, str]) -> str:
    """Those to which sbatch sends the jobs, or nothing for the default one."""
    words = " ".join(shlex.split(resources.get("slurm_extra", "")))
    named = re.findall(r"(?:^| )(?:--clusters?[= ]|-M ?)(\S+)", words)
    return named[-1] if named else os.environ.get("SLURM_CLUSTERS") or os.environ.get("SBATCH_CLUSTERS", "")


def sbatch_options(resources: Mapping[str, str]) -> list[str]:
    options = [f"{option}={resources[name]}" for name, option in OPTIONS.items() if name in resources]
    return [*options, *shlex.split(resources.get("slurm_extra", ""))]
