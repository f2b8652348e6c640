# SPDX-License-Identifier: MIT
"""What SECURITY.md promises: data starts no code, and a report names no folders."""

import json
import re
import shutil
import subprocess
import sys
import unittest
import zipfile

from simulating import PROGRAMS, ROOT, Runs

# Leaves a file behind as soon as it is loaded.
MODEL = """
open("has-run", "w").close()


class Idle:
    features = ["time_since_last_message"]

    def score(self, rows):
        return [[1, 0, 0, 0, 0, 0]] * len(rows)
"""
SHORT = ("--nodes=3", "--duration=1s")
WITH_CONFIG = ("consensus-scenario", "election-trials", "replay-detectors", "train-detector",
               "train-forecast", "adapt-detector", "evaluate-detector")


class Files(Runs):
    def write(self, name, text):
        (self.place / name).parent.mkdir(parents=True, exist_ok=True)
        (self.place / name).write_text(text)

    def tool(self, *words):
        return subprocess.run([sys.executable, ROOT / "scripts/neural-consensus", *words], cwd=self.place,
                              capture_output=True, text=True)


class Code(Files):
    def setUp(self):
        super().setUp()
        self.write("x.py", MODEL)

    def assert_refused(self, done, hint="add --allow-code"):
        self.assertEqual((done.returncode, done.stderr.count("\n")), (2, 1), done.stderr)
        self.assertIn(hint, done.stderr)
        self.assertFalse((self.place / "has-run").exists())

    def assert_has_run(self, done):
        self.assertEqual(done.returncode, 0, done.stderr)
        (self.place / "has-run").unlink()

    def test_an_archive_needs_the_name_of_code(self):
        with zipfile.ZipFile(self.place / "x.ncm", "w") as archive:
            archive.writestr("x/data.pkl", "")
        for key in ("model", "forecast"):
            self.assert_refused(self.call(*SHORT, f"--detector=neural:{key}=x.ncm"), "ends in .pt")

    def test_no_setting_of_a_file_starts_code(self):
        for lines in ["detector = neural:model=x.py", "detector = swim,neural:model=x.py,threshold=0.5",
                      "DETECTOR = 'lstm:model=./x.PY'", "act-on = neural:model=x.py",
                      "detector = neural\nmodel = x.py", "detector = neural:forecast=x.pt",
                      'detector = neural\ndefault ns3::NeuralFailureDetector::Forecast "x.pth"',
                      "servers = x.py", "servers = x.txt:a=1", "servers = etcd"]:
            with self.subTest(lines):
                self.write("a.ini", lines)
                self.assert_refused(self.call(*SHORT, "--config=a.ini", "--detector=bertier"))

    def test_only_the_command_line_allows_it(self):
        self.write("a.ini", "detector = neural:model=x.py")
        self.assert_has_run(self.call(*SHORT, "--config=a.ini", "--allow-code", "--out=run"))
        self.assert_refused(self.call("--config=run/summary.json"))
        self.assert_has_run(self.call("--config=run/summary.json", "--allow-code"))
        self.assert_refused(self.call(*SHORT, "--config=a.ini", "--allow-code=false"))
        self.write("a.ini", "allow-code = true\ndetector = neural:model=x.py")
        self.assert_refused(self.call(*SHORT, "--config=a.ini"), "expected on the command line")

    def test_code_on_the_command_line_needs_no_permission(self):
        self.write("a.ini", "detector = neural\nmodel = other.py\nout = my.py")
        self.assert_has_run(self.call(*SHORT, "--config=a.ini", "--model=x.py"))

    def test_each_program_with_a_file_of_options_has_the_rule(self):
        for program in filter(lambda name: (PROGRAMS / name).exists(), WITH_CONFIG):
            with self.subTest(program):
                option = {"replay-detectors": "detector", "train-detector": "forecast"}.get(program, "model")
                self.write("a.ini", f"{option} = x.py")
                self.assert_refused(self.tool(program, "--config=a.ini"))
                self.assertEqual(self.tool(program, "--config=a.ini", "--allow-code", "--help").returncode, 0)

    def test_a_sweep_counts_as_a_script(self):
        self.write("a.ini", "detector = neural:model=x.py")
        self.write("a.yaml", "options: {config: a.ini, nodes: 3, duration: 1s}")
        self.assert_has_run(self.tool("sweep", "a.yaml"))

    def test_cases_vouch_only_for_their_own_files(self):
        for name in ("a.ini", "b.ini"):
            self.write(name, "model = x.py")
        self.write("cases.yaml", "mine: {config: a.ini}")
        compare = ("compare", "--nodes=3", "--question=warnings", "--runs=1", "--warm-up=1s", "--duration=2s",
                   "--without=lstm,alert-rules")
        self.assert_refused(self.tool(*compare, "--config=b.ini"))
        self.assert_refused(self.tool("adapt", "--out=a.ncm", "--config=b.ini"))
        self.assert_refused(self.tool(*compare, "--cases=cases.yaml", "--config=b.ini"))
        self.assert_has_run(self.tool(*compare, "--cases=cases.yaml"))


class Reports(Files):
    def data_of(self, page):
        text = re.search(r'id="data">(.*?)</script>', (self.place / page).read_text(), re.DOTALL)[1]
        self.assertNotIn("secret", text)
        self.assertNotIn(str(self.place), text)
        return json.loads(text)

    def test_a_run_has_the_names_of_its_files(self):
        folder = self.place / "it's secret=1"
        self.write(folder / "net.csv", "from,to,delay_ms\n1,2,5\n1,3,5\n2,3,5\n")
        self.write("secret, too/faults", "slow-link@0.5s:node=1")
        for name in ("secret-1", "secret-2"):
            (self.place / name).mkdir()
            shutil.copy(ROOT / "models/core.ncm", self.place / name / "m.ncm")
        shutil.copy(ROOT / "examples/zookeeper-pauses.csv.gz", folder / "pauses.csv.gz")
        self.simulate(f"--topology={folder}/net.csv", "--nodes=3", "--fault-file=secret, too/faults",
                      f"--host-stalls=1={folder}/pauses.csv.gz", "--duration=3s", "--report",
                      "--detector=neural:model=secret-1/m.ncm,neural:model=secret-2/m.ncm")
        [run] = self.data_of("run/report.html")
        options = run["summary"]["options"]
        self.assertEqual([options[name] for name in ("topology", "fault-file", "host-stalls", "detector")],
                         ["net.csv", "faults", "1=pauses.csv.gz", "neural:model=m.ncm,neural:model=m.ncm#2"])
        self.assertEqual(list(run["verdicts"]), list(run["summary"]["detectors"]))
        self.assertEqual(len(run["verdicts"]), 2)

    def test_a_study_has_them_in_its_runs_and_tables(self):
        self.write("secret/faults", "host-crash@0.5s")
        self.simulate(*SHORT, "--fault-file=secret/faults", "--link-rate=100Mb/s", out="study/run")
        self.write("study/means.csv", "case,unit\nsecret/pings.log,ops/s\n")
        self.tool("run-report", self.place / "study").check_returncode()
        study = self.data_of("study/report.html")
        self.assertEqual(study["tables"][0]["rows"], [["pings.log", "ops/s"]])
        self.assertIn("--fault-file=faults --link-rate=100Mb/s", study["runs"][0]["command"])


if __name__ == "__main__":
    unittest.main()
