# SPDX-License-Identifier: MIT
"""Where classifiers are trained: on the processor, on this machine's GPU, or on one that Slurm lends."""

import argparse
import shutil
import subprocess
from pathlib import Path
from typing import NamedTuple

from neural_consensus.messages import stop
from neural_consensus.programs import program
from neural_consensus.slurm import in_one_line
from neural_consensus.sweep.resources import resources_in, sbatch_options

DRIVER = "/dev/nvidiactl"  # which every library of CUDA needs
MEM_MB = 8000  # of a training on Slurm, by default: its rows, and the libraries of CUDA


class Device(NamedTuple):
    name: str = "cpu"
    launcher: tuple[str, ...] = ()  # stands before the command of a training


def complaint_about(device: Device) -> str:
    """Why LibTorch cannot train there, or nothing."""
    done = subprocess.run([program("adapt-detector"), "--check", f"--device={device.name}"],
                          capture_output=True, text=True)
    return in_one_line("adapt-detector", done.stderr) if done.returncode else ""


def device_of(given: argparse.Namespace, needs_libtorch: bool) -> Device:
    """Ends the program if there is no such device."""
    if given.device == "cpu":
        return Device()
    if not given.slurm:
        if complaint := needs_libtorch and complaint_about(Device(given.device)):
            stop(complaint)
        if not needs_libtorch and not Path(DRIVER).exists():
            stop(f"--device=cuda: expected a GPU, but this machine has no {DRIVER}")
        return Device(given.device)
    if not shutil.which("srun"):
        stop("--device=cuda with --slurm needs Slurm's program srun, which is not on the PATH")
    launcher = ("srun", "--quiet", "--ntasks=1", "--gpus=1",
                *sbatch_options(resources_in([f"mem_mb={MEM_MB}", *given.resource])))
    done = subprocess.run([*launcher, "--test-only", "true"], capture_output=True, text=True)
    if done.returncode:
        stop(f"--device=cuda: Slurm has no GPU for a training: {in_one_line('srun', done.stderr)}")
    return Device(given.device, launcher)
