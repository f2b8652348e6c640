# SPDX-License-Identifier: MIT
"""Studies keep the rows, columns and files that older scripts read."""

import argparse
import tempfile
import unittest
from pathlib import Path

import pandas as pd

from adapt_test import classifier, forecast, scores_of
from neural_consensus.compare.comparison import Comparison
from neural_consensus.compare.engine import Engine
from neural_consensus.programs import program
from neural_consensus.sweep.runner import Runner
from workflow.adaptation.deprecated_files import tables_of
from workflow.detection_speed.latencies import CRASHES, latencies_of
from workflow.shared.presets import case_of


class DeprecatedTables(unittest.TestCase):
    def test_latencies_have_percentiles_and_both_kinds_of_crash_together(self):
        comparison = Comparison((case_of("lan", "--nodes=3 --clients=0"),), {"neural": "neural:classes=0"},
                                range(1, 2), ("speed",), warm_up_s=1, duration_s=5, outages=CRASHES)
        with tempfile.TemporaryDirectory() as folder:
            how = argparse.Namespace(jobs=1, slurm=False, per_job=1)
            engine = Engine(comparison, Runner(Path(folder), program("consensus-scenario"), how))
            with engine.runner.lock:
                table = latencies_of(engine, engine.compare())
        rows = table[table.detector == "timeout 500 ms"].set_index("kind")
        self.assertEqual(dict(rows.episodes), {"host-crash": 3, "process-crash": 3, "crash": 6})
        self.assertAlmostEqual(rows.t_d_s_mean["crash"], rows.t_d_s_mean[list(CRASHES)].mean())
        for column in ("t_d_s_p50", "t_d_s_p99", "t_d_s_max", "first_s_mean"):
            self.assertTrue(rows[column].between(0.4, 0.7).all(), rows[column])
        self.assertEqual(set(zip(rows.tuning, rows.keeps, rows.league)), {("one", True, "witnesses")})

    def test_each_adapted_network_has_its_files(self):
        timeout = scores_of({}, [{"lone_false_positives:timeout=2": 0, "lone_s:timeout=2": 2}] * 2, 1)
        times = pd.concat([scores_of(forecast(1), [forecast(0.5, lone_s=0.2)] * 2, 1),
                           timeout.assign(detector="best timeout")], ignore_index=True)
        classes = scores_of(classifier(0.5), [classifier(0.7, **{"f1_pre-failure": 0})] * 2, 40)
        tables = tables_of(classes, times, target=3)
        for name, row, column, expected in [
                ("curves.csv", "detector == 'adapted' and promised == 3", "detection_s", 0.2),
                ("detection.csv", "model == 'shipped' and setting == 'default'", "over_constant", 0.25),
                ("classes.csv", "classifier == 'adapted'", "five", 0.7),
                ("judged.csv", "parameters == 'cost=30,model=adapted'", "mistakes", 2000),
                ("judged.csv", "detector == 'fixed-timeout'", "t_d_mean_s", 2)]:
            with self.subTest(name):
                self.assertAlmostEqual(tables[name].query(row)[column].item(), expected)


if __name__ == "__main__":
    unittest.main()
