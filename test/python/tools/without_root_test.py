# SPDX-License-Identifier: MIT
"""The tools on a cluster's login node: in an environment, with an old Python, and without flock."""

import fcntl
import os
import re
import shutil
import subprocess
import sys
import unittest
from pathlib import Path

import yaml

from sweeping import InFolder

ROOT = Path(__file__).resolve().parents[3]
TOOL = "scripts/neural-consensus"
SWEEP = (TOOL, "sweep", "a.yaml")
UNSET = ("NC_PROGRAMS", "PYTHONPATH", "CONDA_PREFIX", "CONDA_DEFAULT_ENV", "VIRTUAL_ENV")


class Clone(InFolder):
    def setUp(self) -> None:
        super().setUp()
        for name in ("scripts", "python"):
            shutil.copytree(ROOT / name, name, symlinks=True)
        for name in ("pyproject.toml", "environment.yml"):
            shutil.copy(ROOT / name, ".")
        self.own = os.path.abspath("my env")
        self.write("a.yaml", "{options: {duration: 1s, nodes: 3}, seeds: 1}")
        for name in ("apt-get", "apt-cache", "sudo", "dpkg-query"):
            self.program(f"my env/bin/{name}", f"echo {name} >>'{os.getcwd()}/called'; exit 1")

    def program(self, name: str, text: str) -> None:
        self.write(name, f"#!/bin/sh\n{text}\n")
        Path(name).chmod(0o755)

    def start(self, *command: str, **variables: str) -> subprocess.CompletedProcess[str]:
        kept = {name: value for name, value in os.environ.items() if name not in UNSET}
        return subprocess.run(command, env=kept | {"PATH": f"{self.own}/bin:{kept['PATH']}"} | variables,
                              capture_output=True, text=True)


class Environment(Clone):
    def test_the_tools_take_its_python(self) -> None:
        self.program("my env/bin/python3", 'echo "own $2"')
        for variable in ("CONDA_PREFIX", "VIRTUAL_ENV"):
            self.assertEqual(self.start(TOOL, "a b", **{variable: self.own}).stdout, "own a b\n")

    @unittest.skipUnless(Path("/usr/bin/python3").exists(), "the system has no Python")
    def test_another_python_on_the_path_and_condas_base_do_not_count(self) -> None:
        self.program("my env/bin/python3", "exit 1")
        for variables in ({}, {"CONDA_PREFIX": self.own, "CONDA_DEFAULT_ENV": "base"}):
            self.assertEqual(self.start(TOOL, "--version", **variables).returncode, 0)

    def test_a_missing_library_is_not_sought_with_apt(self) -> None:
        subprocess.run([sys.executable, "-m", "venv", "--without-pip", self.own], check=True)
        done = self.start(*SWEEP, VIRTUAL_ENV=self.own)
        self.assertFalse(Path("called").exists())
        self.assertEqual((done.returncode, done.stderr.count("\n")), (2, 1))
        self.assertIn(f"install it in the environment {self.own}", done.stderr)

    def test_a_build_calls_neither_apt_nor_sudo(self) -> None:
        for name in ("cmake", "ninja"):
            self.program(f"my env/bin/{name}", "")
        self.assertEqual(self.start("scripts/build.sh", "programs", CONDA_PREFIX=self.own).returncode, 0)
        self.assertFalse(Path("called").exists())

    def test_an_old_compiler_or_cmake_is_refused_before_anything_is_installed(self) -> None:
        self.program("my env/bin/c++", "echo 12 __clang__")
        self.program("my env/bin/cmake", "echo cmake version 3.25.1")
        done = self.start("scripts/build.sh", "programs", CXX="c++")
        self.assertEqual((done.returncode, done.stderr.count("\n")), (2, 1))
        self.assertIn("GCC 16 in place of 12 and CMake 4.4 in place of 3.25.1: run scripts/install-toolchain",
                      done.stderr)
        self.assertFalse(Path("called").exists() or Path("build").exists())

    def test_an_environment_without_the_packages_is_named(self) -> None:
        def said() -> str:
            done = self.start("scripts/install-deps.sh", "simulator", CONDA_PREFIX=self.own)
            self.assertEqual(done.returncode, 0)
            self.assertFalse(Path("called").exists())
            return done.stderr

        self.write("my env/conda-meta/python-dateutil-2.9-0.json", "")
        self.assertRegex(said(), r"^install-deps.sh: the conda environment .*my env lacks .* python .*\n$")
        for package in yaml.safe_load(Path("environment.yml").read_text())["dependencies"]:
            self.write(f"my env/conda-meta/{re.split('[>=]', package)[0]}-1.0-0.json", "")
        self.assertEqual(said(), "")

    def test_an_old_python_gets_one_line(self) -> None:
        self.write("old/sitecustomize.py", "import sys\nsys.version_info = (3, 9, 18)\n")
        done = self.start(TOOL, "--help", PYTHONPATH="old")
        self.assertEqual((done.returncode, done.stderr.count("\n")), (2, 1))
        self.assertRegex(done.stderr, r"needs Python 3\.11 or later, and .* is 3\.9")
        done = self.start("scripts/progress.py", "Building", "true", PYTHONPATH="old")
        self.assertRegex(done.stderr, r"^progress.py: needs Python 3\.11 .*\n$")


class Jobs(Clone):
    def setUp(self) -> None:
        super().setUp()
        self.program("build/bin/consensus-scenario",
                     'for word; do case $word in --out=*) echo \'{"clients": {"throughput_per_s": 5}}\' '
                     '>"${word#--out=}/summary.json" ;; esac; done')
        self.program("build/bin/train-detector", "")
        self.program("my env/bin/snakemake", "")

    def test_only_a_held_lock_stops_a_call(self) -> None:
        self.write("noflock.c", "#include <errno.h>\nint flock(int a, int b) { errno = ENOSYS; return -1; }")
        subprocess.run(["cc", "-shared", "-fPIC", "-o", "noflock.so", "noflock.c"], check=True)
        for command, lock in [(SWEEP, "results/a/.lock"), (("scripts/workflow.sh", "demo"), "results/.lock")]:
            with self.subTest(command):
                done = self.start(*command, LD_PRELOAD=os.path.abspath("noflock.so"))
                self.assertEqual(done.returncode, 0, done.stderr)
                with open(lock) as held:
                    fcntl.flock(held, fcntl.LOCK_EX)
                    self.assertIn("is under way", self.start(*command).stderr)

    def test_a_share_of_smb_denies_a_held_lock(self) -> None:
        self.write("smb.c", "#include <errno.h>\nint flock(int a, int b) { errno = EACCES; return -1; }")
        subprocess.run(["cc", "-shared", "-fPIC", "-o", "smb.so", "smb.c"], check=True)
        for command in (SWEEP, ("scripts/workflow.sh", "demo")):
            with self.subTest(command):
                done = self.start(*command, LD_PRELOAD=os.path.abspath("smb.so"))
                self.assertIn("is under way", done.stderr)

    def test_any_number_of_jobs_at_a_time(self) -> None:
        done = self.start(*SWEEP, "--jobs=99999999999")
        self.assertEqual(done.returncode, 0, done.stderr)


if __name__ == "__main__":
    unittest.main()
