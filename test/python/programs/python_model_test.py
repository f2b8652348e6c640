# SPDX-License-Identifier: MIT
"""A model in a Python file takes part in a live run. Whatever it does wrong, the run ends with the cause,
and no process stays behind."""

import csv
import importlib.util
import json
import os
import pty
import re
import subprocess
import sys
import tempfile
import textwrap
import time
import unittest
from pathlib import Path

ROOT = Path(__file__).parents[3]
PROGRAMS = Path(os.environ.get("NC_PROGRAMS", ROOT / "build/bin"))
HEALTHY, CRASHED, SLOW = "[1, 0, 0, 0, 0, 0]", "[0, 0, 1, 0, 0, 0]", "[0, 0, 0, 0, 0, 1]"
ONE_ROW = f"def one(row): return {CRASHED} if row[0] > 0.3 else {HEALTHY}"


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

    def assert_names_a_crash(self, source):
        self.assertEqual(self.run_with(source, "--fault=host-crash@4s+3s:node=3"), (0, ""))
        self.assertEqual(self.summary()["faults"][0]["named"]["reported"], "crashed")

    def test_it_may_use_a_pool_of_processes(self):
        for method in ("fork", "spawn", "forkserver"):
            source = model("return self.pool.map(one, rows)", head=f"import multiprocessing\n{ONE_ROW}")
            source += f"    def __init__(self): self.pool = multiprocessing.get_context('{method}').Pool(1)\n"
            with self.subTest(method):
                self.assert_names_a_crash(source)

    def test_it_may_use_numpys_numbers_and_return_a_data_frame(self):
        members = 'features, window, timeout = ["time_since_last_message"], np.int64(5), np.float32(30)'
        self.assert_names_a_crash(model("return pd.DataFrame([one(row[-1]) for row in rows])", members,
                                        head=f"import numpy as np, pandas as pd\n{ONE_ROW}"))

    def test_columns_that_are_no_classes_are_refused(self):
        status, errors = self.run_with(model("return pd.DataFrame(rows, columns=['up'])",
                                             head="import pandas as pd"))
        self.assertEqual(status, 2)
        self.assertIn("the columns up: expected some of healthy", errors)

    @unittest.skipUnless(importlib.util.find_spec("sklearn"), "needs scikit-learn")
    def test_the_manuals_recipe_for_scikit_learn_works(self):
        (recipe,) = re.findall("`(return pandas.*?)`", (ROOT / "doc/how-to/own-model.md").read_text())
        head = ("import pandas\nfrom sklearn.tree import DecisionTreeClassifier\n"
                "model = DecisionTreeClassifier().fit([[0.1], [0.5]], ['healthy', 'crashed'])")
        self.assert_names_a_crash(model(recipe, head=head))

    def test_a_link_finds_the_modules_beside_its_target(self):
        (self.place / "v2").mkdir()
        (self.place / "v2/helper.py").write_text(ONE_ROW)
        self.file.symlink_to("v2/model.py")
        self.assert_names_a_crash(model("return list(map(one, rows))", head="from helper import one"))

    def test_it_may_print_to_a_terminal_that_stops_writers_in_the_background(self):
        self.file.write_text(model(f"print('x')\nreturn [{HEALTHY}] * len(rows)",
                                   'features, timeout = ["drop_rate"], 20'))
        ours, terminal = pty.openpty()
        self.addCleanup(os.close, ours)
        self.addCleanup(os.close, terminal)
        done = subprocess.run(["setsid", "--ctty", "--wait", "sh", "-c", 'stty tostop; exec "$@"', "sh",
                               PROGRAMS / "consensus-scenario", "--quiet", "--duration=1s",
                               f"--detector=neural:model={self.file}"], stdin=terminal, stderr=terminal)
        self.assertEqual(done.returncode, 0)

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
            self.assertEqual(len(next(csv.reader(rows))), 3 + 140)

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
