# SPDX-License-Identifier: MIT
"""--help installs and builds nothing, also in a new clone."""

import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).parents[3]


class NewClone(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.clone = Path(folder.name)
        for name in ("scripts", "python"):
            shutil.copytree(ROOT / name, self.clone / name, symlinks=True)
        (self.clone / "workflow").mkdir()
        for name in ("pyproject.toml", "workflow/targets.txt"):
            shutil.copy(ROOT / name, self.clone / name)
        (self.clone / "scripts/install-deps.sh").write_text("#!/bin/sh\ntouch installed\nexit 1\n")

    def start(self, *command: str) -> subprocess.CompletedProcess[str]:
        environment = {name: value for name, value in os.environ.items()
                       if name not in ("NC_PROGRAMS", "PYTHONPATH")}
        return subprocess.run(command, cwd=self.clone, env=environment, capture_output=True, text=True)

    def tool(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        """With -S, Python finds no installed library."""
        return self.start(sys.executable, "-S", "scripts/neural-consensus", *arguments)

    def test_scripts_describe_themselves(self):
        for script, *arguments in [("build.sh", "--help"), ("build.sh", "programs", "-h"), ("test.sh", "-h"),
                                   ("demo.sh", "--train", "--help"), ("workflow.sh", "demo", "--help")]:
            with self.subTest(script):
                done = self.start(f"scripts/{script}", *arguments)
                self.assertFalse((self.clone / "installed").exists())
                self.assertEqual((done.returncode, done.stderr), (0, ""))
                self.assertRegex(done.stdout, "^(Installs|The first|Usage)")
        self.assertIn("Installs the packages", self.start(str(ROOT / "scripts/install-deps.sh"), "-h").stdout)

    @unittest.skipIf(shutil.which("consensus-scenario"), "the programs are installed")
    def test_a_program_says_what_its_help_needs(self):
        done = self.tool("consensus-scenario", "--help")
        self.assertFalse((self.clone / "installed").exists())
        self.assertEqual((done.returncode, done.stderr.count("\n")), (2, 1))
        self.assertIn("scripts/build.sh consensus-scenario", done.stderr)

    def test_the_help_of_the_tools_loads_no_library(self):
        for tool in ("compare", "adapt", "transfer", "sweep", "timeline", "compare-silences",
                     "recommend-timeouts", "import-network", "import-recording", "import-pauses",
                     "import-history"):
            with self.subTest(tool):
                done = self.tool(tool, "--help")
                self.assertEqual((done.returncode, done.stderr), (0, ""))
                self.assertIn(f"usage: neural-consensus {tool}", done.stdout)

    def test_a_call_without_help_installs(self):
        self.tool("import-network", "a.csv")
        self.assertTrue((self.clone / "installed").exists())


if __name__ == "__main__":
    unittest.main()
