# SPDX-License-Identifier: MIT
"""The tool compare as users call it."""

import io
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import pandas as pd

from neural_consensus import command
from neural_consensus.compare import cases, detectors, options
from neural_consensus.compare.comparison import Comparison
from neural_consensus.compare.engine import Engine
from neural_consensus.compare.runs import samples_of
from neural_consensus.sweep.runner import Runner
from neural_consensus.texts import width_of
from neural_consensus.usage.compare import parser

TOOL = [sys.executable, str(Path(__file__).parents[3] / "scripts/neural-consensus"), "compare"]
SMALL = ["--runs=1", "--warm-up=10s", "--duration=20s", "--nodes", "3"]


class Cases(unittest.TestCase):
    def test_commas_separate_networks_and_detectors_but_not_their_parts(self):
        self.assertEqual([case.name for case in cases.of_topologies(["lan,wan:dublin,paris", "lte"])],
                         ["lan", "wan:dublin,paris", "lte"])
        self.assertEqual(detectors.detectors_in(["swim,adr:late=3,window=9,neural:model=a.py", "bertier"]),
                         ["swim", "adr:late=3,window=9", "neural:model=a.py", "bertier"])

    def test_recorded_radios_are_files_like_others(self):
        radios, lan = cases.of_topologies(["radios:monday.csv,lan"])
        self.assertEqual((radios.options, lan.name), (("--topology=radios:monday.csv",), "lan"))
        self.assertEqual(radios.rng_run(1), cases.of_topologies(["radios:renamed.csv"])[0].rng_run(1))

    def test_each_has_its_own_faults_whatever_stands_beside_it(self):
        standard = {case.name: case for case in cases.of_file("standard")}
        self.assertEqual(len({case.rng_run(seed) for case in standard.values() for seed in range(20)}), 160)
        self.assertEqual(cases.of_topologies(["lte"]), [standard["lte"]])

    def test_the_rough_ones_need_only_shipped_files(self):
        given = options.parse(parser(), ["--cases=rough", "--question=classes"])
        self.assertEqual(len(options.comparison_of(given).cases), 8)

    def test_the_congested_ones_are_three_queue_discs_and_a_thin_link(self):
        given = options.parse(parser(), ["--cases=congested"])
        self.assertEqual([case.name for case in options.comparison_of(given).cases],
                         ["fifo", "codel", "fq-codel", "thin-link"])

    def test_built_in_detectors_can_be_left_out(self):
        given = options.parse(parser(), ["--without=LSTM", "--detector=swim"])
        self.assertEqual(list(options.comparison_of(given).detectors), ["neural", "alert-rules", "swim"])

    def test_ten_turns_have_each_resource_with_each_outcome(self):
        comparison = Comparison(tuple(cases.of_topologies(["lan"])), {}, range(3, 5), duration_s=250)
        faults = {option.partition(":")[2] for sample in samples_of(comparison)
                  for option in sample.foresight("a", []).options if option.startswith("--fault")}
        self.assertEqual(len(faults), 10)

    def test_no_classifier_meets_the_faults_with_the_heartbeats_of_its_detector(self):
        (sample,) = samples_of(Comparison(tuple(cases.of_topologies(["lan"])), {"a": "neural"}, range(1)))
        (own,), (_, control) = sample.faults(), sample.controls_of("neural")
        self.assertEqual(set(own.options) ^ set(control.options),
                         {"--detector=neural", "--detector=neural:classifier=0", "--oracle",
                          "--observations"})

    def test_the_command_line_overrides_the_file(self):
        (case,) = cases.parse("mine: {nodes: 7, random-network: yes, loss: 0.1}")
        self.assertEqual(cases.with_options(case, ["--nodes=3"], []).options,
                         ("--random-network=true", "--loss=0.1", "--nodes=3"))

    def test_a_case_may_build_on_others(self):
        above = "a: &a {nodes: 3, loss: 0.1}\nb: &b\n  <<: *a\n  nodes: 7\n"
        for text, expected in [("{<<: *a}", "--nodes=3 --loss=0.1"),
                               ("{loss: 0, <<: *b}", "--nodes=7 --loss=0"),
                               ("{<<: [*b, *a]}", "--nodes=7 --loss=0.1")]:
            self.assertEqual(" ".join(cases.parse(f"{above}c: {text}")[-1].options), expected)

    def test_a_target_of_0_is_the_default(self):
        for value, target in [("0", 3), ("0.0", 3), ("10", 10)]:
            (case,) = cases.parse(f"a: {{'ns3::NeuralFailureDetector::Mistakes': {value}}}")
            self.assertEqual(case.target, target)

    def test_faults_of_different_seeds_meet_all_phases_of_a_satellite(self):
        comparison = Comparison(tuple(cases.of_topologies(["starlink"])), {}, range(1, 21))
        self.assertEqual({int(sample.warm_up_s % 15 / 3) for sample in samples_of(comparison)}, set(range(5)))


class Command(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        self.results = self.folder / "results/compare"

    def compare(self, *arguments):
        done = subprocess.run([*TOOL, *SMALL, *arguments], cwd=self.folder, capture_output=True, text=True)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertNotIn("Warning", done.stderr)
        self.assertLessEqual(max(map(width_of, done.stdout.splitlines())), 100)
        return " ".join(done.stdout.split())

    def figures(self):
        return pd.read_csv(self.results / "compare.csv").set_index(["detector", "figure"]).sort_index()

    def test_what_cannot_be_compared_is_refused_in_one_line_before_any_run(self):
        for name, text in {"twice": "a: {}\na: {}", "typo": "a: {}\nb: {los: 1}", "list": "- lan",
                           "common": "a:\n  warm-up: 1s", "commas": "a: {topology: wan:dublin,paris}",
                           "several": "a: {loss: [0, 0.1]}", "lone": "a: {nodes: 1}",
                           "many": "".join(f"c{number}: {{los: 1}}\n" for number in range(1001))}.items():
            (self.folder / name).write_text(text)
        for option, cause in [("--runs=0", "--runs"), ("--timeout=soon", "--timeout"), ("--nodez=3", "nodez"),
                              ("--runs=1000000000", "1 to 10000"), ("--warm-up=100000d", "at most 10000d"),
                              ("--topology=lan,lam", "lam"), ("--detector=mine", "mine"),
                              ("--act-on=neural", "acts in turn"), ("--program=missing", "build it first"),
                              ("--config=configs/scenarios/single-crash.ini", "on the command line"),
                              ("--question=why", "speed, classes"), ("--cases=missing", "missing: No such"),
                              ("--cases=twice", "twice:2"), ("--cases=typo", "case b: "),
                              ("--cases=commas", "in quotes"), ("--cases=several", "a case for each"),
                              ("--cases=lone", "a single server"), ("--cases=many", "at most 1000"),
                              ("--cases=list", "list:1"), ("--cases=common", "common:2: a: warm-up")]:
            with self.subTest(option=option):
                done = subprocess.run([*TOOL, option], cwd=self.folder, capture_output=True, text=True)
                self.assertEqual((done.returncode, len(done.stderr.splitlines())), (2, 1), done.stderr)
                self.assertIn(cause, done.stderr)
                self.assertFalse(self.results.exists())

    def test_a_lack_of_memory_is_told_in_words(self):
        with (mock.patch.object(options, "parse", side_effect=MemoryError),
              mock.patch("sys.stderr", io.StringIO()) as said, self.assertRaisesRegex(SystemExit, "2")):
            command.run_module("compare.main")
        self.assertIn("out of memory", said.getvalue())

    def test_on_a_lan_with_loss(self):
        own = "fixed-timeout:timeout=150ms"
        printed, files = [], []
        for _ in range(2):
            printed.append(self.compare("--loss=0.02", "--timeout=150ms", f"--detector={own}"))
            files.append({path.name: path.read_bytes() for path in self.results.glob("*.*")
                          if path.suffix in (".csv", ".md", ".png")})
        self.assertIn("A quick look", printed[0])
        self.assertIn("undecided on lan", printed[0])
        self.assertEqual([text.count(" 0 to do") for text in printed], [0, 2])
        self.assertEqual(files[0], files[1])
        brief = self.compare("--loss=0.02", "--timeout=150ms", f"--detector={own}", "--brief")
        conclusion = brief[brief.index("Speed: "):]
        self.assertTrue(printed[0].endswith(conclusion))
        self.assertRegex(conclusion, r"^Speed: .*\. Classes: .*\. Warnings: .*\. Waits: [^:]*\. Frontier: ")
        self.assertIn("against the best timeout, neural is undecided on lan: it detects", conclusion)
        self.assertNotIn("nan", conclusion)
        self.assertEqual(brief.count("crash false faults"), 1, "the head of the only table")
        self.assertNotIn("How soon", brief)

        value = self.figures().value
        self.assertTrue(0.04 < value[own, "detection_s"] <= value[own, "detection_p99_s"] < 0.16)
        self.assertTrue(0.97 < value[own, "p_a"] < value["best timeout", "p_a"])
        self.assertLess(value["timeout 150 ms", "false_positives"], value[own, "false_positives"] / 5)
        self.assertLess(value["best timeout", "false_positives"], value[own, "false_positives"])
        self.assertGreater(value["Raft alone", "crash_wait_s"], 1)
        self.assertIn(f"{value['Raft alone', 'crash_wait_s']:.2f} s with Raft alone", conclusion)
        self.assertLess(value["best timeout", "bytes_per_s"], 0.9 * value["neural", "bytes_per_s"])
        self.assertIn(f"it sends {value['neural', 'protocol_bytes_per_s'] / 1000:.1f} kB/s", brief)
        replayed = pd.read_csv(self.results / "settings.csv").set_index("setting").false_positives
        self.assertGreater(min(value[own, "false_positives"], replayed["fixed-timeout:timeout=0.15"]), 300)

    def test_the_replay_that_tunes_the_baselines_counts_as_the_simulation_does(self):
        own = "fixed-timeout:timeout=0.15"
        given = options.parse(parser(), [*SMALL, "--loss=0.02"])
        comparison = Comparison(tuple(options.cases_of(given)), {own: own}, range(1, 2), timeout_s=0.15,
                                warm_up_s=10, duration_s=20)
        engine = Engine(comparison, Runner(self.results, given.simulator, given))
        with engine.runner.lock:
            engine.simulate("Healthy", engine.samples[0].healthy())
        counts = engine.scores[engine.scores.detector == own].set_index("figure").part
        self.assertGreater(counts["false_positives"], 10)
        self.assertAlmostEqual(counts["replayed_false_positives"], counts["false_positives"], delta=1)

    def test_the_figures_of_a_detector_do_not_depend_on_the_others(self):
        thin = ["--question=speed,classes", "--topology=star", "--link-rate=128kbps", "--loss=0.02",
                "--without=lstm,alert-rules"]
        self.compare(*thin)
        alone = self.figures().loc[["neural", "best timeout"]]
        self.compare(*thin, "--detector=neural:mistakes=100,swim", "--timeout=110ms")
        pd.testing.assert_frame_equal(self.figures().loc[["neural", "best timeout"]], alone)

    def test_a_request_meets_each_crash_and_caps_are_marked(self):
        printed = self.compare("--question=speed,waits", "--request-rate=0", "--warm-up=30s", "--timeout=18s",
                               "--election-timeout=10s")
        figures = self.figures()
        self.assertTrue(0.005 < figures.value["best timeout", "crash_wait_s"] < 0.2)
        self.assertGreater(figures.value["Raft alone", "crash_wait_s"], 10)
        self.assertEqual(figures.bound["timeout 18000 ms", "detection_s"], "lower")
        self.assertIn("timeout 18000 ms >10 ", printed)
        self.assertNotIn("F1", printed)

    def test_a_fault_is_named_if_the_run_says_so(self):
        for fault in ("partition@2s+12s:node=1", "slow-link@2s+12s:cut=1-2,delay=300ms"):
            self.compare("--question=classes", "--warm-up=60s", f"--fault={fault}")
            for detector in ("neural", "oracle"):
                self.assertEqual(self.figures().value[detector, "faults_named"], 1, (detector, fault))

    def test_warnings_are_pooled_and_the_rule_says_where_it_was_tuned(self):
        asked = ["--question=warnings", "--without=lstm,alert-rules", "--fault=degrade@1s+15s:outcome=crash"]
        for more, crashes, verdict, tuned in [([], 1, "Too few runs", "in hindsight"),
                                              (["--runs=2"], 2, "is undecided", "on the other seeds"),
                                              (["--topology=lan,wan"], 2, "is undecided", "in hindsight"),
                                              (["--profile=core"], 0, "", "is left out")]:
            with self.subTest(more):
                printed = self.compare(*asked, *more)
                self.assertRegex(printed, f"{verdict}.* {tuned}")
                pooled = pd.read_csv(self.results / "warnings.csv").query("figure == 'warned'")
                self.assertEqual(list(pooled.out_of), [crashes] * 3 if crashes else [])

    def test_names_stay_text_and_notes_come_once(self):
        trace = self.folder / "<i>*y*$x$東京.csv"
        trace.write_text("time,from,to,rtt,loss\n" + "".join(f"{time},a,b,9ms,\n" for time in range(10)))
        printed = self.compare("--question=classes", "--clients=0", f"--topology={trace}", "--topology=lan",
                               "--fault=host-crash@100s")
        for words in ("begins anew", "after the end of the run", "No fault was scored"):
            self.assertEqual(printed.count(words), 1, words)
        self.assertNotIn(str(self.folder), printed)
        self.assertIn(r"| \<i>\*y\*\$x\$東京.csv |", (self.results / "compare.md").read_text())


if __name__ == "__main__":
    unittest.main()
