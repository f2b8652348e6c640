# SPDX-License-Identifier: MIT
"""Models that see nothing must not win against "no classifier"."""

import contextlib
import io
import random
import shutil
import sys
import unittest
from unittest import mock

import pandas as pd

import criers
from neural_consensus.compare import main
from sweeping import InFolder

SIZE = ["--question=classes", "--runs=3", "--warm-up=30s", "--duration=2min", "--fault-gap=2s"]


def round_trips():
    """Ten minutes of three pings, whose queues fill for some seconds now and then."""
    draws, rows = random.Random(1), ["observer,target,seq,sent_s,arrived_s"]
    for target in (2, 3, 4):
        queue_s = 0
        for seq in range(3000):
            if draws.random() < 0.03:
                queue_s = draws.choice([0, 0, 0.08])
            rows.append(f"1,{target},{seq},{seq / 5},{seq / 5 + queue_s + draws.uniform(0.04, 0.05)}")
    return "\n".join(rows) + "\n"


class Controls(InFolder):
    def compare(self, crier, *words):
        """What it prints, and the figures by network, detector and name."""
        shutil.copy(criers.__file__, ".")
        self.write(f"{crier}.py", f"import criers\nclass Model(criers.{crier}): pass\n")
        words = ["compare", "--out=out", "--brief", "--without=neural,lstm,alert-rules", *SIZE, *words,
                 f"--reference=crier=neural:model={crier}.py,suspect-by=forecast"]
        with mock.patch.object(sys, "argv", words), contextlib.redirect_stdout(io.StringIO()) as printed:
            main.main()
        figures = pd.read_csv("out/compare.csv").set_index(["figure", "detector", "network"]).sort_index()
        return " ".join(printed.getvalue().split()), figures.value

    def test_random_reports_of_servers_or_links_get_no_verdict(self):
        self.write("pings.csv", round_trips())
        for crier in ("OfServers", "OfLinks"):
            printed, figures = self.compare(crier, "--topology=internet", "--topology=round-trips:pings.csv")
            with self.subTest(crier):
                self.assertIn('"no classifier", crier has no verdict on internet and round-trips:pings.csv.',
                              printed)
                self.assertGreater(figures["healthy_slow", "crier"].min(), 100)

    def test_a_model_that_always_says_healthy_has_the_figures_of_no_classifier(self):
        printed, figures = self.compare("Blind", "--topology=internet", "--runs=1")
        self.assertNotIn("wins", printed)
        for figure in ("faults_named", "mean_f1", "wrong_reports", "healthy_incidents"):
            self.assertEqual(figures[figure, "crier", "internet"],
                             figures[figure, "no classifier", "internet"], figure)


if __name__ == "__main__":
    unittest.main()
