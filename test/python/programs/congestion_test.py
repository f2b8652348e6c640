# SPDX-License-Identifier: MIT
"""Congestion is measured at the queues, explains what names its place, and moves no leader in vain."""

import unittest

from simulating import Runs

DUMBBELL = ("--topology=dumbbell", "--nodes=4", "--link-rate=2Mbps", "--tcp-flows=0.2",
            "--queue-disc=ns3::FifoQueueDisc", "--warm-up=2min")
THIN_STAR = ("--topology=star", "--link-rate=200kbps", "--link-delay=10ms", "--detector=neural",
             "--warm-up=5s", "--duration=20s")
HEARTBEATS_ONLY = ("--detector=fixed-timeout", "--incidents", "--nodes=3", "--duration=20s")


class Congestion(Runs):
    stack = "auto"

    def queues(self):
        return [row for row in self.rows("run/congestion.csv") if row["cause"] == "queue"]

    def test_downloads_give_one_row_that_names_the_paths(self):
        summary = self.simulate(*DUMBBELL, "--detector=alert-rules", "--duration=5min", "--brief")
        (incident,) = self.rows("run/incidents.csv")
        self.assertRegex(incident["diagnosis"], r"^paths between 1, 3 and 2, 4 slow \(\d+ times\)$")
        self.assertEqual((incident["congested"], incident["baseless"]), ("1", "0"))
        self.assertEqual(summary["detectors"]["alert-rules"]["diagnosis"]["congested_incidents"],
                         len(self.rows("run/incident-spells.csv")))
        self.assertEqual({(row["place"], row["target"]) for row in self.queues()},
                         {("the link from router 1 to router 2", "1>2/1>4/3>2/3>4")})
        self.assertIn("congested - paths between", self.printed)
        self.assertIn("Congestion: the link from router 1 to router 2", self.printed)
        for absent in "FALSE", "adapt", "heartbeats were":
            self.assertNotIn(absent, self.printed)

    def test_the_cluster_network_passes_over_short_downloads(self):
        self.simulate(*DUMBBELL, "--detector=neural", "--duration=5min")
        self.assertGreater(len(self.queues()), 3)
        self.assertEqual(self.rows("run/incidents.csv"), [])

    def test_downloads_move_no_leader_that_is_beside_its_client(self):
        summary = self.simulate(*DUMBBELL, "--act-on=neural", "--duration=150s", "--seed=11")
        self.assertGreater(len(self.queues()), 3)
        self.assertEqual(sum(row["role"] == "leader" for row in self.rows("run/roles.csv")), 1)
        self.assertEqual(summary["clients"]["availability"], 1)

    def test_both_stacks_find_the_link_that_heartbeats_fill(self):
        found = []
        for self.stack in "direct", "ip":
            self.simulate(*THIN_STAR, "--brief")
            self.assertRegex(self.printed, r"Congestion: the link from server \d to the router .* "
                                           r"a longer --ns3::HeartbeatMonitor::Interval helps")
            found.append(self.rows("run/congestion.csv"))
        self.assertEqual(*found)
        self.simulate(*THIN_STAR, "--ns3::HeartbeatMonitor::Interval=1s", "--request-rate=10")
        self.assertEqual(self.queues(), [])

    def test_a_processor_is_congested_by_its_load(self):
        self.simulate(*HEARTBEATS_ONLY, "--ns3::NodeCpu::MessageCost=4ms", "--request-rate=60")
        leader = [row["server"] for row in self.rows("run/roles.csv") if row["role"] == "leader"][0]
        self.assertIn(("processor", leader), {(row["resource"], row["target"]) for row in self.queues()})

    def test_the_backlog_of_a_pause_is_no_congestion(self):
        self.simulate(*HEARTBEATS_ONLY, "--ns3::NodeCpu::MessageCost=2ms", "--request-rate=60",
                      "--fault=pause@3s+10s:node=leader")
        (pause,) = self.rows("run/faults.csv")
        later = [row["target"] for row in self.rows("run/congestion.csv") if float(row["start_s"]) > 3]
        self.assertNotIn(pause["target"], "".join(later))

    def test_two_congested_links_explain_the_link_of_a_server_with_few_observers(self):
        self.simulate(*DUMBBELL[:3], "--tcp-flows=0.4", "--watch=1", "--warm-up=1min", "--duration=1min",
                      "--detector=neural:wrong-reports=100")
        blamed = [row for row in self.rows("run/incidents.csv") if row["cause"] == "link"]
        self.assertEqual({row["congested"] for row in blamed}, {"1"})

    def test_steady_slowness_between_two_groups_blames_no_server(self):
        self.simulate("--nodes=4", "--warm-up=10min", "--duration=70s", "--detector=neural",
                      "--fault=slow-link@5s+60s:cut=1-2/1-4/3-2/3-4")
        self.assertEqual([(row["diagnosis"], row["outcome"]) for row in self.rows("run/incidents.csv")],
                         [("paths between 1, 3 and 2, 4 slow", "right")])

    def test_faults_and_distance_are_no_congestion(self):
        for self.stack in "direct", "ip":
            for cause in ("--fault=slow-link@5s+10s:node=2,delay=300ms", "--fault=slow-cpu@5s+10s:node=2",
                          "--fault=pause@5s+5s:node=2", "--topology=wan", "--fault=omission@5s+10s:node=2",
                          "--fault=host-crash@5s+5s:node=2", "--fault=partition@5s+5s:cut=1>2",
                          "--fault=degrade@1s+15s:node=2,resource=nic", "--fault=byzantine-selective@5s+9s"):
                with self.subTest(cause, stack=self.stack):
                    self.simulate(*HEARTBEATS_ONLY, cause)
                    self.assertEqual(self.rows("run/congestion.csv"), [])

    def test_a_partly_right_incident_has_its_reason(self):
        self.simulate("--nodes=3", "--warm-up=1min", "--load-start=5s", "--duration=30s", "--brief",
                      "--link-rate=10Mbps", "--request-rate=70", "--detector=neural",
                      "--ns3::RaftClientApplication::ValueSize=10000",
                      "--fault=slow-link@20s+10s:node=leader,delay=150ms")
        self.assertRegex(self.printed, r"PARTLY RIGHT: server \d slow: link \(only.* from 80")


if __name__ == "__main__":
    unittest.main()
