# SPDX-License-Identifier: MIT
"""A removed Raft server that has missed its removal, and keeps standing for election."""

from typing import Any

from simulating import Runs

MISSED_REMOVAL = ("--duration=60s", "--fault=partition@4s+6s:node=5", "--operation=remove@6s:node=5")


class RemovedServer(Runs):
    def run_with(self, pre_vote: str, stickiness: str, *options: str) -> dict[str, Any]:
        return self.simulate("--brief", f"--ns3::RaftApplication::PreVote={pre_vote}",
                             f"--ns3::RaftApplication::LeaderStickiness={stickiness}", *options)

    def test_the_run_names_it_and_the_attribute_that_helps(self) -> None:
        summary = self.run_with("false", "false", *MISSED_REMOVAL)
        self.assertGreater(summary["raft"]["elections_won"], 5)
        self.assertRegex(self.printed, r"PreVote=true prevents\. In this run: server 5 deposed \d+ leaders")

    def test_pre_vote_alone_helps(self) -> None:
        summary = self.run_with("true", "false", *MISSED_REMOVAL)
        self.assertLessEqual(summary["raft"]["elections_won"], 2, "the partition may hit the first leader")
        self.assertNotIn("deposed", self.printed)

    def test_a_member_that_deposes_a_leader_is_not_called_removed(self) -> None:
        summary = self.run_with("false", "false", *MISSED_REMOVAL[:2])
        self.assertGreater(summary["raft"]["elections_won"], 1)
        self.assertNotIn("deposed", self.printed)
