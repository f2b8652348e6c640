# SPDX-License-Identifier: MIT
"""Each kind of fault in turn, so that a kind which a classifier has lost shows even if random faults seldom
have it."""

from collections.abc import Sequence

from neural_consensus.compare.comparison import Case
from neural_consensus.texts import seconds

FAULT_S, GAP_S = 12, 4
LEAST_HEARTBEATS = 30  # of a fault, since loss and delay take that many to show
# Lies come last, since a proof against a server stays.
FAULTS = (
    "slow-link:node={server},delay=50ms,jitter=10ms",
    "slow-cpu:node={server},delay=20ms",
    "slow-link:cut={server}-{peer},delay=50ms,jitter=10ms",
    "slow-disk:node={server},factor=50",
    "slow-link:cut={links},delay=25ms,jitter=5ms",
    "omission:node={server},loss=0.3",
    "degrade:node={server},outcome=recover",
    "disk-stall:node={server}",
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


def start_of(turn: int) -> int:
    return GAP_S + turn * (FAULT_S + GAP_S)


def stretch_of(case: Case) -> float:
    """The factor on all times."""
    period_s = seconds(case.value_of("ns3::HeartbeatMonitor::Interval") or "100ms")
    return max(1, LEAST_HEARTBEATS * period_s / FAULT_S)


def option_of(fault: str, turn: int, servers: int, seed: int, stretch: float) -> str:
    """The servers take turns, and the seed chooses the first."""
    server = 1 + (seed + turn) % servers
    links = "/".join(f"{server}-{peer}" for peer in range(1, servers + 1) if peer != server)
    kind, keys = fault.format(server=server, peer=1 + server % servers, links=links).split(":")
    return f"--fault={kind}@{stretch * start_of(turn):g}s+{stretch * FAULT_S:g}s:{keys}"


def options_of(faults: Sequence[str], servers: int, seed: int = 0, stretch: float = 1) -> list[str]:
    return [option_of(fault, turn, servers, seed, stretch) for turn, fault in enumerate(faults)]
