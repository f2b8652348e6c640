# SPDX-License-Identifier: MIT
"""What each system lets its operators set, and how its servers then replace a leader.

Names, defaults and limits are those of the systems' own sources: etcd server/embed/config.go, Consul
agent/config, hashicorp/raft config.go, TiKV components/raftstore/src/store/config.rs, CockroachDB
pkg/base/config.go, Kafka QuorumConfig.java and KIP-1236, ZooKeeper zoo_sample.cfg, CometBFT config/config.go.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import NamedTuple

Values = dict[str, float]  # settings, in the units that the system takes

TIMES_S = [0.25, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 1, 1.25, 1.5, 1.75, 2, 2.5, 3, 4, 5, 6, 8, 10, 12, 15, 20, 25,
           30, 40, 50]


class Behaviour(NamedTuple):
    """How servers replace a leader; times are seconds."""

    heartbeat: float
    shortest: float  # of a follower's timeout, which it draws anew each time
    longest: float
    # Who gives up on a leader: a majority ("pre-vote"), any follower ("one"), or a majority without votes
    # ("order"). In "turn", each validator leads at its own.
    votes: str = "pre-vote"
    tick: float = 0  # in which the server looks at its clock
    lease: float = 0  # after which a leader gives up that a majority does not answer; 0 for `shortest`
    held: tuple[float, float] = (0, 0)  # how long a crashed leader's lease keeps others from writing
    settling: float = 0  # beyond round trips, until a new leader takes writes
    waits_for_disk: bool = False  # whether a write that hangs holds back heartbeats


class System(NamedTuple):
    """A system whose operators ask."""

    title: str
    today: Values  # defaults
    choices: Callable[[], list[Values]]
    behaviour: Callable[[Values], Behaviour]
    lines: Callable[[Values], list[str]]  # for its configuration
    adapter: Callable[[Values], str] | None = None  # for --servers, where real ones can be tried
    note: str = ""
    takes_detectors: bool = False  # whether a program can begin elections when a detector tells it


def shown(name: str, value: float) -> str:
    return f"{name}={value:g}"


def etcd_choices() -> list[Values]:
    return [{"heartbeat-interval": min(100, 200 * time), "election-timeout": 1000 * time} for time in TIMES_S]


def etcd(version: str, votes: str) -> System:
    return System(
        f"etcd {version}",
        {"heartbeat-interval": 100, "election-timeout": 1000},
        etcd_choices,
        lambda v: Behaviour(v["heartbeat-interval"] / 1e3, v["election-timeout"] / 1e3,
                            v["election-timeout"] / 500, votes, v["heartbeat-interval"] / 1e3,
                            waits_for_disk=True),
        lambda v: ["etcd " + " ".join(f"--{shown(name, value)}" for name, value in v.items())],
        lambda v: (f"etcd:heartbeat={v['heartbeat-interval']:g},election={v['election-timeout']:g}"
                   f",pre-vote={int(votes == 'pre-vote')}"),
    )


def hashicorp(time: float) -> Behaviour:
    return Behaviour(0.15 * time, time, 2 * time, lease=time / 2)


CONSUL = System(
    "Consul 1.20 or later",
    {"raft_multiplier": 5},
    lambda: [{"raft_multiplier": factor} for factor in range(1, 11)],
    lambda v: hashicorp(v["raft_multiplier"]),
    lambda v: [f"performance {{ raft_multiplier = {v['raft_multiplier']:g} }}"],
    note="One number scales the heartbeat and election timeouts and the leader's lease.",
)

HASHICORP_RAFT = System(
    "hashicorp/raft 1.7 or later",
    {"HeartbeatTimeout": 1000, "ElectionTimeout": 1000, "LeaderLeaseTimeout": 500},
    lambda: [{"HeartbeatTimeout": 1000 * time, "ElectionTimeout": 1000 * time,
              "LeaderLeaseTimeout": 500 * time} for time in TIMES_S],
    lambda v: hashicorp(v["HeartbeatTimeout"] / 1e3)._replace(lease=v["LeaderLeaseTimeout"] / 1e3),
    lambda v: [f"config.{name} = {value:g} * time.Millisecond" for name, value in v.items()],
)

TIKV = System(
    "TiKV",
    {"raft-base-tick-interval": 1000},
    lambda: [{"raft-base-tick-interval": 100 * time} for time in TIMES_S],
    lambda v: Behaviour(v["raft-base-tick-interval"] / 500, v["raft-base-tick-interval"] / 100,
                        v["raft-base-tick-interval"] / 50, tick=v["raft-base-tick-interval"] / 1e3),
    lambda v: ["[raftstore]", f'raft-base-tick-interval = "{v["raft-base-tick-interval"]:g}ms"',
               "raft-heartbeat-ticks = 2", "raft-election-timeout-ticks = 10",
               f'raft-store-max-leader-lease = "{9 * v["raft-base-tick-interval"]:g}ms"'],
    note="More ticks a second cost processor time with many regions.",
)

COCKROACHDB = System(
    "CockroachDB",
    {"COCKROACH_RAFT_TICK_INTERVAL": 500, "COCKROACH_RANGE_LEASE_DURATION": 6000},
    lambda: [{"COCKROACH_RAFT_TICK_INTERVAL": 250 * time, "COCKROACH_RANGE_LEASE_DURATION": 3000 * time}
             for time in TIMES_S],
    lambda v: Behaviour(v["COCKROACH_RAFT_TICK_INTERVAL"] / 500, v["COCKROACH_RAFT_TICK_INTERVAL"] / 250,
                        v["COCKROACH_RAFT_TICK_INTERVAL"] / 125, tick=v["COCKROACH_RAFT_TICK_INTERVAL"] / 1e3,
                        held=(v["COCKROACH_RANGE_LEASE_DURATION"] / 2e3,
                              v["COCKROACH_RANGE_LEASE_DURATION"] / 1e3)),
    lambda v: [f"export {name}={value:g}ms" for name, value in v.items()],
    note="Most of the time without writes is the old leaseholder's lease.",
)

KAFKA = System(
    "Kafka 4.0 or later, KRaft",
    {"controller.quorum.fetch.timeout.ms": 2000},
    lambda: [{"controller.quorum.fetch.timeout.ms": 1000 * time} for time in TIMES_S if time >= 1],
    # All followers wait equally long, from their last fetch on, which the leader answers within 0.5 s.
    lambda v: Behaviour(0.25, v["controller.quorum.fetch.timeout.ms"] / 1e3 - 0.25,
                        v["controller.quorum.fetch.timeout.ms"] / 1e3 + 0.25),
    lambda v: [shown(*item) for item in v.items()],
    note="Writes are those of the controllers; partitions have leaders of their own.",
)

ZOOKEEPER = System(
    "ZooKeeper",
    {"tickTime": 2000, "syncLimit": 5},
    lambda: [{"tickTime": 200 * time, "syncLimit": 5} for time in TIMES_S],
    # As measured with ZooKeeper 3.8, whose servers elect the one with the newest log in no random time.
    lambda v: Behaviour(v["tickTime"] / 2e3, v["tickTime"] * v["syncLimit"] / 1e3,
                        v["tickTime"] * v["syncLimit"] / 1e3, "order", settling=0.55),
    lambda v: [shown(*item) for item in v.items()] + ["initLimit=10"],
    lambda v: f"zookeeper:tick={v['tickTime']:g}",
    note="Clients' sessions last 2 to 20 ticks: check that theirs still fit.",
)

COMETBFT = System(
    "CometBFT",
    {"timeout_propose": 3000},
    lambda: [{"timeout_propose": 1000 * time} for time in TIMES_S],
    lambda v: Behaviour(0.1, v["timeout_propose"] / 1e3, v["timeout_propose"] / 1e3, "turn"),
    lambda v: ["[consensus]", f'timeout_propose = "{v["timeout_propose"]:g}ms"',
               f'timeout_propose_delta = "{v["timeout_propose"] / 6:.0f}ms"'],
    note="A crashed validator costs this time whenever it is its turn; elections are rounds without a block.",
)

ETCD_RAFT = System(
    "etcd's raft library, with ticks of 100 ms",
    {"HeartbeatTick": 1, "ElectionTick": 10},
    lambda: [{"HeartbeatTick": 1, "ElectionTick": round(10 * time)} for time in TIMES_S],
    lambda v: Behaviour(v["HeartbeatTick"] / 10, v["ElectionTick"] / 10, v["ElectionTick"] / 5, tick=0.1),
    lambda v: [*(f"Config.{name} = {value:g}" for name, value in v.items()), "Config.PreVote = true",
               "Config.CheckQuorum = true"],
    note="Programs on this library can call Campaign() when a majority's detectors suspect the leader.",
    takes_detectors=True,
)

SYSTEMS = {
    "etcd": etcd("3.5 or later", "pre-vote"),
    "etcd-3.4": etcd("3.4", "one"),
    "etcd-raft": ETCD_RAFT,
    "consul": CONSUL,
    "hashicorp-raft": HASHICORP_RAFT,
    "tikv": TIKV,
    "cockroachdb": COCKROACHDB,
    "kafka": KAFKA,
    "zookeeper": ZOOKEEPER,
    "cometbft": COMETBFT,
}
