# SPDX-License-Identifier: MIT
"""A model in a Python file takes part in a live run. Whatever it does wrong, the run ends with the cause,
and no process stays behind."""

import csv
import json
import os
import subprocess
import sys
import tempfile
import textwrap
import time
import unittest
from pathlib import Path

ROOT = Path(__file__).parents[2]
PROGRAMS = Path(os.environ.get("NC_PROGRAMS", ROOT / "build/bin"))
HEALTHY, CRASHED, SLOW = "[1, 0, 0, 0, 0, 0]", "[0, 0, 1, 0, 0, 0]", "[0, 0, 0, 0, 0, 1]"


def model(body, members='features = ["time_since_last_message"]', head=""):
    lines = textwrap.indent(textwrap.dedent(body), " " * 8)
    return f"{head}\nclass Mine:\n    {members}\n    def score(self, rows):\n{lines}\n"


def is_running(text):
    """Whether the command line of any process has this text."""
    def command_of(process):
        try:
            return (process / "cmdline").read_bytes()
        except OSError:
            return b""

    return any(os.fsencode(text) in command_of(each) for each in Path("/proc").glob("[0-9]*"))


def comes_true(condition):
    for _ in range(3000):
        if condition():
            return True
        time.sleep(0.01)
    return False


class PythonModel(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.place = Path(folder.name)
        self.file = self.place / "my model.py"
        self.path = str(Path(sys.executable).parent)

    def start(self, source, *options):
        self.file.write_text(source)
        return subprocess.Popen(
            [PROGRAMS / "consensus-scenario", "--quiet", "--nodes=3", "--duration=8.05s", "--out=run",
             *options, f"--detector=neural:model={self.file}"],
            cwd=self.place, env={**os.environ, "PATH": self.path}, text=True, stdout=subprocess.PIPE,
            stderr=subprocess.PIPE)

    def run_with(self, source, *options):
        run = self.start(source, *options)
        self.printed, errors = run.communicate()
        self.assertTrue(comes_true(lambda: not is_running(str(self.file))), "a process stays behind")
        return run.returncode, errors

    def summary(self):
        return json.loads((self.place / "run/summary.json").read_text())

    def test_it_decides_on_suspicions_and_classes(self):
        for limit in (0.3, 1.2):
            source = model(f"return [{CRASHED} if row[0] > {limit} else {HEALTHY} for row in rows]")
            self.assertEqual(self.run_with(source, "--fault=host-crash@4s+3s:node=3"), (0, ""))
            fault, detector = self.summary()["faults"][0], self.summary()["detectors"]["neural"]
            self.assertAlmostEqual(fault["suspected"]["neural"]["median_s"], limit, delta=0.11)
            self.assertEqual((fault["named"]["reported"], detector["mistakes"]), ("crashed", 0))
            self.assertEqual(detector["decided_by"], f"the classifier of {self.file} (Python)")

    def test_it_loads_what_it_has_pickled_as_a_script(self):
        source = model("return [self.part.row] * len(rows)", head="import pickle\nclass Part: pass") + (
            "class Derived(Mine):\n    def __init__(self): self.part = pickle.load(open('part', 'rb'))\n"
            f"if __name__ == '__main__':\n    part = Part(); part.row = {HEALTHY}\n"
            "    with open('part', 'wb') as file: pickle.dump(part, file)\n")
        self.file.write_text(source)
        subprocess.run([sys.executable, self.file], cwd=self.place, check=True)
        self.assertEqual(self.run_with(source), (0, ""))

    def test_a_wrong_class_is_shown(self):
        source = model(f"return [{SLOW} if row[0] > 0.3 else {HEALTHY} for row in rows]")
        self.run_with(source, "--fault=host-crash@4s+3s:node=3")
        self.assertEqual(self.summary()["faults"][0]["named"]["reported"], "slow")
        self.assertEqual(self.summary()["detectors"]["neural"]["classes_right"], 0)

    def test_it_gets_one_batch_a_tick_with_the_features_that_it_names(self):
        source = model(f"print(rows.shape, rows.dtype)\nreturn [{HEALTHY}] * len(rows)",
                       'features, window = ["write_time", "drop_rate"], 4')
        status, errors = self.run_with(source, "--fault=host-crash@4s:node=3,exact=1", "--observations")
        self.assertEqual((status, self.printed), (0, ""), "what it prints goes to standard error")
        batches = errors.splitlines()
        self.assertEqual(len(batches), 80 - 3)
        self.assertEqual((batches[0], batches[-1]), ("(6, 4, 2) float32", "(4, 4, 2) float32"))
        with (self.place / "run/observations.csv").open() as rows:
            self.assertEqual(len(next(csv.reader(rows))), 3 + 16)

    def test_runs_repeat_although_it_draws_numbers(self):
        source = model("""
            weights = numpy.random.rand(len(rows), 6) + random.random() + DRAWN + hash("text") % 7
            return weights / weights.sum(axis=1, keepdims=True)
            """, head="import random, numpy; DRAWN = numpy.random.rand()")
        verdicts = []
        for _ in range(2):
            self.assertEqual(self.run_with(source), (0, ""))
            verdicts.append((self.place / "run/verdicts.csv").read_text())
        self.assertEqual(*verdicts)

    def test_it_runs_in_the_python_of_the_path_also_without_numpy(self):
        subprocess.run([sys.executable, "-m", "venv", "--without-pip", self.place / "venv"], check=True)
        self.path = str(self.place / "venv/bin")
        source = model(f"assert type(rows) is list\nreturn [{HEALTHY}] * len(rows)",
                       head="import sys; print(sys.prefix)")
        self.assertEqual(self.run_with(source), (0, f"{self.place}/venv\n"))
        self.path = str(self.place)
        status, errors = self.run_with(source)
        self.assertEqual(status, 2)
        self.assertIn("python3 of the PATH cannot be started", errors)

    def test_what_goes_wrong_ends_the_run_with_one_line(self):
        hangs = 'features, timeout = ["drop_rate"], 0.5'
        for cause, source in {
            "line 5: ZeroDivisionError: division by zero": model("return 1 / 0"),
            "SyntaxError": "class Mine(",
            "No module named 'nothing_like_it' (in ": "import nothing_like_it",
            "one class with a method score(rows), but the file has 0": "class Mine: pass",
            "but the file has 2": model("pass") + "class Other:\n    score = None",
            "expected an attribute features": model("pass", 'features = "drop_rate"'),
            "unknown feature 'moon'": model("pass", 'features = ["moon"]'),
            "window is 0": model("pass", 'features, window = ["drop_rate"], 0'),
            "returned the shape [6, 1]: expected [6, 6]": model("return rows"),
            "returned None: expected [6, 6]": model("pass"),
            "scores nan 0 0 0 0 0: expected probabilities": model('return [[float("nan")] + [0] * 5] * 6'),
            "scores 2 -1 0 0 0 0: expected probabilities": model("return [[2, -1, 0, 0, 0, 0]] * 6"),
            "SystemExit: 3": model("raise SystemExit(3)"),
            "python3 ended with status 4": model("os._exit(4)", head="import os"),
            "python3 ended by a signal: Killed": model("os.kill(os.getpid(), 9)", head="import os"),
            "no answer within 0.5 s": model("os.fork()\nwhile True: pass", hangs, "import os"),
        }.items():
            with self.subTest(cause):
                status, errors = self.run_with(source)
                self.assertEqual((status, errors.count("\n")), (2, 1), errors)
                self.assertIn(f"model {self.file}: ", errors)
                self.assertIn(cause, errors)

    def test_a_hanging_model_ends_with_a_run_that_is_killed(self):
        run = self.start(model('open("hangs", "w")\nwhile True: pass'))
        self.assertTrue(comes_true((self.place / "hangs").exists))
        run.kill()
        run.communicate()
        self.assertTrue(comes_true(lambda: not is_running(str(self.file))))


if __name__ == "__main__":
    unittest.main()
