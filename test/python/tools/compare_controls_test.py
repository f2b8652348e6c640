# SPDX-License-Identifier: MIT
"""Models that see nothing must not win against "no classifier"."""

import contextlib
import io
import shutil
import sys
import unittest
from unittest import mock

import pandas as pd

from neural_consensus.compare import main
from simulating import ROOT
from sweeping import InFolder

CONTROLS = ROOT / "test/python/support/controls"
SIZE = ["--question=classes", "--runs=3", "--warm-up=30s", "--duration=2min", "--fault-gap=2s"]


class Controls(InFolder):
    def compare(self, model, *words):
        """What it prints, and the values by figure, detector and network."""
        words = ["compare", "--out=out", "--brief", "--without=neural,lstm,alert-rules", *SIZE, *words,
                 f"--reference=control=neural:model={CONTROLS / model},suspect-by=forecast"]
        with mock.patch.object(sys, "argv", words), contextlib.redirect_stdout(io.StringIO()) as printed:
            main.main()
        figures = pd.read_csv("out/compare.csv").set_index(["figure", "detector", "network"]).sort_index()
        return " ".join(printed.getvalue().split()), figures.value

    def test_random_reports_of_servers_or_links_get_no_verdict(self):
        recording = "round-trips:" + shutil.copy(ROOT / "examples/phone-drives.csv.gz", "pings.csv.gz")
        for model in ("random_servers.py", "random_links.py"):
            printed, _ = self.compare(model, "--topology=internet", f"--topology={recording}")
            with self.subTest(model):
                self.assertIn(f"control has no verdict on internet and {recording}.", printed)
                self.assertIn("control clearly has more incidents of slowness", printed)

    def test_a_model_that_always_says_healthy_has_the_figures_of_no_classifier(self):
        _, figures = self.compare("blind.py", "--topology=internet", "--runs=1")
        for figure in ("faults_named", "mean_f1", "wrong_reports", "healthy_incidents"):
            self.assertEqual(figures[figure, "control", "internet"],
                             figures[figure, "no classifier", "internet"], figure)


if __name__ == "__main__":
    unittest.main()
