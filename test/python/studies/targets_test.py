# SPDX-License-Identifier: MIT
"""The list of targets in scripts/workflow.sh --help is true, and leads from older studies to today's."""

import os
import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

from workflow.published.catalogue import measurements_in, other_commands_in

ROOT = Path(__file__).parents[3]
HELP = subprocess.check_output([ROOT / "scripts/workflow.sh", "--help"], text=True)
TARGETS = re.findall(r"^  ([a-z_]+)  ", HELP, re.MULTILINE)
OLDER = dict(re.findall(r"^  ([a-z_]+)  .*\n +today: (.*)", HELP, re.MULTILINE))
MEASURED = [each.command for each in measurements_in(ROOT).values()]


class Targets(unittest.TestCase):
    def test_each_is_a_rule(self):
        rules = subprocess.check_output([ROOT / "scripts/workflow.sh", "--list"], text=True).split()
        self.assertEqual(set(TARGETS) - set(rules), set())

    def test_each_published_study_is_listed_and_is_no_older_one(self):
        commands = "\n".join([*MEASURED, *other_commands_in(ROOT)])
        published = set(re.findall(r"workflow\.sh ([a-z_]+)\s", commands))
        self.assertEqual(published - (set(TARGETS) - set(OLDER)), set())

    def test_each_older_study_names_a_published_command(self):
        self.assertEqual(list(OLDER), TARGETS[TARGETS.index("detection_speed"):])
        self.assertEqual(set(OLDER.values()) - set(MEASURED), set())

    def test_the_manual_teaches_no_older_study(self):
        for page in [ROOT / "README.md", *ROOT.glob("doc/**/*.md")]:
            self.assertNotRegex(page.read_text(), rf"workflow\.sh ({'|'.join(OLDER)})\b", page.name)

    def test_an_older_study_says_so_at_its_start(self):
        with tempfile.TemporaryDirectory() as folder:
            for name in ("scripts/workflow.sh", "workflow/targets.txt"):
                Path(folder, name).parent.mkdir()
                shutil.copy(ROOT / name, Path(folder, name))
            Path(folder, "build/bin").mkdir(parents=True)
            for name in ("train-detector", "snakemake"):
                Path(folder, "build/bin", name).symlink_to(shutil.which("true"))
            path = {"PATH": f"{folder}/build/bin:{os.environ['PATH']}"}
            for target, said in [("transfer", r"transfer is an older study.*workflow.sh real_networks\n"),
                                 ("shifts_smoke", r"shifts_smoke is an older study.*--question=classes"),
                                 ("observation_noise", r"\A\Z"), ("harm", r"\A\Z")]:
                done = subprocess.run([f"{folder}/scripts/workflow.sh", target], env=os.environ | path,
                                      capture_output=True, text=True, check=True)
                self.assertRegex(done.stderr, said)
