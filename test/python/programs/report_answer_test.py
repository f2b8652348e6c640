# SPDX-License-Identifier: MIT
"""A report opens with the verdicts and the rows of the brief form, also for stored runs."""

import json
import re
import shutil
import unittest

from browsing import Browsing, rows, run, simulate
from simulating import PROGRAMS, ROOT

# A follower is down for good when the leader crashes, and a harmless fault begins during the failover.
OVERLAPPING = ["--stack=direct", "--duration=60s", "--detector=neural,alert-rules",
               "--fault=process-crash@5s:node=follower", "--fault=host-crash@15s+8s:node=leader",
               "--fault=clock-skew@15.5s+3s:node=follower", "--fault=byzantine-lying@30s+6s:node=follower",
               "--fault=omission@48s+6s:node=follower,loss=0.0012345678"]


class Answer(Browsing):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.folder = cls.place / "overlapping"
        options = [*OVERLAPPING, "--brief", "--report", f"--out={cls.folder}"]
        done = run(PROGRAMS / "consensus-scenario", *options)
        assert done.returncode == 0, done.stderr
        cls.brief = " ".join(done.stdout.split())
        cls.summary = json.loads((cls.folder / "summary.json").read_text())

    def report_of(self, folder):
        done = run(PROGRAMS / "run-report", folder, f"--out={self.place}/stored.html")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.open(self.place / "stored.html")

    def assert_counts_as_the_summary(self, detector):
        counts = self.summary["detectors"][detector]["diagnosis"]
        self.assertIn(f"right for {counts['correct']} of {counts['faults']} faults", self.text("#verdicts"))
        outcomes = [row["Right?"] for row in self.faults() if row["No."] and row["Right?"] != "not scored"]
        self.assertEqual((outcomes.count("right"), len(outcomes)), (counts["correct"], counts["faults"]))

    def test_has_the_words_of_the_brief_form(self):
        self.open(self.folder / "report.html")
        for topic in ("Raft", "Clients"):
            sentence = re.search(rf"{topic}: .*?(?= Clients:| Safety:)", self.brief)[0]
            self.assertIn(sentence, self.text("#verdicts"))
        crash = self.faults()[0]
        diagnosis, known = crash["Diagnosis"].split(" after ")
        self.assertIn(f"{crash['Fault']} {crash['Suspected after']} {diagnosis} {known}", self.brief)

    def test_the_rows_of_each_detector_add_up_to_its_verdict(self):
        self.open(self.folder / "report.html")
        for detector in ("neural", "alert-rules"):
            self.select("#faults select", detector)
            self.assert_counts_as_the_summary(detector)
            self.assertIn(f"Diagnosis of {detector}:", self.text("#verdicts"))

    def test_a_failover_and_its_waits_belong_to_one_fault_and_overlaps_are_marked(self):
        self.open(self.folder / "report.html")
        first = [row for row in self.faults() if row["No."]][:3]
        self.assertEqual([row["New leader after"] == "–" for row in first], [True, False, True])
        calls = map(json.loads, (self.folder / "history.ndjson").read_text().splitlines())
        waits = [each["ret"] - each["call"] for each in calls if 5 < each["call"] < 25]
        late = sum(wait > self.summary["clients"]["latency_limit_s"] for wait in waits)
        self.assertEqual([row["Late requests"].split()[0] for row in first], ["0", str(late), "0"])
        self.assertEqual(first[1]["Longest wait"], f"{max(waits):.1f} s")
        self.assertEqual([row["Overlaps no."] for row in first], ["4 faults", "1, 3", "1, 2"])

    def test_a_diagnosed_lie_is_right_and_a_missed_fault_says_why(self):
        self.open(self.folder / "report.html")
        *_, lie, omission = (row for row in self.faults() if row["No."])
        self.assertEqual((lie["Suspected after"], lie["Right?"]), ("–", "right"))
        why = "could not tell it from noise"
        self.assertRegex(omission["Diagnosis"], f"^MISSED .*{why}")
        self.browser.find_element("xpath", "//button[starts-with(., 'omission')]").click()
        self.assertIn(why, self.text("#details"))
        self.assertIn("loss=0.001235", self.text("#details"))

    def test_a_false_incident_is_counted_and_marked_and_leads_to_its_server(self):
        folder = simulate(self.place / "false", "--stack=direct", "--nodes=3", "--duration=20s",
                          "--incidents", "--detector=fixed-timeout:timeout=120ms", "--loss=0.4")
        spells = [spell for spell in rows(folder / "incident-spells.csv") if spell["baseless"] == "1"]
        self.open(folder / "report.html")
        self.assertIn(f"{len(spells)} false incident", self.text("#verdicts"))
        first = self.faults()[0]
        self.assertEqual((first["Fault"], first["Right?"]), ("none", "false"))
        self.assertRegex(first["Diagnosis"], "^FALSE: ")
        self.element("#faults tbody button").click()
        self.assertRegex(self.text("#details"), "^FALSE: .* Neither a fault nor")

    @unittest.skipUnless((PROGRAMS / "a-swarm").exists(), "the example a-swarm is not built")
    def test_partitions_that_the_network_made_have_their_numbers_and_add_up_to_the_verdict(self):
        folder = self.place / "swarm"
        run(PROGRAMS / "a-swarm", "--duration=18s", "--detector=neural", f"--out={folder}", check=True)
        summary = json.loads((folder / "summary.json").read_text())
        counts = summary["detectors"]["neural"]["diagnosis"]
        self.assertGreater(counts["faults"], 1)
        for is_stored in (False, True):
            if is_stored:
                del summary["brief"]
                (folder / "summary.json").write_text(json.dumps(summary))
            self.report_of(folder)
            found = {(number, row["Right?"]) for row in self.faults() for number in row["No."].split(", ")}
            scored = {number for number, _ in found if number}
            right = {number for number, outcome in found if outcome == "right"}
            self.assertEqual((len(right), len(scored)), (counts["correct"], counts["faults"]))

    def test_rows_that_begin_together_lead_each_to_its_own_missed_partition(self):
        folder = simulate(self.place / "twice", "--duration=10s", "--detector=fixed-timeout", "--incidents")
        summary = json.loads((folder / "summary.json").read_text())
        del summary["brief"]
        (folder / "summary.json").write_text(json.dumps(summary))
        with (folder / "faults.csv").open("a") as faults, (folder / "incidents.csv").open("a") as misses:
            for number, link in enumerate(("1-2", "3-4"), 1):
                faults.write(f"3,5,partition,{link},cause=no-path,partitioned,\n")
                misses.write(f"3,5,fixed-timeout,partitioned,{link},none,0,,missed,missed,0,{number},,,0\n")
        self.report_of(folder)
        self.browser.find_elements("css selector", "#faults tbody button")[1].click()
        self.assertIn("MISSED: partition 3-4", self.text("#details"))

    def test_the_whole_table_of_the_demo_is_in_sight(self):
        folder = simulate(self.place / "demo", "--config=configs/live-five-regions.ini", "--stack=direct",
                          "--warm-up=10s")
        self.open(folder / "report.html")
        self.assertGreaterEqual(len(self.faults()), 9)
        self.assertTrue(self.is_in_sight("#faults table"))
        self.assertTrue(self.script("""
            const box = faults.querySelector(".wide");
            return box.scrollHeight <= box.clientHeight && box.scrollWidth <= box.clientWidth;"""))

    def test_a_summary_without_the_rows_gets_those_of_its_files(self):
        self.open(self.folder / "report.html")
        columns = ("No.", "At", "Fault", "Right?", "Overlaps no.")
        expected = [[row[name] for name in columns] for row in self.faults() if row["No."]]
        stored = shutil.copytree(self.folder, self.place / "stored")
        summary = {key: value for key, value in self.summary.items() if key != "brief"}
        (stored / "summary.json").write_text(json.dumps(summary))
        self.report_of(stored)
        self.assertEqual([[row[name] for name in columns] for row in self.faults() if row["No."]], expected)
        self.assert_counts_as_the_summary("neural")
        self.assertNotIn("Late requests", self.faults()[0])

    def test_a_stored_run_tells_of_a_failover_that_never_ended_and_of_failed_requests(self):
        stored = shutil.copytree(self.folder, self.place / "unfinished")
        summary = json.loads((stored / "summary.json").read_text())
        del summary["brief"]
        summary["faults"][1]["failover_done"] = False  # with times up to the run's end, as it was stored
        summary["clients"] |= {"operations": 800, "answered": 600, "availability": 0.75}
        (stored / "summary.json").write_text(json.dumps(summary))
        self.report_of(stored)
        self.assertEqual([row["Failover"] for row in self.faults() if row["No."] == "2"], ["unfinished"])
        self.browser.find_element("xpath", "//button[starts-with(., 'host-crash')]").click()
        self.assertNotIn("The failover took", self.text("#details"))
        self.assertNotIn("Longest failover", self.text("#numbers"))
        self.assertIn("600 of 800 requests answered. Some were GIVEN UP.", self.text("#verdicts"))

    def test_stored_runs_have_a_row_for_each_fault(self):
        folders = sorted(path.parent for path in ROOT.glob("test/compatibility/*/run/faults.csv"))
        self.assertGreater(len(folders), 1)
        for folder in folders:
            with self.subTest(folder.parent.name):
                self.report_of(folder)
                self.assertEqual([row["Fault"].split()[0] for row in self.faults() if row["No."]],
                                 [fault["kind"] for fault in rows(folder / "faults.csv")])
                self.element("#faults tbody button").click()
                self.assertIn("Fault 1:", self.text("#details"))


if __name__ == "__main__":
    unittest.main()
