# SPDX-License-Identifier: MIT
"""Which model a neural detector gets, and what decides on its suspicions, for each way to ask for one."""

import functools
import importlib.util
import json
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from collections import namedtuple
from pathlib import Path

from replaying import PROGRAMS, ROOT, run

from neural_consensus.adapt.options import obstacle_in

HAS_LIBTORCH = (PROGRAMS.parent / "lib/libneural-consensus-torch.so").exists()
HAS_TORCHSCRIPT = HAS_LIBTORCH and importlib.util.find_spec("torch")
CORE, WITNESS, VITALS, LSTM, LSTM_VITALS = (
    f"models/{name}.ncm" for name in ("core", "witness", "vitals", "lstm", "lstm-vitals"))
SET = "--ns3::NeuralFailureDetector::"
COPIES = {
    "copy.ncm": WITNESS,
    "no-forecast.ncm": "test/compatibility/files-2026-12-20/model.ncm",
    "version-5.ncm": "test/compatibility/files-2026-12-22/model.ncm",
    "version-6.ncm": "test/compatibility/files-2026-12-26/model.ncm",
}
IN_PYTHON = """
class Mine:
    features = ["time_since_last_message"]
    def score(self, rows):
        return [[1, 0, 0, 0, 0, 0] for row in rows]
"""
IN_TORCHSCRIPT = """
import torch
class Classifier(torch.nn.Module):
    def __init__(self):
        super().__init__()
        self.features = ["time_since_last_message"]
        self.classes = ["healthy", "pre-failure", "crashed", "byzantine", "partitioned", "slow"]
    def forward(self, rows, state):
        return torch.zeros(rows.size(0), 6), state
class Forecast(torch.nn.Module):
    def forward(self, inputs, lateness):
        return (lateness < 5).float().unsqueeze(0)
torch.jit.script(Classifier()).save("mine.pt")
torch.jit.script(Forecast()).save("forecast.pt")
"""

Record = namedtuple("Record", "model profile decider forecast forecast_origin", defaults=(None, None))


def by_forecast(model, profile, origin="shipped", forecast=None):
    return Record(model, profile, "forecast", forecast or model, origin)


# The record of the last detector that the options name.
RECORDS = {
    "--detector=neural": by_forecast(VITALS, "vitals"),
    "--detector=neural --profile=witness": by_forecast(WITNESS, "witness"),
    "--detector=neural --profile=core": by_forecast(CORE, "core"),
    "--detector=neural:classes=0": by_forecast(VITALS, "vitals"),
    "--detector=neural:mistakes=30": by_forecast(VITALS, "vitals"),
    "--detector=neural:threshold=0": by_forecast(VITALS, "vitals"),
    "--detector=neural:threshold=0.5": Record(VITALS, "vitals", "classifier"),
    "--detector=neural:threshold=0.5,classes=0": Record(VITALS, "vitals", "classifier"),
    f"--detector=neural {SET}SuspicionThreshold=0.5": Record(VITALS, "vitals", "classifier"),
    f"--detector=neural:threshold=0 {SET}SuspicionThreshold=0.5": by_forecast(VITALS, "vitals"),

    "--detector=neural --model=copy.ncm": by_forecast("copy.ncm", "witness"),
    "--detector=neural --model=copy.ncm --profile=vitals": by_forecast("copy.ncm", "vitals"),
    f"--detector=neural:model={CORE} --model=copy.ncm": by_forecast(CORE, "core"),
    f"--detector=neural,neural:model={CORE}": by_forecast(CORE, "vitals"),
    f"--detector=neural:model={LSTM}": by_forecast(LSTM, "core"),
    "--detector=neural:model=own.ncm": by_forecast("own.ncm", "core", "own"),
    "--detector=neural:model=version-5.ncm": by_forecast("version-5.ncm", "core", "own"),
    "--detector=neural:model=version-6.ncm": by_forecast("version-6.ncm", "core", "own"),
    "--detector=neural:model=no-forecast.ncm": Record("no-forecast.ncm", "core", "classifier"),
    "--detector=neural:model=no-forecast.ncm,mistakes=3":
        by_forecast("no-forecast.ncm", "core", "shipped", CORE),
    "--detector=neural:model=mine.py,false-positives=3": by_forecast("mine.py", "core", "shipped", CORE),
    f"--detector=neural:model=mine.py {SET}Mistakes=3": by_forecast("mine.py", "core", "shipped", CORE),
    f"--detector=neural:threshold=0.5,false-positives=0 {SET}Mistakes=3":
        Record(VITALS, "vitals", "classifier"),
    "--detector=neural:model=mine.py": Record("mine.py", "core", "classifier"),
    "--detector=neural:model=mine.pt": Record("mine.pt", "core", "classifier"),

    "--detector=neural:forecast=own.ncm": by_forecast(VITALS, "vitals", "own", "own.ncm"),
    "--detector=neural:forecast=forecast.pt": by_forecast(VITALS, "vitals", "own", "forecast.pt"),
    "--detector=neural:forecast=histogram": by_forecast(VITALS, "vitals", "control", "histogram"),
    f"--detector=neural:model=mine.py,forecast={CORE}": by_forecast("mine.py", "core", "shipped", CORE),
    f"--detector=neural {SET}Forecast=own.ncm": by_forecast(VITALS, "vitals", "own", "own.ncm"),
    f"--detector=neural:threshold=0.5 {SET}Forecast=own.ncm": Record(VITALS, "vitals", "classifier"),

    "--detector=lstm": by_forecast(LSTM_VITALS, "vitals"),
    "--detector=lstm:mistakes=30 --model=copy.ncm": by_forecast(LSTM_VITALS, "vitals"),
    "--detector=lstm:forecast=own.ncm": by_forecast(LSTM_VITALS, "vitals", "own", "own.ncm"),
    "--detector=lstm --profile=witness": Record(LSTM, "witness", "classifier"),
    "--detector=lstm:threshold=0.5": Record(LSTM, "core", "classifier"),
    "--detector=lstm:threshold=0": Record(LSTM, "core", "classifier"),
    f"--detector=lstm {SET}SuspicionThreshold=0.5": Record(LSTM, "core", "classifier"),
    f"--detector=lstm:model={LSTM}": Record(LSTM, "core", "classifier"),
    f"--detector=lstm:model={LSTM} {SET}Forecast=own.ncm": Record(LSTM, "core", "classifier"),
    f"--detector=lstm:model={LSTM} {SET}Forecast=own.ncm {SET}Mistakes=3":
        by_forecast(LSTM, "core", "own", "own.ncm"),
    "--detector=lstm:mistakes=3 --profile=core": by_forecast(LSTM, "core"),
    f"--detector=lstm:model={LSTM_VITALS},threshold=0.5": Record(LSTM_VITALS, "vitals", "classifier"),

    "--detector=neural:suspect-by=classifier": Record(VITALS, "vitals", "classifier"),
    f"--detector=neural:suspect-by=forecast {SET}SuspicionThreshold=0.5": by_forecast(VITALS, "vitals"),
    "--detector=neural:suspect-by=forecast,model=own.ncm": by_forecast("own.ncm", "core", "own"),
    "--detector=neural:suspect-by=forecast,model=mine.py": by_forecast("mine.py", "core", "shipped", CORE),
    "--detector=lstm:suspect-by=classifier": Record(LSTM_VITALS, "vitals", "classifier"),
    "--detector=lstm:suspect-by=classifier,threshold=0.7": Record(LSTM_VITALS, "vitals", "classifier"),
    f"--detector=lstm:suspect-by=forecast {SET}SuspicionThreshold=0.5": by_forecast(LSTM_VITALS, "vitals"),
    f"--detector=lstm:model={LSTM},suspect-by=forecast": by_forecast(LSTM, "core"),
    f"--detector=lstm:model={LSTM},suspect-by=forecast,mistakes=30": by_forecast(LSTM, "core"),
    f"--detector=neural:model={LSTM},suspect-by=classifier": Record(LSTM, "core", "classifier"),
    "--act-on=lstm:suspect-by=forecast --profile=core": by_forecast(LSTM, "core"),

    "--detector=alert-rules": Record(None, "vitals", "timeout"),
    f"--detector=alert-rules {SET}Forecast=own.ncm {SET}Mistakes=3": Record(None, "vitals", "timeout"),

    "--act-on=neural --model=copy.ncm": by_forecast("copy.ncm", "witness"),
    "--act-on=neural --detector=neural:threshold=0.5": Record(VITALS, "vitals", "classifier"),
    "--act-on=lstm --profile=core": Record(LSTM, "core", "classifier"),
}
BOTH = "its classifier: expected only one of them"
REFUSALS = {
    "--detector=neural:threshold=0.5,false-positives=3": BOTH,
    f"--detector=neural:threshold=0.5 {SET}Mistakes=3": BOTH,
    f"--detector=neural:suspect-by=classifier {SET}Mistakes=3": BOTH,
    f"--detector=lstm:mistakes=3 {SET}SuspicionThreshold=0.5": BOTH,
    "--act-on=neural:threshold=0.5,mistakes=3": BOTH,
    "--config=target.ini --detector=neural:threshold=0.5": BOTH,
    "--detector=neural:model=": "has an empty model",
    "--detector=neural:model=nowhere.ncm": "cannot read model file nowhere.ncm",
    "--detector=neural --model=lstm": "the detector lstm in its place",
    "--detector=neural --model=copy.ncm --profile=core": "the model sees the profile witness",
    "--detector=neural:forecast=no-forecast.ncm": "has no forecast",
    "--detector=neural:forecast=own.ncm,threshold=0.5": BOTH,
    "--detector=lstm:model=copy.ncm": "expected the type lstm-autoencoder",
    "--detector=lstm:model=mine.py": "expected the type lstm-autoencoder",
    "--detector=lstm:forecast=own.ncm,threshold=0.5": BOTH,
    "--detector=lstm:suspect-by=timeout": "is not suspect-by=forecast or suspect-by=classifier",
    "--detector=neural:suspect-by=forecast,threshold=0.5": BOTH,
    "--detector=neural:suspect-by=classifier,mistakes=3": BOTH,
    "--detector=alert-rules --profile=core": "expected --profile=vitals",
}


def sentence_of(record):
    kind = {"mine.py": "Python", "mine.pt": "TorchScript", LSTM: "lstm-autoencoder",
            LSTM_VITALS: "lstm-autoencoder"}.get(record.model, "streaming")
    return {"shipped": "the pretrained forecast",
            "own": f"the forecast of {record.forecast}",
            "control": f"a {record.forecast} in place of the forecast",
            "classifier": f"the classifier of {record.model} ({kind})",
            "timeout": "a timeout alone"}[record.forecast_origin or record.decider]


class ResolvedDetectors(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.place = Path(folder.name)
        for name, original in COPIES.items():
            shutil.copy(ROOT / original, cls.place / name)
        run("train-forecast", "--zero", f"--model={CORE}", f"--out={cls.place}/own.ncm").check_returncode()
        (cls.place / "mine.py").write_text(IN_PYTHON)
        (cls.place / "target.ini").write_text(f"{SET}Mistakes = 3\n")
        if HAS_TORCHSCRIPT:
            (cls.place / "script.py").write_text(IN_TORCHSCRIPT)
            subprocess.run([sys.executable, "script.py"], cwd=cls.place, check=True)

    @classmethod
    @functools.cache
    def simulate(cls, options, folder="."):
        """The summary, or the message of a refusal."""
        done = subprocess.run([PROGRAMS / "consensus-scenario", "--quiet", "--nodes=3", "--duration=1s",
                               "--allow-unused", "--out=run", *options.split()],
                              cwd=cls.place / folder, capture_output=True, text=True)
        if done.returncode != 0:
            return done.stderr
        return json.loads((cls.place / folder / "run/summary.json").read_text())

    def detector_of(self, options, *folder):
        if ("lstm" in options and not HAS_LIBTORCH) or (".pt" in options and not HAS_TORCHSCRIPT):
            self.skipTest("needs LibTorch or PyTorch")
        summary = self.simulate(options, *folder)
        self.assertIsInstance(summary, dict)
        return list(summary["detectors"].values())[-1]

    def test_each_combination_has_its_model_and_its_decider(self):
        for options, record in RECORDS.items():
            with self.subTest(options):
                detector = self.detector_of(options)
                self.assertEqual(detector["decided_by"], sentence_of(record))
                self.assertEqual(any(detector["deadlines_by"].values()), record.decider == "forecast")
                self.assertIn(record.model, self.simulate(options)["models"] or [None])

    def test_contradictions_are_refused(self):
        for options, cause in REFUSALS.items():
            with self.subTest(options):
                self.assertIn(cause, self.simulate(options))

    def test_a_stored_contradiction_runs_with_the_forecast_and_says_so(self):
        for lines in ("detector = neural:threshold=0.5,mistakes=3",
                      "act-on = neural:threshold=0.5,mistakes=3",
                      f"detector = neural:suspect-by=classifier\n{SET}Mistakes = 3"):
            (self.place / "stored.ini").write_text(lines)
            for stored, typed in (("stored.ini", "bertier"), ("stored/summary.json", "cassandra")):
                done = run("consensus-scenario", "--quiet", "--duration=1s", f"--detector={typed}",
                           f"--config={self.place / stored}", f"--out={self.place}/next")
                self.assertEqual(done.returncode, 0, done.stderr)
                self.assertIn("this stored run gets the forecast", done.stderr)
                shutil.rmtree(self.place / "stored", ignore_errors=True)
                (self.place / "next").rename(self.place / "stored")
                summary = json.loads((self.place / "stored/summary.json").read_text())
                self.assertEqual(summary["detectors"]["neural"]["decider"], "forecast")

    def test_the_default_detector_is_evaluated_on_its_own_run(self):
        run("consensus-scenario", "--quiet", "--duration=20s", "--detector=neural", "--observations",
            "--fault=host-crash@10s:node=2", f"--out={self.place}/own-run").check_returncode()
        done = run("evaluate-detector", "--model=neural", "--replicates=0", f"--data={self.place}/own-run",
                   f"--out={self.place}/evaluated")
        self.assertEqual(done.returncode, 0, done.stderr)
        with open(self.place / "own-run/observations.csv") as rows:
            self.assertEqual(len(next(rows).split(",")), 3 + 140)

    def test_adapt_detector_and_evaluate_detector_take_the_names_of_the_pretrained_models(self):
        data = self.place / "named-run"
        run("consensus-scenario", "--quiet", "--duration=6s", "--nodes=3", "--profile=vitals",
            "--observations", "--fault=host-crash@3s:node=2", f"--out={data}").check_returncode()

        def results_of(model):
            run("adapt-detector", f"--model={model}", "--hold=2s", f"--out={data}.ncm").check_returncode()
            run("evaluate-detector", f"--model={model}", "--replicates=0", f"--data={data}",
                f"--out={data}-scores").check_returncode()
            return Path(f"{data}.ncm").read_bytes(), Path(f"{data}-scores/metrics.csv").read_text()

        for name, file in {"neural": VITALS, "lstm": LSTM_VITALS}.items():
            with self.subTest(name):
                if name == "lstm" and not HAS_LIBTORCH:
                    self.skipTest("needs LibTorch")
                self.assertEqual(results_of(name), results_of(ROOT / file))

    def test_a_users_file_with_a_shipped_name_is_not_the_shipped_forecast(self):
        (self.place / "user/models").mkdir(parents=True)
        shutil.copy(self.place / "own.ncm", self.place / "user" / CORE)
        for options, sentence in {"--detector=neural": "the pretrained forecast",
                                  f"--detector=neural:model={CORE}": f"the forecast of {CORE}"}.items():
            self.assertEqual(self.detector_of(options, "user")["decided_by"], sentence)

    def test_the_summary_has_the_record(self):
        for options, record in RECORDS.items():
            with self.subTest(options):
                detector = self.detector_of(options)
                self.assertEqual(Record(*(detector[field] for field in Record._fields)), record)

    def test_the_table_of_the_manual_is_true(self):
        page = (ROOT / "doc/design/models.md").read_text()
        section = page.split("# Which network decides")[1].split("\n#")[0]
        rows = re.findall(r"^\| `(--.*)` \| `(\w+)` \|$", section, re.MULTILINE)
        self.assertEqual(len({decider for _, decider in rows}), 2)
        for options, decider in rows:
            self.assertEqual(decider, RECORDS[options].decider, options)

    def test_adapt_leaves_a_model_without_a_forecast_whatever_its_name(self):
        summaries = [self.simulate(f"--detector=neural:model={name}.ncm") for name in ("no-forecast", "own")]
        self.assertIn("classifier decides", obstacle_in(summaries[:1], "neural"))
        self.assertEqual(obstacle_in(summaries[1:], "neural"), "")


if __name__ == "__main__":
    unittest.main()
