# SPDX-License-Identifier: MIT
"""A kept run is used again only if all that its model in Python has read is unchanged."""

import argparse
import contextlib
import io
import json
import os
import py_compile
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from neural_consensus.programs import program
from neural_consensus.sweep.runner import Job, Runner

MODEL = """
import glob, importlib.util, os, subprocess
os.chdir(os.path.dirname(__file__))
class Model:
    features = ["time_since_last_message"]
    limit = float({limit})
    def score(self, rows):
        return [[0, 0, 1, 0, 0, 0] if row[0] > self.limit else [1, 0, 0, 0, 0, 0] for row in rows]
"""


class ModelInputs(unittest.TestCase):
    def prepare(self, limit):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        how = argparse.Namespace(jobs=1, slurm=False, per_job=1)
        self.runner = Runner(self.folder / "results", program("consensus-scenario"), how)
        self.addCleanup(self.runner.lock.close)
        (self.folder / "model.py").write_text(MODEL.format(limit=limit))
        (self.folder / "1.txt").write_text("0.2")
        (self.folder / "helper.py").write_text("LIMIT = 0.2")
        py_compile.compile(self.folder / "helper.py")

    def call(self):
        """Whether the run was made, and its detection time in whole seconds."""
        options = ["--nodes=3", "--duration=6s", "--fault=host-crash@3s:node=2",
                   f"--detector=neural:model={self.folder}/model.py"]
        place = self.runner.place_of(options)
        with contextlib.redirect_stdout(io.StringIO()) as printed:
            self.assertEqual(self.runner.complete("runs", [Job("run", options, place)]), [])
        figures = json.loads((place / "summary.json").read_text())["detectors"]["neural"]
        return "1 to do" in printed.getvalue(), round(figures["median_detection_s"])

    def test_a_changed_file_repeats_the_run(self):
        for limit, name, text in [("open('1.txt').read()", "1.txt", "1.1"),
                                  ("__import__('helper').LIMIT", "helper.py", "LIMIT = 1.15"),
                                  ("open(max(glob.glob('*.txt'))).read()", "2.txt", "1.1"),
                                  ("1.1 if importlib.util.find_spec('new') else 0.2", "new.py", ""),
                                  ("1.1 if os.path.exists('tuned') else 0.2", "tuned", "")]:
            with self.subTest(limit):
                self.prepare(limit)
                self.assertEqual([self.call(), self.call()], [(True, 0), (False, 0)])
                (self.folder / name).write_text(text)
                self.assertEqual([self.call(), self.call()], [(True, 1), (False, 1)])

    def test_so_does_a_variable_that_it_reads_but_no_other(self):
        self.prepare("os.getenv('LIMIT', 0.2)")
        self.call()
        for name, expected in [("OTHER", (False, 0)), ("LIMIT", (True, 1))]:
            with mock.patch.dict(os.environ, {name: "1.1"}):
                self.assertEqual(self.call(), expected)

    def test_a_class_may_hold_stat_as_pathlib_does_until_python_3_10(self):
        self.prepare("type('Accessor', (), {'stat': os.stat})().stat('1.txt').st_size / 10")
        self.assertEqual(self.call(), (True, 0))

    def test_what_another_program_reads_is_unknown(self):
        self.prepare("subprocess.check_output(['cat', '1.txt'])")
        self.assertEqual([self.call(), self.call()], [(True, 0), (True, 0)])


if __name__ == "__main__":
    unittest.main()
