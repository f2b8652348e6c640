# SPDX-License-Identifier: MIT
"""A person gets a row for each fault, and a script gets all tables. Both have the figures of the files."""

import os
import pty
import re
import subprocess
import unittest

from simulating import PROGRAMS, ROOT, Runs

CRASH = ["--duration=12s", "--fault=host-crash@5s+5s:node=leader"]
THREE_FAULTS = ["--topology=wan", "--warm-up=2min", "--duration=50s", "--fault=host-crash@5s+8s:node=3",
                "--fault=slow-cpu@20s+8s:node=1", "--fault=partition@35s+8s:groups=1.2|3.4.5"]
EARLIER = ROOT / "test/compatibility/models/version-8.ncm"  # was trained on no noisy hosts
BRIEF_HEAD, VERBOSE_HEAD = "new leader after", "new leader committed after"


class BriefForm(Runs):
    def on_terminal(self, *options):
        ours, theirs = pty.openpty()
        self.addCleanup(os.close, ours)
        subprocess.run([PROGRAMS / "consensus-scenario", *options], stdout=theirs, check=True)
        os.close(theirs)
        return os.read(ours, 10_000).decode()

    def brief(self, *options):
        """The lines of a run, each as its cells."""
        done = self.call("--brief", *options, "--out=run")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertLessEqual(max(map(len, done.stdout.splitlines())), 100, done.stdout)
        self.printed = " ".join(done.stdout.split())
        return [re.split(r"  +", line) for line in done.stdout.splitlines() if line]

    def test_the_form_follows_the_reader_unless_an_option_says_otherwise(self):
        for options, on_terminal, in_pipe in [([], BRIEF_HEAD, VERBOSE_HEAD),
                                              (["--brief"], BRIEF_HEAD, BRIEF_HEAD),
                                              (["--verbose"], VERBOSE_HEAD, VERBOSE_HEAD),
                                              (["--brief", "--verbose"], VERBOSE_HEAD, VERBOSE_HEAD)]:
            with self.subTest(options):
                self.assertIn(on_terminal, self.on_terminal(*CRASH, *options))
                self.assertIn(in_pipe, self.call(*CRASH, *options).stdout)
        self.assertEqual(self.call(*CRASH, "--brief", "--quiet").stdout, "")

    def test_the_files_do_not_depend_on_the_form(self):
        files = []
        for form in ("brief", "verbose"):
            self.simulate(*CRASH, "--detector=neural", f"--{form}", out=form)
            files.append({path.name: path.read_bytes() for path in (self.place / form).iterdir()})
        self.assertEqual(*files)

    def test_each_fault_has_one_row_with_the_figures_of_the_files(self):
        crash, slow, split = self.simulate(*THREE_FAULTS, "--detector=neural")["faults"]
        lines = self.brief(*THREE_FAULTS, "--detector=neural")
        rows = [cells for cells in lines if re.fullmatch(r"\d+\.\d", cells[0])]
        self.assertEqual([(cells[1], cells[3]) for cells in rows], [
            ("host-crash of server 3", "server 3 crashed"),
            ("slow-cpu of server 1", "server 1 slow: processor"),
            ("partition 1.2|3.4.5", "servers 1, 2 cut off from 3, 4, 5")])
        for cells, fault in zip(rows, (crash, slow, split)):
            median_s = fault["suspected"]["neural"]["median_s"]
            self.assertAlmostEqual(float(cells[2][:-2]), median_s, delta=0.006)
        for cells, fault, incident in zip(rows, (crash, slow, split), self.rows("run/incidents.csv")):
            known_s = float(incident["known_s"]) - fault["start_s"]
            self.assertAlmostEqual(float(cells[4][:-2]), known_s, delta=0.06)
        self.assertAlmostEqual(float(rows[0][5][:-2]), crash["failover_s"], delta=0.06)
        self.assertIn("Diagnosis: right for 3 of 3 faults, with 0 false incidents.", self.printed)
        self.assertNotIn("hour", self.printed)

    def test_suspicions_of_a_slow_server_are_counted_apart(self):
        self.brief("--duration=30s", "--jitter=5ms", "--detector=fixed-timeout:timeout=125ms",
                   "--fault=slow-cpu@10s+10s:node=2,delay=50ms,exact=1")
        mistakes = self.rows("run/mistakes.csv")
        of_slow = sum(row["target"] == "2" and 10 <= float(row["start_s"]) < 20.1 for row in mistakes)
        self.assertTrue(0 < of_slow < len(mistakes))
        self.assertIn(f"{len(mistakes) - of_slow} suspicions of healthy servers, and {of_slow} of a slow",
                      self.printed)

    def test_errors_of_a_detector_are_in_capitals(self):
        for options, row in {
            "--detector=fixed-timeout:timeout=3s --fault=host-crash@5s+1s:node=2": "server 2 MISSED",
            "--detector=neural --fault=slow-cpu@0s:node=2,delay=1ms": r"server 2 - MISSED",
            "--detector=neural --fault=byzantine-selective@15s:node=2,to=1": "WRONG: server 1 does not",
            f"--detector=neural:model={EARLIER} --ns3::HostVitals::Noise=4 --duration=10s":
                r"\d none - FALSE: server \d",
            "--detector=neural --fault=clock-skew@15s:node=2": "server 2 - none expected",
        }.items():
            with self.subTest(options):
                self.brief(*["--duration=30s"] * ("--duration" not in options), *options.split())
                self.assertRegex(self.printed, row)

    def test_a_cell_says_what_only_partly_happened(self):
        for options, words in {
            "--detector=fixed-timeout --fault=host-crash@8s+0.44s:node=2": "server 2 0.40 s (1 of 4)",
            "--detector=fixed-timeout --fault=pause@8s+0.1s:node=2": "pause of server 2 - -",
            "--nodes=2 --fault=host-crash@8s:node=leader": "none in 3.9 s",
            "--profile=core --detector=neural:timeout=50ms": "A fixed limit on the wait raised",
        }.items():
            with self.subTest(options):
                self.brief("--duration=12s", *options.split())
                self.assertIn(words, self.printed)

    def test_a_limit_on_the_wait_is_not_named_if_it_raised_few_suspicions(self):
        self.brief(f"--config={ROOT}/configs/live-five-regions.ini")
        self.assertIn("longest wait", [row["reason"] for row in self.rows("run/reasons.csv")])
        self.assertNotIn("limit", self.printed)

    def test_a_fault_after_the_end_is_explained_by_the_warm_up(self):
        done = self.call("--warm-up=5s", "--duration=2s", "--fault=host-crash@6s")
        self.assertIn("Its time counts from the end of the warm-up", done.stderr)

    def test_several_detectors_get_a_table(self):
        lines = self.brief(*CRASH, "--detector=fixed-timeout:timeout=2s,neural,neural:suspect-by=classifier")
        self.assertIn("The faults, as neural saw them:", self.printed)
        by_name = {cells[0]: cells[1:] for cells in lines}
        self.assertEqual(by_name["fixed-timeout:timeout=2s"], ["1 of 1", "1.9 s", "0", "0", "-", "-", "-"])
        self.assertEqual(by_name["neural"][-3:], ["1 of 1", "0", "1 of 1"])

    def test_one_line_says_what_classifies_and_what_raises_suspicions(self):
        for detector, line in {
            "neural": "the pretrained GRU classifies, and the pretrained forecast raises suspicions.",
            "neural:classes=0": "nothing classifies, and the pretrained forecast raises suspicions.",
            "neural:suspect-by=classifier": "the pretrained GRU classifies, and also raises suspicions.",
            "neural:model=models/core.ncm": "the GRU from models/core.ncm classifies, and the pretrained",
            "alert-rules": "fixed rules classify, and a timeout raises suspicions.",
        }.items():
            with self.subTest(detector):
                self.brief("--duration=1s", f"--detector={detector}")
                self.assertIn(f"{detector.partition(':')[0]}: {line}", self.printed)

    def test_a_leader_that_leaves_in_time_is_named_and_timed_from_its_fault(self):
        lines = self.brief("--warm-up=3min", "--duration=40s", "--act-on=neural",
                           "--fault=degrade@5s+30s:node=leader,resource=heap,outcome=crash")
        fault = self.rows("run/faults.csv")[0]
        row = next(cells for cells in lines if f"degrade of server {fault['target']}" in cells)
        lead = re.search(rf"Server {fault['target']} was replaced as the leader ([\d.]+) s", self.printed)
        self.assertAlmostEqual(float(row[-1][:-2]) + float(lead[1]),
                               float(fault["end_s"]) - float(fault["start_s"]), delta=1)

    def test_long_words_are_wrapped_within_their_column(self):
        self.brief("--nodes=12", "--duration=15s", "--detector=neural",
                   "--fault=partition@5s+5s:groups=1.2.3.4.5.6|7.8.9.10.11.12",
                   "--fault=byzantine-term-inflation@11s:node=10")
        self.assertIn("partition of 72 paths", self.printed)


if __name__ == "__main__":
    unittest.main()
