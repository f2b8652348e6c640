# SPDX-License-Identifier: MIT
"""The diagnosis uses only the past, and tells a lasting fault once."""

import random
import subprocess
import unittest

import pandas as pd
from simulating import PROGRAMS, Runs


class LiveDiagnosis(Runs):
    def log_of(self, *options):
        self.simulate(*options)
        return (self.place / "run/incident-log.csv").read_text().splitlines()

    def test_the_log_of_a_stopped_run_is_the_beginning_of_the_whole_log(self):
        for seed, topology in enumerate(("lan", "wan", "lte-driving"), 1):
            options = ["--detector=neural,alert-rules,phi-gaussian", "--incidents", "--clients=0",
                       f"--topology={topology}", f"--seed={seed}", "--random-faults", "--fault-gap=1s",
                       "--fault-lanes=2", "--warm-up=10s"]
            head, *whole = self.log_of(*options, "--duration=60s")
            self.assertGreater(len(whole), 20)
            for stop_ms in random.Random(seed).sample(range(5000, 60000), 3):
                with self.subTest(topology=topology, stop_ms=stop_ms):
                    before = [row for row in whole if float(row.split(",")[0]) < 10 + stop_ms / 1000]
                    self.assertEqual(self.log_of(*options, f"--duration={stop_ms}ms"), [head, *before])

    def test_each_incident_has_its_last_words_of_the_log_and_their_time(self):
        self.simulate("--detector=neural", "--duration=150s", "--random-faults", "--fault-gap=1s")
        log = pd.read_csv(self.place / "run/incident-log.csv")
        incidents = pd.read_csv(self.place / "run/incidents.csv").dropna(subset="incident")
        self.assertCountEqual(incidents.incident, set(log.incident))
        self.assertTrue(log.diagnosis.str.contains(r"\d|all servers").all())
        for incident in incidents.itertuples():
            own = log[log.incident == incident.incident]
            self.assertRegex(" ".join(own.change), r"^(opened( changed)*( closed ?|$))+$")
            self.assertEqual(incident.diagnosis, own.diagnosis.iloc[-1])
            words = own.diagnosis.str.replace(r",? \(?\d+ times\)?$", "", regex=True)
            self.assertEqual(incident.known_s, own.time_s[words == words.iloc[-1]].iloc[0])

    def test_a_pause_is_known_only_at_its_end(self):
        self.simulate("--detector=neural", "--warm-up=30s", "--duration=20s",
                      "--fault=pause@5s+5s:node=2,exact=1")
        self.assertEqual([(row["change"], row["diagnosis"]) for row in self.rows("run/incident-log.csv")],
                         [("opened", "2 crashed"), ("changed", "2 paused"), ("closed", "2 paused")])
        self.assertRegex(self.printed, r"2 paused right, after 5\.[01] s")

    def test_a_steady_delay_is_told_once_with_its_cause_first(self):
        self.simulate("--detector=neural", "--nodes=3", "--topology=mesh", "--link-delay=2ms",
                      "--warm-up=1min", "--duration=400s",
                      "--fault=slow-link@20s:node=1,delay=36ms,jitter=0s")
        told = [row["diagnosis"] for row in self.rows("run/incidents.csv")]
        self.assertEqual(told[0], "1 slow: link")
        self.assertLessEqual(len(told), 4, told)

    def test_a_leak_is_told_once_with_the_time_left(self):
        self.simulate("--detector=neural", "--warm-up=2min", "--duration=160s",
                      "--fault=degrade@5s+150s:node=4,resource=heap,outcome=crash")
        told = [row["diagnosis"] for row in self.rows("run/incidents.csv")]
        self.assertEqual((told[0], told[-1]), ("4 slow: memory", "4 crashed"))
        self.assertLessEqual(len(told), 4, told)
        first = next(row for row in self.rows("run/incident-log.csv") if row["time_left_s"])
        self.assertIn(f"memory, empty in {float(first['time_left_s']):.0f} s at this rate", self.printed)
        crash_s = float(self.rows("run/faults.csv")[0]["end_s"])
        self.assertTrue(0.5 < float(first["time_left_s"]) / (crash_s - float(first["time_s"])) < 2)

    def test_a_new_route_is_natural_slowness_and_not_false(self):
        trace = self.place / "route.csv"
        trace.write_text("time,from,to,rtt\n0,1,2,4ms\n0,1,3,4ms\n0,2,3,4ms\n70,1,2,80ms\n70,1,3,80ms\n"
                         "200,1,2,80ms\n200,1,3,80ms\n200,2,3,4ms\n")
        self.simulate("--detector=neural", "--nodes=3", f"--topology={trace}", "--duration=80s")
        self.assertIn("1 slow: link right: congestion (not injected)", self.printed)
        self.assertNotIn("wrong:", self.printed)
        first = self.rows("run/incidents.csv")[0]
        self.assertEqual((first["congested"], first["baseless"]), ("1", "0"))

    @unittest.skipUnless((PROGRAMS / "reacting-to-incidents").exists(), "the examples are not built")
    def test_the_example_takes_the_leadership_from_a_slow_server(self):
        printed = subprocess.check_output([PROGRAMS / "reacting-to-incidents"], cwd=self.place, text=True)
        self.assertRegex(printed, r"opened: (\d) slow: processor\n.*server \1 transfers leadership")
        self.assertRegex(printed, r"opened: (\d) crashed\n.*changed: \1 paused")
        self.assertEqual(list(self.place.iterdir()), [])


if __name__ == "__main__":
    unittest.main()
