# SPDX-License-Identifier: MIT
"""The fixture of tests that load the link of Raft's leader."""

import json
import statistics
from collections import Counter

from simulating import Runs

CLIENT = "--ns3::RaftClientApplication::"
SERVER = "--ns3::RaftApplication::"


def star(mbps, nodes, rate, size, delay="2ms"):
    """Server 1 leads from the end of a warm-up, if there is one."""
    return ("--topology=star", f"--link-rate={mbps}Mbps", f"--link-delay={delay}", f"--nodes={nodes}",
            f"--request-rate={rate}", f"{CLIENT}ValueSize={size}", "--operation=transfer@0s:node=1")


def rate_that_fills(share, mbps, nodes, size):
    """Half of the requests are writes. A read costs a round of heartbeats, and a reply with the value."""
    write = (nodes - 1) * (size * 1.03 + 160) + 60
    read = (nodes - 1) * 90 + size * 1.03 + 60
    return round(share * mbps * 1e6 / 8 / ((write + read) / 2), 1)


class BusyLink(Runs):
    stack = "auto"

    def simulate(self, *options, out="run"):
        self.summary = super().simulate(*options, out=out)
        return self.summary

    def lines(self, name, word=""):
        """Of a file with JSON in each line, as far as they have a word."""
        with (self.place / "run" / name).open() as lines:
            return [json.loads(line) for line in lines if word in line]

    def waits(self, since=0.0, until=float("inf")):
        """Of the requests that began in that time; infinite for those without an answer."""
        return [each["ret"] - each["call"] if each["ret"] >= 0 else float("inf")
                for each in self.lines("history.ndjson") if since <= each["call"] < until]

    def median(self, since=0.0, until=float("inf")):
        return statistics.median(self.waits(since, until))

    def assert_all_answered(self):
        self.assertEqual(self.summary["clients"]["availability"], 1)
        self.assertGreater(self.summary["clients"]["answered"], 0.9 * self.summary["clients"]["operations"])

    def assert_caught_up(self, server):
        """Needs --raft-trace. The server lacks no entry that the leader had a second before the end."""
        events = self.lines("raft-trace.ndjson", '"name":"Persist"')
        earlier = max(event["last"] for event in events if event["t"] < events[-1]["t"] - 1)
        own = [event["last"] for event in events if event["nid"] == str(server)]
        self.assertGreaterEqual(own[-1], earlier)

    def resent_share(self):
        """Needs --raft-trace."""
        sent = Counter((event["msg"]["to"], entry[0]) for event in self.lines("raft-trace.ndjson", '"Send"')
                       for entry in event["msg"].get("entries", ()))
        return sum(sent.values()) / len(sent) - 1
