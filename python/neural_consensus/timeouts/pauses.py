# SPDX-License-Identifier: MIT
"""How long nobody can write after a leader's crash, for a setting on a copy of the network."""

from __future__ import annotations

import subprocess
import tempfile
from pathlib import Path

import numpy as np
import pandas as pd

from neural_consensus.importers.program import Refusal
from neural_consensus.programs import IN_BULK, program
from neural_consensus.timeouts.systems import Behaviour

CRASHES = 200
RAFT = "--ns3::RaftApplication::"


def pauses(behaviour: Behaviour, network: Path, trips: np.ndarray, disk: float) -> np.ndarray:
    """Seconds of each crash, by round trips between servers and the time of a synced write."""
    random = np.random.default_rng(1)
    majority = len(trips) // 2 + 1
    to_majority = np.sort(trips, axis=1)[:, majority - 1]
    if behaviour.votes in ("order", "turn"):
        waits = random.uniform(behaviour.shortest, behaviour.longest, CRASHES)
        waits -= random.uniform(0, behaviour.heartbeat, CRASHES) if behaviour.votes == "order" else 0
        return waits + behaviour.settling + 2 * random.choice(to_majority, CRASHES) + disk
    trials = simulated(behaviour, network, len(trips), disk)
    held = random.uniform(*behaviour.held, len(trials))
    committed = to_majority[trials.new_leader.astype(int) - 1] + disk
    return np.maximum(trials.elected_s.to_numpy(), held) + committed


def simulated(behaviour: Behaviour, network: Path, servers: int, disk: float) -> pd.DataFrame:
    """Crashes of the leader of simulated Raft servers that behave so."""
    with tempfile.TemporaryDirectory() as folder:
        out = Path(folder) / "trials.csv"
        options = {
            "--topology": network, "--nodes": servers, "--trials": CRASHES, "--out": out,
            "--timeout-min": f"{behaviour.shortest}s", "--timeout-max": f"{behaviour.longest}s",
            "--heartbeat": f"{behaviour.heartbeat}s", "--give-up": f"{20 * behaviour.longest + 10}s",
            f"{RAFT}PreVote": int(behaviour.votes == "pre-vote"), f"{RAFT}TickInterval": f"{behaviour.tick}s",
            f"{RAFT}QuorumTimeout": f"{behaviour.lease}s",
            f"{RAFT}SilentWhileWriting": int(behaviour.waits_for_disk),
            "--ns3::NodeDisk::MedianLatency": f"{disk}s",
        }
        command = [program("election-trials"), *IN_BULK, *(f"{k}={v}" for k, v in options.items())]
        run = subprocess.run(command, capture_output=True, text=True)
        if run.returncode != 0:
            raise Refusal(run.stderr.strip() or "election-trials failed")
        return pd.read_csv(out).dropna(subset=["elected_s"])
