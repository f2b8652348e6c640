# SPDX-License-Identifier: MIT
"""Runs of the simulator whose files are needed only for a moment."""

import contextlib
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path

from neural_consensus.messages import Refusal
from neural_consensus.programs import program


@contextlib.contextmanager
def output_of(name: str, *options: str) -> Iterator[Path]:
    """The file or folder that a program wrote to --out."""
    with tempfile.TemporaryDirectory() as folder:
        run = subprocess.run([program(name), *options, f"--out={folder}/out"], capture_output=True, text=True)
        if run.returncode != 0:
            raise Refusal(run.stderr.strip().split("\n")[-1].removeprefix(f"{name}: ") or f"{name} failed")
        yield Path(folder) / "out"
