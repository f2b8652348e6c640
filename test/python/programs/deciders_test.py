# SPDX-License-Identifier: MIT
"""A result belongs to the network that decides, and says which one that is."""

import os
import tempfile
import unittest
from pathlib import Path

from replaying import PROGRAMS, ROOT, run

from workflow.shared import deciders
from workflow.shared.keys import Refusal

PROMISE = {"key": "mistakes", "values": [3]}
THRESHOLD = {"key": "threshold", "values": [0.5]}


class Deciders(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        os.chdir(ROOT)
        deciders.PROGRAMS = str(PROGRAMS)
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.place = Path(folder.name)
        cls.lstm, cls.forecast = cls.place / "lstm.ncm", cls.place / "forecast.ncm"
        for seed in (1, 2):
            run("consensus-scenario", "--duration=10s", "--observations", "--heartbeat-trace",
                "--fault=host-crash@6s", f"--RngRun={seed}", f"--out={cls.place}/runs/{seed}")
        cls.trained = run("train-detector", f"--data={cls.place}/runs", "--epochs=1", "--hidden=4",
                          f"--out={cls.lstm}")
        run("train-forecast", "--zero", "--model=models/core.ncm", f"--out={cls.forecast}")

    def test_each_detector_says_what_decides(self):
        for keys, decider in {
            "mistakes=3": "the pretrained forecast",
            "threshold=0.5": "the classifier of models/vitals.ncm (streaming)",
            f"model={self.lstm}": "the pretrained forecast",
            f"model={self.lstm},threshold=0.5": f"the classifier of {self.lstm} (lstm-autoencoder)",
            f"model={self.forecast}": f"the forecast of {self.forecast}",
            f"model={self.lstm},forecast={self.forecast}": f"the forecast of {self.forecast}",
            "model=models/witness.ncm": "the pretrained forecast",
        }.items():
            self.assertEqual(deciders.decider_of(f"neural:{keys}"), decider)

    def test_the_manuals_names_of_two_keys_are_those_of_the_files(self):
        def files_with(keys):
            run("consensus-scenario", "--topology=internet", "--duration=20s", "--fault=slow-cpu@8s:node=1",
                f"--detector=neural:{keys}", f"--out={self.place}/keys")
            return [(self.place / "keys" / name).read_text() for name in ("suspicions.csv", "verdicts.csv")]

        by_older_names = files_with("mistakes=3000,false-alarms=1000")
        self.assertEqual(files_with("false-positives=3000,wrong-reports=1000"), by_older_names)
        self.assertNotEqual(files_with("false-positives=3,wrong-reports=1000"), by_older_names)

    def test_the_programs_say_it_too(self):
        self.assertIn(f"--detector=lstm:model={self.lstm}", self.trained.stdout)
        simulated = run("consensus-scenario", "--duration=1s", "--detector=neural", f"--model={self.lstm}")
        self.assertIn("% by the pretrained forecast", simulated.stdout)
        replayed = run("replay-detectors", "--quiet", f"--recording={self.place}/runs/1/heartbeats.csv",
                       f"--detector=neural:model={self.lstm},mistakes=3/30,neural")
        self.assertEqual((replayed.returncode, replayed.stderr.count("which is a pretrained one")), (0, 1))

    def test_a_model_that_no_detector_uses_is_refused(self):
        for options, refusals in {"--detector=phi-gaussian": 1, "--detector=neural:model=models/core.ncm": 1,
                                  "--detector=neural": 0, "--act-on=neural": 0}.items():
            done = run("consensus-scenario", "--quiet", "--duration=1s", f"--model={self.lstm}", options)
            self.assertEqual(done.returncode, 2 * refusals)
            self.assertEqual(done.stderr.count("no detector uses it"), refusals)

    def test_a_study_judges_a_model_by_its_own_decisions_unless_asked_otherwise(self):
        asked = PROMISE | {"decides": "forecast"}
        for model, given, judged in (
            ("models/core.ncm", PROMISE, PROMISE),
            (self.lstm, PROMISE, THRESHOLD),
            (self.lstm, asked, asked),
            (self.forecast, PROMISE, PROMISE),
        ):
            self.assertEqual(deciders.by_own_decisions(given, f"model={model}"), judged, model)
        with self.assertRaisesRegex(Refusal, "nowhere.ncm"):
            deciders.by_own_decisions(PROMISE, "model=nowhere.ncm")

    def test_a_model_never_gets_the_name_of_a_shipped_one(self):
        models = {"core": self.lstm, "witness": "models/witness.ncm", "mine": self.forecast}
        found = deciders.neural_detectors({name: PROMISE | {"model": file} for name, file in models.items()})
        self.assertEqual(list(found), [f"neural {self.lstm}", "neural witness", "neural mine"])

    def test_one_sentence_names_all(self):
        note = deciders.note_of({"a": "neural", "b": "neural:model=models/witness.ncm", "c": "fixed-timeout",
                                 "d": f"neural:model={self.forecast}"})
        self.assertEqual(note, "The suspicions of a and b are decided by the pretrained forecast, and those "
                               f"of d by the forecast of {self.forecast}.")


if __name__ == "__main__":
    unittest.main()
