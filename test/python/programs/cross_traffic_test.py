# SPDX-License-Identifier: MIT
"""Other hosts load a bottleneck or a bus, and the cluster's heartbeats wait as the queue disc has it."""

import math
import re
import shlex
import subprocess
import unittest

from simulating import PROGRAMS, Runs

# Packets from server 1 to server 2 go the way of the downloads. Server 3 is beside server 1.
DUMBBELL = ("--topology=dumbbell", "--nodes=3", "--link-rate=2Mbps", "--heartbeat-trace")
BUS = ("--topology=csma", "--nodes=3", "--link-rate=2Mbps", "--heartbeat-trace")
CODEL = "--queue-disc=ns3::CoDelQueueDisc[Target=10ms|Interval=50ms]"


class CrossTraffic(Runs):
    stack = "auto"

    def heartbeats(self, sender, receiver):
        return [row for row in self.rows("run/heartbeats.csv")
                if (row["target"], row["observer"]) == (str(sender), str(receiver))]

    def delays_ms(self, sender, receiver):
        return sorted(1000 * (float(row["arrived_s"]) - float(row["sent_s"]))
                      for row in self.heartbeats(sender, receiver) if row["arrived_s"])

    def delay_ms(self, sender, receiver, quantile):
        delays = self.delays_ms(sender, receiver)
        return delays[int(quantile * len(delays))]

    def test_the_queue_disc_decides_how_long_heartbeats_wait_behind_downloads(self):
        for disc, least_ms, most_ms in [("FifoQueueDisc", 400, 4000),  # a download's window takes 520 ms
                                        ("FifoQueueDisc[MaxSize=20p]", 50, 140),  # a frame takes 6 ms
                                        ("CoDelQueueDisc", 25, 100),
                                        ("FqCoDelQueueDisc", 12, 25)]:
            with self.subTest(disc):
                self.simulate(*DUMBBELL, "--tcp-flows=2", f"--queue-disc=ns3::{disc}", "--duration=20s")
                self.assertGreater(self.delay_ms(1, 2, 0.7), least_ms)
                self.assertLess(self.delay_ms(1, 2, 0.7), most_ms)
                self.assertLess(self.delay_ms(1, 3, 0.99), 1)

    def test_the_link_is_free_as_often_as_a_poisson_number_of_downloads_is_zero(self):
        self.simulate("--topology=dumbbell", "--nodes=2", "--clients=0", "--link-rate=500kbps",
                      "--tcp-flows=0.5", "--duration=600s", "--heartbeat-trace",
                      "--queue-disc=ns3::FifoQueueDisc[MaxSize=8p]", "--ns3::HeartbeatMonitor::Interval=1s")
        free = sum(delay < 30 for delay in self.delays_ms(1, 2)) / len(self.heartbeats(1, 2))
        self.assertAlmostEqual(free, math.exp(-0.5), delta=0.1)

    def test_background_load_delays_both_directions(self):
        for network in DUMBBELL, BUS:
            with self.subTest(network[0]):
                self.simulate(*network, "--duration=10s")
                calm = max(self.delays_ms(1, 2) + self.delays_ms(2, 1))
                summary = self.simulate(*network, "--duration=10s", "--background-load=0.6")
                self.assertGreater(min(self.delay_ms(1, 2, 0.9), self.delay_ms(2, 1, 0.9)), calm + 2)
                self.assertEqual(summary["network"]["parameters"]["background_load"], 0.6)

    def test_the_cluster_draws_the_same_losses_with_cross_traffic(self):
        def draws(*options):
            self.simulate(*options, "--loss=0.1", "--clients=0", "--duration=1s", "--random-network",
                          "--ns3::HeartbeatMonitor::Interval=20ms", "--election-timeout=10s")
            return [bool(row["arrived_s"]) for row in self.heartbeats(1, 3)][:40]

        self.assertIn(False, draws(*DUMBBELL))
        self.assertEqual(draws(*DUMBBELL, "--tcp-flows=1", "--background-load=0.01",
                               "--queue-disc=ns3::RedQueueDisc"), draws(*DUMBBELL))

    def test_the_summary_repeats_a_run_and_captures_leave_it_as_it_is(self):
        summary = self.simulate(*DUMBBELL, "--tcp-flows=2", "--background-load=0.1", CODEL, "--duration=8s",
                                "--fault=host-crash@6s:node=2")
        self.assertEqual(summary["network"]["parameters"]["tcp_flows"], 2)
        command = shlex.split(summary["command"])[1:]
        for number, options in enumerate([command, ["--config=run/summary.json"],
                                          [*command, "--pcap", "--ascii", "--flowmon", "--netanim"]]):
            with self.subTest(options):
                subprocess.run([PROGRAMS / "consensus-scenario", *options, "--quiet", f"--out={number}"],
                               cwd=self.place, check=True)
                self.assertEqual(self.rows(f"{number}/heartbeats.csv"), self.rows("run/heartbeats.csv"))

    def test_flowmonitor_counts_what_the_queue_disc_drops(self):
        self.simulate(*DUMBBELL, "--tcp-flows=3", "--queue-disc=ns3::FifoQueueDisc[MaxSize=3p]",
                      "--duration=8s", "--flowmon")
        drops = re.findall(r'packetsDropped reasonCode="(\d+)" number="[1-9]',
                           (self.place / "run/flowmon.xml").read_text())
        self.assertEqual(set(drops), {"4"})  # DROP_QUEUE_DISC, and none in the device

    def test_the_direct_stack_is_refused(self):
        self.stack = "direct"
        for option in "--tcp-flows=1", "--background-load=0.1", CODEL:
            run = self.call("--topology=dumbbell", option)
            self.assertIn(option.partition("=")[0] + " needs ns-3's own stack", run.stderr)

    def test_what_cannot_work_is_refused_in_one_line(self):
        disc = "--topology=dumbbell --queue-disc=ns3::"
        for options, words in [
            ("--topology=lan --tcp-flows=1", "only dumbbell has a bottleneck"),
            (f"--topology=csma {CODEL}", "only dumbbell has a bottleneck"),
            ("--topology=star --background-load=0.1", "no traffic of others"),
            ("--topology=dumbbell --tcp-flows=-1", "0 to 1000"),
            (f"{disc}CodelQueueDisc", "ns3::CoDelQueueDisc"),
            (f"{disc}CoDelQueueDisc[Limit=5]", "sets no attribute"),
            (f"{disc}MqQueueDisc", "several queues"),
            (f"{disc}FqCoDelQueueDisc[MaxSize=10kB]", "in packets"),
            (f"{disc}FqCoDelQueueDisc[Target=5msec]", "Target"),
            (f"{disc}PrioQueueDisc[Priomap=1]", "Priomap"),
            (f"{disc}TbfQueueDisc[Rate=0bps]", "Rate above 0"),
            *((f"{disc}Fq{kind}QueueDisc[UseL4s=true]", "expected CeThreshold")
              for kind in ("CoDel", "Cobalt", "Pie")),
        ]:
            with self.subTest(options):
                run = self.call(*options.split())
                self.assertEqual((run.returncode, len(run.stderr.splitlines())), (2, 1), run.stderr)
                self.assertIn(words, run.stderr)


if __name__ == "__main__":
    unittest.main()
