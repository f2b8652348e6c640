# SPDX-License-Identifier: MIT
"""Draws the clusters of the search: any deployment, with one or two faults at its most tempting server.
Some also have a server that lies from early on."""

import random
from pathlib import Path
from typing import Any

from workflow.generator.deployments import Deployment, draw_deployment
from workflow.generator.faults import KINDS, NODE, TO, draw_keys, usable_keys

LOAD_START_S = 5  # after the first election, in which acting has no part


def fault_of(kind: str, settings: dict[str, Any], deployment: Deployment, draws: random.Random) -> list[str]:
    """A fault comes once, or repeats until the run ends."""
    run_s = settings["run_s"]
    start = round(draws.uniform(0.05, 0.5) * run_s, 1)
    keys = draw_keys(kind, deployment.tempting, deployment.servers, draws)
    if kind == "flapping":
        return [f"--fault=flapping@{start}s{keys}"]
    if draws.random() < settings["repeating"]:
        period, duty = draws.choice(settings["periods_s"]), draws.choice(settings["duties"])
        keys = usable_keys(kind, keys, period * duty, deployment)
        return [f"--fault={kind}@{at}s+{period * duty:g}s{keys}" for at in range(int(start), run_s, period)]
    length_s = draws.choice(settings["lengths_s"])
    return [f"--fault={kind}@{start}s+{length_s}s{usable_keys(kind, keys, length_s, deployment)}"]


def early_lie(settings: dict[str, Any], deployment: Deployment, draws: random.Random) -> str:
    """The leader or a follower lies until the run ends. It picks its own victims, as its id is not known."""
    kind = draws.choice([kind for kind in KINDS if kind.startswith("byzantine-")])
    start = round(LOAD_START_S + draws.uniform(0, settings["early_lies_within_s"]), 1)
    own_keys = [["node=leader", "node=follower"]]
    own_keys += [entries for entries in KINDS[kind].keys if entries not in (NODE, TO)]
    keys = draw_keys(kind, deployment.tempting, deployment.servers, draws, own_keys)
    return f"--fault={kind}@{start}s{keys}"


def with_seed(options: list[str], seed: int) -> list[str]:
    """The seed also draws the first leader, which would otherwise differ with and without acting."""
    (servers,) = [int(option.removeprefix("--nodes=")) for option in options if option.startswith("--nodes=")]
    leader = random.Random(seed).randint(1, servers)
    return [*options, f"--operation=transfer@3s:node={leader}", f"--seed={seed}"]


def draw_cluster(settings: dict[str, Any], number: int, networks: Path) -> list[str]:
    """The options of consensus-scenario, without a seed. A drawn network becomes a file in `networks`."""
    draws = random.Random(settings["first_seed"] + number)
    topology, run_s = draws.choice(settings["topologies"]), settings["run_s"]
    deployment = draw_deployment(settings, topology, run_s, draws, networks / f"uneven-{number}.csv")
    options = [*deployment.options, f"--profile={draws.choice(settings['profiles'])}", f"--duration={run_s}s",
               f"--load-start={LOAD_START_S}s"]
    kinds = settings["fault_kinds"] or list(KINDS)
    for kind in draws.sample(kinds, min(len(kinds), draws.randint(0 if topology == "uneven" else 1, 2))):
        options += fault_of(kind, settings, deployment, draws)
    if draws.random() < settings["early_lies"]:
        options.append(early_lie(settings, deployment, draws))
    return options
