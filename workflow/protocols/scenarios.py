# SPDX-License-Identifier: MIT
"""Random scenarios with crashes, restarts, partitions and loss, for any protocol. A scenario is drawn from
its number alone."""

import random

from workflow.safety.scenarios import fault

TOPOLOGIES = ["lan", "star", "mesh", "dumbbell", "wan"]
KINDS = ["host-crash", "process-crash", "partition", "omission"]  # each scenario has them all
FURTHER_KINDS = [*KINDS, "flapping", "slow-link", "slow-cpu", "slow-disk", "disk-stall", "degrade"]
# Two of them are often wrong.
DETECTORS = ["fixed-timeout:timeout=110ms", "phi-gaussian:threshold=2", "oracle", "neural:classes=0"]


def options_of(number: int) -> list[str]:
    rng = random.Random(number)
    options = [
        f"--topology={TOPOLOGIES[number % len(TOPOLOGIES)]}",
        f"--nodes={rng.choice([3, 5, 5, 7])}",
        f"--transport={rng.choice(['udp', 'udp', 'tcp'])}",
        f"--loss={rng.choice([0, 0.005, 0.02, 0.1])}",
        f"--duplicate={rng.choice([0, 0, 0.02])}",
        f"--reorder={rng.choice([0, 0, 0.05])}",
        f"--election-timeout={rng.choice(['300ms', '1s'])}",
        f"--request-rate={rng.choice([40, 80])}",
        "--clients=4",
        "--duration=40s",
        f"--RngRun={number + 1}",
    ]
    options += [fault(rng, kind) for kind in KINDS + rng.choices(FURTHER_KINDS, k=rng.randint(1, 4))]
    if rng.random() < 0.5:
        options.append(f"--act-on={rng.choice(DETECTORS)}")
    return options


def byzantine_options_of(number: int, beyond_tolerated: int = 0) -> list[str]:
    """As many servers lie as PBFT tolerates, and so many more. Other faults hit any server."""
    rng = random.Random(number)
    servers = rng.choice([4, 4, 5, 7])
    options = [
        f"--topology={TOPOLOGIES[number % len(TOPOLOGIES)]}",
        f"--nodes={servers}",
        f"--loss={rng.choice([0, 0, 0.005, 0.05])}",
        f"--duplicate={rng.choice([0, 0, 0.02])}",
        f"--reorder={rng.choice([0, 0, 0.05])}",
        f"--election-timeout={rng.choice(['300ms', '1s'])}",
        "--request-rate=20",
        "--clients=4",
        "--duration=40s",
        f"--RngRun={number + 1}",
    ]
    options += [fault(rng, kind) for kind in KINDS]
    # The first servers are the first primaries.
    for server in range(1, (servers - 1) // 3 + beyond_tolerated + 1):
        options += [f"--fault=byzantine-{lie}@{rng.uniform(1, 15):.3f}s:node={server},share={share}"
                    for lie, share in [("equivocating", rng.choice([0.05, 1])), ("false-replies", 0.5)]]
        options.append(f"--fault=byzantine-{rng.choice(['mute', 'selective', 'stale-replay'])}"
                       f"@{rng.uniform(1, 24):.3f}s+{rng.uniform(2, 9):.3f}s:node={server}")
    # With too small a quorum, both halves go on, which random cuts rarely bring about.
    order = rng.sample(range(1, servers + 1), servers)
    halves = (".".join(map(str, half)) for half in (order[:servers // 2], order[servers // 2:]))
    return [*options, f"--fault=partition@{rng.uniform(4, 26):.3f}s+7s:groups={'|'.join(halves)}"]
