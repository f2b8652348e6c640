# SPDX-License-Identifier: MIT
"""Each kind of fault in turn: with its default severity for the probe, and with others for the training."""

import itertools
import random
from collections.abc import Sequence

from neural_consensus.compare.comparison import Case
from neural_consensus.texts import seconds

FAULT_S, GAP_S = 12, 4
LEAST_HEARTBEATS = 30  # of a fault in the probe, since loss and delay take that many to show
DEFAULTS = {"link_ms": 50, "jitter_ms": 10, "cpu_ms": 20, "disk_factor": 50, "loss": 0.3}
# Slow links resemble a rough network, so fine-tuning loses them first, and they get more turns. Lies come
# last, since a proof against a server stays.
FAULTS = (
    "slow-link:node={server},delay={link_ms}ms,jitter={jitter_ms}ms",
    "slow-cpu:node={server},delay={cpu_ms}ms",
    "slow-link:cut={server}-{peer},delay={link_ms}ms,jitter={jitter_ms}ms",
    "slow-disk:node={server},factor={disk_factor}",
    "omission:node={server},loss={loss}",
    "degrade:node={server},outcome=recover",
    "slow-link:node={server},delay={link_ms}ms,jitter={jitter_ms}ms",
    "disk-stall:node={server}",
    "slow-link:cut={server}-{peer},delay={link_ms}ms,jitter={jitter_ms}ms",
    "pause:node={server}",
    "partition:node={server}",
    "flapping:node={server}",
    "blackout:node={server}",
    "host-crash:node={server}",
    "process-crash:node={server}",
    "byzantine-stale-replay:node={server}",
    "byzantine-term-inflation:node={server}",
    "byzantine-lying:node={server}",
    "byzantine-equivocating:node={server}",
    "byzantine-twin:node={server}",
)
# The pretrained classifiers report these kinds by a narrow margin, which a few examples do not preserve.
TRAINING_WEIGHTS = {"slow-disk": 6, "omission": 4, "slow-link": 2}


def start_of(turn: int) -> int:
    return GAP_S + turn * (FAULT_S + GAP_S)


def stretch_of(case: Case) -> float:
    """The factor on all times of the probe. The training has none, since fewer kinds would fit its runs."""
    period_s = seconds(case.value_of("ns3::HeartbeatMonitor::Interval") or "100ms")
    return max(1, LEAST_HEARTBEATS * period_s / FAULT_S)


def option_of(fault: str, turn: int, servers: int, seed: int, severity: float = 1,
              stretch: float = 1) -> str:
    """The servers take turns, and the seed chooses the first."""
    server = 1 + (seed + turn) % servers
    values = {key: f"{severity * value:.3g}" for key, value in DEFAULTS.items()}
    kind, keys = fault.format(server=server, peer=1 + server % servers, **values).split(":")
    return f"--fault={kind}@{stretch * start_of(turn):g}s+{stretch * FAULT_S:g}s:{keys}"


def options_of(faults: Sequence[str], servers: int, seed: int = 0, stretch: float = 1) -> list[str]:
    return [option_of(fault, turn, servers, seed, stretch=stretch) for turn, fault in enumerate(faults)]


def training_options_of(faults: Sequence[str], servers: int, seed: int, duration_s: float) -> list[str]:
    """As many as fit into the run, in a random order, and from half to twice as severe as in the probe."""
    draws = random.Random(seed)
    weighted = [fault for fault in faults for _ in range(TRAINING_WEIGHTS.get(fault.partition(":")[0], 1))]
    order = itertools.cycle(sorted(weighted, key=lambda _: draws.random()))
    turns = range(int(duration_s // (FAULT_S + GAP_S)))
    return [option_of(fault, turn, servers, seed, 2 ** draws.uniform(-1, 1))
            for turn, fault in zip(turns, order)]
