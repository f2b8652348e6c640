# SPDX-License-Identifier: MIT
"""Each incident names the measurements that its model has reacted to."""

import os
import sys
from pathlib import Path
from unittest import mock

from simulating import Runs

SLOW_DISK = "--fault=slow-disk@5s+10s:node=2,factor=200"
# Either symptom makes it report, so that putting back only one of them changes nothing.
EITHER = """
class Either:
    features = ["write_time", "timer_lateness_excess", "memory_used"]
    window = {window}

    def score(self, rows):
        return [[0, 0, 0, 0, 0, 1] if {condition} else [1, 0, 0, 0, 0, 0] for row in rows[:, -1]]
"""
LEARNING = """
import numpy as np

class Learning:
    features, state_size = ["response_time", "write_time"], 2

    def score(self, rows, state):
        age, usual = state.T
        is_slow = (age > 30) & (rows[:, 0] > usual + 0.01)
        return {"classes": np.eye(6)[5 * is_slow],
                "state": np.column_stack([age + 1, np.where(age <= 30, rows[:, 0], usual)])}
"""
WITH_NUMPY = {"PATH": f"{Path(sys.executable).parent}:{os.environ['PATH']}"}


class Explanations(Runs):
    def explained(self, *options, detector="neural", duration_s=20):
        """By the words of each incident, the rows of its explanations."""
        self.simulate("--warm-up=30s", f"--duration={duration_s}s", *options, f"--detector={detector}")
        rows = self.rows("run/explanations.csv")
        return {incident["diagnosis"]: [row for row in rows if row["incident"] == incident["incident"]]
                for incident in self.rows("run/incidents.csv") if incident["diagnosis"]}

    def test_slowness_names_its_measurement_in_its_unit(self):
        for fault, words, measurement, unit, least, most_usual in [
                (SLOW_DISK, "2 slow: disk", "write time", "ms", 20, 5),
                ("--fault=slow-link@5s+10s:node=2,delay=80ms", "2 slow: link", "round trip", "ms", 10, 2),
                ("--fault=slow-link@5s+10s:cut=2-3,delay=80ms", "link 2-3 slow", "round trip", "ms", 10, 2),
                ("--fault=omission@5s+10s:node=2,loss=0.3", "2 slow: link", "packet loss", "%", 3, 0)]:
            with self.subTest(fault):
                rows = self.explained(fault)[words]
                first = rows[0]
                self.assertEqual([row["rank"] for row in rows], ["1", "2", "3"][:len(rows)])
                self.assertEqual((first["measurement"], first["unit"]), (measurement, unit))
                self.assertGreater(float(first["value"]), least)
                self.assertLessEqual(float(first["usual"]), most_usual)
                self.assertGreater(float(first["score"]), 0.85)
                self.assertLess(float(first["score_without"]), 0.5)

    def test_a_slow_leak_is_not_taken_for_usual(self):
        found = self.explained("--fault=degrade@2s+55s:node=1,resource=memory,outcome=recover", duration_s=60)
        (memory,) = [row for row in found["1 slow: memory"] if row["measurement"] == "memory used"]
        before = next(row for row in self.rows("run/measurements.csv") if row["target"] == "1")
        self.assertAlmostEqual(float(memory["usual"]), float(before["memory_used"]), delta=3)
        self.assertGreater(float(memory["value"]), float(memory["usual_high"]))

    def test_a_link_that_waits_for_its_hold_is_not_taken_for_usual(self):
        (first, *_) = self.explained("--nodes=4", "--fault=slow-link@5s:cut=1-2", duration_s=40,
                                     detector="neural:link-hold=30s")["link 1-2 slow"]
        self.assertEqual(first["measurement"], "round trip")
        self.assertLess(float(first["usual"]), 2)

    def test_a_cut_that_has_healed_has_its_whole_silence(self):
        found = self.explained("--fault=flapping@2s+15s:node=1,period=1.2s,duty=0.5", "--incidents",
                               detector="fixed-timeout:timeout=200ms")
        self.assertTrue(found)
        for row in self.rows("run/spell-explanations.csv"):
            self.assertGreater(float(row["value"]), 2 * float(row["usual"]), row["text"])

    def test_a_large_cluster_is_explained_by_a_part_and_seen_by_all(self):
        (first, *_) = self.explained("--nodes=10",
                                     "--fault=slow-link@5s+9s:node=9,delay=80ms")["9 slow: link"]
        self.assertEqual((first["measurement"], first["observers"]), ("round trip", "1/2/3/4/5/6/7/8/10"))

    def test_a_silence_says_who_has_not_heard_whom_also_for_a_timeout(self):
        found = self.explained("--fault=host-crash@2s+4s:node=3", "--fault=partition@10s+5s:cut=2>1",
                               "--incidents", detector="fixed-timeout")
        said = {words: [(row["server"], row["observers"]) for row in rows] for words, rows in found.items()}
        self.assertEqual(said, {"3 crashed": [("3", "1/2/4/5")], "1 does not hear 2": [("2", "1")]})
        self.assertRegex(found["3 crashed"][0]["text"], r"^1, 2, 4, 5 did not hear 3 for [\d.]+ m?s, usually")

    def test_a_lie_shows_its_proof(self):
        found = self.explained("--protocol=tendermint", "--nodes=4",
                               "--fault=byzantine-equivocating@5s+10s:node=3")
        (proof,) = found["3 byzantine, with proof"]
        self.assertIn(proof["measurement"],
                      {f"proof of {row['rule']}" for row in self.rows("run/proofs.csv")})

    def test_they_come_from_a_users_model_and_not_from_the_fault(self):
        both = (SLOW_DISK, "--fault=slow-cpu@5s+10s:node=2,delay=50ms")
        for window, condition, expected in [
                (1, "row[0] > 4", {"write time"}), (30, "row[1] > 3", {"timer lateness"}),
                (30, "row[0] > 4 or row[1] > 3", {"write time", "timer lateness"})]:
            (self.place / "mine.py").write_text(EITHER.format(window=window, condition=condition))
            with self.subTest(condition), mock.patch.dict(os.environ, WITH_NUMPY):
                rows = self.explained(*both, detector="neural:model=mine.py,hold=3s")["2 slow"]
                self.assertEqual({row["measurement"] for row in rows}, expected)
                self.assertLess(float(rows[0]["score_without"]), 0.01)

    def test_a_model_that_learns_a_baseline_in_its_state_gets_it_again(self):
        (self.place / "mine.py").write_text(LEARNING)
        with mock.patch.dict(os.environ, WITH_NUMPY):
            rows = self.explained("--fault=slow-link@5s+9s:node=2,delay=80ms",
                                  detector="neural:model=mine.py")
        self.assertEqual([(row["measurement"], row["share"]) for row in rows["2 slow"]],
                         [("round trip", "1")])

    def test_a_rule_with_a_long_hold_names_the_measurement_of_its_cause(self):
        (row,) = self.explained(SLOW_DISK, detector="alert-rules:disk-hold=4s")["2 slow: disk"]
        self.assertEqual((row["measurement"], row["share"]), ("write time", ""))

    def test_they_use_only_the_past(self):
        whole = self.explained(SLOW_DISK)
        self.assertEqual(self.explained(SLOW_DISK, duration_s=9), whole)

    def test_verbose_prints_them_with_the_confidence(self):
        (first, *_) = self.explained(SLOW_DISK, "--verbose")["2 slow: disk"]
        (incident,) = self.rows("run/incidents.csv")
        percent = 100 * float(incident["confidence"])
        self.assertIn(f"2 slow: disk (confidence {percent:.0f} %) {first['text']}", self.printed)

    def test_the_confidence_falls_beside_another_incident_about_the_same_server(self):
        def of_cut(crashed):
            self.explained(f"--fault=host-crash@1s+3s:node={crashed}", "--fault=partition@10s+6s:cut=1-2")
            crash, cut = (float(row["confidence"]) for row in self.rows("run/incidents.csv"))
            self.assertGreater(crash, cut)
            return cut

        self.assertLess(of_cut(crashed=2), of_cut(crashed=5) - 0.05)
