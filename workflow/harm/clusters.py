# SPDX-License-Identifier: MIT
"""Draws clusters at random: network, size, stalls, disks, clients, load, operations and faults."""

import functools
import random
import re
import subprocess
from pathlib import Path
from typing import Any

from workflow.harm.networks import draw_network, leaders_load_bps
from workflow.shared.programs import PROGRAMS

ZOOKEEPER = "examples/zookeeper-pauses.csv.gz"
LOAD_START_S = 5  # after the first election, in which acting has no part
CHOOSE_THEIR_SERVERS = ("minority-crash", "cascade")


@functools.cache
def registered_faults() -> list[str]:
    """The simulator lists all kinds when it refuses an unknown one."""
    done = subprocess.run([f"{PROGRAMS}/consensus-scenario", "--fault=?@1s"], capture_output=True, text=True)
    (kinds,) = re.findall(r"one of ([^)]*)", done.stderr)
    return str(kinds).split(", ")


def stalls_of(kind: str, servers: int, victim: int, draws: random.Random) -> list[str]:
    """With `others`, the one server that never pauses has the faults, and so tempts leaders."""
    if kind == "others":
        table = draws.choice(["random", ZOOKEEPER])
        return [f"--host-stalls={host}={table}" for host in range(1, servers + 1) if host != victim]
    if kind == "some":
        hosts = draws.sample(range(1, servers + 1), draws.randint(1, servers - 1))
        return [f"--host-stalls={host}=random" for host in sorted(hosts)]
    if kind == "none":
        return []
    return ["--host-stalls=" + {"random": "random", "zookeeper": str(ZOOKEEPER)}[kind]]


def fault_of(kind: str, settings: dict[str, Any], victim: int, draws: random.Random) -> list[str]:
    """A third of the faults hit the leader. A fault comes once, or repeats until the run ends."""
    run_s = settings["run_s"]
    start = round(draws.uniform(0.05, 0.5) * run_s, 1)
    target = f"node={draws.choice(['leader', str(victim), str(victim)])}"
    variant = draws.choice(settings["variants"].get(kind, [""]))
    target = variant if kind in CHOOSE_THEIR_SERVERS else ",".join(filter(None, [target, variant]))
    period, duty = draws.choice(settings["periods_s"]), draws.choice(settings["duties"])
    if kind == "flapping":
        return [f"--fault=flapping@{start}s:{target},period={period}s,duty={duty}"]
    if draws.random() < settings["repeating"]:
        starts = range(int(start), run_s, period)
        return [f"--fault={kind}@{at}s+{period * duty:g}s:{target}" for at in starts]
    return [f"--fault={kind}@{start}s+{draws.choice(settings['lengths_s'])}s:{target}"]


def operations_of(settings: dict[str, Any], servers: int, draws: random.Random) -> list[str]:
    """A transfer, or a server that leaves the cluster and joins it again."""
    if draws.random() >= settings["operations"]:
        return []
    server, start = draws.randint(1, servers), round(draws.uniform(0.1, 0.6) * settings["run_s"])
    kinds = draws.choice([["transfer"], ["remove", "add"]])
    return [f"--operation={kind}@{start + 20 * turn}s:node={server}" for turn, kind in enumerate(kinds)]


def with_seed(options: list[str], seed: int) -> list[str]:
    """The seed also draws the first leader, which would otherwise differ with and without acting."""
    (servers,) = [int(option.removeprefix("--nodes=")) for option in options if option.startswith("--nodes=")]
    leader = random.Random(seed).randint(1, servers)
    return [*options, f"--operation=transfer@3s:node={leader}", f"--seed={seed}"]


def draw_cluster(settings: dict[str, Any], number: int, networks: Path) -> list[str]:
    """The options of consensus-scenario, without a seed. A drawn network becomes a file in `networks`."""
    draws = random.Random(settings["first_seed"] + number)
    servers, run_s = draws.choice(settings["servers"]), settings["run_s"]
    victim = draws.randint(1, servers)
    topology, clients = draws.choice(settings["topologies"]), draws.choice(settings["clients"])
    rate, value_size = draws.choice(settings["request_rates"]), draws.choice(settings["value_sizes"])
    is_drawn = topology == "uneven"
    if is_drawn:
        networks.mkdir(parents=True, exist_ok=True)
        topology = networks / f"uneven-{number}.csv"
        load_bps = leaders_load_bps(servers, rate, value_size)
        topology.write_text(draw_network(settings["uneven"], servers, clients, load_bps, victim, draws))
    options = [
        f"--topology={topology}",
        f"--clients={clients}",
        f"--request-rate={rate}",
        f"--ns3::RaftClientApplication::ValueSize={value_size}",
        f"--nodes={servers}",
        f"--profile={draws.choice(settings['profiles'])}",
        f"--duration={run_s}s",
        f"--load-start={LOAD_START_S}s",
        f"--ns3::NodeDisk::MedianLatency={draws.choice(settings['disks_ms'])}ms",
        f"--ns3::RaftClientApplication::RetryTimeout={draws.choice(settings['retries_ms'])}ms",
        *stalls_of(draws.choice(settings["stalls"]), servers, victim, draws),
        *operations_of(settings, servers, draws),
    ]
    if draws.random() < 0.5:
        options.append("--ns3::RaftApplication::SilentWhileWriting=true")  # as etcd
    if draws.random() < 0.5:
        options.append("--ns3::RaftApplication::LeaderWritesFirst=true")
    kinds = settings["fault_kinds"] or registered_faults()
    for kind in draws.sample(kinds, min(len(kinds), draws.randint(0 if is_drawn else 1, 2))):
        options += fault_of(kind, settings, victim, draws)
    if servers > 3 and draws.random() < settings["partial_watch"]:
        options.append(f"--watch={draws.randint(1, servers - 2)}")
    return options
