# SPDX-License-Identifier: MIT
"""scripts/workflow.sh takes the first Snakemake on the PATH that has the libraries of the studies."""

import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).parents[3]
PROBE = "workflow/shared/libraries.smk"


def write_program(path, text):
    path.parent.mkdir(parents=True)
    path.write_text(f"#!/bin/sh\n{text}\n")
    path.chmod(0o755)


class Choice(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def test_passes_over_one_that_fails(self):
        (self.folder / "scripts").mkdir()
        shutil.copy(ROOT / "scripts/workflow.sh", self.folder / "scripts")
        write_program(self.folder / "build/bin/train-detector", "")
        write_program(self.folder / "broken/snakemake", "exit 1")
        write_program(self.folder / "own one/snakemake", 'echo "own $1"')
        path = f"{self.folder}/broken:{self.folder}/own one:{os.environ['PATH']}"
        done = subprocess.run([self.folder / "scripts/workflow.sh", "demo"], env={**os.environ, "PATH": path},
                              capture_output=True, text=True)
        self.assertEqual((done.returncode, done.stdout), (0, "own demo\n"), done.stderr)

    def test_builds_the_programs_if_one_is_missing(self):
        write_program(self.folder / "scripts/progress.py", 'echo "$*"')
        (self.folder / "scripts/install-deps.sh").symlink_to("/bin/true")
        shutil.copy(ROOT / "scripts/workflow.sh", self.folder / "scripts")
        (self.folder / "scratch").symlink_to(ROOT / "scratch")
        write_program(self.folder / "build/bin/train-detector", "")
        write_program(self.folder / "env/snakemake", "")
        path = f"{self.folder}/env:{os.environ['PATH']}"

        def printed():
            return subprocess.run([self.folder / "scripts/workflow.sh", "demo"], check=True, text=True,
                                  env={**os.environ, "PATH": path}, capture_output=True).stdout

        self.assertIn("scripts/build.sh programs", printed())
        for source in (ROOT / "scratch").glob("*.cc"):
            shutil.copy("/bin/true", self.folder / "build/bin" / source.stem)
        self.assertNotIn("scripts/build.sh", printed())

    @unittest.skipUnless(Path("/usr/bin/snakemake").exists(), "Debian's Snakemake is not installed")
    def test_debians_needs_the_libraries_too(self):
        write_program(self.folder / "scripts/install-deps.sh", "touch installed")
        for name in ("scripts/workflow.sh", PROBE):
            (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / name, self.folder / name)
        (self.folder / "scripts/progress.py").symlink_to("/bin/true")
        write_program(self.folder / "build/bin/train-detector", "")
        (self.folder / "sitecustomize.py").write_text("import sys\nsys.modules['h5py'] = None\n")
        done = subprocess.run([self.folder / "scripts/workflow.sh", "demo"], capture_output=True, text=True,
                              env={**os.environ, "PATH": "/usr/bin", "PYTHONPATH": str(self.folder)})
        self.assertTrue((self.folder / "installed").exists())
        self.assertEqual(done.returncode, 2)
        self.assertIn("whose Python has h5py", done.stderr)

    def test_finds_a_missing_library(self):
        command = [sys.executable, "-m", "snakemake", "--dry-run", "--cores=1", f"--snakefile={ROOT / PROBE}"]
        for libraries, works in ("json os", True), ("json no_such_library", False):
            done = subprocess.run(command, env={**os.environ, "LIBRARIES": libraries}, cwd=self.folder,
                                  capture_output=True, text=True)
            self.assertEqual(done.returncode == 0, works, done.stderr)


if __name__ == "__main__":
    unittest.main()
