# SPDX-License-Identifier: MIT
"""The table of faults and the figures beside it agree with what happened in the simulated cluster."""

import collections
import statistics
import unittest

from simulating import Runs


class TrueTable(Runs):
    stack = "auto"

    def test_a_fault_of_less_than_a_second_cannot_be_missed_unless_it_leaves_a_trace(self):
        faults = ["pause@2s+230ms:node=1", "pause@6s+800ms:node=2", "partition@10s+500ms:cut=1-2",
                  "slow-link@14s+300ms:node=3", "pause@18s+1.2s:node=4", "process-crash@23s+300ms:node=5"]
        summary = self.simulate("--brief", "--incidents", "--duration=28s",
                                "--detector=fixed-timeout:timeout=1min",
                                *(f"--fault={each}" for each in faults))
        self.assertEqual(self.printed.count("none expected"), 4)
        self.assertEqual([(row["faults"], row["outcome"]) for row in self.rows("run/incidents.csv")],
                         [("5", "missed"), ("6", "right")])
        self.assertEqual(summary["detectors"]["fixed-timeout"]["diagnosis"]["faults"], 2)

    def test_a_disk_in_a_bout_is_really_slow(self):
        """Without noise, since a reading can show slow writes that never were, and that incident is false."""
        for load in [], ["--clients=0"]:
            with self.subTest(load):
                self.simulate("--brief", "--detector=neural", "--nodes=3", "--seed=3", "--warm-up=2min",
                              "--duration=2min", "--ns3::NodeDisk::MedianLatency=5ms", *load,
                              "--ns3::NodeDisk::BoutFactor=200", "--ns3::NodeDisk::MeanBout=3s",
                              "--ns3::HostVitals::Noise=0")
                self.assertEqual({(row["cause"], row["baseless"], row["congested"])
                                  for row in self.rows("run/incident-spells.csv")}, {("disk", "0", "1")})
                self.assertIn("Natural slowness: the disk of server", self.printed)
                self.assertNotIn("adapt", self.printed)

    def test_a_steady_disk_and_the_faults_of_a_disk_are_no_natural_slowness(self):
        for option in ("--ns3::NodeDisk::MedianLatency=15ms", "--ns3::NodeDisk::BoutFactor=5",
                       "--fault=slow-disk@5s+10s:node=2,factor=2000", "--fault=disk-stall@5s+4s:node=2",
                       "--fault=degrade@1s+15s:node=2,resource=disk"):
            with self.subTest(option):
                self.simulate("--detector=fixed-timeout", "--incidents", "--duration=25s", option)
                self.assertEqual(self.rows("run/congestion.csv"), [])

    def test_full_queues_explain_missing_votes_and_brief_silences(self):
        self.simulate("--detector=neural", "--protocol=tendermint", "--nodes=4", "--topology=star",
                      "--link-delay=20ms", "--link-rate=4Mbps", "--block-size=1000000", "--transport=tcp",
                      "--warm-up=30s")
        spells = self.rows("run/incident-spells.csv")
        self.assertIn("votes of 4 missing", [row["diagnosis"] for row in spells])
        self.assertIn("partitioned", [row["class"] for row in spells])
        of_network = [row for row in spells if row["cause"] in ("none", "link")]
        self.assertEqual({(row["baseless"], row["congested"]) for row in of_network}, {("0", "1")})

    def test_the_suspicion_of_a_paused_or_slow_server_is_timed(self):
        for fault in "pause@5s+3s:node=2", "slow-link@5s+3s:node=2,delay=2s":
            with self.subTest(fault):
                self.simulate("--brief", "--detector=fixed-timeout", "--nodes=2", "--protocol=none",
                              "--duration=12s", f"--fault={fault},exact=1")
                first = next(row for row in self.rows("run/suspicions.csv") if row["target"] == "2")
                self.assertIn(f"of server 2 {float(first['time_s']) - 5:.2f} s", self.printed)

    def test_a_fault_does_not_get_the_suspicion_of_a_later_one(self):
        for later in ("host-crash@8s:node=2", "partition@8s:groups=1.2|3.4.5", "pause@8s+2s:node=2",
                      "slow-link@8s+3s:node=2,delay=2s"):
            with self.subTest(later):
                summary = self.simulate("--detector=fixed-timeout", "--duration=12s",
                                        "--fault=clock-skew@3s:node=2", f"--fault={later}")
                skew, other = (fault["suspected"]["fixed-timeout"]["median_s"]
                               for fault in summary["faults"])
                self.assertIsNone(skew)
                self.assertLess(other, 1)

    def test_a_congested_chain_with_all_its_validators_has_not_lost_its_quorum(self):
        for form in [], ["--brief"]:
            with self.subTest(form):
                chain = self.simulate("--protocol=tendermint", "--nodes=4", "--topology=star",
                                      "--link-delay=20ms", "--link-rate=4Mbps", "--block-size=1000000",
                                      "--transport=tcp", "--duration=60s", *form)["tendermint"]
                self.assertEqual(chain["blocks"], 0)
                self.assertLess(chain["least_margin"], 0, "it has halted all the same")
                printed = " ".join(self.printed.lower().split())
                self.assertIn("votes were late or lost", printed)
                self.assertNotIn("without a quorum", printed)

    def test_a_cluster_whose_servers_are_really_slow_is_not_called_unfamiliar(self):
        for options in (["--topology=multi-az", "--nodes=4", "--duration=50s", "--detector=neural",
                         "--fault=slow-link@10s+30s:cut=1-3/1-4/2-3/2-4,delay=600ms", "--warm-up=2min"],
                        ["--nodes=3", "--request-rate=200", "--ns3::NodeCpu::MessageCost=1ms",
                         "--warm-up=1min", "--load-start=5s", "--act-on=neural"]):
            with self.subTest(options):
                run = self.call("--brief", *options)
                self.assertIn(" 0 false incidents", run.stdout)
                self.assertEqual(run.stderr, "")

    def test_the_latency_of_the_network_is_that_of_its_heartbeats(self):
        for options in (["--topology=wifi", "--nodes=4", "--watch=1"],
                        ["--topology=dumbbell", "--nodes=4", "--link-rate=2Mbps", "--tcp-flows=1"]):
            with self.subTest(options):
                network = self.simulate("--duration=8s", "--heartbeat-trace", *options)["network"]
                delays = collections.defaultdict(list)
                # Of the last heartbeats, only the quick ones arrive before the end.
                last_s = 8 - 0.1 - 2 * network["usual_latency_s"]
                for row in self.rows("run/heartbeats.csv"):
                    if row["arrived_s"] and float(row["arrived_s"]) < last_s:
                        delay = float(row["arrived_s"]) - float(row["sent_s"])
                        delays[row["observer"], row["target"]].append(delay)
                latency = max(sorted(each)[(len(each) - 1) * 99 // 100] for each in delays.values())
                jitter = max(map(statistics.pstdev, delays.values()))
                self.assertAlmostEqual(network["path_latency_s"], latency, delta=latency / 10)
                self.assertAlmostEqual(network["jitter_s"], jitter, delta=jitter / 10)

    def test_a_fault_is_no_part_of_the_latency(self):
        summary = self.simulate("--duration=8s", "--detector=fixed-timeout",
                                "--fault=slow-link@2s+3s:node=2,delay=100ms")
        self.assertLess(summary["network"]["path_latency_s"], 0.001)


if __name__ == "__main__":
    unittest.main()
