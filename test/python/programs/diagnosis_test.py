# SPDX-License-Identifier: MIT
"""What the default detector reports of whole runs, whose truth is known."""

import re
import unittest

import pandas as pd
from simulating import Runs


class Diagnosis(Runs):
    def verdicts(self, *options):
        self.simulate("--detector=neural", *options)
        return pd.read_csv(self.place / "run/verdicts.csv").rename(columns={"class": "reported"})

    def test_a_fault_that_lasts_stays_reported_and_its_server_blames_no_other(self):
        verdicts = self.verdicts("--topology=wan", "--warm-up=100s", "--duration=900s",
                                 "--fault=slow-link@1s:node=1", "--fault=slow-disk@1s:node=2",
                                 "--fault=slow-cpu@1s:node=3")
        last_minute = verdicts.query("time_s > 940 and observer > 3")
        for server, cause in enumerate(("link", "disk", "processor"), 1):
            self.assertGreater((last_minute[last_minute.target == server].cause == cause).mean(), 0.9, cause)
        self.assertLess((verdicts.query("observer <= 3 and target > 3").reported != "healthy").mean(), 0.01)

    def test_a_change_of_the_whole_network_becomes_normal(self):
        slower = [f"--fault=slow-link@1s:node={server},delay={30 + 5 * server}ms" for server in range(1, 6)]
        verdicts = self.verdicts("--topology=wan", "--warm-up=100s", "--duration=300s", *slower)
        self.assertLess((verdicts.query("time_s > 280").reported != "healthy").mean(), 0.01)

    def test_a_proof_lasts_beside_the_class(self):
        verdicts = self.verdicts("--duration=70s", "--fault=byzantine-lying@10s+5s:node=2",
                                 "--fault=host-crash@40s+2s:node=3", "--fault=slow-cpu@55s:node=2")
        pair = verdicts.query("observer == 3 and target == 2").set_index("time_s")
        self.assertEqual(pair.loc[[9, 14, 35, 65], ["reported", "reason", "proven_liar"]].values.tolist(),
                         [["healthy", "none", 0], ["byzantine", "classifier", 1], ["healthy", "none", 1],
                          ["slow", "classifier", 1]])

    def test_file_and_terminal_have_the_incidents_beside_the_truth(self):
        self.simulate("--detector=neural", "--duration=70s", "--fault=host-crash@20s+5s:node=1",
                      "--fault=partition@35s+5s:node=2", "--fault=slow-disk@50s+8s:node=3",
                      "--fault=slow-link@65s+2s:node=4,delay=1us,jitter=0s")
        rows = self.rows("run/incidents.csv")
        self.assertEqual([(row["diagnosis"], row["outcome"]) for row in rows],
                         [("1 crashed", "right"), ("2 cut off from 1, 3, 4, 5", "right"),
                          ("3 slow: disk", "right"), ("", "missed")])
        for row in rows:
            self.assertIn(f"{row['diagnosis'] or '-'} {row['truth']}", self.printed)

    def test_plain_faults_are_seen_without_witnesses_and_after_other_faults(self):
        for options, diagnosis in {
                "--fault=slow-link@80s:cut=1-2,delay=300ms": "link 1-2 slow",
                "--fault=slow-link@80s:node=2 --watch=1": "2 slow: link",
                "--fault=slow-cpu@60s+10s:node=2 --fault=slow-disk@80s:node=2": "2 slow: disk"}.items():
            self.simulate("--detector=neural", "--duration=90s", *options.split())
            self.assertIn(f"{diagnosis} right", self.printed)

    def test_real_incidents_are_told_and_judged_right(self):
        for faults, diagnoses in {
                "process-crash@20s+1s:node=3": ["3 restarted"],
                "pause@20s+10s:node=2": ["2 paused"],
                "partition@20s+10s:node=1,direction=in": ["1 does not hear 2, 3"],
                "partition@20s+10s:cut=1-2 partition@20s+10s:cut=1-3": ["1 cut off from 2, 3"],
                "slow-cpu@20s:node=2 host-crash@25s:node=2": ["2 slow: processor", "2 crashed"],
                " ".join(f"host-crash@20s:node={node}" for node in "123"): ["all servers down"]}.items():
            self.simulate("--detector=neural", "--detector=alert-rules:processor-hold=1.2s",
                          "--nodes=3", "--duration=40s",
                          *(f"--fault={fault}" for fault in faults.split()))
            self.assertEqual([(row["diagnosis"], row["outcome"]) for row in self.rows("run/incidents.csv")],
                             2 * [(diagnosis, "right") for diagnosis in diagnoses])

    def test_latency_hides_no_crash_and_adds_no_incident_after_the_restart(self):
        self.simulate("--detector=neural", "--duration=25s", "--link-delay=600ms",
                      "--fault=host-crash@10s+5s:node=1")
        self.assertEqual([row["diagnosis"] for row in self.rows("run/incidents.csv")], ["1 crashed"])

    def test_loss_and_rare_heartbeats_add_no_incident_and_hide_none(self):
        lossy = "--seed=2 --loss=0.1"
        rare = "--ns3::HeartbeatMonitor::Interval=1s --warm-up=60s"
        for options, diagnoses in {
                f"{lossy} --fault=partition@10s+10s:node=1,direction=out": ["2, 3, 4, 5 do not hear 1"],
                f"{rare} --fault=partition@10s+2s:node=2": ["2 cut off from 1, 3, 4, 5"],
                "--nodes=2 --fault=pause@10s+5s:node=1 --fault=pause@10s+5s:node=2": ["1 paused", "2 paused"],
                "--nodes=1 --fault=host-crash@10s+1s --fault=host-crash@20s+1s": 2 * ["1 restarted"]}.items():
            with self.subTest(options):
                self.simulate("--detector=neural", "--duration=25s", *options.split())
                self.assertCountEqual([row["diagnosis"] for row in self.rows("run/incidents.csv")], diagnoses)

    def test_an_outage_of_the_network_is_marked_and_explains_its_incident(self):
        trace = self.place / "outage.csv"
        trace.write_text("time,from,to,rtt,loss\n0,1,2,2ms,\n0,1,3,2ms,\n0,2,3,2ms,\n20,1,2,,1\n30,1,2,2ms,\n"
                         "70,1,2,2ms,\n70,1,3,2ms,\n70,2,3,2ms,\n")
        self.simulate("--detector=fixed-timeout", "--incidents", "--nodes=3", f"--topology={trace}")
        self.assertIn("1 cut off from 2 right: an outage of the network", self.printed)
        silent = pd.read_csv(self.place / "run/labels.csv").query("natural_silence == 1")
        self.assertEqual((set(silent.label), set(silent.target)), ({"healthy"}, {1, 2}))
        self.assertEqual(set(silent.time_s.round()), set(range(20, 31)))

    def test_alert_rules_name_causes_after_their_hold_time_and_can_act(self):
        self.simulate("--act-on=alert-rules:disk-hold=5s,missed=5,link=1.4", "--warm-up=60s",
                      "--duration=70s", "--election-timeout=5s", "--fault=host-crash@2s+8s:node=leader",
                      "--fault=slow-disk@20s+10s:node=2", "--fault=slow-link@40s+10s:node=3",
                      "--fault=byzantine-lying@60s+5s:node=4")
        rows = [row for row in self.rows("run/incidents.csv") if row["outcome"] == "right"]
        self.assertEqual([row["diagnosis"][2:] for row in rows],
                         ["crashed", "slow: disk", "slow: link", "byzantine, with proof"])
        self.assertTrue(85 < float(rows[1]["start_s"]) < 88)
        self.assertTrue(any(row["role"] == "leader" and 62 < float(row["time_s"]) < 63
                            for row in self.rows("run/roles.csv")))

    def test_a_long_list_is_cut_short_in_the_terminal(self):
        self.simulate("--detector=neural", "--duration=200s", "--random-faults", "--fault-gap=3s")
        self.assertIn(f"and {len(self.rows('run/incidents.csv')) - 15} more in incidents.csv", self.printed)
        totals = re.findall(r"\d+", re.search("In all: .*? missed", self.printed)[0])
        self.assertEqual(sum(map(int, totals)), len(self.rows("run/incidents.csv")))

    def test_a_model_without_causes_names_none(self):
        verdicts = self.verdicts("--profile=witness", "--duration=40s", "--fault=slow-cpu@30s:node=2")
        self.assertIn("slow", set(verdicts.reported))
        self.assertEqual(set(verdicts.cause), {"none"})


if __name__ == "__main__":
    unittest.main()
