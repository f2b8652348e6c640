# SPDX-License-Identifier: MIT
"""adapt trains a model in Python through its own methods, and judges it as it judges `neural`."""

import contextlib
import io
import os
import re
import sys
import unittest
from pathlib import Path
from unittest import mock

from simulating import Runs

from neural_consensus.adapt import decisions, main, options, probe, python_file, python_model
from neural_consensus.adapt.device import Device

# Until it is trained, it takes server 1 for slow in 3 of each 20 seconds. Its training may make it calm,
# blind to all, blind to slow disks, or a crier that calls one server after the other slow.
MODEL = """
import numpy as np

class Mine:
    features = ["time_since_last_message", "write_time"]
    window = 2
    state = "jumpy"
    ticks = 0

    def score(self, rows):
        self.ticks += 1
        classes = np.where(rows[:, -1, 0] > 0.3, 2, 0)
        classes[(rows[:, -1, 1] > 4) & (self.state != "forgetful")] = 5
        classes[2::2] = np.maximum(classes[2::2], 5 * (self.state == "jumpy" and self.ticks % 200 > 170))
        if self.state == "crying" and self.ticks % 40 < 25:
            turn = self.ticks // 40 % 2
            classes[turn::2] = np.maximum(classes[turn::2], 5)
        return np.eye(6)[classes * (self.state != "blind")]

    def fit(self, windows, labels, weights):
        assert windows.shape == (len(labels), 2, 2) and len(weights) == len(labels) and labels.any()
        self.state = "{learns}"

    def save(self, path):
        with open(path, "w") as file:
            file.write(self.state)

    def load(self, path):
        with open(path) as file:
            self.state = file.read()
"""
SIZES = "--nodes=3 --clients=0 --minutes=1 --runs=3 --warm-up=1s --duration=31s"


class PythonModel(Runs):
    def setUp(self):
        super().setUp()
        self.addCleanup(os.chdir, os.getcwd())
        os.chdir(self.place)
        path = f"{Path(sys.executable).parent}:{os.environ['PATH']}"  # whose python3 has NumPy
        for patch in (mock.patch.dict(os.environ, PATH=path), mock.patch.object(decisions, "LEAST_FAULTS", 1),
                      mock.patch.object(probe, "FAULTS", ["slow-disk:node={server}"]),
                      mock.patch.object(options, "plan_of", self.closing(options.plan_of))):
            patch.start()
            self.addCleanup(patch.stop)

    def closing(self, plan_of):
        """The lock of the folder lasts as long as a call of the command."""
        def planned(given):
            workshop, parts = plan_of(given)
            self.locks.callback(workshop.runner.lock.close)
            return workshop, parts
        return planned

    def adapt(self, line, status=0):
        said, code = io.StringIO(), 0
        with (mock.patch.object(sys, "argv", ["adapt", *SIZES.split(), *line.split()]),
              contextlib.redirect_stdout(said), contextlib.redirect_stderr(said),
              contextlib.ExitStack() as self.locks):
            try:
                main.main()
            except SystemExit as end:
                code = end.code
        self.assertEqual(code, status, said.getvalue())
        return re.sub(" +", " ", said.getvalue())

    def false_incidents_with(self, option):
        self.simulate("--nodes=3", "--clients=0", "--duration=25s", "--incidents", option)
        return sum(row["baseless"] == "1" for row in self.rows("run/incidents.csv"))

    def test_a_gain_is_kept_and_the_users_file_stays(self):
        Path("mine.py").write_text(MODEL.format(learns="calm"))
        said = self.adapt("--model=mine.py --out=new/adapted --format=pdf")
        self.assertIn("The classifier is adapted: false incidents fall significantly", said)
        (test,) = [row for row in self.rows("new/adapted.py.csv")
                   if row["decides"] == "1" and row["figure"] == "healthy_baseless"]
        self.assertIn(f"from {float(test['before']):.1f} to 0.0 an hour (p = {float(test['p']):.2g})", said)
        self.assertEqual(Path("mine.py").read_text(), MODEL.format(learns="calm"))
        self.assertEqual(Path("new/adapted.py.pdf").read_bytes()[:4], b"%PDF")
        self.assertNotRegex(self.adapt("--model=mine.py --out=new/again.py"), "fine-tuning|[1-9] to do")
        self.assertEqual(Path("new/again.py").read_bytes(), Path("new/adapted.py").read_bytes())
        Path("results").rename("removed")
        self.assertEqual(said.split()[-1], "--detector=neural:model=new/adapted.py,suspect-by=forecast")
        self.assertEqual(self.false_incidents_with(said.split()[-1]), 0)

    def test_no_model_is_kept_that_is_blind_or_cries_or_has_lost_a_kind(self):
        for learns, reason in [("blind", "the candidate diagnoses 0 of"), ("crying", ""),
                               ("forgetful", r"the candidate diagnoses 0 of \d slow-disk faults")]:
            with self.subTest(learns):
                Path("mine.py").write_text(MODEL.format(learns=learns).replace('= "jumpy"\n', '= "calm"\n'))
                self.assertRegex(self.adapt("--quick --model=mine.py --out=new.py"),
                                 f"The classifier stays as it was: {reason}")

    def test_an_unusable_original_is_not_advised_if_training_loses_a_kind(self):
        Path("mine.py").write_text(MODEL.format(learns="forgetful"))
        said = self.adapt("--quick --model=mine.py --out=new.py")
        for line in [r"The classifier stays as it was: the candidate diagnoses 0 of 3 slow-disk faults.*",
                     r"The test has decided this on 3 seeds, by paired permutation tests\.",
                     r" false incidents in a healthy hour ([1-9]\S+) \1 0\.0",
                     r" the probe, which can only veto: diagnosed, of 3 3 3 0",
                     r"The original classifier is unusable here, with \d+ incidents .*"]:
            self.assertRegex(said, f"(?m)^{line}$")
        self.assertNotIn("--detector=", said)

    def test_a_stored_hold_stays_in_a_model_that_is_not_adapted(self):
        Path("mine.py").write_text(MODEL.format(learns="blind"))
        held = python_file.PythonModel(Path("mine.py").resolve(), "Mine", holds={"disk": 4, "other": 4})
        Path("held.py").write_bytes(held.content_at(Path("held.py")))
        said = self.adapt("--quick --runs=1 --model=held.py --out=new.py")
        self.assertEqual(self.false_incidents_with(said.split()[-1]), 0)

    def test_what_is_wrong_gets_one_line(self):
        good = MODEL.format(learns="calm")
        for text, out, words in [
                (good.replace("def fit", "def train").replace("def load", "def read"), "new.py",
                 r"add to the class Mine: fit\(windows, labels, weights\), load\(path\)"),
                (good.replace('"w"', '"r"'), "new.py", r"line \d+: FileNotFoundError"),
                (good.replace("file.write(self.state)", "np.save(path, 1)")
                 .replace('path, "w"', 'path + ".txt", "w"'), "new.py",
                 r"save\(path\) wrote weights.npy, weights.txt, but load\(path\) reads weights:"),
                (good, "mine.py", "mine.py exists, and is not from adapt")]:
            with self.subTest(words):
                Path("mine.py").write_text(text)
                self.assertRegex(self.adapt(f"--model=mine.py --out={out}", status=2), f"^.*{words}.*\n$")

    def test_a_load_that_changes_nothing_is_named(self):
        Path("mine.py").write_text(MODEL.format(learns="calm").replace("self.state = file.read()", "pass")
                                   .replace("self.ticks % 200 > 170", "True"))
        self.simulate("--nodes=3", "--duration=5s", "--fault=host-crash@2s", "--profile=vitals",
                      "--observations")
        with contextlib.redirect_stderr(io.StringIO()) as said, self.assertRaises(SystemExit):
            python_model.run_trainer(Path("mine.py"), self.place, Device(), ["1", "run", "run"])
        self.assertIn("scores as before fit()", said.getvalue())


if __name__ == "__main__":
    unittest.main()
