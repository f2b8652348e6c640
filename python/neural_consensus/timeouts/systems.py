# SPDX-License-Identifier: MIT
"""What each system lets its operators set, and how its servers then replace a leader.

Names, defaults and limits are those of the systems' own sources: etcd server/embed/config.go and
raft/node.go, k3s pkg/etcd/etcd.go, hashicorp/raft 1.7 config.go and raft.go, Consul agent/config, Vault
physical/raft/raft.go and vault/ha.go, Nomad command/agent/agent.go, TiKV 8.5 src/config/mod.rs and
raftstore's config.rs, CockroachDB pkg/base/config.go, Kafka QuorumConfig.java, KafkaRaftClient.java and
KIP-1236, ZooKeeper zoo_sample.cfg and LearnerHandler.java, CometBFT 0.38 config/config.go, consensus/state.go
and types/vote_set.go.
"""

import math
from collections.abc import Callable
from typing import NamedTuple

from neural_consensus.timeouts.behaviour import Behaviour

Values = dict[str, float]  # settings: milliseconds, or counts

# Timeouts in seconds: those that the picture shows, and those between them that may be advised as well.
SHOWN = [0.25, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 1, 1.2, 1.5, 1.7, 2, 2.5, 3, 4, 5, 6, 8, 10, 12, 15, 20, 30, 50]
STEPS = sorted({*SHOWN, *(tenths / 10 for tenths in [*range(5, 20), *range(20, 40, 2), *range(40, 100, 5)]),
                *range(10, 20), *range(20, 50, 2)})


class System(NamedTuple):
    """A system whose operators ask."""

    title: str
    today: Values  # defaults
    setting: Callable[[float], Values]  # for a timeout in seconds; other values stay as they are today
    behaviour: Callable[[Values], Behaviour]
    lines: Callable[[Values, Values], list[str]]  # for its configuration, from a choice and today's settings
    adapter: Callable[[Values, Values], str] | None = None  # for --servers, where real ones can be tried
    hints: tuple[str, ...] = ()  # on how to apply these lines
    notes: tuple[str, ...] = ()  # that also hold where no setting is advised
    is_checked: bool = True  # whether the model was compared with the system, or with its library for Raft
    has_jvm: bool = False
    takes_detectors: bool = False  # whether a program can begin elections when a detector tells it


def assigned(values: Values, form: str = "{}={:.0f}") -> list[str]:
    return [form.format(name, value) for name, value in values.items()]


def etcd(version: str, votes: str) -> System:
    def behaviour(values: Values) -> Behaviour:
        tick = values["heartbeat-interval"]
        timeout = values["election-timeout"] // tick * tick / 1e3  # etcd rounds down to whole ticks
        return Behaviour(tick / 1e3, timeout, 2 * timeout, votes, tick / 1e3, waits_for_disk=True)

    return System(
        f"etcd {version}",
        {"heartbeat-interval": 100, "election-timeout": 1000},
        lambda time: {"heartbeat-interval": min(100, 200 * time), "election-timeout": 1000 * time},
        behaviour,
        lambda v, _: [" ".join(["etcd", *assigned(v, "--{}={:.0f}")])],
        lambda v, _: (f"etcd:heartbeat={v['heartbeat-interval']:g},election={v['election-timeout']:g}"
                      f",pre-vote={int(votes == 'pre-vote')}"),
    )


K3S = etcd("", "pre-vote")._replace(
    title="k3s with its embedded etcd",
    today={"heartbeat-interval": 500, "election-timeout": 5000},
    lines=lambda v, _: ["etcd-arg:", *assigned(v, '  - "{}={:.0f}"')],
    hints=("These lines belong into /etc/rancher/k3s/config.yaml.",),
)

OLDER = "With a library before 1.7, which has no pre-vote, a crash costs up to 1.5 times as long."


def hashicorp(time: float) -> Behaviour:
    return Behaviour(0.15 * time, time, 2 * time, "timer", lease=time / 2, more_trips=1)


def multiplied(title: str, block: str, name: str, default: int, *notes: str) -> System:
    """A product on hashicorp/raft."""
    return System(
        f"{title}, with hashicorp/raft 1.7 or later",
        {name: default},
        lambda time: {name: min(math.ceil(time), 10)},
        lambda v: hashicorp(v[name]),
        lambda v, _: [f"{block} {{ {name} = {v[name]:g} }}"],
        hints=(f"Add it to your block {block}. It scales timeouts and the leader's lease.",),
        notes=(OLDER, *notes),
    )


HASHICORP_RAFT = System(
    "hashicorp/raft 1.7 or later",
    {"HeartbeatTimeout": 1000, "ElectionTimeout": 1000, "LeaderLeaseTimeout": 500},
    lambda s: {"HeartbeatTimeout": 1000 * s, "ElectionTimeout": 1000 * s, "LeaderLeaseTimeout": 500 * s},
    lambda v: hashicorp(v["HeartbeatTimeout"] / 1e3)._replace(lease=v["LeaderLeaseTimeout"] / 1e3),
    lambda v, _: assigned(v, "config.{} = {:.0f} * time.Millisecond"),
    notes=(OLDER,),
)


def tikv_lines(values: Values, _: Values) -> list[str]:
    tick = values["raft-base-tick-interval"]
    # TiKV refuses to start unless connections are kept alive for two heartbeats.
    server = ["[server]", f'grpc-keepalive-time = "{4 * tick:.0f}ms"'] if 4 * tick > 10000 else []
    return [*server, "[raftstore]", f'raft-base-tick-interval = "{tick:g}ms"', "raft-heartbeat-ticks = 2",
            "raft-election-timeout-ticks = 10", f'raft-store-max-leader-lease = "{9 * tick:.0f}ms"']


TIKV = System(
    "TiKV 8",
    {"raft-base-tick-interval": 1000},
    lambda time: {"raft-base-tick-interval": round(100 * time)},
    lambda v: Behaviour(v["raft-base-tick-interval"] / 500, v["raft-base-tick-interval"] / 100,
                        v["raft-base-tick-interval"] / 50, tick=v["raft-base-tick-interval"] / 1e3),
    tikv_lines,
    hints=("In a rolling restart no lease may outlast the timeout of another server, or reads can be stale:",
           "lengthen the tick everywhere before the lease, and shorten the lease before the tick."),
    notes=("Regions that hibernate notice a crash only once a request or a broken connection wakes them.",),
    is_checked=False,
)

BEAT, SUPPORT = (f"COCKROACH_STORE_LIVENESS_{name}" for name in ("HEARTBEAT_INTERVAL", "SUPPORT_DURATION"))
TICK, LEASE = "COCKROACH_RAFT_TICK_INTERVAL", "COCKROACH_RANGE_LEASE_DURATION"

COCKROACHDB = System(
    "CockroachDB 25.2 or later, with leader leases",
    {BEAT: 1000, SUPPORT: 3000},
    lambda time: {BEAT: round(1000 * max(time, 1) / 3), SUPPORT: 1000 * max(time, 1)},
    # Once the support has expired, the first follower campaigns within four ticks. Pre-vote, vote, append
    # and lease then take a round trip each.
    lambda v: Behaviour(v[BEAT] / 1e3, v[SUPPORT] / 1e3, v[SUPPORT] / 1e3, "order", settling=(0, 2),
                        more_trips=2, waits_for_disk=True),
    lambda v, _: assigned(v, "export {}={:.0f}ms"),
    notes=("Until 25.1 other settings decide: see --system=cockroachdb-25.1.",),
    is_checked=False,
)

COCKROACHDB_EPOCHS = COCKROACHDB._replace(
    title="CockroachDB until 25.1, without leader leases",
    today={TICK: 500, LEASE: 6000},
    setting=lambda time: {TICK: round(250 * max(time, 1)), LEASE: round(3000 * max(time, 1))},
    # Once the lease has expired, the new epoch takes two round trips, and the new lease one.
    behaviour=lambda v: Behaviour(v[TICK] / 500, v[TICK] / 250, v[TICK] / 125, tick=v[TICK] / 1e3,
                                  held=(v[LEASE] / 2e3, v[LEASE] / 1e3), more_trips=2),
    notes=("Most of the time without writes is the old leaseholder's lease.",),
)

FETCH = "controller.quorum.fetch.timeout.ms"
KAFKA = System(
    "Kafka 4.0 or later, KRaft",
    {FETCH: 2000},
    lambda time: {FETCH: 1000 * max(time, 1)},
    # All followers wait equally long, from their last fetch on, which the leader answers within 0.5 s.
    lambda v: Behaviour(0.25, v[FETCH] / 1e3 - 0.25, v[FETCH] / 1e3 + 0.25, waits_for_disk=True),
    lambda v, _: assigned(v),
    notes=("Writes are those of the controllers; partitions have leaders of their own.",),
    is_checked=False,
    has_jvm=True,
)


def zookeeper_settings(values: Values, today: Values) -> Values:
    """Other times count in ticks, too, and have to stay as they are. 0 stands for ZooKeeper's own limit."""
    tick = today["tickTime"]
    return {"tickTime": values["tickTime"], "syncLimit": values["syncLimit"],
            "initLimit": max(math.ceil(today["initLimit"] * tick / values["tickTime"]), values["syncLimit"]),
            "minSessionTimeout": today["minSessionTimeout"] or 2 * tick,
            "maxSessionTimeout": today["maxSessionTimeout"] or 20 * tick}


ZOOKEEPER = System(
    "ZooKeeper",
    {"tickTime": 2000, "syncLimit": 5, "initLimit": 10, "minSessionTimeout": 0, "maxSessionTimeout": 0},
    lambda time: {"tickTime": round(200 * time), "syncLimit": 5},
    # As measured with ZooKeeper 3.8, whose servers elect the one with the newest log in no random time.
    lambda v: Behaviour(v["tickTime"] / 2e3, v["tickTime"] * v["syncLimit"] / 1e3,
                        v["tickTime"] * v["syncLimit"] / 1e3, "order", settling=(0.55, 0.55),
                        waits_for_disk=True, drops_followers=True),
    lambda v, today: assigned(zookeeper_settings(v, today)),
    lambda v, today: "zookeeper:" + ",".join(assigned(dict(zip(
        ("tick", "sync", "init", "min-session", "max-session"), zookeeper_settings(v, today).values())))),
    hints=("The last three lines keep the time to synchronise and the limits of sessions as they are.",),
    notes=("The leader drops followers whose disks stall for syncLimit ticks: this counts as an election.",),
    has_jvm=True,
)

COMETBFT = System(
    "CometBFT 0.38 or 1.0",
    {"timeout_propose": 3000, "timeout_precommit": 1000},
    lambda time: {"timeout_propose": 1000 * time},
    # A round without a proposal also waits for timeout_precommit, though all have voted.
    lambda v: Behaviour(0.1, v["timeout_propose"] / 1e3, v["timeout_propose"] / 1e3, "turn",
                        settling=(v["timeout_precommit"] / 1e3,) * 2, waits_for_disk=True, steps_down=False),
    lambda v, today: ["[consensus]", *assigned({**v, "timeout_propose_delta": v["timeout_propose"] / 6,
                                                "timeout_precommit": today["timeout_precommit"]},
                                               '{} = "{:.0f}ms"')],
    notes=("A crashed validator costs this time at each of its turns; elections are rounds without a block.",
           "The size of your blocks is not known: add the time to make and send one, 0.2 s for each MB."),
    is_checked=False,
)

ETCD_RAFT = System(
    "etcd's raft library, with ticks of 100 ms",
    {"HeartbeatTick": 1, "ElectionTick": 10},
    lambda time: {"HeartbeatTick": 1, "ElectionTick": max(round(10 * time), 3)},
    lambda v: Behaviour(v["HeartbeatTick"] / 10, v["ElectionTick"] / 10, v["ElectionTick"] / 5, tick=0.1),
    lambda v, _: [*assigned(v, "Config.{} = {:.0f}"), "Config.PreVote = true", "Config.CheckQuorum = true"],
    notes=("To elect by a detector, each follower that suspects the leader calls ForgetLeader(), and one",
           "calls Campaign(). This needs version 3.6, and does not work with ReadOnlyLeaseBased."),
    takes_detectors=True,
)

SYSTEMS = {
    "etcd": etcd("3.5 or later", "pre-vote"),
    "etcd-3.4": etcd("3.4", "one"),
    "etcd-raft": ETCD_RAFT,
    "k3s": K3S,
    "consul": multiplied("Consul 1.20 or later", "performance", "raft_multiplier", 5),
    "vault": multiplied("Vault", 'storage "raft"', "performance_multiplier", 5,
                        "A new leader unseals before it serves: add that time to the time without writes."),
    "nomad": multiplied("Nomad", "server", "raft_multiplier", 1),
    "hashicorp-raft": HASHICORP_RAFT,
    "tikv": TIKV,
    "cockroachdb": COCKROACHDB,
    "cockroachdb-25.1": COCKROACHDB_EPOCHS,
    "kafka": KAFKA,
    "zookeeper": ZOOKEEPER,
    "cometbft": COMETBFT,
}
