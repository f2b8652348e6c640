# SPDX-License-Identifier: MIT
"""Downtime agrees with what the clients saw, for every protocol."""

from simulating import Runs

CLIENT = "--ns3::RaftClientApplication::"
CRASH = "--fault=host-crash@5s:node=leader"
LONG_START = "--fault=minority-crash@0s+15s:count=2"
OVERLOAD = ("--link-rate=1Mbps", f"{CLIENT}ValueSize=40000")


class Downtime(Runs):
    stack = "auto"

    def test_a_cluster_that_answers_every_write_is_up_and_needs_no_failover(self):
        for duration in ("30s", "60s"):
            with self.subTest(duration):
                summary = self.simulate("--seed=4", f"--duration={duration}",
                                        "--fault=byzantine-twin@5s:node=leader",
                                        "--fault=partition@5s:cut=1-3/1-4/5-3/5-4",  # between its halves
                                        "--fault=host-crash@15s+3s:node=leader")
                self.assertLess(summary["clients"]["latency_s"]["max"], 0.01)
                self.assertLess(summary["raft"]["downtime_s"], 0.001 + summary["clients"]["latency_s"]["max"],
                                "one election, and the wait of the write that shows the twin at work")
                self.assertIsNone(summary["faults"][2]["failover_done"])

    def test_a_cluster_that_answers_almost_nothing_is_down(self):
        for more in ([], ["--fault=pause@10s+10ms:node=leader"], ["--protocol=tendermint"]):
            with self.subTest(more):
                summary = self.simulate("--duration=30s", *OVERLOAD, *more)
                self.assertLess(summary["clients"]["availability"], 0.1)
                self.assertLess((summary.get("raft") or summary["tendermint"])["uptime"], 0.2)

    def test_a_cluster_that_cannot_commit_is_down_although_it_answers_reads(self):
        summary = self.simulate("--nodes=3", "--duration=20s", f"{CLIENT}WriteRatio=0",
                                *(f"--fault=disk-stall@5s+10s:node={server},exact=1" for server in (1, 2, 3)))
        self.assertLess(summary["clients"]["latency_s"]["max"], 0.01)
        self.assertAlmostEqual(summary["raft"]["downtime_s"], 10)

    def test_a_healthy_cluster_has_none(self):
        for protocol in ("raft", "tendermint"):
            for more in ("--topology=wan", "--loss=0.01", "--request-rate=0.5"):
                with self.subTest(protocol=protocol, more=more):
                    summary = self.simulate(f"--protocol={protocol}", "--duration=20s", more)
                    self.assertEqual(summary[protocol]["downtime_s"], 0)

    def test_a_healthy_chain_has_none_however_slow_its_blocks(self):
        for option in ("--preset=ethereum", "--preset=cosmos-hub", "--commit-delay=3s", "--commit-delay=10s"):
            with self.subTest(option):
                summary = self.simulate("--protocol=tendermint", "--nodes=4", "--duration=40s", option)
                self.assertEqual(summary["tendermint"]["downtime_s"], 0)

    def test_a_failover_keeps_its_length_whatever_the_retries(self):
        for retry in ("0s", "50ms", "1s", "3s", "10s"):
            for more in (["--topology=wan"], [f"{CLIENT}ClosedLoop=true", f"{CLIENT}ThinkTime=50ms"],
                         ["--clients=4", "--request-rate=2"], ["--clients=0", "--allow-unused"]):
                with self.subTest(retry=retry, more=more):
                    summary = self.simulate("--duration=20s", CRASH, f"{CLIENT}RetryTimeout={retry}", *more)
                    self.assertEqual(summary["raft"]["downtime_s"], summary["faults"][0]["failover_s"])

    def test_an_outage_has_the_same_length_with_any_clients(self):
        crash = "--fault=minority-crash@{}+5s:count={}".format
        for protocol, fault, least in [("tendermint", crash("10s", 2), 5), ("tendermint", LONG_START, 5),
                                       ("raft", crash("10s", 3), 5),
                                       ("raft", "--fault=pause@5s+0.5s:node=leader", 0.49)]:
            with self.subTest(protocol=protocol, fault=fault):
                options = (f"--protocol={protocol}", "--nodes=4", "--duration=30s", fault)
                lengths = [self.simulate(*options, load)[protocol]["downtime_s"]
                           for load in ("--clients=0", "--clients=1", "--clients=50", "--load-start=25s")]
                self.assertGreater(min(lengths), least)
                self.assertAlmostEqual(min(lengths), max(lengths), delta=0.1)  # a heartbeat of Raft

    def test_answered_reads_hide_no_stall_of_the_writes(self):
        for patience in ([], [f"{CLIENT}RetryTimeout=0s", f"{CLIENT}Timeout=30s"]):
            raft = self.simulate("--ns3::RaftApplication::LeaderWritesFirst=true", *patience,
                                 "--ns3::NodeDisk::MedianLatency=2ms",
                                 "--fault=slow-disk@10s:node=leader,factor=10000")["raft"]
            self.assertAlmostEqual(raft["downtime_s"], 50, delta=0.5)
            self.assertEqual({row["kind"] for row in self.rows("run/downtime.csv")}, {"stall"})

    def test_an_earlier_failover_hides_no_stall_from_patient_clients(self):
        self.simulate("--ns3::RaftApplication::LeaderWritesFirst=true", f"{CLIENT}RetryTimeout=10s",
                      "--ns3::NodeDisk::MedianLatency=2ms", "--fault=pause@5s+0.5s:node=leader",
                      "--fault=slow-disk@10s+5s:node=leader,factor=10000")
        self.assertEqual([row["kind"] for row in self.rows("run/downtime.csv")], ["outage", "stall"])

    def test_a_run_that_ends_before_a_failover_has_no_failover_time(self):
        (crash,) = self.simulate("--duration=5.5s", CRASH)["faults"]
        self.assertEqual([crash[key] for key in ("failover_s", "detection_s", "election_s", "failover_done")],
                         [None, None, None, False])

    def test_a_fault_that_waits_for_the_first_leader_has_no_note(self):
        self.assertEqual(self.simulate("--duration=5s", "--fault=host-crash@0.5s:node=leader")["notes"], [])

    def test_a_leader_that_was_paused_as_it_was_elected_hides_no_later_failover(self):
        summary = self.simulate("--duration=14s", "--fault=pause@0.5s+3s:node=leader",
                                "--fault=host-crash@8s+5s:node=leader")
        crash = float(self.rows("run/faults.csv")[1]["start_s"])
        elected = [float(row["time_s"]) for row in self.rows("run/roles.csv") if row["role"] == "leader"]
        self.assertAlmostEqual(summary["faults"][1]["failover_s"], elected[-1] - crash, delta=0.01)

    def test_clients_that_give_up_before_they_retry_see_downtime(self):
        summary = self.simulate("--duration=30s", *OVERLOAD, f"{CLIENT}RetryTimeout=30s")
        self.assertLess(summary["clients"]["availability"], 0.1)
        self.assertLess(summary["raft"]["uptime"], 0.2)

    def test_a_time_without_answers_lasts_until_the_next_answer(self):
        chain = self.simulate("--protocol=tendermint", "--nodes=4", "--duration=30s",
                              f"{CLIENT}ClosedLoop=true",
                              "--fault=partition@5s+15s:groups=1.2|3.4")["tendermint"]
        self.assertAlmostEqual(chain["downtime_s"], chain["longest_pause_s"], delta=0.01)

    def test_a_disturbed_start_up_ends_at_its_limit(self):
        for option in ("--loss=1", "--fault=host-crash@0.5s:node=leader"):
            with self.subTest(option):
                raft = self.simulate("--duration=10s", option)["raft"]
                self.assertAlmostEqual(raft["downtime_s"], (raft["startup_s"] or 10) - 2.1, delta=0.01)
                self.assertAlmostEqual(raft["uptime"], 1 - raft["downtime_s"] / (10 - 2.1), delta=0.01)
