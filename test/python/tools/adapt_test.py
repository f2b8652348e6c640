# SPDX-License-Identifier: MIT
"""adapt keeps a part only for a significant gain, and adapt-detector does what its options say."""

import multiprocessing
import os
import random
import re
import runpy
import sys
import tempfile
import unittest
import warnings
from pathlib import Path
from unittest import mock

import numpy as np
import pandas as pd
from scipy import stats

import neural_consensus.adapt.picture  # noqa: F401 (loads Matplotlib once for all commands)
from neural_consensus.adapt import card, changes, lone_observer
from neural_consensus.adapt.adaptation import Outcome
from neural_consensus.adapt.parts import FORECAST
from neural_consensus.compare.scoring.forecasts import COSTS
from neural_consensus.model_file import header_of, tensors_of

ROOT = Path(__file__).parents[3]
PROGRAMS = ROOT / os.environ.get("NC_PROGRAMS", "build/bin")
HAS_LIBTORCH = bool(list(PROGRAMS.parent.glob("lib/libneural-consensus-torch.so")))


def scores_of(before, afters, whole):
    """From the figures of the original, and from those of the attempt in each run."""
    rows = [("lan", seed, model, figure, value * whole, whole)
            for seed, after in enumerate(afters)
            for model, figures in (("before", before), ("after", after))
            for figure, value in figures.items()]
    table = pd.DataFrame(rows, columns=["network", "seed", "detector", "figure", "part", "whole"])
    return table.assign(squares=0, observers=4)


def forecast(slowness, eagerness=1, **others):
    """Eagerness moves along the curve: four times the false positives save half of the time."""
    rates = {cost: eagerness * 30_000 / cost for cost in COSTS}
    return {**{f"lone_false_positives:{cost}": rate for cost, rate in rates.items()},
            **{f"lone_s:{cost}": slowness * (1 + rate) ** -0.5 for cost, rate in rates.items()},
            "lone_s": 0.5, "lone_false_positives": 3, **others}


class LoneObserver(unittest.TestCase):
    def check(self, decision, is_adapted, words):
        self.assertEqual(decision.is_adapted, is_adapted, decision)
        self.assertIn(words, decision.reason)
        self.assertEqual(decision.more_data > 1, words in ("chance", "prove nothing"), decision)

    def test_on_a_forecast(self):
        for afters, hours_of_a_run, is_adapted, words in [
                ([forecast(slowness) for slowness in (0.69, 0.7, 0.71)], 2, True, "equal false positives"),
                ([forecast(slowness) for slowness in (0.5, 0.9, 1.3)], 2, False, "chance"),
                ([forecast(slowness, lone_s=0.3) for slowness in (0.5, 0.7, 1)], 2, True, "is faster"),
                ([forecast(1, lone_s=0.3)] * 3, 2, False, "no faster"),
                ([forecast(0.7)] * 3, 0.1, False, "prove nothing"),
                ([forecast(1, eagerness=4)] * 3, 2, False, "no faster"),
                ([forecast(0.7, lone_false_positives=9)] * 3, 2, False, "per pair-hour rise"),
                ([forecast(0.7, lone_s=0.6)] * 3, 2, False, "time rises")]:
            scores = scores_of(forecast(1), afters, hours_of_a_run)
            self.check(lone_observer.on_forecast(scores, target=3), is_adapted, words)


class Intervals(unittest.TestCase):
    def test_that_of_rare_errors_covers_the_true_change(self):
        # Six runs of an hour share the further bursts of errors as evenly as can be, and so agree most.
        for name, burst in [("false_positives", 8), ("lone_false_positives", 4), ("wrong_reports", 1)]:
            found = []
            for bursts in range(7):
                afters = [{name: 3 + burst * (run < bursts)} for run in range(6)]
                found.append(changes.change_of(scores_of({name: 3}, afters, 1), changes.figure(name)))
            for bursts_an_hour in (0.1, 0.3, 0.5):
                covered = [bursts for bursts, change in enumerate(found)
                           if abs(change.difference - burst * bursts_an_hour) <= change.margin]
                with self.subTest(name, bursts_an_hour=bursts_an_hour):
                    self.assertGreaterEqual(stats.poisson.pmf(covered, 6 * bursts_an_hour).sum(), 0.95)


class Card(unittest.TestCase):
    def test_names_stay_text(self):
        outcome = Outcome(FORECAST, False, "on <b>.csv it rises")
        page = card.card_of(Path("a`<b>"), Path("``c"), "adapt --out=a`<b>", [outcome], 3)
        for text in ("# `` a`<b> ``", "``` ``c ```", "`` adapt --out=a`<b> ``", r"on \<b>.csv"):
            self.assertIn(text, page)


def without_rates(header):
    """As version 10 has the header of an earlier model with report rules."""
    return {key: value for key, value in header.items() if key != "alarm_rates"}


class Commands(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.place = Path(folder.name)
        # Three minutes of heartbeats, which take 10 ms in the first half and 40 ms in the second.
        rows = [f"{seq},{seq / 10},{seq / 10 + (0.01 if seq < 900 else 0.04):.2f}" for seq in range(1800)]
        (self.place / "beats.csv").write_text("\n".join(["seq,sent_s,arrived_s", *rows, ""]))

    def call(self, line, status=0):
        """In a fork, since most commands take less time than the import of their libraries."""
        def command():
            warnings.simplefilter("ignore", ResourceWarning)  # as Python does outside of unittest
            os.chdir(self.place)
            for descriptor, file in enumerate((out, errors), 1):
                os.dup2(file.fileno(), descriptor)
            sys.stdout, sys.stderr = sys.__stdout__, sys.__stderr__
            sys.argv = [str(ROOT / "scripts/neural-consensus"), *line.split()]
            runpy.run_path(sys.argv[0], run_name="__main__")

        with tempfile.NamedTemporaryFile() as out, tempfile.NamedTemporaryFile() as errors:
            process = multiprocessing.get_context("fork").Process(target=command)
            process.start()
            process.join()
            said = Path(out.name).read_text() + Path(errors.name).read_text()
        self.assertEqual(process.exitcode, status, said)
        self.last_paragraph = said.split("\n\n")[-1]
        return " ".join(said.split())

    def assert_original(self, name):
        written, original = (self.place / name).read_bytes(), (ROOT / "models/vitals.ncm").read_bytes()
        self.assertEqual(without_rates(header_of(written)), without_rates(header_of(original)))
        self.assertEqual(tensors_of(written), tensors_of(original))

    def test_a_short_recording_changes_nothing(self):
        self.assertIn("a recording of 7 pair-hours", self.call("adapt --recording=beats.csv --out=mine.ncm"))
        self.assert_original("mine.ncm")

    def test_the_forecast_takes_recorded_radios_as_heartbeats_and_not_their_repetitions(self):
        for file in ("beats.csv", "examples/phone-drives.csv.gz"):
            said = self.call(f"adapt --topology=radios:{file} --nodes=2 --out=mine.ncm")
            self.assertIn("a recording of 7 pair-hours", said)

    def test_all_recordings_count_and_need_enough_heartbeats(self):
        for name in ("monday.csv", "tuesday.csv"):  # ten hours with a ping each minute
            rows = [f"{seq},{60 * seq},{60 * seq}.02" for seq in range(600)]
            (self.place / name).write_text("\n".join(["seq,sent_s,arrived_s", *rows, ""]))
        self.assertRegex(self.call("adapt --recording=monday.csv --recording=tuesday.csv --out=mine.ncm"),
                         "1200 heartbeats are too few.* a recording of 34 pair-hours")

    def test_options_that_the_user_has_not_given_are_no_obstacle(self):
        for options, words in [("--nodes=2 --topology=lan", "random faults, which lan cannot have"),
                               ("--preset=bnb --nodes=2", "a recording of 7 pair-hours")]:
            with self.subTest(options):
                self.assertIn(words, self.call(f"adapt --recording=beats.csv --out=mine.ncm {options}"))

    def test_neural_is_the_shipped_model_beside_a_file_of_its_name(self):
        (self.place / "models").mkdir()
        (self.place / "models/vitals.ncm").write_bytes((ROOT / "models/core.ncm").read_bytes())
        for tool, option in [("adapt", "--recording=beats.csv"), ("adapt-detector", "--forecast=neural")]:
            with self.subTest(tool):
                self.call(f"{tool} {option} --model=neural --out={tool}.ncm")
                self.assert_original(f"{tool}.ncm")

    def test_files_of_the_user_stay_if_nothing_is_adapted(self):
        model = (ROOT / "models/witness.ncm").read_bytes()
        for out, files, words in [("a.ncm", {"a.ncm": model, "a.ncm.md": b"card", "a.ncm.png": b"picture"},
                                   "a.ncm has another model"),
                                  ("notes", {"notes.md": b"notes", "notes.png": b"sketch"}, "No card")]:
            with self.subTest(out):
                for name, content in files.items():
                    (self.place / name).write_bytes(content)
                said = self.call(f"adapt --recording=beats.csv --out={out}")
                for name, content in files.items():
                    self.assertTrue((self.place / name).read_bytes() == content, name)
                self.assertIn(words, said)

    def test_a_recording_that_quick_would_ignore_is_refused(self):
        said = self.call("adapt --quick --recording=beats.csv --out=mine.ncm", status=2)
        self.assertIn("--topology=radios:FILE", said)

    def test_the_model_replaces_no_input(self):
        for option in ("recording", "topology"):
            self.assertIn("no model file", self.call(f"adapt --{option}=beats.csv --out=beats.csv", status=2))

    def test_a_long_recording_teaches_a_sign_that_the_shipped_model_does_not_know(self):
        # Each stall of 4 s follows a heartbeat that takes 0.1 s instead of 0.3 s.
        draws, rows = random.Random(1), []
        while len(rows) < 30_000:
            for delay in [0.3] * draws.randrange(20, 100) + [0.1, 4.3, 3.3, 2.3, 1.3]:
                rows.append(f"{len(rows)},{len(rows)},{len(rows) + delay + 0.01 * draws.random():.4f}")
        (self.place / "long.csv").write_text("\n".join(["seq,sent_s,arrived_s", *rows, ""]))
        said = self.call("adapt --recording=long.csv --out=mine.ncm")
        self.assertIn("The forecast is adapted", said)
        before, after = re.search(r"s at equal false positives (\S+) (\S+)", said).groups()
        self.assertLess(float(after), float(before) / 2)
        self.assertIn(after, (self.place / "mine.ncm.md").read_text())
        self.assertRaises(AssertionError, self.assert_original, "mine.ncm")

    def test_short_runs_change_nothing_and_are_not_made_twice(self):
        self.enterContext(mock.patch.dict(os.environ, XDG_CACHE_HOME=str(self.place / "empty")))
        line = ("adapt --host-stalls=random --nodes=3 --minutes=2 --runs=1 --warm-up=5s --duration=30s "
                "--out=mine.ncm")
        said = self.call(line)
        self.assertEqual(said.count("prove nothing. To decide, it takes about --runs="), 1 + HAS_LIBTORCH)
        self.assertLessEqual(len(self.last_paragraph.splitlines()), 24 if HAS_LIBTORCH else 7, "one screen")
        self.assertRegex(said, r"s to detect a crash (\S+) \1 ")
        self.assertTrue(said.endswith("--detector=neural:model=mine.ncm"), said)
        self.assert_original("mine.ncm")
        self.assertTrue((self.place / "mine.ncm.png").exists())
        self.assertNotRegex(self.call(line), "fine-tuning|[1-9] to do")
        (self.place / "mine.ncm.png").unlink()  # as after a full disk
        self.assertIn("picture: mine.ncm.png", self.call(line))

    def test_a_stretch_replays_no_other_time_of_a_recording(self):
        for stretch, delay in (("0:0.5", 0.01), ("0.5:1", 0.04)):
            self.call(f"consensus-scenario --topology=beats.csv --stretch={stretch} --duration=5s "
                      "--heartbeat-trace --out=run")
            beats = pd.read_csv(self.place / "run/heartbeats.csv").dropna()
            self.assertEqual(set((beats.arrived_s - beats.sent_s).round(2)), {delay})
        self.assertIn("two rising shares", self.call("consensus-scenario --stretch=0.5:0.2", status=2))
        self.assertIn("sets this option", self.call("adapt --stalls-stretch=0:1 --out=mine.ncm", status=2))

    @unittest.skipUnless(HAS_LIBTORCH, "built without LibTorch")
    def test_faults_are_not_taken_for_health(self):
        self.call("consensus-scenario --nodes=3 --duration=30s --fault=slow-disk@9s+9s:factor=200 "
                  "--profile=vitals --observations --out=run")
        adapt = ("adapt-detector --quiet --data=run --epochs=1 --windows-per-epoch=200 --rehearse=run "
                 "--out=mine.ncm")
        self.assertIn("--known=labels and a rehearsal", self.call(f"{adapt} --model=lstm"))
        said = self.call(f"{adapt} --model=neural --known=healthy")
        self.assertIn("the labels show faults", said)
        rules = header_of((self.place / "mine.ncm").read_bytes())["report_rules"]
        self.assertGreater(rules["slow"]["threshold"], 6, "which is why it warns")

    @unittest.skipUnless(HAS_LIBTORCH, "built without LibTorch")
    def test_weights_are_tuned_without_the_rules(self):
        def read(path):
            content = path.read_bytes()
            header = without_rates(header_of(content))
            tensors = header.pop("tensors")
            ends = np.cumsum([np.prod(each["shape"]) for each in tensors])
            parts = dict(zip((each["name"] for each in tensors),
                             np.split(np.frombuffer(tensors_of(content), "<f4"), ends)))
            return header, np.concatenate([parts[name] for name in sorted(parts)])

        self.call("consensus-scenario --nodes=3 --duration=20s --fault=host-crash@5s+5s --profile=vitals "
                  "--observations --out=run")
        self.call("adapt-detector --model=neural --data=run --epochs=1 --rehearse=run --out=tuned")
        headers, (original, tuned) = zip(*map(read, [ROOT / "models/vitals.ncm", self.place / "tuned"]))
        self.assertEqual(*headers)
        self.assertTrue((tuned != original).any())


if __name__ == "__main__":
    unittest.main()
