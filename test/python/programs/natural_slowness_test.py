# SPDX-License-Identifier: MIT
"""The truth knows what the network or the cluster's load makes slow, and a run says where that was."""

import unittest

from simulating import ROOT, Runs

from neural_consensus import data

LOADED_LINK = ("--nodes=3", "--topology=star", "--link-rate=10Mbps", "--request-rate=120",
               "--ns3::RaftClientApplication::ValueSize=4000")
LOADED_PROCESSOR = ("--seed=4", "--request-rate=120", "--ns3::NodeCpu::MessageCost=1ms")
AFTER_IDLE_MINUTE = ("--warm-up=1min", "--load-start=5s")
FULL_QUEUES = ("--protocol=tendermint", "--nodes=4", "--topology=star", "--link-delay=20ms",
               "--link-rate=1Mbps", "--warm-up=1min", "--duration=1min")
# Of the six pairs of three servers, the first and the last have server 2 as their target.
STUCK = """
class Stuck:
    features = ["memory_used"]

    def score(self, rows):
        return [[0, 0, 0, 0, 0, 1] if pair in (0, 5) else [1, 0, 0, 0, 0, 0] for pair in range(len(rows))]
"""


class NaturalSlowness(Runs):
    stack = "auto"

    def diagnose(self, *options, classes=None):
        self.simulate("--detector=neural", "--brief", *options)
        spells = [row for row in self.rows("run/incident-spells.csv")
                  if not classes or row["class"] in classes]
        self.assertEqual({(row["congested"], row["baseless"]) for row in spells}, {("1", "0")})
        self.assertNotIn("adapt", self.printed)

    def test_a_recorded_rise_explains_the_incident_and_is_marked_in_the_labels(self):
        rows = ["time,from,to,rtt", "0,Oslo,Rome,4ms", "0,Oslo,Bern,4ms", "0,Rome,Bern,4ms",
                "70,Oslo,Rome,200ms", "80,Oslo,Rome,4ms", "200,Oslo,Rome,4ms"]
        (self.place / "trace.csv").write_text("\n".join(rows))
        for watch in "all", "1":
            self.diagnose("--topology=trace.csv", "--nodes=3", "--warm-up=1min", "--duration=30s",
                          f"--watch={watch}")
            self.assertRegex(self.printed, r"Natural slowness: the path from server \d \((Oslo|Rome)\) to")
            slow = self.rows("run/congestion.csv")
            self.assertEqual([row["cause"] for row in slow], ["network"] * 2)
            for row in slow:
                self.assertAlmostEqual(float(row["start_s"]), 70, delta=0.6)
                self.assertAlmostEqual(float(row["end_s"]), 80, delta=0.6)
            labels = self.rows("run/labels.csv")
            self.assertEqual({row["label"] for row in labels}, {"healthy"})
            marked = [float(row["time_s"]) for row in labels if row["congested"] == "1"]
            self.assertEqual((round(min(marked)), round(max(marked))), (70, 82))
            self.assertTrue(all(row["misleading"] == row["congested"] for row in labels))

    def test_the_load_explains_a_slow_leader(self):
        for self.stack in "direct", "ip":
            for options, place in (LOADED_LINK, "link from"), (LOADED_PROCESSOR, "processor of"):
                with self.subTest(place, stack=self.stack):
                    self.diagnose(*options, *AFTER_IDLE_MINUTE, "--duration=30s")
                    self.assertIn(f"Load: the cluster kept the {place} server", self.printed)

    def test_the_load_moves_leadership_at_most_twice_in_ten_minutes(self):
        summary = self.simulate(*LOADED_PROCESSOR, *AFTER_IDLE_MINUTE, "--duration=10min", "--act-on=neural")
        self.assertLessEqual(summary["raft"]["elections_won"], 2)

    def test_full_queues_explain_silences(self):
        for size in 60_000, 600_000:
            self.diagnose(*FULL_QUEUES, f"--block-size={size}", classes=("crashed", "partitioned"))
            self.assertNotIn("did not hear each other", self.printed)

    def test_an_incident_that_never_closes_costs_false_seconds(self):
        summary = self.simulate("--warm-up=30s", "--duration=120s", "--brief",
                                "--detector=alert-rules:disk-keep-firing=1h",
                                "--fault=slow-disk@5s+5s:node=2,factor=500")
        diagnosis = summary["detectors"]["alert-rules"]["diagnosis"]
        self.assertEqual((diagnosis["false_incidents"], diagnosis["all_incidents"]), (0, 1))
        self.assertAlmostEqual(diagnosis["false_s"], 100, delta=0.2)
        self.assertEqual([float(row["false_s"]) for row in self.rows("run/incident-spells.csv")],
                         [diagnosis["false_s"]])
        self.assertIn("OUTLASTED their causes, and were then false for 100 s", self.printed)

    def test_an_incident_that_opens_long_before_its_cause_costs_false_seconds(self):
        (self.place / "stuck.py").write_text(STUCK)
        summary = self.simulate("--nodes=3", "--duration=50s", "--fault=slow-cpu@40s+10s:node=2,exact=1",
                                "--detector=neural:model=stuck.py,suspect-by=forecast")
        self.assertAlmostEqual(summary["detectors"]["neural"]["diagnosis"]["false_s"], 30, delta=3)

    def test_a_cluster_that_does_not_work_gets_no_advice_to_adapt(self):
        noisy = (f"--detector=neural:model={ROOT}/test/compatibility/models/version-8.ncm",
                 "--ns3::HostVitals::Noise=4", "--duration=2min")
        for options, is_advised in [([], True), (["--ns3::RaftApplication::ElectionTimeoutMin=1h",
                                                  "--ns3::RaftApplication::ElectionTimeoutMax=2h"], False)]:
            summary = self.simulate(*noisy, *options)
            self.assertGreater(summary["detectors"]["neural"]["diagnosis"]["false_incidents"], 3)
            self.assertEqual("adapt the model" in self.printed, is_advised)

    def test_the_usual_jitter_of_a_network_is_learnt_as_healthy(self):
        self.simulate("--topology=internet", "--warm-up=1min", "--duration=1min", "--detector=neural",
                      "--observations")
        labels = self.rows("run/labels.csv")
        self.assertGreater(sum(row["congested"] == "1" for row in labels), len(labels) / 2)
        self.assertGreater(len(data.load(self.place / "run", all_windows=True).labels), 0.9 * len(labels))

    def test_a_congested_link_has_the_names_of_the_file_and_its_windows_are_left_out(self):
        links = ["from,to,delay,rate", "1,home,0.1ms,1Gbps", "2,home,0.1ms,1Gbps",
                 "client-4,home,0.1ms,1Gbps", "home,3,15ms,1Mbps"]
        (self.place / "vpn.csv").write_text("\n".join(links))
        self.simulate("--topology=vpn.csv", "--nodes=3", "--request-rate=30", "--duration=20s",
                      "--detector=neural", "--ns3::RaftClientApplication::ValueSize=20000", "--observations",
                      "--load-start=10s")
        queues = [row for row in self.rows("run/congestion.csv") if row["cause"] == "queue"]
        self.assertEqual(queues[0]["place"], "the link from home to 3")
        self.assertIn("Congestion: the link from home to 3", self.printed)
        labels = self.rows("run/labels.csv")
        congested = [row for row in labels if row["congested"] == "1"]
        self.assertEqual(float(congested[0]["time_s"]), -(-10 * float(queues[0]["start_s"]) // 1) / 10)
        self.assertTrue(all("3" in (row["observer"], row["target"]) for row in congested))
        windows = len(data.load(self.place / "run", all_windows=True).labels)
        self.assertAlmostEqual(windows, len(labels) - len(congested), delta=12)


if __name__ == "__main__":
    unittest.main()
