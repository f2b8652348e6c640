# SPDX-License-Identifier: MIT
"""Text traces name the messages of both protocols."""

import re

from simulating import Runs


class TextTraces(Runs):
    stack = "ip"

    def assert_printed(self, options, patterns):
        self.simulate("--ascii", "--nodes=4", "--clients=0", *options)
        text = "".join(file.read_text() for file in (self.place / "run/ascii").iterdir())
        self.assertFalse("malformed" in text)
        for pattern in patterns:
            with self.subTest(options=options, pattern=pattern):
                self.assertTrue(re.search(pattern, text))

    def test_raft_shows_pre_votes_and_outcomes(self):
        self.assert_printed(["--duration=3s"], [
            r"RequestVote \d>\d term=1 pre-vote last=0",
            r"RequestVote \d>\d term=1 vote last=0",
            r"RequestVoteReply \d>\d term=1 pre-vote granted",
            r"RequestVoteReply \d>\d term=1 vote granted",
            r"AppendEntriesReply \d>\d term=1 match=1"])
        split_vote = ["--duration=3s", "--election-timeout=1s..1s", "--topology=mesh"]
        self.assert_printed(split_vote, [r"RequestVoteReply \d>\d term=1 vote refused"])

    def test_only_what_flowmonitor_counts_is_lost(self):
        self.simulate("--ascii", "--flowmon", "--duration=4s", "--topology=dumbbell", "--background-load=0.2",
                      "--error-model=ns3::RateErrorModel[ErrorRate=0.05|ErrorUnit=ERROR_UNIT_PACKET]")
        text = "".join(file.read_text() for file in (self.place / "run/ascii").iterdir())
        lost = re.findall(r'lostPackets="(\d+)', (self.place / "run/flowmon.xml").read_text())
        self.assertEqual(len(re.findall(r"^d ", text, re.M)), sum(map(int, lost)))

    def test_the_end_of_a_run_drops_nothing(self):
        self.simulate("--ascii", "--transport=tcp", "--duration=3s")
        for file in (self.place / "run/ascii").iterdir():
            self.assertEqual(re.findall(r"^d .*", file.read_text(), re.M), [])

    def test_tendermint_shows_its_messages_whatever_follows_them_in_the_frame(self):
        for network in (["--topology=lan"], ["--topology=csma"], ["--transport=tcp"]):
            self.assert_printed(
                ["--protocol=tendermint", "--duration=9s", "--fault=host-crash@1.5s+5s:node=3", *network], [
                    r"\(proposal proposer=\d height=1 round=0 part=0 block=[0-9a-f]{16} size=\d+\)",
                    r"\(prevote validator=2 height=1 round=0 block=[0-9a-f]{16}\)",
                    r"\(precommit validator=\d height=\d round=0 block=nil\)",
                    r"\(wants what is missing, height=\d\)"])
