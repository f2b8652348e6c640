# SPDX-License-Identifier: MIT
"""In an ns-3 tree, the tools take its programs and files. scripts/test-matrix.sh tries a real tree."""

import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).parents[3]
INSIDE = "ns-3/contrib/neural-consensus"


def write_script(path: Path, line: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(f"#!/bin/sh\n{line}\n")
    path.chmod(0o755)


class Tree(unittest.TestCase):
    def clone_into(self, place: str) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.home = Path(folder.name).resolve()
        self.top, self.clone = self.home / "ns-3", self.home / place
        shutil.copytree(ROOT / "python", self.clone / "python")
        (self.clone / "contrib/neural-consensus").mkdir(parents=True)
        write_script(self.clone / "scripts/build.sh", "echo a second ns-3")
        (self.top / "contrib").mkdir(parents=True, exist_ok=True)
        (self.top / "ns3").write_text("import sys; print('ns3', *sys.argv[1:])")

    def configure(self, version: str = "3.48", profile: str = "default", output: str = "build") -> None:
        """Only consensus-scenario is built, and prints its profile."""
        suffix = "" if profile == "release" else f"-{profile}"
        programs = [f"{self.top}/{output}/contrib/neural-consensus/ns{version}-{name}{suffix}"
                    for name in ("consensus-scenario", "replay-detectors")]
        write_script(Path(programs[0]), f"echo {profile}")
        (self.top / ".lock-ns3_linux_build").write_text(
            f"out_dir = '{self.top}/{output}'\nBUILD_PROFILE = '{profile}'\nVERSION = '{version}' \n"
            f"ns3_runnable_programs = {programs}\n")

    def python(self, *arguments: str, status: int = 0, cwd: str = ".", **variables: str) -> str:
        variables |= {"PYTHONPATH": str(self.clone / "python"), "PATH": os.devnull}
        done = subprocess.run([sys.executable, *arguments], cwd=self.home / cwd, env=variables, text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.assertEqual(done.returncode, status, done.stdout)
        return done.stdout.strip()

    def tool(self, line: str = "consensus-scenario", **more) -> str:
        return self.python("-m", "neural_consensus.command", *line.split(), **more)

    def test_the_last_configuration_counts(self) -> None:
        self.clone_into(INSIDE)
        for version, profile, output in [("3.48", "default", "build"), ("3.48", "debug", "build"),
                                         ("3-dev", "release", "build"), ("3.37", "optimized", "fast")]:
            self.configure(version, profile, output)
            self.assertEqual(self.tool(), profile)

    def test_a_clone_beside_the_tree_finds_it(self) -> None:
        self.clone_into("ns-3-external-contrib/neural-consensus")
        self.configure()
        self.assertEqual(self.tool(), "default")

    def test_a_clone_among_the_modules_of_ns3_finds_it(self) -> None:
        self.clone_into("ns-3/src/neural-consensus")
        self.configure()
        self.assertEqual(self.tool(), "default")

    def test_a_tree_with_another_copy_is_not_passed_over_in_silence(self) -> None:
        self.clone_into("elsewhere")
        (self.home / INSIDE).mkdir()
        self.configure()
        self.assertEqual(self.tool(cwd="ns-3"), "default")
        write_script(self.clone / "build/bin/consensus-scenario", "echo own")
        self.assertRegex(self.tool(cwd="ns-3"), r"NC_NS3_TREE=.*\nown\Z")

    def test_a_linked_clone_finds_it_by_the_working_directory_or_the_variable(self) -> None:
        self.clone_into("elsewhere")
        (self.home / INSIDE).symlink_to(self.clone / "contrib/neural-consensus")
        self.configure()
        self.assertEqual(self.tool(cwd="ns-3/contrib"), "default")
        self.assertEqual(self.tool(NC_NS3_TREE="ns-3"), "default")
        self.assertIn("expected an ns-3 tree", self.tool(NC_NS3_TREE="elsewhere", status=2))

    def test_shipped_files_are_those_of_the_tree(self) -> None:
        self.clone_into(INSIDE)
        self.configure()
        file = self.top / "build/share/neural-consensus/a.yaml"
        write_script(file, "")
        code = "from neural_consensus.programs import *; print(shipped(Path('a.yaml')))"
        self.assertEqual(self.python("-c", code), str(file))

    def test_only_the_tree_builds_what_is_missing(self) -> None:
        self.clone_into(INSIDE)
        self.assertRegex(self.tool(status=2), r"\A.*run `./ns3 configure`.*\Z")
        self.configure()
        for line, said in [("replay-detectors", r"ns3 build replay-detectors\n.*needs the program"),
                           ("replay-detectors --help", ".*run `./ns3 build replay-detectors`"),
                           ("watch-hosts", ".*an ns-3 tree does not build it")]:
            self.assertRegex(self.tool(line, status=2), rf"\A{said}.*\Z")

    def test_a_build_of_the_clone_serves_until_the_tree_is_configured_or_on_request(self) -> None:
        self.clone_into(INSIDE)
        write_script(self.clone / "build/bin/consensus-scenario", "echo own")
        self.assertEqual(self.tool(), "own")
        self.configure()
        self.assertEqual(self.tool(), "default")
        self.assertEqual(self.tool(NC_NS3_TREE=""), "own")
        self.assertEqual(self.tool(NC_PROGRAMS=str(self.clone / "build/bin")), "own")
