# SPDX-License-Identifier: MIT
"""Recordings whose truth is known, and replay-detectors on them."""

import io
import os
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

import pandas as pd

ROOT = Path(__file__).parents[3]
PROGRAMS = ROOT / os.environ.get("NC_PROGRAMS", "build/bin")


def run(program, *options):
    return subprocess.run([PROGRAMS / program, *options], capture_output=True, text=True, cwd=ROOT)


def table_in(printed):
    """The table that replay-detectors prints."""
    return pd.read_csv(io.StringIO(re.sub(r"  +", ";", printed.split("\n\n")[1])), sep=";")


def write_hour(path):
    """Heartbeats every 0.1 s, each 10 ms under way. Every tenth minute 9 are lost in a row, every minute
    4."""
    with open(path, "w") as file:
        print("observer,target,seq,sent_s,arrived_s", file=file)
        for number in range(36001):
            lost = number % 600 in range(300, 304) or number % 6000 in range(100, 109)
            print(1, 2, number, f"{number / 10:.1f}", "" if lost else f"{number / 10 + 0.01:.2f}", sep=",",
                  file=file)


class Replaying(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.place = Path(folder.name)
        self.trace = self.place / "trace.csv"

    def replay(self, *options):
        done = run("replay-detectors", f"--recording={self.trace}", *options)
        self.assertEqual((done.returncode, done.stderr), (0, ""))
        return done.stdout

    def refusal(self, *options):
        done = run("replay-detectors", f"--recording={self.trace}", *options)
        self.assertEqual((done.returncode, done.stderr.count("\n")), (2, 1), done.stderr)
        return done.stderr
