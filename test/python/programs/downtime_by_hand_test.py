# SPDX-License-Identifier: MIT
"""The manual's three sentences, applied to a run's files at every tick, give the run's downtime."""

import collections
import itertools
import json
import random

from simulating import Runs

TICK = 0.1  # of labels.csv
CLIENT = "--ns3::RaftClientApplication::"
CHOICES = [
    ["--nodes=4", "--nodes=5", "--nodes=7"],
    ["--topology=lan", "--topology=wan", "--topology=multi-az", "--loss=0.05", "--host-stalls=random"],
    ["--clients=0", "--clients=1", "--clients=4", "--request-rate=1", f"{CLIENT}ClosedLoop=true",
     f"{CLIENT}RetryTimeout=3s", f"{CLIENT}ValueSize=20000 --link-rate=2Mbps", "--load-start=30s"],
    ["--fault-lanes=1", "--fault-lanes=2", "--fault-lanes=4 --fault-splits=0.5"],
    ["", "--fault-weights=disk-stall:10,pause:5"],
]
OF_RAFT = ["", "--ns3::RaftApplication::LeaderWritesFirst=true", "--election-timeout=600ms"]
OF_TENDERMINT = ["", "--commit-delay=200ms", "--commit-delay=4s"]
DURATION, TIMEOUT = 60, 5


def is_in(time, spans):
    return any(start <= time < end for start, end in spans)


def spans_of(rows):
    return [(float(row["start_s"]), float(row["end_s"] or DURATION)) for row in rows]


class ByHand(Runs):
    stack = "auto"

    def writes(self):
        """The call, the end, whether there was an answer, and the client."""
        history = self.place / "run/history.ndjson"
        lines = map(json.loads, history.read_text().splitlines() if history.exists() else [])
        return [(each["call"], each["ret"] if each["ret"] >= 0 else each["call"] + TIMEOUT, each["ret"] >= 0,
                 each["client"]) for each in lines if each["op"] == "put"]

    def pauses_of_chain(self, ticks, chain):
        start = chain["downtime_from_s"]
        blocks = [start, *(max(float(row["time_s"]), start) for row in self.rows("run/commits.csv")),
                  DURATION]
        long = [(a, b) for a, b in itertools.pairwise(blocks) if b - a > chain["stall_limit_s"]]
        return {tick for tick in ticks if is_in(tick * TICK, long)}

    def without_leader(self, ticks, summary, writes_first):
        servers = range(1, int(summary["options"]["nodes"]) + 1)
        labels = {(round(float(row["time_s"]) / TICK), int(row["observer"]), int(row["target"])): row["label"]
                  for row in self.rows("run/labels.csv")}
        roles, commits, faults = (self.rows(f"run/{name}.csv") for name in ("roles", "commits", "faults"))
        pauses, stalled = collections.defaultdict(list), collections.defaultdict(list)
        for row in self.rows("run/pauses.csv") if "pauses.csv" in summary["files"] else []:
            pauses[int(row["server"])].append((start := float(row["start_s"]), start + float(row["pause_s"])))
        for row in (row for row in faults if row["kind"] == "disk-stall"):
            stalled[int(row["target"])] += spans_of([row])
        failovers = [(each["leader_lost_s"], each["leader_lost_s"] + (each["failover_s"] or DURATION))
                     for each in summary["faults"] if each["leader_lost_s"] is not None]

        def runs(tick, server):
            return labels[tick, server, server % len(servers) + 1] and not is_in(tick * TICK, pauses[server])

        def can_commit(tick, server):
            time = tick * TICK
            own = [row for row in roles if int(row["server"]) == server and float(row["time_s"]) <= time]
            led = list(itertools.takewhile(lambda row: row["role"] == "leader", reversed(own)))
            if not led or not runs(tick, server) or (writes_first and is_in(time, stalled[server])):
                return False
            has_committed = any(int(row["server"]) == server
                                and float(led[-1]["time_s"]) <= float(row["time_s"]) <= time
                                for row in commits)
            votes = [peer for peer in servers if not is_in(time, stalled[peer])
                     and (peer == server or runs(tick, peer) and labels[tick, server, peer] != "partitioned")]
            return has_committed and 2 * len(votes) > len(servers)

        return {tick for tick in ticks if is_in(tick * TICK, failovers)
                or not any(can_commit(tick, server) for server in servers)}

    def stalls(self, ticks, outages, clients):
        """The ticks of stalls, and those of waits that are too near the limit for ticks to decide."""
        writes = self.writes()
        answers = [0, *sorted(end for _, end, is_answered, _ in writes if is_answered), DURATION + 1]
        waits = [(call, end) for call, end, _, _ in writes]
        starts = sorted(tick * TICK for tick in outages if tick - 1 not in outages)

        def is_search(call, end, client):
            begun = [start for start in starts if start < end]
            return begun and not any(is_answered and other == client and begun[-1] < answer <= call
                                     for _, answer, is_answered, other in writes)

        stalls, doubtful = set(), set()
        for gap in (gap for gap in itertools.pairwise(answers) if gap[1] - gap[0] > clients["stall_limit_s"]):
            has_search = any(call < gap[1] and gap[0] < end and is_search(call, end, client)
                             for call, end, _, client in writes)
            limit = clients["search_limit_s" if has_search else "stall_limit_s"]
            waited = {tick for tick in ticks - outages if is_in(tick * TICK, [gap])
                      and is_in(tick * TICK, waits)}
            if abs(len(waited) * TICK - limit) < 3 * TICK:
                doubtful |= waited
            elif len(waited) * TICK > limit:
                stalls |= waited
        return stalls, doubtful

    def check(self, protocol, seed):
        """Returns the seconds of outages and of stalls."""
        draw = random.Random(f"{protocol} {seed}")
        chosen = map(draw.choice, [*CHOICES, OF_RAFT if protocol == "raft" else OF_TENDERMINT])
        options = [f"--protocol={protocol}", f"--seed={seed}", f"--duration={DURATION}s", "--random-faults",
                   "--fault-gap=4s", "--allow-unused", *" ".join(chosen).split()]
        summary = self.simulate(*options)
        cluster, told = summary[protocol], spans_of(self.rows("run/downtime.csv"))
        self.assertAlmostEqual(sum(end - start for start, end in told), cluster["downtime_s"], msg=options)
        ticks = {tick for tick in range(1, round(DURATION / TICK))
                 if tick * TICK >= cluster["downtime_from_s"]}
        outages = (self.pauses_of_chain(ticks, cluster) if protocol == "tendermint"
                   else self.without_leader(ticks, summary, OF_RAFT[1] in options))
        stalls, doubtful = self.stalls(ticks, outages, summary["clients"])
        down = {tick for tick in ticks if is_in(tick * TICK, told)}
        self.assertEqual(sorted((down ^ (outages | stalls)) - doubtful), [], " ".join(options))
        return len(outages) * TICK, len(stalls) * TICK

    def test_random_faults_and_options(self):
        runs = [self.check(protocol, seed) for protocol in ("raft", "tendermint") for seed in range(1, 16)]
        outages, stalls = map(sum, zip(*runs))
        self.assertGreater(outages, 100, "or the runs show nothing")
        self.assertGreater(stalls, 5, "likewise")
