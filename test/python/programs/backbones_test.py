# SPDX-License-Identifier: MIT
"""Trouble between groups of servers can be injected, and a server is not to blame for it."""

import re

from simulating import Runs

GROUPS = "groups=1.2|3.4.5"
# It reports the link of server 2, the target of the pairs 0, 9, 13 and 17 of five servers, from 12 s on.
BLAMING = """
class Blaming:
    features = ["memory_used"]
    calls = 0

    def score(self, rows):
        self.calls += 1
        blamed = (0, 9, 13, 17) if 120 < self.calls < 180 else ()
        return [[0, 0, 0, 0, 0, 1] if pair in blamed else [1, 0, 0, 0, 0, 0] for pair in range(len(rows))]
"""
# It blames the link of a server for 6 s, from a time of the run after the warm-up.
BLAMING_LINK = """
class Blaming:
    features = ["memory_used"]
    calls = 0

    def score(self, rows, peers):
        self.calls += 1
        blamed = %d if 0 < self.calls - 10 * %d < 60 else 0
        return {"classes": [[0, 0, 0, 0, 0, 1] if peer == blamed else [1, 0, 0, 0, 0, 0] for peer in peers],
                "causes": [[0, 0, 0, 1] for _ in peers]}
"""


class Backbones(Runs):
    stack = "auto"

    def test_omission_loses_packets_only_between_the_groups(self):
        self.simulate("--duration=30s", "--heartbeat-trace", f"--fault=omission@0s:{GROUPS},loss=0.4")
        beats = self.rows("run/heartbeats.csv")
        for crosses, expected in (True, 0.4), (False, 0):
            own = [row for row in beats if ((row["observer"] < "3") != (row["target"] < "3")) == crosses]
            self.assertAlmostEqual(sum(not row["arrived_s"] for row in own) / len(own), expected, delta=0.03)
        slow = {(row["observer"], row["target"]) for row in self.rows("run/labels.csv")
                if row["label"] == "slow"}
        self.assertEqual(slow, {pair for a in "12" for b in "345" for pair in ((a, b), (b, a))})

    def test_groups_go_with_no_other_place(self):
        for key in "to=3", "node=1", "direction=in":
            self.assertEqual(self.call(f"--fault=omission@1s:{GROUPS},{key}").returncode, 2)

    def test_random_faults_hit_backbones(self):
        self.simulate("--random-faults", "--fault-gap=1s", "--duration=10min", "--clients=0")
        kinds = {row["kind"] for row in self.rows("run/faults.csv") if row["target"].count("/") == 5}
        self.assertLessEqual({"omission", "slow-link"}, kinds)

    def test_blaming_a_server_is_wrong_unless_it_is_slow_itself(self):
        (self.place / "blaming.py").write_text(BLAMING)
        for fault, outcome in [(f"omission@10s+10s:{GROUPS}", "wrong"),
                               (f"slow-link@10s+10s:{GROUPS}", "wrong"),
                               ("slow-link@10s+10s:node=2", "right")]:
            with self.subTest(fault):
                self.simulate("--duration=30s", "--detector=neural:model=blaming.py", f"--fault={fault}")
                spells = self.rows("run/incident-spells.csv")
                self.assertEqual({row["outcome"] for row in spells if row["target"] == "2"}, {outcome})

    def test_a_later_or_another_fault_of_the_server_is_no_excuse(self):
        (self.place / "blaming.py").write_text(BLAMING_LINK % (1, 7))
        for fault in "slow-link@20s+5s:node=1", "slow-disk@5s+15s:node=1":
            self.simulate("--detector=neural:model=blaming.py", "--duration=30s", f"--fault={fault}",
                          f"--fault=omission@5s+15s:{GROUPS}")
            early = [row for row in self.rows("run/incident-spells.csv")
                     if row["diagnosis"] == "1 slow: link"]
            self.assertEqual({row["outcome"] for row in early}, {"wrong"}, fault)

    def test_a_faint_fault_of_a_backbone_counts_as_faint(self):
        summary = self.simulate("--detector=neural", "--duration=30s",
                                f"--fault=omission@5s+15s:{GROUPS},loss=0.005")
        self.assertEqual(summary["detectors"]["neural"]["diagnosis"]["too_faint"], 1)

    def test_a_natural_backbone_is_in_the_labels_and_excuses_no_server(self):
        rows = ["time,from,to,rtt,loss", "0,Oslo,Rome,20ms,", "0,Oslo,Bern,20ms,", "0,Rome,Bern,20ms,",
                "70,Oslo,Rome,20ms,0.55", "90,Oslo,Rome,20ms,", "200,Oslo,Rome,20ms,"]
        (self.place / "trace.csv").write_text("\n".join(rows))
        options = ("--topology=trace.csv", "--nodes=7", "--warm-up=1min", "--duration=40s")
        (self.place / "blaming.py").write_text(BLAMING_LINK % (1, 14))
        detectors = ("--detector=neural", "--detector=neural:model=blaming.py")
        hosts = self.simulate(*options, *detectors)["network"]["hosts"]
        of_servers = [row for row in self.rows("run/incident-spells.csv") if row["target"].isdigit()]
        self.assertEqual({(row["detector"] == "neural", row["outcome"], row["congested"])
                          for row in of_servers if row["class"] == "slow"}, {(False, "wrong", "0")})
        place = {str(server): re.search(r"\((.*)\)", host)[1] for server, host in enumerate(hosts, 1)}
        marked = {frozenset((place[row["observer"]], place[row["target"]]))
                  for row in self.rows("run/labels.csv") if row["congested"] == "1"}
        self.assertEqual(marked, {frozenset(("Oslo", "Rome"))})
