# SPDX-License-Identifier: MIT
"""What the neural detector would do in place of a timeout, on a copy of the network."""

from __future__ import annotations

import json
import subprocess
import tempfile
from pathlib import Path
from typing import Any

import numpy as np

from neural_consensus.importers.program import Refusal
from neural_consensus.intervals import rate_interval
from neural_consensus.programs import IN_BULK, program
from neural_consensus.timeouts.answer import Tried
from neural_consensus.timeouts.needless import MONTH, Rates
from neural_consensus.timeouts.systems import Values

CRASHES = 20
LEARNS_S = 130  # before the first crash
GAP_S = 12
QUIET_S = 3600


def with_detector(network: Path, servers: int, values: Values) -> Tried:
    """Simulated Raft servers whose elections begin when a majority suspects the leader."""
    crashes = [f"--fault=host-crash@{LEARNS_S + place * GAP_S}s+5s:node=leader" for place in range(CRASHES)]
    broken = summary(network, servers, LEARNS_S + CRASHES * GAP_S, ["--request-rate=100", *crashes])
    quiet = summary(network, servers, QUIET_S, ["--clients=0"])
    pauses = [fault["no_writes_s"] or GAP_S for fault in broken["faults"]]
    needless = quiet["raft"]["elections_won"] - 1
    low, high = rate_interval(needless, QUIET_S / MONTH)
    return Tried(dict.fromkeys(values, np.nan), np.nan, Rates(needless * MONTH / QUIET_S, low, high, high),
                 float(np.median(pauses)), float(np.percentile(pauses, 95)))


def summary(network: Path, servers: int, seconds: float, options: list[str]) -> dict[str, Any]:
    """That of a run."""
    with tempfile.TemporaryDirectory() as folder:
        run = subprocess.run(
            [program("consensus-scenario"), *IN_BULK, f"--topology={network}", f"--nodes={servers}",
             "--act-on=neural:replace=crashed+partitioned,avoid=", f"--duration={seconds:g}s",
             f"--out={folder}", *options], capture_output=True, text=True)
        if run.returncode != 0:
            raise Refusal(run.stderr.strip().splitlines()[-1].removeprefix("consensus-scenario: "))
        return dict(json.loads((Path(folder) / "summary.json").read_text()))
