# SPDX-License-Identifier: MIT
"""The hosts of the study of pauses, and how its runs are started."""

import contextlib
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pandas as pd

from neural_consensus.programs import IN_BULK
from workflow.shared.programs import PROGRAMS

RECORDED = "ZooKeeper-"  # begins the names of hosts whose heap was really read


def hosts_of(settings: dict[str, Any]) -> list[str]:
    """The names of all tables of pauses."""
    recorded = [RECORDED + collector for collector in settings["collectors"]]
    return [*(settings["logs"] or {}), *recorded, *settings["files"]]


def shorten(source: str, target: str, seconds: float) -> None:
    """Writes the beginning of a table of pauses."""
    rows = pd.read_csv(source)
    rows[rows.start_s < rows.start_s.min() + seconds].to_csv(target, index=False)


@contextlib.contextmanager
def simulated(*options: str) -> Iterator[Path]:
    """Yields the folder of a run, and deletes it afterwards."""
    with tempfile.TemporaryDirectory(prefix="stalls-") as folder:
        subprocess.run([f"{PROGRAMS}/consensus-scenario", *IN_BULK, *options, f"--out={folder}"], check=True)
        yield Path(folder)
