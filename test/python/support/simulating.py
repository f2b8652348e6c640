# SPDX-License-Identifier: MIT
"""The fixture of tests that run consensus-scenario and read its files."""

import csv
import json
import os
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).parents[3]
PROGRAMS = ROOT / os.environ.get("NC_PROGRAMS", "build/bin")


class Runs(unittest.TestCase):
    stack = "direct"

    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.place = Path(folder.name)

    def call(self, *options, **more):
        return subprocess.run([PROGRAMS / "consensus-scenario", f"--stack={self.stack}", *options],
                              cwd=self.place, capture_output=True, text=True, **more)

    def simulate(self, *options, out="run"):
        run = self.call(*options, f"--out={out}")
        self.assertEqual(run.returncode, 0, run.stderr)
        self.printed = " ".join(run.stdout.split())
        return json.loads((self.place / out / "summary.json").read_text())

    def rows(self, name):
        with (self.place / name).open() as rows:
            return list(csv.DictReader(rows))
