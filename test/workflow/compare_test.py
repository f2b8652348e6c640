# SPDX-License-Identifier: MIT
"""The tool compare: its scores on files whose truth is known, and the whole command."""

import argparse
import contextlib
import io
import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import numpy as np
import pandas as pd

from neural_consensus.compare import classes, figures, options, replay, runs, scores
from neural_consensus.intervals import jackknife_interval, mean_interval

TOOL = [sys.executable, str(Path(__file__).parents[2] / "scripts/neural-consensus"), "compare"]


@contextlib.contextmanager
def run_with(**files):
    """A folder with CSV files, each given as its header and rows."""
    with tempfile.TemporaryDirectory() as folder:
        for name, (header, rows) in files.items():
            pd.DataFrame(rows, columns=header.split(",")).to_csv(f"{folder}/{name}.csv", index=False)
        yield Path(folder)


def ticks(*spans):
    """A row for observer 1 and target 2 every 100 ms, from spans (first second, end, further cells)."""
    return [(tick / 10, 1, 2, *cells) for start, end, *cells in spans for tick in range(10 * start, 10 * end)]


class Classes(unittest.TestCase):
    """Server 2 is slow from 20 s on, and runs out of memory at 40 s."""

    def scores(self, reports, suspicions=(), mistakes=()):
        labels = ticks((0, 20, "healthy", 0), (20, 35, "slow", 0), (35, 40, "pre-failure", 0),
                       (40, 41, "crashed", 1), (41, 60, "crashed", 0))
        with run_with(labels=("time_s,observer,target,label,grace", labels),
                      verdicts=("time_s,observer,target,class,detector", ticks(*reports)),
                      suspicions=("time_s,observer,target,detector,suspected", suspicions),
                      mistakes=("start_s,observer,target,detector", mistakes),
                      faults=("end_s,kind,target,detail", [(40, "degrade", 2, "ended=crash")])) as run:
            found = classes.scores_of(run, {"neural": "neural", "timeout": "timeout"})
            return {(detector, figure): (part, whole) for detector, figure, part, whole in found}

    def test_f1_counts_moments_but_not_grace_or_the_rest_of_an_outage(self):
        found = self.scores([(0, 30, "healthy", "neural"), (30, 40, "slow", "neural"),
                             (40, 50, "crashed", "neural"), (50, 60, "partitioned", "neural")])
        self.assertEqual(found["neural", "f1_healthy"], (2 * 200, 200 + 300))
        self.assertEqual(found["neural", "f1_slow"], (2 * 50, 150 + 100))
        self.assertEqual(found["neural", "f1_crashed"], (2 * 41, 41 + 41))
        self.assertEqual(found["neural", "f1_partitioned"], (0, 0))

    def test_a_warning_is_true_from_5_to_half_a_second_before_the_crash(self):
        for first, warned, lead, false in [(37, 1, 3, 0), (26, 1, 4, 1), (32, 0, 0, 1), (40, 0, 0, 0)]:
            with self.subTest(first=first):
                found = self.scores([(0, first, "healthy", "neural"), (first, 60, "pre-failure", "neural")])
                self.assertEqual(found["neural", "warned"], (warned, 1))
                self.assertEqual(found["neural", "lead_s"], (lead, warned))
                self.assertEqual(found["neural", "false_warnings"], (false, 40 / 3600))

    def test_a_timeout_reports_crashes_and_warns_by_suspecting_too_early(self):
        found = self.scores([(0, 60, "healthy", "neural")], mistakes=[(38.01, 1, 2, "timeout")], suspicions=[
            (38.01, 1, 2, "timeout", 1), (38.05, 1, 2, "timeout", 0), (40.5, 1, 2, "timeout", 1)])
        self.assertEqual(found["timeout", "f1_crashed"], (2 * 41, 41 + 41))
        self.assertEqual(found["timeout", "f1_slow"], (0, 150))
        self.assertEqual(found["timeout", "warned"], (1, 1))


class Times(unittest.TestCase):
    def test_a_crash_that_most_observers_miss_counts_with_its_length(self):
        notices = [{"observers": 4, "noticed": noticed, "median_s": 0.3} for noticed in (4, 2, 1)]
        summary = {"faults": [{"suspected": {"a": notice}} for notice in notices]}
        self.assertEqual([part for _, _, part, _ in scores.crashes(Path(), summary, "a")], [0.3, 0.3, 10])

    def test_each_incident_has_the_longest_wait_of_the_requests_that_it_met(self):
        requests = [(0, 7), (9.5, 11.5), (12, 13), (20, 23), (31, 37), (41, -1), (43, 50)]
        summary = {"faults": [{"start_s": 10, "end_s": 16}, {"start_s": 30, "end_s": 40}]}
        with run_with() as run:
            lines = [json.dumps({"call": call, "ret": end}) for call, end in requests]
            (run / "history.ndjson").write_text("\n".join(lines))
            self.assertEqual(list(scores.waits(run, summary, "a")),
                             [("a", "crash_wait_s", 2, 1), ("a", "memory_wait_s", 5, 1)])

    def test_the_interval_of_a_mean_is_that_of_student(self):
        found = jackknife_interval(np.array([[1.0], [2.0], [6.0]]), np.ones((3, 1)))
        np.testing.assert_allclose(found, [3, *mean_interval([1, 2, 6])])


class Baselines(unittest.TestCase):
    SETTINGS = {  # false positives and detection time
        "fixed-timeout:timeout=0.2": (9, 0.15), "fixed-timeout:timeout=0.5": (1, 0.45),
        "fixed-timeout:gossip=3,timeout=0.2": (2, 0.17), "fixed-timeout:gossip=2,timeout=0.5": (0, 0.46),
        "fixed-timeout:gossip=3,timeout=0.5": (0, 0.47),
        "phi-gaussian:threshold=1": (7, 0.1), "phi-gaussian:threshold=8": (3, 0.3)}

    def chosen(self, of_neural):
        rows = [(text, figure, 1000 * part, 1000) for text, parts in self.SETTINGS.items()
                for figure, part in zip(("false_positives", "replayed_s"), parts)]
        rows.append(("neural", "false_positives", 1000 * of_neural, 1000))
        table = pd.DataFrame(rows, columns=["detector", "figure", "part", "whole"])
        return figures.baselines_of(table, 0.5)

    def test_the_best_is_the_fastest_that_is_as_accurate_as_neural_or_else_the_most_accurate(self):
        for of_neural, timeout, phi in [(9, "timeout=0.2", 1), (1.95, "gossip=3,timeout=0.2", 8),
                                        (0, "gossip=2,timeout=0.5", 8)]:
            with self.subTest(of_neural=of_neural):
                self.assertEqual(self.chosen(of_neural), {
                    "timeout 500 ms": "fixed-timeout:gossip=3,timeout=0.5",
                    "best timeout": f"fixed-timeout:{timeout}", "best phi": f"phi-gaussian:threshold={phi}"})

    def test_neither_a_missing_path_nor_a_stalled_observer_is_a_false_positive(self):
        beats = [(1, 2, seq, seq / 10, 7.005 if 50 <= seq < 70 else seq / 10 + 0.01) for seq in range(100)]
        for label, stalled, expected in [("healthy", 2, 1), ("partitioned", 2, 0), ("healthy", 1, 0)]:
            labels = ticks((2, 5, "healthy"), (5, 7, label), (7, 10, "healthy"))
            with self.subTest(label=label, stalled=stalled), run_with(
                    heartbeats=("observer,target,seq,sent_s,arrived_s", beats),
                    labels=("time_s,observer,target,label", labels),
                    pauses=("server,start_s,pause_s", [(stalled, 5, 2.005)])) as run:
                self.assertIn(("fixed-timeout:timeout=0.5", "false_positives", expected, 1),
                              list(replay.replayed(run, 1, 0.5)))

    def test_faults_of_different_seeds_meet_all_phases_of_a_satellite(self):
        given = argparse.Namespace(networks={"starlink": []}, others=[], warm_up=600)
        found = [runs.run_of(given, "starlink", seed, "", [], []).options[0] for seed in range(1, 21)]
        self.assertEqual({int(float(each[len("--warm-up="):-1]) % 15 / 3) for each in found}, set(range(5)))


class Options(unittest.TestCase):
    def test_commas_separate_networks_and_detectors_but_not_their_parts(self):
        self.assertEqual(list(options.networks_in(["lan,wan:dublin,paris", "lte"])),
                         ["lan", "wan:dublin,paris", "lte"])
        self.assertEqual(options.detectors_in(["swim,adr:late=3,window=9,neural:model=a.py", "bertier"]),
                         ["swim", "adr:late=3,window=9", "neural:model=a.py", "bertier"])

    def test_what_cannot_be_compared_is_refused_in_one_line_before_any_run(self):
        for option, cause in [("--runs=0", "--runs"), ("--timeout=soon", "--timeout"), ("--nodez=3", "nodez"),
                              ("--topology=lan,lam", "lam"), ("--detector=mine", "mine"),
                              ("--act-on=neural", "acts in turn"), ("--program=missing", "build it first"),
                              ("--config=configs/scenarios/single-crash.ini", "on the command line")]:
            with self.subTest(option=option), run_with() as folder:
                done = subprocess.run([*TOOL, option], cwd=folder, capture_output=True, text=True)
                self.assertEqual((done.returncode, len(done.stderr.splitlines())), (2, 1), done.stderr)
                self.assertIn(cause, done.stderr)
                self.assertEqual(list(folder.iterdir()), [])


class Command(unittest.TestCase):
    def test_on_a_lan_with_loss(self):
        own = "fixed-timeout:timeout=150ms"
        command = [*TOOL, "--runs=1", "--warm-up=10s", "--duration=20s", "--nodes=3", "--loss=0.02",
                   "--timeout=150ms", f"--detector={own}"]
        with run_with() as folder:
            first, second = [(subprocess.check_output(command, cwd=folder, text=True),
                              (folder / "results/compare/compare.csv").read_bytes(),
                              (folder / "results/compare/compare.png").read_bytes())
                             for _ in range(2)]
            replayed = pd.concat(map(pd.read_csv, folder.glob("results/compare/runs/*/scores.csv")))
        self.assertIn("A quick look", first[0])
        self.assertEqual((first[0].count(" 0 to do"), second[0].count(" 0 to do")), (0, 2))
        self.assertEqual(first[1:], second[1:])

        value = pd.read_csv(io.BytesIO(first[1])).set_index(["detector", "figure"]).value
        self.assertTrue(0.04 < value[own, "detection_s"] < 0.16)
        self.assertLess(value["timeout 150 ms", "false_positives"], value[own, "false_positives"] / 5)
        self.assertLess(value["best timeout", "false_positives"], value[own, "false_positives"])
        self.assertGreater(value["Raft alone", "crash_wait_s"], 1)
        # The replay that tunes the baselines counts as the simulation does.
        counts = replayed[replayed.figure == "false_positives"].set_index("detector").part
        self.assertGreater(counts[own], 10)
        self.assertAlmostEqual(counts["fixed-timeout:timeout=0.15"], counts[own], delta=1)


if __name__ == "__main__":
    unittest.main()
