"""Wireshark's dissector says of each packet what the servers that sent and received it said."""

import csv
import json
import os
import re
import shutil
import subprocess
import tempfile
import unittest
from functools import lru_cache
from pathlib import Path
from xml.etree import ElementTree

from tshark import WIRESHARK, columns, needs_tshark, tshark

ROOT = Path(__file__).parents[3]
PROGRAMS = ROOT / os.environ.get("NC_PROGRAMS", "build/bin")

needs_programs = unittest.skipUnless((PROGRAMS / "consensus-scenario").exists(), "the programs are not built")


# What tshark says

class Fields:
    """The values below an element of tshark's XML, by the names of their fields."""

    def __init__(self, tree):
        self.tree = tree
        self.shown = {}
        for field in tree.iter("field"):
            self.shown.setdefault(field.get("name"), []).append(field.get("show"))

    def values(self, name):
        return self.shown.get(name, [])

    def value(self, name):
        return self.shown[name][0]

    def number(self, name):
        return int(self.value(name), 0)


def messages(capture, protocol, *options):
    """The fields of each message, also of several in a packet."""
    packets = ElementTree.fromstring(
        tshark(capture, *options, "-Y", protocol, "-T", "pdml", "-J", protocol).encode())
    return [Fields(message) for message in packets.iterfind("packet/proto[@name='" + protocol + "']")]


# What the servers say

@lru_cache(maxsize=None)
def scenario(*options):
    """The folder of a run."""
    folder = tempfile.TemporaryDirectory()
    unittest.addModuleCleanup(folder.cleanup)
    subprocess.run([PROGRAMS / "consensus-scenario", "--quiet", "--pcap", "--heartbeat-trace",
                    f"--out={folder.name}", *options],
                   check=True, capture_output=True)
    return Path(folder.name)


def raft_scenario(transport):
    """Has all types of Raft messages, and entries of all types."""
    return scenario(f"--transport={transport}", "--duration=8s", "--nodes=4", "--voters=3",
                    "--request-rate=30", "--operation=transfer@2500ms", "--operation=add@3s:node=4",
                    "--fault=host-crash@4s+2s:node=leader", "--ns3::RaftApplication::SnapshotThreshold=20",
                    "--raft-trace")


def tendermint_scenario(transport):
    return scenario("--protocol=tendermint", f"--transport={transport}", "--duration=6s", "--nodes=4",
                    "--block-size=70000", "--fault=host-crash@2s+2s:node=leader", "--raft-trace")


def trace(folder, name):
    return [json.loads(line) for line in (folder / name).read_text().splitlines()]


def capture_of(folder, server):
    return folder / f"pcap/server-{server}-0.pcap"


# Both in the words of raft-trace.ndjson

RAFT_FIELDS = {
    "RequestVote": {
        "lastLogIndex": "raft.last_log_index", "lastLogTerm": "raft.last_log_term",
        "preVote": "raft.pre_vote", "disruptLeader": "raft.leadership_transfer"},
    "RequestVoteReply": {"granted": "raft.vote_granted", "preVote": "raft.pre_vote"},
    "AppendEntries": {
        "prevLogIndex": "raft.prev_log_index", "prevLogTerm": "raft.prev_log_term",
        "commitIndex": "raft.commit_index", "round": "raft.round"},
    "AppendEntriesReply": {
        "success": "raft.success", "prevLogIndex": "raft.prev_log_index", "matchIndex": "raft.match_index",
        "conflictIndex": "raft.conflict_index", "conflictTerm": "raft.conflict_term", "round": "raft.round"},
    "InstallSnapshot": {
        "lastIndex": "raft.snapshot.index", "lastTerm": "raft.snapshot.term",
        "offset": "raft.snapshot.offset", "bytes": "raft.snapshot.length", "done": "raft.snapshot.done",
        "round": "raft.round"},
    "InstallSnapshotReply": {
        "lastIndex": "raft.snapshot.index", "offset": "raft.snapshot.next_offset",
        "installed": "raft.snapshot.installed", "round": "raft.round"},
    "TimeoutNow": {},
}


@lru_cache(maxsize=None)
def fnv(content):
    result = 0xcbf29ce484222325
    for byte in content:
        result = (result ^ byte) * 0x100000001b3 % 2**64
    return f"{result:016x}"


def entry(tree):
    """Index, term and hash. All bytes of the entry's content are in the fields behind its length."""
    fields = [field for field in tree.iter("field") if field.get("value")]
    found = Fields(tree)
    names = [field.get("name") for field in fields]
    content = fields[names.index("raft.entry.length") + 1:]
    return [found.number("raft.entry.index"), found.number("raft.entry.term"),
            fnv(bytes.fromhex("".join(field.get("value") for field in content)))]


def raft_message(message):
    kind = list(RAFT_FIELDS)[message.number("raft.type")]
    found = {"from": message.value("consensus.from"), "to": message.value("consensus.to"),
             "term": message.number("raft.term"), "type": kind}
    found |= {name: message.number(field) for name, field in RAFT_FIELDS[kind].items()}
    if kind == "AppendEntries":
        found["entries"] = [entry(field) for field in message.tree
                            if field.get("showname").startswith("Entry ")]
    if kind == "InstallSnapshot":
        found["voters"] = message.values("raft.members.voter")
        found["learners"] = message.values("raft.members.learner")
    return found


def tendermint_message(message):
    kind = ("votes", "part", "proposal", "commit", "want")[message.number("tendermint.type")]
    if kind == "want":
        return {"type": kind, "height": message.number("tendermint.height")}
    hashes = [f"{int(text, 0):016x}" if int(text, 0) else "" for text in message.values("tendermint.value")]
    if kind == "votes":
        columns_of_votes = zip(
            [("prevote", "precommit")[int(text) - 1] for text in message.values("tendermint.vote_type")],
            message.values("tendermint.validator"), map(int, message.values("tendermint.height")),
            map(int, message.values("tendermint.round")), hashes)
        return {"type": kind, "votes": [list(vote) for vote in columns_of_votes]}
    found = {"type": kind, "value": hashes[-1], "part": message.number("tendermint.part"),
             "bytes": len(message.value("tendermint.data").replace(":", "")) // 2}
    if kind != "part":
        found |= {"height": message.number("tendermint.height"),
                  "round": message.number("tendermint.round")}
    if kind == "proposal":
        found |= {"proposer": message.value("tendermint.proposer"),
                  "validRound": message.number("tendermint.valid_round")}
    if kind == "commit":
        found["validators"] = message.values("tendermint.validator")
    return found


@needs_tshark
@needs_programs
class Messages(unittest.TestCase):
    maxDiff = 2000

    def assert_part(self, part, whole):
        """That `part` is left if some elements of `whole` are taken out."""
        rest = iter(whole)
        for element in part:
            self.assertTrue(element in rest, f"missing or late: {element}")

    def test_of_raft_have_the_fields_that_servers_traced(self):
        for transport, servers in ("udp", "1234"), ("tcp", "14"):
            folder = raft_scenario(transport)
            traced = {}
            for line in trace(folder, "raft-trace.ndjson"):
                message = line.get("msg", {})
                message.pop("id", None)
                traced.setdefault((line["name"], message.get("from"), message.get("to")), []).append(message)
            for server in servers:
                captured = {}
                for message in map(raft_message, messages(capture_of(folder, server), "raft")):
                    captured.setdefault((message["from"], message["to"]), []).append(message)
                for peer in set("1234") - {server}:
                    with self.subTest(transport=transport, server=server, peer=peer):
                        # A server that has crashed receives nothing. TCP cannot even send to it.
                        self.assert_part(traced["Receive", peer, server], captured[peer, server])
                        self.assert_part(captured[server, peer], traced["Send", server, peer])
                        if transport == "udp":
                            self.assertEqual(len(captured[server, peer]), len(traced["Send", server, peer]))

    def test_of_tendermint_have_the_fields_that_validators_traced(self):
        for transport, servers in ("udp", "12"), ("tcp", "1"):
            folder = tendermint_scenario(transport)
            traced = {}
            for line in trace(folder, "tendermint-trace.ndjson"):
                if line["name"] in ("Send", "Receive"):
                    ends = (line["name"], line["nid"], line.get("to") or line["from"])
                    message = {key: part for key, part in line.items()
                               if key not in ("t", "seq", "nid", "name", "from", "to")}
                    traced.setdefault(ends, []).append(message)
            for server in servers:
                captured = {}
                # After a first pass, tshark knows whose address is whose.
                for message in messages(capture_of(folder, server), "tendermint", "-2"):
                    ends = (message.value("consensus.from"), message.value("consensus.to"))
                    captured.setdefault(ends, []).append(tendermint_message(message))
                for peer in set("1234") - {server}:
                    with self.subTest(transport=transport, server=server, peer=peer):
                        self.assert_part(traced["Receive", server, peer], captured[peer, server])
                        self.assert_part(captured[server, peer], traced["Send", server, peer])

    def test_heartbeats_are_those_of_the_trace(self):
        folder = raft_scenario("udp")
        with open(folder / "heartbeats.csv", newline="") as table:
            sent = [(row["target"], row["observer"], float(row["sent_s"]), row["seq"])
                    for row in csv.DictReader(table) if row["target"] in "12"]
        captured = []
        for server in "12":
            captured += [(sender, receiver, float(time), sequence) for sender, receiver, time, sequence in
                         columns(capture_of(folder, server), "consensus.from", "consensus.to",
                                 "frame.time_epoch", "heartbeat.sequence", options=["-2"],
                                 only=f"heartbeat.type == 1 && consensus.from == {server}")]
        self.assertEqual(len(captured), len(sent))
        for seen, traced in zip(sorted(captured), sorted(sent)):
            self.assertEqual((*seen[:2], seen[3]), (*traced[:2], traced[3]))
            self.assertAlmostEqual(seen[2], traced[2], delta=1e-4)

    def test_an_election_shows_in_statistics(self):
        columns_of_table = ("MAX(heartbeat.term)heartbeat.term",
                            "MAX(heartbeat.commit_index)heartbeat.commit_index")
        table = tshark(capture_of(raft_scenario("udp"), 2), "-q", "-z",
                       "io,stat,1," + ",".join(columns_of_table))
        seconds = [[int(part) for part in re.findall(r"\d+", line)]
                   for line in table.splitlines() if "<>" in line]
        terms = [row[2] for row in seconds[:-1]]
        commits = [row[3] for row in seconds[:-1]]
        elected = terms.index(3)
        self.assertEqual([terms[0], terms[3], terms[-1]], [0, 2, 3])  # the leader crashes at 4 s
        self.assertEqual(terms, sorted(terms))
        self.assertGreater(commits[-1], commits[elected])

    def test_the_profile_has_columns_and_colours(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        shutil.copytree(WIRESHARK / "profile", Path(folder.name) / "profiles/neural-consensus")
        rows = columns(capture_of(raft_scenario("udp"), 2),
                       *(f"_ws.col.{name}" for name in ("From", "To", "Protocol", "Term", "Info")),
                       "frame.coloring_rule.name", options=["-2", "-C", "neural-consensus", "--color"],
                       WIRESHARK_CONFIG_DIR=folder.name)
        colours = {rule: protocol for *_, protocol, _, _, rule in rows}
        self.assertEqual(colours, {"Election": "Raft", "Client": "Client", "Replication": "Raft",
                                   "Heartbeat": "Heartbeat", "Suspicion": "Heartbeat"})
        for sender, receiver, protocol, term, info, _ in rows:
            self.assertRegex(info, f"^{sender} .*{receiver}")
            if protocol == "Raft":
                self.assertIn(f"term {term}", info)


if __name__ == "__main__":
    unittest.main()
