# SPDX-License-Identifier: MIT
"""How long clients cannot write after a leader's crash, for a setting on a copy of the network."""

from pathlib import Path

import numpy as np
import pandas as pd

from neural_consensus.programs import IN_BULK
from neural_consensus.timeouts.behaviour import Behaviour
from neural_consensus.timeouts.runs import output_of

CRASHES = 200
DRAWS = 4000  # crashes where they are computed
RAFT = "--ns3::RaftApplication::"


def pauses(behaviour: Behaviour, network: Path, trips: np.ndarray, disk: float) -> np.ndarray:
    """Seconds of each crash, by round trips between servers and the time of a synced write."""
    random = np.random.default_rng(1)
    servers = len(trips)
    majority = servers // 2 + 1
    to_majority = np.sort(trips, axis=1)[:, majority - 1]
    if behaviour.votes in ("pre-vote", "one"):
        trials = simulated(behaviour, network, servers, disk)
        held = random.uniform(*behaviour.held, len(trials))
        committed = (1 + behaviour.more_trips) * to_majority[trials.new_leader.astype(int) - 1] + disk
        return np.maximum(trials.elected_s.to_numpy(), held) + committed
    if behaviour.votes == "turn" and servers < 4:
        return np.empty(0)  # no crash ends, as more than two thirds have to vote
    if behaviour.votes == "timer":
        waits = np.sort(noticed(behaviour, servers - 1, random), axis=1)[:, majority - 1]
    else:
        waits = random.uniform(behaviour.shortest, behaviour.longest, DRAWS)
        waits -= random.uniform(0, behaviour.heartbeat, DRAWS) if behaviour.votes == "order" else 0
    settling = random.uniform(*behaviour.settling, DRAWS)
    return waits + settling + (2 + behaviour.more_trips) * random.choice(to_majority, DRAWS) + disk


def noticed(behaviour: Behaviour, followers: int, random: np.random.Generator) -> np.ndarray:
    """When each follower gives up after each crash, if its timer runs freely: at the first expiry that comes
    at least the shortest timeout after the last message. The timers have run for long before the crash."""
    expiries = random.uniform(behaviour.shortest, behaviour.longest, (DRAWS, followers, 50)).cumsum(axis=2)
    expiries -= random.uniform(30, 45, (DRAWS, 1, 1)) * behaviour.shortest
    return np.where(expiries >= behaviour.shortest, expiries, np.inf).min(axis=2)


def simulated(behaviour: Behaviour, network: Path, servers: int, disk: float) -> pd.DataFrame:
    """Crashes of the leader of simulated Raft servers that behave so."""
    options = {
        "--topology": network, "--nodes": servers, "--trials": CRASHES,
        "--timeout-min": f"{behaviour.shortest}s", "--timeout-max": f"{behaviour.longest}s",
        "--heartbeat": f"{behaviour.heartbeat}s", "--give-up": f"{20 * behaviour.longest + 10}s",
        f"{RAFT}PreVote": int(behaviour.votes == "pre-vote"), f"{RAFT}TickInterval": f"{behaviour.tick}s",
        f"{RAFT}QuorumTimeout": f"{behaviour.lease}s", "--ns3::NodeDisk::MedianLatency": f"{disk}s",
        f"{RAFT}SilentWhileWriting": int(behaviour.waits_for_disk),
    }
    with output_of("election-trials", *IN_BULK, *(f"{k}={v}" for k, v in options.items())) as file:
        return pd.read_csv(file).dropna(subset=["elected_s"])
