# SPDX-License-Identifier: MIT
"""The mutation tests still fit the code that they change. Running all mutants takes minutes, so one runs."""

import runpy
import shutil
import subprocess
import sys
import unittest
from pathlib import Path
from unittest import mock

ROOT = Path(__file__).parents[3]
SCRIPTS = ROOT / "scripts"


class Mutants(unittest.TestCase):
    def test_each_mutant_replaces_text_that_stands_once_in_its_file(self):
        for protocol in ("raft", "tendermint"):
            with mock.patch.object(sys, "path", [str(SCRIPTS), *sys.path]):
                mutants = runpy.run_path(str(SCRIPTS / f"{protocol}-mutants.py"))["MUTANTS"]
            for name, (file, text, _) in mutants.items():
                with self.subTest(protocol=protocol, mutant=name):
                    (source,) = ROOT.glob(f"contrib/neural-consensus/model/consensus/*/{file}")
                    self.assertEqual(source.read_text().count(text), 1)

    @unittest.skipUnless(shutil.which("g++"), "the scripts compile with g++")
    def test_a_mutant_is_built_and_found(self):
        command = [sys.executable, SCRIPTS / "raft-mutants.py", "--seeds=100", "never retransmits"]
        done = subprocess.run(command, capture_output=True, text=True)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn("FAILED: liveness", done.stdout)
        self.assertIn("1 found, 0 survived", done.stdout)
