# SPDX-License-Identifier: MIT
"""Each kind of fault in turn: with its default severity for the probe, and with others for the training."""

import itertools
import random
from collections.abc import Iterator, Sequence

from neural_consensus.compare.comparison import Case
from neural_consensus.texts import seconds

FAULT_S, GAP_S = 12, 4
LEAST_HEARTBEATS = 30  # of a fault in the probe, since loss and delay take that many to show
DEFAULTS = {"link_ms": 50, "jitter_ms": 10, "half_link_ms": 25, "half_jitter_ms": 5, "cpu_ms": 20,
            "disk_factor": 50, "loss": 0.3}
# Recorded delay is symmetric, so a model that has seen only one-way faults learns to tell them by that.
ONE_WAY_LINKS = "slow-link:node={server},delay={link_ms}ms,jitter={jitter_ms}ms"
SYMMETRIC_LINKS = "slow-link:cut={links},delay={half_link_ms}ms,jitter={half_jitter_ms}ms"
SINGLE_LINK = "slow-link:cut={server}-{peer},delay={link_ms}ms,jitter={jitter_ms}ms"
# Slow links resemble a rough network, so they get more turns. Lies come last, since a proof against a server
# stays.
FAULTS = (
    ONE_WAY_LINKS,
    "slow-cpu:node={server},delay={cpu_ms}ms",
    SINGLE_LINK,
    "slow-disk:node={server},factor={disk_factor}",
    SYMMETRIC_LINKS,
    "omission:node={server},loss={loss}",
    "degrade:node={server},outcome=recover",
    ONE_WAY_LINKS,
    "disk-stall:node={server}",
    SINGLE_LINK,
    "pause:node={server}",
    SYMMETRIC_LINKS,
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
# The three shapes of slow links are over half of the training. The pretrained classifiers report the other
# kinds here by a narrow margin, which a few examples do not preserve.
TRAINING_WEIGHTS = {"slow-link": 6, "slow-disk": 3, "omission": 2, "degrade": 2, "flapping": 2}
TURNS_OF_A_LIE = 7  # a training run has one lie for so many turns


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
    links = "/".join(f"{server}-{peer}" for peer in range(1, servers + 1) if peer != server)
    kind, keys = fault.format(server=server, peer=1 + server % servers, links=links, **values).split(":")
    return f"--fault={kind}@{stretch * start_of(turn):g}s+{stretch * FAULT_S:g}s:{keys}"


def options_of(faults: Sequence[str], servers: int, seed: int = 0, stretch: float = 1) -> list[str]:
    return [option_of(fault, turn, servers, seed, stretch=stretch) for turn, fault in enumerate(faults)]


def shuffled_rounds(faults: Sequence[str], draws: random.Random) -> Iterator[str]:
    """All faults in a random order, again and again."""
    while faults:
        yield from sorted(faults, key=lambda _: draws.random())


def training_options(faults: Sequence[str], servers: int, seed: int,
                     duration_s: float) -> Iterator[list[str]]:
    """For one run after the other: as many faults as fit into it, from half to twice as severe as in the
    probe. Each run goes on in the order of the one before, so that a few short runs lack no kind."""
    draws = random.Random(seed)
    lies = [fault for fault in faults if fault.startswith("byzantine")]
    weighted = [fault for fault in dict.fromkeys(faults) if fault not in lies
                for _ in range(TRAINING_WEIGHTS.get(fault.partition(":")[0], 1))]
    next_lies, next_others = shuffled_rounds(lies, draws), shuffled_rounds(weighted, draws)
    turns = max(int(duration_s // (FAULT_S + GAP_S)), 1)
    for run in itertools.count(seed):
        last = list(itertools.islice(next_lies, turns // TURNS_OF_A_LIE))
        order = [*itertools.islice(next_others, turns - len(last)), *last]
        yield [option_of(fault, turn, servers, run, 2 ** draws.uniform(-1, 1))
               for turn, fault in enumerate(order)]
