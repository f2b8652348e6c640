# SPDX-License-Identifier: MIT
"""Downtime agrees with what the clients saw, for every protocol."""

from simulating import Runs

CLIENT = "--ns3::RaftClientApplication::"
CRASH = "--fault=host-crash@5s:node=leader"
OVERLOAD = ("--link-rate=1Mbps", f"{CLIENT}ValueSize=10000")


class Downtime(Runs):
    stack = "auto"

    def test_a_cluster_that_answers_every_write_is_up_and_needs_no_failover(self):
        summary = self.simulate("--seed=2", "--duration=30s", "--fault=byzantine-twin@5s:node=leader",
                                "--fault=host-crash@15s+3s:node=leader")
        self.assertLess(summary["clients"]["latency_s"]["max"], 0.01)
        self.assertLess(summary["raft"]["downtime_s"], 0.5)
        self.assertIsNone(summary["faults"][1]["failover_done"])

    def test_a_cluster_that_answers_almost_nothing_is_down(self):
        for more in ([], ["--fault=pause@10s+10ms:node=leader"], ["--protocol=tendermint"]):
            with self.subTest(more):
                summary = self.simulate("--duration=30s", *OVERLOAD, *more)
                self.assertLess(summary["clients"]["availability"], 0.1)
                self.assertLess((summary.get("raft") or summary["tendermint"])["uptime"], 0.2)

    def test_a_healthy_cluster_has_none(self):
        for protocol in ("raft", "tendermint"):
            for more in ("--topology=wan", "--loss=0.01", "--request-rate=0.5"):
                with self.subTest(protocol=protocol, more=more):
                    summary = self.simulate(f"--protocol={protocol}", "--duration=20s", more)
                    self.assertEqual(summary[protocol]["downtime_s"], 0)

    def test_a_failover_keeps_its_length_whatever_the_retries(self):
        for retry in ("0s", "50ms", "1s", "3s", "10s"):
            for more in (["--topology=wan"], [f"{CLIENT}ClosedLoop=true", f"{CLIENT}ThinkTime=50ms"],
                         ["--clients=4", "--request-rate=2"]):
                with self.subTest(retry=retry, more=more):
                    summary = self.simulate("--duration=20s", CRASH, f"{CLIENT}RetryTimeout={retry}", *more)
                    self.assertEqual(summary["raft"]["downtime_s"], summary["faults"][0]["failover_s"])

    def test_tendermint_is_down_without_its_quorum_and_has_no_figure_without_requests(self):
        options = ("--protocol=tendermint", "--nodes=4", "--duration=20s", "--brief",
                   *(f"--fault=host-crash@5s+8s:node={server}" for server in (2, 3)))
        chain = self.simulate(*options)["tendermint"]
        self.assertTrue(8 < chain["downtime_s"] <= chain["longest_pause_s"] + 0.01, chain)
        self.assertIn("s of downtime in 20 s", self.printed)
        self.assertIsNone(self.simulate(*options, "--clients=0")["tendermint"]["downtime_s"])
        self.assertNotIn("downtime", self.printed)

    def test_a_run_that_ends_before_a_failover_has_no_failover_time(self):
        (crash,) = self.simulate("--duration=5.5s", CRASH)["faults"]
        self.assertEqual([crash[key] for key in ("failover_s", "detection_s", "election_s", "failover_done")],
                         [None, None, None, False])
