# SPDX-License-Identifier: MIT
"""The C++ programs destroy no file of the user's, and drop no input in silence."""

import json
import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).parents[3]
PROGRAMS = ROOT / os.environ.get("NC_PROGRAMS", "build/bin")
SCENARIO = "consensus-scenario --nodes=3 --duration=1s"


class NothingLost(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def call(self, line: str, status: int = 0, **variables: str) -> subprocess.CompletedProcess[str]:
        program, *options = line.split()
        done = subprocess.run([PROGRAMS / program, *options], cwd=self.folder, env=os.environ | variables,
                              capture_output=True, text=True)
        self.assertEqual(done.returncode, status, done.stderr)
        return done

    def write_inputs(self) -> None:
        (self.folder / "data").mkdir(exist_ok=True)
        shutil.copy(ROOT / "models/core.ncm", self.folder / "m.ncm")
        shutil.copy(ROOT / "test/compatibility/files-2026-12-20/shard.h5", self.folder / "data/a.h5")
        for name, text in {"a.ini": "# mine\n", "net.csv": "from,to,delay\n1,2,1ms\n2,3,1ms\n",
                           "beats.csv": "seq,sent_s,arrived_s\n1,0,0.01\n2,0.1,0.11\n3,0.2,0.21\n",
                           "data/means.csv": "a,b\n1,2\n",
                           "data/report.html": "<p>On neural-consensus"}.items():
            (self.folder / name).write_text(text)

    def files(self) -> dict[Path, bytes]:
        return {path: path.read_bytes() for path in self.folder.rglob("*") if path.is_file()}

    def test_no_output_replaces_an_input_or_another_output(self) -> None:
        (self.folder / "link").symlink_to("data")
        for line in [
            "adapt-detector --model=m.ncm --recording=beats.csv --out=./beats.csv",
            "adapt-detector --model=m.ncm --forecast=neural --out=new.ncm --card=m.ncm",
            "adapt-detector --model=m.ncm --forecast=neural --out=new.ncm --card=./new.ncm",
            "train-forecast --zero --model=m.ncm --recording=beats.csv --out=beats.csv",
            "train-forecast --zero --model=m.ncm --model=models/vitals.ncm --out=new.ncm --out=new.ncm",
            "train-detector --data=data --out=link/a.h5",
            "train-detector --data=data --forecast=m.ncm --out=new.ncm --history=m.ncm",
            "evaluate-detector --model=m.ncm --data=data --split=all --out=new --scores=data/a.h5",
            "election-trials --trials=1 --nodes=3 --topology=net.csv --out=net.csv",
            "election-trials --trials=1 --config=a.ini --out=a.ini",
            "replay-detectors --recording=beats.csv --detector=neural:model=m.ncm --qos=m.ncm",
            "run-report data --out=data/means.csv",
            "run-report data",
        ]:
            with self.subTest(line):
                self.write_inputs()
                before = self.files()
                self.assertRegex(self.call(line, status=2).stderr, r"\A.*(another file|in the way).*\n\Z")
                self.assertTrue(self.files() == before)
        self.call("adapt-detector --model=m.ncm --forecast=neural --out=m.ncm")  # an update is no loss

    def test_a_setting_that_a_later_one_replaces_is_named(self) -> None:
        (self.folder / "once.ini").write_text("seed = 1\n")
        (self.folder / "twice.ini").write_text("seed = 1\nseed = 2\n")
        disk = "--ns3::NodeDisk::MedianLatency"
        for options, dropped in [
            ("--seed 1 --RngRun=2", ["--seed=1"]),
            (f"{disk}=1ms {disk}=2ms", [f"{disk}=1ms"]),
            ("--config=twice.ini", ["--seed=1"]),
            ("--act-on=none:replace=slow,replace=byzantine", ["replace=slow"]),
            ("--error-model=ns3::RateErrorModel[ErrorRate=1|ErrorRate=0]", ["ErrorRate=1"]),
            ("--seed=2 --seed=2", []),
            ("--config=once.ini --seed=2", []),
        ]:
            with self.subTest(options):
                warnings = self.call(f"{SCENARIO} {options}").stderr.splitlines()
                self.assertEqual([line.split()[1] for line in warnings], dropped)

    def test_an_attribute_of_the_users_file_overrides_that_of_a_preset(self) -> None:
        name = "ns3::RaftClientApplication::Timeout"
        (self.folder / "a.ini").write_text(f"preset = cosmos-hub\n{name} = 7s\n")
        for config, values in [("a.ini", ["1min", "7s"]), ("run/summary.json", "7s")]:  # the last counts
            done = self.call(f"consensus-scenario --duration=1s --config={config} --out=run")
            options = json.loads((self.folder / "run/summary.json").read_text())["options"]
            self.assertEqual((options[name], done.stderr), (values, ""))

    def test_a_report_that_cannot_be_written_costs_no_other_file(self) -> None:
        for out, missing, cause in [("at-start", "d3", "node-d3"), ("at-end", "page.css", "page.css")]:
            with self.subTest(missing):
                bare = self.folder / missing
                shutil.copytree(PROGRAMS.parent / "share", bare / "share",
                                ignore=shutil.ignore_patterns(missing, "models", "examples"))
                for library in (PROGRAMS.parent / "lib").glob("libneural-consensus.so.*"):
                    shutil.copy(library, bare)
                done = self.call(f"{SCENARIO} --report --out={out}", LD_LIBRARY_PATH=str(bare))
                self.assertRegex(done.stderr, rf"\A.*report.html is left out.*{cause}.*\n\Z")
                self.assertNotIn("report.html", done.stdout)
                self.call(f"run-report {out}")
