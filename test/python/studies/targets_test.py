# SPDX-License-Identifier: MIT
"""The list of targets in scripts/workflow.sh --help is true."""

import re
import subprocess
import unittest
from pathlib import Path

from workflow.published.catalogue import measurements_in, other_commands_in

ROOT = Path(__file__).parents[3]
HELP = subprocess.check_output([ROOT / "scripts/workflow.sh", "--help"], text=True)
TARGETS = re.findall(r"^  ([a-z_]+)  ", HELP, re.MULTILINE)
MEASURED = [each.command for each in measurements_in(ROOT).values()]


class Targets(unittest.TestCase):
    def test_each_is_a_rule(self):
        rules = subprocess.check_output([ROOT / "scripts/workflow.sh", "--list"], text=True).split()
        self.assertEqual(set(TARGETS) - set(rules), set())

    def test_each_published_study_is_listed(self):
        commands = "\n".join([*MEASURED, *other_commands_in(ROOT)])
        published = set(re.findall(r"workflow\.sh ([a-z_]+)\s", commands))
        self.assertEqual(published - set(TARGETS), set())
