# SPDX-License-Identifier: MIT
"""compare with a detector of the user's as its subject: lists of settings, recordings and the frontier."""

import contextlib
import io
import os
import sys
import unittest
from pathlib import Path
from unittest import mock

import pandas as pd

from neural_consensus.compare import baselines, main, options
from neural_consensus.compare.scoring.score import CLUSTER, Score
from neural_consensus.compare.settings import Cluster, SettingList, combinations_of
from neural_consensus.usage.compare import parser
from sweeping import InFolder

PROGRAMS = Path(__file__).resolve().parents[3] / os.environ.get("NC_PROGRAMS", "build/bin")
OWN_PROGRAM = PROGRAMS / "a-detector-of-your-own"
THREE = Cluster(servers=3, observers=2, period_s=0.1)
TINY = ["--question=speed", "--runs=1", "--warm-up=5s", "--duration=20s", "--clients=0"]
ALONE = "--without=neural,lstm,alert-rules"


def comparison_of(*words):
    return options.comparison_of(options.parse(parser(), ["--question=speed", *words]))


class Lists(unittest.TestCase):
    def test_slashes_separate_values_but_not_the_parts_of_a_path(self):
        for text, settings in [("a", ["a"]),
                               ("a:y=1,x=2", ["a:y=1,x=2"]),
                               ("a:y=1/2,x=3/4/3", ["a:x=3,y=1", "a:x=4,y=1", "a:x=3,y=2", "a:x=4,y=2"]),
                               ("neural:false-positives=1/2", ["neural:mistakes=1", "neural:mistakes=2"]),
                               ("a:false-positives=1/2", ["a:false-positives=1", "a:false-positives=2"]),
                               ("a:log=/tmp/x", ["a:log=/tmp/x"]),
                               ("a:model=b/c,x=1/2", ["a:model=b/c,x=1", "a:model=b/c,x=2"])]:
            self.assertEqual(combinations_of(text), settings)

    def test_no_target_puts_a_forecast_in_the_place_of_a_classifier(self):
        own = f"neural:model={Path(__file__).parents[1]}/support/controls/random_links.py"
        entrants = [ALONE, f"--detector=mine={own}", "--detector=hasty=neural:threshold=0.3",
                    f"--detector=calm={own},suspect-by=forecast"]
        self.assertEqual(list(comparison_of(*entrants, "--frontier").curves), ["calm"])
        texts = comparison_of(*entrants, "--ns3::NeuralFailureDetector::Mistakes=1").detectors
        self.assertEqual([name for name, text in texts.items() if "mistakes=0" in text], ["mine", "hasty"])

    def test_how_each_kind_of_detector_is_tried(self):
        for text, is_replayed, quorums in [("chen-nfd-e:alpha=1ms/2ms", True, {0, 1, 2}),
                                           ("chen-nfd-e:alpha=1ms/2ms,gossip=2", True, {2}),
                                           ("adr:late=2/3", False, {0, 1, 2}),
                                           ("neural:mistakes=1/10", False, {0})]:
            (found,) = comparison_of(ALONE, f"--detector={text}").lists
            self.assertEqual((bool(found.replayer), {setting.quorum for setting in found.settings(THREE)}),
                             (is_replayed, quorums), text)

    def test_a_reference_with_a_list_raises_the_limit_only_to_its_lowest_rate(self):
        mine = SettingList("mine:x=1/2")
        for rates, limit in [((50, 1), 3), ((50, 8), 8)]:
            scores = [Score(CLUSTER, name, value) for name, value in vars(THREE).items()]
            for text, rate in zip(combinations_of(mine.text), rates):
                scores += [Score(text, "false_positives", rate), Score(text, "detection_s", 1)]
            tuning = baselines.tuning_of(pd.DataFrame(scores), mine.text, 3, 0.5, [mine])
            self.assertEqual(tuning.limit, limit)

    def test_the_reference_comes_first(self):
        for words, expected in [("--detector=swim", "neural swim"),
                                ("--reference=swim", "swim neural"),
                                ("--detector=swim,adr:late=2/3 --reference=adr", "adr:late=2/3 neural swim"),
                                ("--reference=neural:classes=0", "neural:classes=0 neural"),
                                ("--detector=adr:late=2,adr", "neural adr:late=2 adr"),
                                ("--without=neural --detector=swim,adr", "swim adr")]:
            found = comparison_of("--without=lstm,alert-rules", *words.split())
            self.assertEqual(list(found.detectors), expected.split())

    def test_a_label_names_a_detector(self):
        mine, neural = ("mine", "adr:late=2/3"), ("neural", "neural")
        for words, expected in [("--reference=mine=adr:late=2/3", [mine, neural]),
                                ("--detector=mine=adr:late=2/3,swim", [neural, mine, ("swim", "swim")]),
                                ("--detector=mine=adr:late=2/3 --reference=mine", [mine, neural]),
                                ("--detector=mine=adr:late=2/3 --reference=adr", [mine, neural]),
                                ("--reference=GRU=neural", [("GRU", "neural")])]:
            found = comparison_of("--without=lstm,alert-rules", *words.split())
            self.assertEqual(list(found.detectors.items()), expected)

    def test_the_first_classifier_gets_a_control_in_the_question_of_classes(self):
        for words, expected in [("--question=classes", "neural"),
                                ("--question=classes --reference=mine=neural:mistakes=1/9", "mine"),
                                ("--question=classes --reference=mine=neural:threshold=0.9", "mine"),
                                ("--question=classes --reference=neural:classes=0", "neural"),
                                ("--question=classes --reference=swim --without=neural", ""),
                                ("--question=warnings", "")]:
            self.assertEqual(comparison_of("--without=lstm", *words.split()).classifier, expected, words)


class Command(InFolder):
    def compare(self, *words):
        with (mock.patch.object(sys, "argv", ["compare", "--out=out", "--brief", "--jobs=2", *words]),
              contextlib.redirect_stdout(io.StringIO()) as printed):
            main.main()
        return " ".join(printed.getvalue().split())

    def figure(self, name):
        return pd.read_csv("out/compare.csv").query("figure == @name").set_index("detector")

    def record(self, name, lost=(), heartbeats=2000):
        """A heartbeat each second, which takes 10 ms."""
        rows = [f"{seq},{seq},{'' if seq in lost else seq + 0.01}\n" for seq in range(heartbeats)]
        self.write(name, "seq,sent_s,arrived_s\n" + "".join(rows))

    def test_a_users_protocol_has_its_own_name_and_hosts_without_one_have_no_waits(self):
        small = ["--question=speed,waits", "--runs=1", "--warm-up=5s", "--duration=20s", "--nodes=3",
                 "--stack=direct", ALONE, "--detector=phi-gaussian"]
        printed = self.compare(*small, "--request-rate=10",
                               f"--program={PROGRAMS / 'a-protocol-of-your-own'}")
        self.assertIn("with paxos alone", printed)
        self.assertNotIn("Raft", printed + Path("out/compare.md").read_text())
        waits = self.figure("crash_wait_s").value
        self.assertLess(waits["phi-gaussian"], waits["paxos alone"])
        self.assertGreater(self.figure("protocol_bytes_per_s").value["phi-gaussian"], 0)

        self.compare(*small, "--protocol=none")
        self.assertIn("phi-gaussian", self.figure("detection_s").index)
        self.assertTrue(self.figure("crash_wait_s").empty)

    @unittest.skipUnless(OWN_PROGRAM.exists(), "the example a-detector-of-your-own is not built")
    def test_lists_are_tuned_by_a_replay_or_by_runs_of_their_own(self):
        missed, adr = "missed:count=2/8/20", "adr:gossip=2,timeout=101ms/800ms"
        printed = self.compare(*TINY, "--nodes=3", "--topology=lan", "--loss=0.2", ALONE,
                               f"--program={OWN_PROGRAM}", f"--detector={missed}", f"--detector={adr}")
        self.assertIn(f"against the best timeout, {missed} is undecided on lan", printed)
        self.assertNotIn("neural", printed.lower())
        times = self.figure("detection_s")
        self.assertRegex(times.setting[missed], "^missed:count=8")
        self.assertEqual(times.setting[adr], "adr:gossip=2,timeout=800ms")
        self.assertAlmostEqual(self.figure("neural_over_this").value["best timeout"],
                               times.value[missed] / times.value["best timeout"])
        points = pd.read_csv("out/frontier.csv").groupby(["detector", "source"]).size()
        self.assertEqual((points[missed, "replay"], points[adr, "simulation"]), (9, 2))

    def test_a_neural_detector_is_a_curve_only_on_request(self):
        self.assertEqual(comparison_of("--without=lstm,alert-rules").curves, {})
        self.compare(*TINY, "--nodes=2", "--loss=0.02", ALONE, "--reference=neural:classes=0", "--frontier")
        times = pd.read_csv("out/frontier.csv", index_col="setting").query("source != 'replay'").detection_s
        self.assertEqual(len(times), 6)
        own = "neural:classes=0"
        self.assertAlmostEqual(times[own], self.figure("detection_s").value[own])
        self.assertLess(times[f"{own},mistakes=100"], times[f"{own},mistakes=0.3"])

    def test_a_recording_tunes_on_its_first_half_and_scores_the_second(self):
        single_losses = range(210, 1000, 20)
        double_losses = [seq + step for seq in range(1050, 2000, 100) for step in (0, 1)]
        self.record("pings.csv", {*single_losses, *double_losses})
        mine = "chen-nfd-e:alpha=0.5/1.5/2.5"
        printed = self.compare("--recording=pings.csv", "--without=neural", f"--detector={mine}",
                               "--format=svg")
        self.assertIn(f"{mine} is undecided on pings.csv", printed)
        self.assertIn("pings.csv is too short for a claim: its second half has 0.28 pair-hours", printed)
        self.assertIn("the target is clearly missed by the best timeout", printed)
        rates, times = self.figure("false_positives").loc[mine], self.figure("detection_s").loc[mine]
        self.assertEqual(rates.setting, "chen-nfd-e:alpha=1.5")
        self.assertAlmostEqual(rates.value, 36, delta=0.5)  # ten in 1000 s
        self.assertTrue(rates.low < 30 and 45 < rates.high)
        self.assertAlmostEqual(times.value, 2, delta=0.05)
        points = pd.read_csv("out/frontier.csv").query("detector == @mine")
        self.assertEqual(list(points.false_positives.round()), [36, 36, 0])
        self.assertEqual(sorted(path.stem for path in Path("out").glob("*.svg")),
                         ["compare", "frontier", "summary"])

    def test_a_hair_trigger_has_no_verdict_and_a_timeout_below_the_period_no_row(self):
        self.record("pings.csv", lost=range(7, 4000, 1000), heartbeats=4000)
        printed = self.compare("--recording=pings.csv", "--without=neural",
                               "--reference=keen=fixed-timeout:timeout=0.9")
        self.assertRegex(printed, "keen has no verdict on pings.csv.* clearly exceeds .*: 3[56].. against")
        self.assertIn("The timeout of 500 ms is left out on pings.csv", printed)
        self.assertNotIn("timeout 500 ms", self.figure("detection_s").index)

    def test_wrong_input_gets_one_line_and_leaves_no_folder(self):
        self.record("pings.csv")
        self.record("short.csv", heartbeats=50)
        self.record("dead.csv", lost=range(1000))
        self.write("text.csv", "good morning\n")
        many = "/".join(map(str, range(1, 41)))
        for words, cause in [(ALONE, "no detector is left"),
                             ("--without=neural --reference=neural", "leaves neural out"),
                             ("--detector=adr:late=2,adr:late=3 --reference=adr", "adr:late=2 or adr:late=3"),
                             ("--reference=adr,swim", "one detector"),
                             ("--detector=a=adr --detector=a=swim", "the label a is taken"),
                             ("--detector=oracle=adr", "the label oracle is taken"),
                             ("--detector=swim,a=adr", "swim,a=adr"),
                             ("--reference=adr:late=2,3", "slashes separate"),
                             ("--recording=pings.csv --reference=mine", "needs --program"),
                             ("--reference=nothing", "nothing"),
                             ("--detector=adr:late=2/soon", "late=soon"),
                             (f"--detector=adr:late={many},window={many}", "1600 settings"),
                             ("--frontier --question=waits", "the question speed"),
                             ("--format=gif", "pdf"),
                             ("--recording=missing.csv", "missing.csv"),
                             ("--recording=short.csv", "at least 200"),
                             ("--recording=dead.csv", "hardly a heartbeat"),
                             ("--recording=text.csv", "text.csv"),
                             ("--recording=pings.csv --runs=20", "--runs: expected without"),
                             ("--recording=pings.csv --loss=0.1", "--loss: expected without"),
                             ("--recording=pings.csv --question=classes", "only the question speed"),
                             ("--recording=pings.csv --detector=swim", "cannot replay swim"),
                             ("--recording=pings.csv --ns3::NeuralFailureDetector::Mistakes=x", "a number")]:
            with (self.subTest(words), contextlib.redirect_stderr(io.StringIO()) as said):
                with self.assertRaisesRegex(SystemExit, "2"):
                    self.compare(*words.split())
                self.assertEqual(len(said.getvalue().splitlines()), 1)
                self.assertIn(cause, said.getvalue())
                self.assertFalse(Path("out").exists())


if __name__ == "__main__":
    unittest.main()
