# SPDX-License-Identifier: MIT
"""transfer trains, tests and draws in one command, at tiny sizes."""

import os
import subprocess
import sys
import unittest
from pathlib import Path

import pandas as pd
from simulating import ROOT
from sweeping import InFolder

PROGRAMS = ROOT / os.environ.get("NC_PROGRAMS", "build/bin")
HAS_LIBTORCH = (PROGRAMS.parent / "lib/libneural-consensus-torch.so").exists()
MODEL_OF_THE_GUIDE = (ROOT / "doc/guide/adapt.md").read_text().split("```")[1].removeprefix("python")


class Transfer(InFolder):
    def transfer(self, line):
        """What it prints, and the table by source, minutes and figure."""
        path = f"{Path(sys.executable).parent}:{os.environ['PATH']}"  # whose python3 has NumPy
        done = subprocess.run([sys.executable, ROOT / "scripts/neural-consensus", "transfer", "--out=out",
                               "--jobs=1", "--nodes=3", *line.split()], text=True, capture_output=True,
                              env=os.environ | {"PATH": path, "NC_PROGRAMS": str(PROGRAMS)})
        self.assertEqual(done.returncode, 0, done.stderr)
        table = pd.read_csv("out/transfer.csv")
        self.assertEqual(",".join(table), "source,target,minutes,figure,value,low,high")
        return done.stdout, table.set_index(["figure", "source", "minutes"]).sort_index()

    @unittest.skipUnless(HAS_LIBTORCH, "built without LibTorch")
    def test_of_classifiers_from_a_network_and_from_python_resumes_and_keeps_no_data(self):
        Path("mine.py").write_text(MODEL_OF_THE_GUIDE)
        line = ("--quick --from=wan,mine.py --topology=lan --minutes=1 --warm-up=10s --duration=40s "
                "--fault-weights=slow-disk:40 --fault=slow-disk@2s+12s:node=2,factor=30 --format=svg")
        said, table = self.transfer(line)
        shares = table.loc["faults_named"].value
        self.assertEqual(list(shares.index), [("mine.py", 0), ("mine.py", 1), ("pretrained", 0),
                                              ("pretrained", 1), ("scratch", 1), ("unlabelled", 0),
                                              ("unlabelled", 1), ("wan", 0), ("wan", 1)])
        self.assertGreater(shares["mine.py", 1], shares["mine.py", 0])
        self.assertGreater(shares["scratch", 1], shares["mine.py", 0])
        self.assertGreater(table.value["alert_rules_faults_named", "pretrained", 0], shares["mine.py", 0])
        self.assertRegex(said, rf"\n\nOn lan:\n.* diagnoses {100 * shares['pretrained', 0]:.0f} %")
        self.assertIn("one training seed", " ".join(said.split()))
        for name in ("curve.png", "matrix.png", "curve.svg", "matrix.svg", "transfer.md"):
            self.assertTrue(Path("out", name).exists(), name)
        self.assertFalse(list(Path("out").rglob("observations.csv")))
        written = Path("out/transfer.csv").read_bytes()
        self.assertNotRegex(self.transfer(line)[0], "training\n|[1-9] to do")
        self.assertEqual(Path("out/transfer.csv").read_bytes(), written)

    def test_of_forecasts_gives_each_model_its_own_time(self):
        said, table = self.transfer("--part=forecast --runs=2 --from=models/vitals.ncm --minutes=2 "
                                    "--topology=lan,radios:examples/phone-drives.csv.gz --warm-up=1min "
                                    "--duration=1min")
        for target, own in table.groupby("target"):
            times = own.loc["detection_s"].value
            with self.subTest(target):
                self.assertEqual(times["vitals.ncm", 0], times["pretrained", 0])
                self.assertEqual(times.drop("vitals.ncm").nunique(), 3)
                self.assertTrue((own.loc["detection_s"].low < times).all())
                self.assertEqual(own.loc["false_positives"].value.drop("scratch").nunique(), 1)
        self.assertIn("The best timeout takes", " ".join(said.split()))


if __name__ == "__main__":
    unittest.main()
