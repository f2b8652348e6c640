# SPDX-License-Identifier: MIT
"""Faults that random plans do not have: those that last for minutes, and those of single links."""

import random
from functools import partial

SERVERS = (1, 2, 3)  # every cluster has these


def log_uniform(source: random.Random, low: float, high: float) -> float:
    return round(low * (high / low) ** source.random(), 3)


def lasting_faults(count: int, duration_s: float, seed: int) -> list[str]:
    """Options for faults of different servers. Kinds take turns with the seed, and the rest is drawn."""
    source = random.Random(f"lasting {seed}")
    between = partial(log_uniform, source)
    options = []
    for turn in range(seed * count, (seed + 1) * count):
        server, other = SERVERS[turn % len(SERVERS)], SERVERS[(turn + 1) % len(SERVERS)]
        delay_ms = between(10, 150)
        link = f"delay={delay_ms}ms,jitter={delay_ms * between(0.01, 0.3):.3f}ms"
        kinds = [("slow-link", f"node={server},{link}"),
                 ("slow-disk", f"node={server},factor={between(10, 200)}"),
                 ("slow-cpu", f"node={server},delay={between(3, 60)}ms"),
                 ("slow-link", f"node={server},{link},ramp=20s"),
                 ("omission", f"node={server},loss={between(0.1, 0.5)}"),
                 ("slow-disk", f"node={server},factor={between(20, 80)}"),
                 ("slow-link", f"cut={server}-{other},{link}")]
        kind, keys = kinds[turn % len(kinds)]
        start_s = duration_s * between(0.05, 0.3)
        # Observers learn the delay of a single path as a new route after a minute.
        length_s = between(20, 60) if keys.startswith("cut") else duration_s * between(0.5, 0.9)
        options.append(f"--fault={kind}@{start_s:.1f}s+{length_s:.1f}s:{keys}")
    return options


def brief_faults(count: int, duration_s: float, seed: int) -> list[str]:
    """Options for plain faults at random times, many of them of a single link."""
    source = random.Random(f"brief {seed}")
    between = partial(log_uniform, source)
    options = []
    for _ in range(count):
        server, other = source.sample(SERVERS, 2)
        link = f"delay={between(20, 400)}ms,jitter={between(0.5, 20)}ms"
        kinds = {("slow-link", f"cut={server}-{other},{link}"): 4,
                 ("omission", f"node={server},to={other},loss={between(0.1, 0.4)}"): 1,
                 ("slow-link", f"node={server},{link}"): 1,
                 ("slow-cpu", f"node={server},delay={between(5, 60)}ms"): 1,
                 ("slow-disk", f"node={server},factor={between(20, 100)}"): 2}
        ((kind, keys),) = source.choices(list(kinds), list(kinds.values()))
        options.append(f"--fault={kind}@{source.uniform(10, duration_s - 10):.1f}s+{between(8, 30)}s:{keys}")
    return options
