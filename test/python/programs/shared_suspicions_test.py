# SPDX-License-Identifier: MIT
"""Detectors that name the same forecast share their suspicions, and so do not disturb each other."""

import shutil
import unittest

from simulating import ROOT, Runs

THIN = ("--topology=star", "--link-rate=256kbps", "--loss=0.02", "--node-spread=0.5", "--duration=60s",
        "--fault=host-crash@10s+5s", "--fault=pause@25s+3s", "--fault=slow-cpu@40s+8s")


class SharedSuspicions(Runs):
    def results_of(self, label, *detectors):
        self.simulate(*THIN, *(f"--detector={text}" for text in detectors))
        return [[row | {"detector": ""} for row in self.rows(f"run/{name}.csv") if row["detector"] == label]
                for name in ("suspicions", "incidents", "verdicts")]

    def test_each_has_the_results_of_a_run_of_its_own(self):
        for name in ("a.ncm", "b.ncm"):
            shutil.copy(ROOT / "models/vitals.ncm", self.place / name)
        first, second = "neural:model=a.ncm", "neural:model=b.ncm,forecast=a.ncm"
        alone = self.results_of("neural", first)
        self.assertTrue(all(alone))
        self.assertTrue(self.results_of("neural", first, second) == alone)
        self.assertTrue(self.results_of(second, first, second) == alone)

    def test_another_setting_has_its_own_suspicions(self):
        summary = self.simulate(*THIN, "--detector=neural,neural:mistakes=300,neural:timeout=120ms")
        self.assertEqual(len({each["mistakes"] for each in summary["detectors"].values()}), 3)


if __name__ == "__main__":
    unittest.main()
