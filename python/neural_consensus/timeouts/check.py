# SPDX-License-Identifier: MIT
"""Tries a setting with real servers on the copy of the network."""

from __future__ import annotations

import json
import subprocess
import tempfile
from pathlib import Path

from neural_consensus.importers.program import Refusal
from neural_consensus.programs import program
from neural_consensus.timeouts.answer import Tried

CRASHES = 6
FIRST_S = 10.0


def measured(adapter: str, servers: int, network: Path, expected: Tried) -> list[float]:
    """Seconds without writes after each crash of the leader's host."""
    down = expected.longest + 1  # the old leader comes back when there is a new one
    gap = 2 * down + 3
    with tempfile.TemporaryDirectory() as folder:
        run = subprocess.run(
            [program("consensus-scenario"), "--quiet", f"--servers={adapter}", f"--topology={network}",
             f"--nodes={servers}", "--clients=1", "--request-rate=50", f"--out={folder}",
             f"--duration={FIRST_S + CRASHES * gap:.0f}s",
             *(f"--fault=host-crash@{FIRST_S + place * gap:.3f}s+{down:.3f}s:node=leader"
               for place in range(CRASHES))],
            capture_output=True, text=True)
        if run.returncode != 0:
            raise Refusal(run.stderr.strip().splitlines()[-1].removeprefix("consensus-scenario: "))
        faults = json.loads((Path(folder) / "summary.json").read_text())["faults"]
    if any(fault["no_writes_s"] is None for fault in faults):
        raise Refusal("the servers committed no write")
    return sorted(fault["no_writes_s"] for fault in faults)
