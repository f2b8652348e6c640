# SPDX-License-Identifier: MIT
"""What neural and lstm show with their defaults."""

import os
import shutil
import subprocess
import sys
import unittest

import yaml

from neural_consensus.model_file import header_of
from neural_consensus.sweep.figures import rows_of
from simulating import PROGRAMS, ROOT, Runs

PARTITION = "--fault=partition@20s+10s:groups=1.2|3.4.5"


class Neural(Runs):
    def test_it_tells_a_partition_from_a_crash(self):
        named = self.simulate("--detector=neural", "--duration=31s", PARTITION)["faults"][0]["named"]
        self.assertEqual((named["reported"], named["noticed"], named["observers"]), ("partitioned", 12, 12))

    def test_a_crash_without_witnesses_is_no_health(self):
        for cluster in (["--nodes=2"], ["--watch=1"], ["--nodes=3", "--fault=host-crash@5s:node=1"]):
            summary = self.simulate("--detector=neural", "--duration=30s", "--fault=host-crash@20s:node=2",
                                    *cluster)
            self.assertEqual(summary["faults"][-1]["named"]["reported"], "crashed", cluster)

    def test_a_wrong_class_is_printed(self):
        self.simulate("--detector=neural", "--duration=31s", "--fault=pause@20s:node=2")
        self.assertIn("2 crashed partly right: 2 paused", self.printed)

    def classes_of_a_liar_that_crashes_and_is_cut_off(self):
        summary = self.simulate("--detector=neural", "--fault=byzantine-lying@5s:node=2", "--duration=55s",
                                "--fault=host-crash@20s+8s:node=2", "--fault=partition@45s:groups=1.2|3.4.5")
        self.assertLess(summary["proofs"]["2"]["first_s"], 20)
        return {float(row["time_s"]): row["class"] for row in self.rows("run/verdicts.csv")
                if (row["observer"], row["target"]) == ("3", "2")}

    def test_a_proof_hides_neither_the_crash_of_a_liar_nor_a_cut(self):
        classes = self.classes_of_a_liar_that_crashes_and_is_cut_off()
        self.assertEqual([classes[time] for time in (19, 44, 50)], ["byzantine", "byzantine", "partitioned"])
        self.assertIn("2 crashed right", self.printed)

    def test_a_single_observer_reports_a_crashed_liar_as_crashed(self):
        self.assertEqual(self.classes_of_a_liar_that_crashes_and_is_cut_off()[25], "crashed")

    def test_observations_have_all_features_also_when_a_summary_is_repeated(self):
        first = self.simulate("--detector=neural", "--observations", "--duration=5s")
        again = self.simulate("--config=run/summary.json", out="again")
        self.assertEqual(list(first["models"]), ["models/vitals.ncm"])
        self.assertEqual(again["models"], first["models"])
        self.assertEqual(len(self.rows("run/observations.csv")[0]), 3 + 140)
        self.assertEqual(self.rows("again/observations.csv"), self.rows("run/observations.csv"))

    def test_terminal_summary_and_sweeps_have_the_same_totals(self):
        summary = self.simulate("--detector=neural,fixed-timeout:timeout=5s", "--duration=31s", PARTITION,
                                "--fault=host-crash@10s+3s")
        for name, row, detected, classes in zip(summary["detectors"], rows_of(self.place / "run"), (1, 2),
                                                ("-", "2 of 2")):
            own = summary["detectors"][name]
            median, share = own["median_detection_s"], None if classes == "-" else 1
            self.assertIn(f"{name} {detected} of 2 {median:.3f} s {own['mistakes']} {classes}", self.printed)
            self.assertTrue(row["detector"].startswith(name))
            self.assertEqual((row["faults_detected"], row["classes_right"]), (detected / 2, share))

    def test_it_works_without_libtorch_and_lstm_says_how_to_get_that(self):
        shutil.copytree(PROGRAMS.parent / "share", self.place / "share", symlinks=True)
        (self.place / "lib").mkdir()
        for library in (PROGRAMS.parent / "lib").glob("libneural-consensus.so*"):
            shutil.copy(library, self.place / "lib")
        bare = {**os.environ, "LD_LIBRARY_PATH": str(self.place / "lib")}
        self.assertEqual(self.call("--detector=neural", "--duration=3s", env=bare).returncode, 0)
        refused = self.call("--detector=lstm", env=bare)
        self.assertEqual((refused.returncode, refused.stderr.count("\n")), (2, 1))
        self.assertIn("LibTorch, which this build lacks: scripts/build.sh programs", refused.stderr)


@unittest.skipUnless(list(PROGRAMS.parent.glob("lib/libneural-consensus-torch.so")), "built without LibTorch")
class Lstm(Runs):
    def test_it_has_the_sizes_of_the_plan(self):
        plan = yaml.safe_load((ROOT / "configs/default.yaml").read_text())["neural_detector"]
        header = header_of((ROOT / "models/lstm.ncm").read_bytes())
        self.assertEqual((header["type"], len(header["features"])), ("lstm-autoencoder", 16))
        sizes = [header["config"][key] for key in ("window", "hidden", "latent", "layers", "classifier")]
        self.assertEqual(sizes, [plan["window_size"], *plan["encoder"].values(),
                                 plan["classifier"]["hidden_sizes"]])

    def test_both_models_name_the_partition_in_the_table_of_the_demo(self):
        summary = self.simulate("--detector=lstm,neural", "--duration=31s", PARTITION, out="live")
        subprocess.run([sys.executable, "-m", "neural_consensus.detection_table", self.place], check=True)
        for name in ("lstm", "neural"):
            self.assertEqual(summary["faults"][0]["named_by"][name]["reported"], "partitioned")
            self.assertRegex((self.place / "detection.txt").read_text(),
                             rf"diagnosis by {name} +truth\n.* 1, 2 cut off from 3, 4, 5 +right")

    def test_it_follows_the_profile_and_records_what_it_sees(self):
        alone = "the classifier of models/lstm.ncm (lstm-autoencoder)"
        for options, decider in {"--detector=lstm": "the pretrained forecast",
                                 "--detector=lstm:mistakes=30": "the pretrained forecast",
                                 "--detector=lstm --profile=core": alone,
                                 "--detector=lstm:threshold=0.5": alone,
                                 "--detector=lstm:model=models/lstm.ncm": alone}.items():
            summary = self.simulate(*options.split(), "--observations", "--duration=3s")
            self.assertEqual(summary["detectors"]["lstm"]["decided_by"], decider, options)
            features = 16 if decider == alone else 140
            self.assertEqual(len(self.rows("run/observations.csv")[0]), 3 + features, options)

    def test_with_a_threshold_its_own_outputs_decide_and_a_crash_is_an_anomaly(self):
        summary = self.simulate("--detector=lstm:threshold=0.5,neural", "--duration=20s",
                                "--fault=host-crash@10s+5s:node=3")
        lstm, crash = summary["detectors"]["lstm"], summary["faults"][0]
        self.assertEqual(lstm["decided_by"], "the classifier of models/lstm.ncm (lstm-autoencoder)")
        self.assertEqual((crash["suspected"]["lstm"]["noticed"], crash["named_by"]["lstm"]["reported"]),
                         (4, "crashed"))
        levels = [float(row["level"]) for row in self.rows("run/suspicions.csv")
                  if (row["detector"], row["suspected"]) == ("lstm", "1")]
        self.assertTrue(all(0.5 <= level < 1 for level in levels), "probabilities, and no timeout's 1")
        above = {float(row["time_s"]): float(row["anomaly"]) > lstm["anomaly_threshold"]
                 for row in self.rows("run/verdicts.csv")
                 if (row["detector"], row["observer"], row["target"]) == ("lstm", "1", "3")}
        self.assertEqual([above[time] for time in (9, 12, 14, 19)], [False, True, True, False])

    def test_it_starts_elections(self):
        crash = ("--duration=15s", "--election-timeout=3s", "--fault=host-crash@10s:node=leader")
        self.assertLess(self.simulate("--act-on=lstm", *crash)["faults"][0]["detection_s"], 2)

    def test_it_takes_another_lstm_and_nothing_else(self):
        shutil.copy(ROOT / "models/lstm.ncm", self.place / "mine.ncm")
        summary = self.simulate("--detector=lstm:model=mine.ncm", "--duration=3s")
        self.assertIn("classifier of mine.ncm", summary["detectors"]["lstm"]["decided_by"])
        for text, cause in {"lstm:model=models/core.ncm": "expected the type lstm-autoencoder",
                            "lstm:model=mine.ncm,mistakes=3,threshold=0.5": "expected only one of them",
                            "neural:model=lstm": "the detector lstm"}.items():
            refused = self.call(f"--detector={text}")
            self.assertEqual((refused.returncode, refused.stderr.count("\n")), (2, 1), text)
            self.assertIn(cause, refused.stderr)


if __name__ == "__main__":
    unittest.main()
