# SPDX-License-Identifier: MIT
"""Draws the keys of a fault. A test holds this table against the kinds and keys that the simulator has."""

import random
from typing import NamedTuple

from workflow.generator.deployments import Deployment
from workflow.generator.values import draw_value


class Kind(NamedTuple):
    """A fault takes one entry of each list in `keys`, where "" leaves the default. places_of() has the words
    in braces."""

    weight: float  # how often training has it
    keys: list[list[str]]
    is_only_of_raft: bool = False


NODE = ["node={node}"]
TO = ["", "", "to={peers}"]
CUTS = ["node={node}", "node={node},direction=in", "node={node},direction=out", "cut={links}", "cut={links}",
        "groups={groups}"]
RAMP = ["", "", "", "ramp=2..30s"]
LIE = [NODE, TO, ["", "share=0.1..1"], ["", "", "", "from=0.05..0.2s,until=2..20s"]]
MAGNITUDE = ["", "magnitude=5", "magnitude=20", "magnitude=200", "magnitude=5000"]
RESOURCES = [*(f"resource={name}" for name in ("heap", "cpu", "disk", "queue")),
             "resource=nic,direction={direction}"]

KINDS = {
    "host-crash": Kind(1, [NODE]),
    "process-crash": Kind(1, [NODE]),
    "minority-crash": Kind(0.3, [["", "count=1"]]),
    "cascade": Kind(0.3, [["", "count=2"], ["", "gap=0.2..5s"], ["", "down=1..10s"]]),
    "pause": Kind(0.7, [NODE]),
    "slow-cpu": Kind(3, [NODE, ["", "factor=2..100"], ["", "delay=1..500ms", "delay=1..500ms"], RAMP]),
    "slow-disk": Kind(4, [NODE, ["", "factor=5..2000"], ["", "", "bout=0.2..4s,gap=0.5..10s"]]),
    "disk-stall": Kind(0.7, [NODE]),
    "slow-link": Kind(6, [[*NODE, "cut={links}"], ["", "delay=3..300ms", "delay=100..2000ms"],
                          ["", "jitter=0.1..200ms"], RAMP]),
    "omission": Kind(8, [NODE, TO, ["direction={direction}"], ["", "loss=0.05..0.5", "loss=0.3..0.95"]]),
    "partition": Kind(3, [CUTS]),
    "flapping": Kind(1, [CUTS, ["", "period=0.5..40s"], ["", "duty=0.1..0.9"]]),
    "blackout": Kind(0.3, [NODE]),
    "clock-skew": Kind(1.5, [NODE, ["", "offset=0.01..100s", "offset=-0.01..100s"],
                             ["", "drift=10..10000", "drift=-10..10000"]]),
    "degrade": Kind(4, [NODE, RESOURCES, ["", "", "outcome=crash", "outcome=recover"],
                        ["", "severity=0.05..1"], ["down=1..20s"]]),
    "byzantine-lying": Kind(1, [*LIE, MAGNITUDE, ["", "", "clock=1"]]),
    "byzantine-selective": Kind(1, LIE),
    "byzantine-equivocating": Kind(1, [*LIE, MAGNITUDE]),
    "byzantine-twin": Kind(0.5, [NODE, TO]),
    "byzantine-term-inflation": Kind(0.5, [*LIE, ["", "magnitude=1", "magnitude=50"], ["", "period=0.3..8s"]],
                                     is_only_of_raft=True),
    "byzantine-stale-replay": Kind(0.5, [*LIE, ["", "age=0.3..10s"]], is_only_of_raft=True),
    "byzantine-vote-withholding": Kind(0.5, LIE),
}
KEYS_LEFT_OUT = {"exact": "starts are random already", "seed": "the run's seed decides",
                 "groups": "they stand for cuts, so slow links do without them",
                 "cut": "lossy paths are drawn by to= and direction="}


def places_of(server: int, servers: int, draws: random.Random) -> dict[str, str]:
    """Peers, links and groups around a server. Half of the faults of links hit only one."""
    others = draws.sample([each for each in range(1, servers + 1) if each != server], servers - 1)
    peers = others[:draws.choice([1, draws.randint(1, len(others))])]
    link = draws.choice(["{0}-{1}", "{0}-{1}", "{0}>{1}", "{1}>{0}"])
    splits = min(draws.choice([1, 1, 2]), len(others))
    borders = [0, *sorted(draws.sample(range(1, servers), splits)), servers]
    groups = [[server, *others][start:end] for start, end in zip(borders, borders[1:])]
    return {"node": str(server),
            "peers": ".".join(map(str, peers)),
            "links": "/".join(link.format(server, peer) for peer in peers),
            "groups": "|".join(".".join(map(str, group)) for group in groups),
            "direction": draws.choice(["out", "in", "both"])}


def draw_keys(kind: str, server: int, servers: int, draws: random.Random,
              own_keys: list[list[str]] | None = None) -> str:
    """What follows a fault's times, with its colon. A third of the faults that name no second server hit
    the leader instead."""
    keys = ",".join(filter(None, (draw_value(entries, draws) for entries in own_keys or KINDS[kind].keys)))
    places = places_of(server, servers, draws)
    if "{peers}" not in keys and draws.random() < 1 / 3:
        places["node"] = "leader"
    return f":{keys.format(**places)}" if keys else ""


def usable_keys(kind: str, keys: str, length_s: float, deployment: Deployment) -> str:
    """The drawn keys without those that would have no effect, which the simulator refuses."""
    given = dict(pair.split("=") for pair in keys.removeprefix(":").split(",") if pair)
    options = " ".join(deployment.options)
    minority = (deployment.servers - options.count("--operation=remove") - 1) // 2
    if kind in ("minority-crash", "cascade") and minority == 0:
        given.setdefault("count", "1")

    def outlasts_fault(key: str) -> bool:
        return float(given.get(key, "0s").removesuffix("s")) > length_s

    unused = {"factor": kind == "slow-cpu" and "NodeCpu::MessageCost=" not in options,
              "gap": kind == "cascade" and int(given.get("count", minority)) == 1,
              "down": outlasts_fault("down") if kind == "cascade" else given.get("outcome") == "recover",
              "until": outlasts_fault("until")}
    kept = ",".join(f"{key}={value}" for key, value in given.items() if not unused.get(key))
    return f":{kept}" if kept else ""
