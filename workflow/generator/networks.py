# SPDX-License-Identifier: MIT
"""Draws uneven networks as edge lists: sites around a hub, thin and lossy links, and blocked clients."""

import random
from typing import Any

FAST = "1Gbps"
HEADER_BYTES = 250  # of a request or an entry, roughly


def leaders_load_bps(servers: int, request_rate: float, value_size: int) -> float:
    """What a leader sends. Half of the requests are writes, whose values go to all followers."""
    values = request_rate * value_size * servers / 2
    headers = (request_rate + 30) * HEADER_BYTES * servers  # with heartbeats and their replies
    return 8 * (values + headers)


def draw_network(settings: dict[str, Any], servers: int, clients: int, load_bps: float, victim: int,
                 draws: random.Random) -> str:
    """The victim has the first client at its site, so it tempts leaders. Each flaw hits it most often."""
    def flawed_server() -> int:
        return draws.choice([victim, victim, draws.randint(1, servers)])

    names = [f"client-{servers + 1 + number}" for number in range(clients)]
    rates, losses = {}, {}
    if draws.random() < settings["thin"]:
        rates[flawed_server()] = f"{round(load_bps / draws.choice(settings['utilisations']))}bps"
    if draws.random() < settings["lossy"]:
        losses[flawed_server()] = draws.choice(settings["losses"])
    lines = ["from,to,delay,rate,loss"]
    for server in range(1, servers + 1):
        lines.append(f"site-{server},hub,{draws.choice(settings['delays_ms'])}ms,{FAST},")
        lines.append(f"{server},site-{server},0.1ms,{rates.get(server, FAST)},{losses.get(server, '')}")
    sites = [victim, *(draws.randint(1, servers) for _ in names[1:])]
    if clients > 1 and draws.random() < settings["blocked"]:
        # This link is the shortest path to that server alone, and loses everything.
        sites[-1] = flawed_server()
        lines.append(f"{names[-1]},{sites[-1]},0.15ms,{FAST},1")
    lines += [f"{name},site-{site},0.1ms,{FAST}," for name, site in zip(names, sites)]
    return "\n".join(lines) + "\n"
