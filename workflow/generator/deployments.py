# SPDX-License-Identifier: MIT
"""Draws a healthy deployment: network, protocol, size, hosts, clients, load and operations."""

import random
from pathlib import Path
from typing import Any, NamedTuple

from workflow.generator.networks import draw_network, leaders_load_bps
from workflow.generator.values import draw_value

PAUSE_TABLES = {"random": "random", "zookeeper": "examples/zookeeper-pauses.csv.gz"}
MOST_FULLY_WATCHED = 7  # servers; the work grows with their square
MOST_WATCHED = 3  # peers, where each server watches only some


class Deployment(NamedTuple):
    options: list[str]  # of consensus-scenario
    servers: int
    protocol: str
    tempting: int  # the server that looks like the best leader, if any does


def stalls_of(kinds: list[str], servers: int, tempting: int, draws: random.Random) -> list[str]:
    kind, hosts = draws.choice(kinds), range(1, servers + 1)
    if kind == "others":
        table = PAUSE_TABLES[draws.choice([name for name in PAUSE_TABLES if name in [*kinds, "random"]])]
        return [f"--host-stalls={host}={table}" for host in hosts if host != tempting]
    if kind == "some":
        some = sorted(draws.sample(hosts, draws.randint(1, servers - 1)))
        return [f"--host-stalls={host}=random" for host in some]
    return [] if kind == "none" else [f"--host-stalls={PAUSE_TABLES[kind]}"]


def raft_options(settings: dict[str, Any], servers: int, run_s: float, draws: random.Random) -> list[str]:
    """An operation is a transfer, or a server that leaves the cluster and joins it again."""
    options = [f"--ns3::RaftApplication::{name}=true" for name in ("SilentWhileWriting", "LeaderWritesFirst")
               if draws.random() < settings["writes_as_etcd"]]
    if draws.random() < settings["operations"]:
        server, start = draws.randint(1, servers), round(draws.uniform(0.1, 0.6) * run_s)
        for turn, kind in enumerate(draws.choice([["transfer"], ["remove", "add"]])):
            if start + 20 * turn < run_s:
                options.append(f"--operation={kind}@{start + 20 * turn}s:node={server}")
    return options


def conditions_of(conditions: dict[str, Any], draws: random.Random) -> list[str]:
    return [f"--{name}={draw_value(each['values'], draws)}".removesuffix("=")
            for name, each in conditions.items() if each["share"] > 0 and draws.random() < each["share"]]


def draw_deployment(settings: dict[str, Any], topology: str, run_s: float, draws: random.Random,
                    edge_list: Path | None = None) -> Deployment:
    """The topology `uneven` is drawn, too, and written to `edge_list`."""
    servers, clients = draws.choice(settings["servers"]), draws.choice(settings["clients"])
    tempting, protocol = draws.randint(1, servers), draws.choice(settings["protocols"])
    rate, value_size = draw_value(settings["request_rates"], draws), draws.choice(settings["value_sizes"])
    if topology == "uneven" and edge_list:
        load_bps = leaders_load_bps(servers, float(rate), value_size)
        edge_list.parent.mkdir(parents=True, exist_ok=True)
        edge_list.write_text(draw_network(settings["uneven"], servers, clients, load_bps, tempting, draws))
        topology = str(edge_list)
    options = [f"--topology={topology}", f"--protocol={protocol}", f"--nodes={servers}",
               f"--clients={clients}", f"--warm-up={draw_value(settings['warm_ups_s'], draws)}s",
               *conditions_of(settings["conditions"], draws),
               *stalls_of(settings["stalls"], servers, tempting, draws)]
    if clients > 0:
        options += [f"--request-rate={rate}", f"--ns3::RaftClientApplication::ValueSize={value_size}",
                    f"--ns3::RaftClientApplication::RetryTimeout={draws.choice(settings['retries_ms'])}ms"]
    else:
        options = [option for option in options if not option.startswith("--load-shift=")]
    if protocol == "none":
        options = [option for option in options if option != "--transport=tcp"]
    if disk_ms := draw_value(settings["disks_ms"], draws):
        options.append(f"--ns3::NodeDisk::MedianLatency={disk_ms}ms")
    if servers > MOST_FULLY_WATCHED or (servers > 3 and draws.random() < settings["partial_watch"]):
        options.append(f"--watch={draws.randint(1, min(servers - 2, MOST_WATCHED))}")
    if protocol == "raft":
        options += raft_options(settings, servers, run_s, draws)
    return Deployment(options, servers, protocol, tempting)
