# SPDX-License-Identifier: MIT
"""A model file is the same network in PyTorch as in C++."""

import os
import re
import subprocess
import sys
from pathlib import Path

import numpy as np
import torch
from simulating import ROOT, Runs

from neural_consensus import data, pytorch

MANUAL = re.findall(r"```python\n(.*?)```", (ROOT / "doc/how-to/own-model.md").read_text(), re.DOTALL)
FAULTS = ("--nodes=3", "--duration=12s", "--fault=slow-cpu@3s+4s:node=2,delay=80ms",
          "--fault=host-crash@8s+2s:node=3")
COLUMNS = [f"p_{name.replace('-', '_')}" for name in data.CLASSES]


class Module(Runs):
    def assert_scores_as_in_cpp(self, network, detector):
        self.simulate(*FAULTS, "--profile=vitals", "--observations", f"--detector={detector}")
        (cluster,) = data.load(self.place / "run", features=network.features, clusters=True)
        verdicts = [row for row in self.rows("run/verdicts.csv")
                    if (row["observer"], row["target"]) == ("1", "2")]
        self.assertGreater(len(verdicts), 90)
        for verdict in verdicts[::7]:
            rows = cluster.rows[cluster.time_s <= float(verdict["time_s"]), 0, 1]
            scores = {name: value[0].detach() for name, value in network(rows[None]).items()}
            np.testing.assert_allclose(scores["classes"], [float(verdict[name]) for name in COLUMNS],
                                       atol=2e-3)
            np.testing.assert_allclose(scores["anomaly"], float(verdict["anomaly"]), rtol=2e-3, atol=1e-3)
            np.testing.assert_allclose(network.logits(rows[None])[0].softmax(0).detach(), scores["classes"])

    def test_pretrained_and_older_models_score_as_in_cpp(self):
        for name in ("neural", "lstm"):
            with self.subTest(name):
                self.assert_scores_as_in_cpp(pytorch.load(name), name)
        for name in ("files-2026-12-20/model.ncm", "models/version-8.ncm"):
            with self.subTest(name):
                path = ROOT / "test/compatibility" / name
                self.assert_scores_as_in_cpp(pytorch.load(path), f"neural:model={path}")

    def test_a_changed_model_is_saved_and_an_unchanged_one_keeps_its_bytes(self):
        for name in ("neural", "lstm"):
            with self.subTest(name):
                network, file = pytorch.load(name), self.place / "mine.ncm"
                network.save(file)
                self.assertEqual(file.read_bytes(), Path(network.reports_like).read_bytes())
                torch.manual_seed(1)
                for weights in network.parameters():
                    weights.data += 0.02 * torch.randn_like(weights)
                network.save(file)
                self.assert_scores_as_in_cpp(network, f"{name}:model={file}")

    def test_what_is_no_model_file_is_refused(self):
        network, file = pytorch.load("neural"), self.place / "mine.ncm"
        network.further = torch.nn.Linear(1, 1)
        self.assertRaisesRegex(ValueError, "further.weight does not fit", network.save, file)
        shortened, rescaled = pytorch.load("neural"), pytorch.load("neural")
        shortened.classifier = shortened.classifier[:1]
        self.assertRaisesRegex(ValueError, "classifier.3.weight does not fit", shortened.save, file)
        rescaled.mean += 1
        self.assertRaisesRegex(ValueError, "mean does not fit", rescaled.save, file)
        self.assertRaisesRegex(ValueError, r"expected \[pairs, ticks, 140\]", network, np.zeros((2, 5)))
        file.write_bytes(Path(network.reports_like).read_bytes()[:-1])
        self.assertRaisesRegex(ValueError, "expected a whole model file", pytorch.load, file)


class Manual(Runs):
    def call(self, *options):
        """The model has to find the package by itself."""
        return super().call(*options, env={"PATH": str(Path(sys.executable).parent)})

    def test_a_wrapper_of_our_weights_gets_our_diagnoses(self):
        (wrapper,) = (block for block in MANUAL if "class Wrapper" in block)
        options = ("--random-faults", "--fault-gap=4s", "--duration=120s", "--topology=wan")
        for name in ("neural", "lstm"):
            with self.subTest(name):
                (self.place / "wrapper.py").write_text(wrapper.replace('"neural"', f'"{name}"'))
                self.simulate(*options, "--detector=neural:model=wrapper.py,suspect-by=forecast", out="own")
                self.simulate(*options, f"--detector={name}", out="ours")
                ours, theirs = ([{**row, "detector": ""} for row in self.rows(f"{run}/incidents.csv")]
                                for run in ("ours", "own"))
                self.assertGreater(len(ours), 10)
                self.assertEqual(theirs, ours)

    def test_the_fine_tuning_writes_another_model_that_runs(self):
        (tuning,) = (block for block in MANUAL if "network.save" in block)
        self.simulate(*FAULTS, "--profile=vitals", "--observations", out="results/recorded/1")
        subprocess.run([sys.executable, "-c", tuning], cwd=self.place, check=True,
                       env={**os.environ, "PYTHONPATH": str(ROOT / "python")})
        self.assertFalse(torch.equal(pytorch.load(self.place / "results/tuned.ncm").input.weight,
                                     pytorch.load("neural").input.weight))
        self.simulate(*FAULTS, "--detector=neural:model=results/tuned.ncm")
        self.assertIn("3 crashed", [row["diagnosis"] for row in self.rows("run/incidents.csv")])
