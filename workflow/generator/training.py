# SPDX-License-Identifier: MIT
"""Draws a run to train on: any deployment, with faults at random times, which may overlap."""

import random
from typing import Any

from neural_consensus.training_faults import UNLEARNED, dense_faults
from workflow.generator.deployments import Deployment, draw_deployment
from workflow.generator.faults import KINDS, draw_keys, usable_keys
from workflow.generator.values import draw_value

FIRST_FAULT_S = 5  # after the first election
LASTING_OUTAGE_S = 30  # a longer one shows nothing new, and hides other faults
OUTAGES = ("host-crash", "process-crash", "minority-crash", "cascade", "pause", "blackout")


def length_of(kind: str, settings: dict[str, Any], draws: random.Random) -> float:
    length_s = float(draw_value(settings["degradations_s" if kind == "degrade" else "lengths_s"], draws))
    return min(length_s, LASTING_OUTAGE_S) if kind in OUTAGES else length_s


def can_happen(kind: str, protocol: str) -> bool:
    if protocol == "none":
        return not kind.startswith("byzantine")
    return protocol == "raft" or not KINDS[kind].is_only_of_raft


def faults_of(settings: dict[str, Any], deployment: Deployment, run_s: float,
              draws: random.Random) -> list[str]:
    weights = {name: kind.weight for name, kind in KINDS.items()
               if name not in UNLEARNED and can_happen(name, deployment.protocol)}
    weights = settings["kinds"] or weights
    gap_s = float(draw_value(settings["gaps_s"], draws))
    options = []
    start_s: float = FIRST_FAULT_S
    while (start_s := start_s + draws.expovariate(1 / gap_s)) < run_s - 1:
        (kind,) = draws.choices(list(weights), list(weights.values()))
        server = draws.randint(1, deployment.servers)
        keys = draw_keys(kind, server, deployment.servers, draws, settings["fault_keys"].get(kind))
        if deployment.protocol == "none":
            keys = keys.replace("node=leader", f"node={server}")
        length_s = length_of(kind, settings, draws)
        keys = usable_keys(kind, keys, length_s, deployment)
        options.append(f"--fault={kind}@{start_s:.1f}s+{length_s:g}s{keys}")
        if f"node={server}" in keys and draws.random() < settings["on_two_servers"]:
            keys = keys.replace(f"node={server}", f"node={server % deployment.servers + 1}")
            later_s = min(start_s + draws.choice([0, draws.uniform(0, length_s / 2)]), run_s - 1)
            options.append(f"--fault={kind}@{later_s:.1f}s+{length_s:g}s{keys}")
    return options


def draw_training_run(settings: dict[str, Any], topology: str, run_s: float, seed: int) -> list[str]:
    """The options of consensus-scenario. A random plan adds faults whose severity follows the noise of the
    network."""
    draws = random.Random(seed)
    deployment = draw_deployment(settings, topology, run_s, draws)
    if settings["regime"] == "healthy":
        return deployment.options
    if settings["regime"] == "dense":
        return [*deployment.options, *dense_faults()]
    options = [*deployment.options, *faults_of(settings, deployment, run_s, draws)]
    if draws.random() < settings["plans"]:
        weights = [*settings["plan_weights"], *(f"{kind}:0" for kind in UNLEARNED)]
        options += ["--random-faults", f"--fault-gap={draw_value(settings['plan_gaps_s'], draws)}s",
                    f"--fault-weights={','.join(weights)}"]
        if settings["plan_splits"]:
            options.append(f"--fault-splits={settings['plan_splits']}")
    return options
