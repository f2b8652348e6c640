# SPDX-License-Identifier: MIT
"""A kept run is used again only if all that it has used is unchanged."""

import argparse
import contextlib
import io
import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from neural_consensus.messages import forget_notes
from neural_consensus.programs import program
from neural_consensus.sweep import used_files
from neural_consensus.sweep.runner import Job, Runner

ROOT = Path(__file__).resolve().parents[3]
SIMULATOR = program("consensus-scenario")
CORE, WITNESS = ((ROOT / f"models/{name}.ncm").read_bytes() for name in ("core", "witness"))
MADE, KEPT = "1 to do", "0 to do"


def write(name, content):
    Path(name).parent.mkdir(exist_ok=True)
    Path(name).write_bytes(content)


def call(*more, then=(), simulator=SIMULATOR):
    options = ["--nodes=3", "--duration=1ms", *more]
    forget_notes()
    runner = Runner(Path("results"), simulator, argparse.Namespace(jobs=1, slurm=False, per_job=1))
    with runner.lock, contextlib.redirect_stdout(io.StringIO()) as printed:
        failed = runner.complete("runs", [Job("run", options, runner.place_of(options), then)])
    return failed or re.search(r"\d to do", printed.getvalue())[0]


class KeptRuns(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.addCleanup(os.chdir, os.getcwd())
        os.chdir(folder.name)
        write("s.ini", b"fault-file = faults.txt")
        write("faults.txt", b"host-crash@1s")

    def assert_content_counts(self, name, first, second, *options):
        for content, expected in [(first, MADE), (first, KEPT), (second, MADE), (second, KEPT)]:
            write(name, content)
            self.assertEqual(call(*options), expected)

    def test_a_file_counts_however_it_is_named(self):
        pauses = b"start_s,pause_s\n1,0.3\n5,0.3\n"
        for name, first, second, option in [
                ("lr=0.1/m.ncm", CORE, WITNESS, "--detector=neural:model=lr=0.1/m.ncm,mistakes=1"),
                ("12:00/m.ncm", CORE, WITNESS, "--detector=neural:model=12:00/m.ncm,mistakes=1"),
                ("pauses.csv", pauses, pauses + b"9,0.3\n", "--host-stalls=2=pauses.csv"),
                ("faults.txt", b"host-crash@1s", b"host-crash@2s", "--config=s.ini")]:
            with self.subTest(option):
                self.assert_content_counts(name, first, second, option)

    def test_a_new_file_takes_the_place_of_a_shipped_one(self):
        option = "--detector=neural:model=models/core.ncm"
        self.assertEqual([call(option), call(option)], [MADE, KEPT])
        write("models/core.ncm", WITNESS)
        self.assertEqual(call(option), MADE)

    def test_a_library_counts_whatever_it_is_called(self):
        loaded = subprocess.check_output(["ldd", SIMULATOR], text=True)
        name, path = re.search(r"(libz\.so\S*) => (\S+)", loaded).groups()
        library = Path(path).read_bytes()
        folders = f"{Path.cwd()}/lib:{os.environ.get('LD_LIBRARY_PATH', '')}"
        with mock.patch.dict(os.environ, LD_LIBRARY_PATH=folders):
            self.assert_content_counts(f"lib/{name}", library, library + b"built again")

    def test_the_variables_of_ns3_count(self):
        call()
        for name, value, expected in [("NS_ATTRIBUTE_DEFAULT", "ns3::NodeDisk::MedianLatency=100ms", MADE),
                                      ("NS_GLOBAL_VALUE", "RngSeed=2", MADE), ("EDITOR", "ed", KEPT)]:
            with self.subTest(name), mock.patch.dict(os.environ, {name: value}):
                self.assertEqual(call(), expected)

    def test_an_edit_during_the_run_counts(self):
        call("--config=s.ini", then=["sh", "-c", "echo host-crash@2s >faults.txt"])
        self.assertEqual([call("--config=s.ini"), call("--config=s.ini")], [MADE, KEPT])

    def test_a_path_that_leads_elsewhere_during_the_run_counts(self):
        for number, (name, switch) in enumerate([
                ("link/faults.txt", "ln -sfn b link"), ("chain/faults.txt", "ln -sfn b link"),
                ("file", "ln -sfn b/faults.txt file"), ("file", "ln -sfn b link"),
                ("a/faults.txt", "mv a old; mv b a")]):
            with self.subTest(name=name, switch=switch):
                subprocess.run(f"mkdir {number}; cd {number}; mkdir a b; ln -s a link; ln -s link chain; "
                               "ln -s link/faults.txt file; echo host-crash@1s >a/faults.txt; "
                               "echo host-crash@2s >b/faults.txt", shell=True, check=True)
                write("s.ini", f"fault-file = {number}/{name}".encode())
                with contextlib.redirect_stderr(io.StringIO()) as said:
                    call("--config=s.ini", then=["sh", "-c", f"cd {number}; {switch}"])
                self.assertEqual([call("--config=s.ini"), call("--config=s.ini")], [MADE, KEPT])
                self.assertIn(f"{name} has changed during the runs", said.getvalue())

    def test_a_system_library_counts_if_it_is_replaced_but_not_if_it_is_touched(self):
        write("lib/faults.txt", b"host-crash@1s")
        library = str(Path("lib/faults.txt").absolute())
        with mock.patch.object(used_files, "SYSTEM", (os.path.dirname(library),)):
            for seed, (change, expected) in enumerate([("chmod 644 $0", KEPT), ("ln $0 link", KEPT),
                                                       ("cp -p $0 $0.new; mv $0.new $0", MADE)], 1):
                options = (f"--fault-file={library}", f"--seed={seed}")
                call(*options, then=["sh", "-c", change, library])
                self.assertEqual(call(*options), expected, change)

    def test_a_link_to_the_program_counts(self):
        Path("own").symlink_to(SIMULATOR)
        own = str(Path("own").absolute())
        call(simulator=own, then=["sh", "-c", 'ln -sfn "$0" own', SIMULATOR])
        self.assertEqual([call(simulator=own), call(simulator=own)], [MADE, KEPT])

    def test_a_new_file_beside_an_input_does_not_count(self):
        write("a/faults.txt", b"host-crash@1s")
        call("--fault-file=a/faults.txt", then=["sh", "-c", "touch a/notes.txt notes.txt"])
        self.assertEqual(call("--fault-file=a/faults.txt"), KEPT)

    def test_a_shipped_file_counts_only_if_the_run_reads_it(self):
        subprocess.run([SIMULATOR, "--preset=bridge", "--duration=1ms"], check=True, capture_output=True,
                       env=os.environ | {"NC_USED_FILES": "used"})
        used = re.findall(r"share/neural-consensus/((?:configs|systems)/[^\0]*)", Path("used").read_text())
        self.assertEqual(set(used), {"configs/presets/bridge.ini"})

    def test_a_copy_of_the_folder_follows_its_own_files(self):
        call("--config=s.ini")
        os.chdir(shutil.copytree(".", "copy"))
        self.assertEqual(call("--config=s.ini"), KEPT)
        write("faults.txt", b"host-crash@2s")
        self.assertEqual(call("--config=s.ini"), MADE)

    def test_a_program_of_the_user_may_read_more(self):
        write("own", f'#!/bin/sh\nexec "{SIMULATOR}" "$@"\n'.encode())
        Path("own").chmod(0o755)
        write("own.yaml", b"{program: ./own, seeds: 2, options: {duration: 1ms}, plot: {y: elections}}")
        for options, to_do, notes in [([], 2, 0), ([], 0, 1), (["--rerun"], 2, 0)]:
            command = [sys.executable, ROOT / "scripts/neural-consensus", "sweep", "own.yaml", *options]
            done = subprocess.run(command, capture_output=True, text=True, check=True)
            self.assertIn(f"{to_do} to do", done.stdout)
            self.assertEqual(done.stderr.count("add --rerun"), notes)


if __name__ == "__main__":
    unittest.main()
