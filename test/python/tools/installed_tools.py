# SPDX-License-Identifier: MIT
"""An installation is the whole product, in any folder. NC_INSTALLED names its prefix."""

import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

from pages_test import LINK, is_missing, text_of

PREFIX = Path(os.environ["NC_INSTALLED"])
MANUAL = PREFIX / "share/doc/neural-consensus"


class Installation(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def said(self, *arguments, status=0, prefix=PREFIX):
        run = subprocess.run([prefix / "bin/neural-consensus", *arguments], cwd=self.folder, text=True,
                             capture_output=True, env={"PATH": "/usr/bin:/bin", "HOME": str(self.folder)})
        self.assertEqual(run.returncode, status, run.stderr)
        return run.stderr if status else run.stdout

    def test_each_listed_tool_has_help_and_a_version_and_each_program_is_listed(self):
        tools = [line.split()[0] for line in self.said().splitlines() if line.startswith("  ")]
        version = self.said("--version").split()[-1]
        programs = {path.name for path in (PREFIX / "bin").iterdir() if "neural-consensus" not in path.name}
        self.assertLess(programs, set(tools))
        for tool in tools:
            with self.subTest(tool):
                self.assertIn("--version", self.said(tool, "--help"))
                self.assertEqual(self.said(tool, "--version").split()[-2:], [tool, version])

    def test_a_user_imports_simulates_draws_and_sweeps(self):
        (self.folder / "pings.csv").write_text("from,to,rtt_ms\na,b,20\na,c,30\nb,c,40\n")
        self.said("import-network", "pings.csv", "--out=network.csv")
        self.said("consensus-scenario", "--topology=network.csv", "--nodes=3", "--duration=3s", "--out=run")
        self.said("timeline", "run")
        (self.folder / "own.yaml").write_text("options: {nodes: [3, 5], duration: 3s}")
        self.said("sweep", "own.yaml")
        small = ["--runs=1", "--warm-up=3s", "--duration=3s", "--nodes=3"]
        self.assertIn("best timeout", self.said("compare", *small))
        for name in ("run/timeline.png", "results/own/means.png"):
            self.assertEqual((self.folder / name).read_bytes()[:4], b"\x89PNG")

    def test_a_user_without_libtorch_adapts_only_the_forecast(self):
        bare = self.folder / "bare"
        shutil.copytree(PREFIX, bare, symlinks=True, ignore=shutil.ignore_patterns("*-torch.so*", "include"))
        said = self.said("adapt", "--nodes=3", "--minutes=1", "--runs=1", "--warm-up=3s", "--duration=10s",
                         "--out=mine.ncm", prefix=bare)
        self.assertIn("held-out pair-hours prove nothing", said)
        self.assertIn("needs LibTorch", said)
        self.said("consensus-scenario", said.split()[-1], "--duration=1s", prefix=bare)

    def test_a_user_gets_a_recommendation(self):
        recordings = MANUAL.glob("examples/recordings/*.rec")
        self.assertIn("tickTime=", self.said("recommend-timeouts", "--system=zookeeper", *recordings))

    def test_a_missing_tool_or_program_is_one_line(self):
        self.assertRegex(self.said("swep", status=2), r"\A.*no tool 'swep' \(sweep\?\).*\n\Z")
        alone = self.folder / "alone"
        shutil.copytree(PREFIX / "lib/python3", alone / "lib/python3")
        (alone / "bin").mkdir()
        shutil.copy(PREFIX / "bin/neural-consensus", alone / "bin")
        if not shutil.which("election-trials", path="/usr/bin"):
            self.assertRegex(self.said("recommend-timeouts", "wan", status=2, prefix=alone),
                             r"\A.*needs the program election-trials.*\n\Z")

    def test_the_links_of_the_manual_lead_somewhere(self):
        pages = [MANUAL / "README.md", *MANUAL.glob("doc/**/*.md")]
        self.assertGreater(len(pages), 10)
        self.assertEqual([f"{page.name}: {link}" for page in pages for link in LINK.findall(text_of(page))
                          if is_missing(page, link)], [])
