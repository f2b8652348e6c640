# SPDX-License-Identifier: MIT
"""adapt trains, chooses and tests on different data, and its model has the parts that it has chosen."""

import os
import subprocess
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import pandas as pd

from neural_consensus.adapt import options, recorded
from neural_consensus.adapt.adaptation import adapt
from neural_consensus.adapt.changes import AFTER
from neural_consensus.adapt.decisions import Decision
from neural_consensus.adapt.parts import CLASSIFIER, FORECAST, Classifier, Part
from neural_consensus.adapt.recipes import ADAPTED
from neural_consensus.adapt.workshop import CHOICE, TEST, TRAINING, Workshop, adapt_detector

MODELS = Path(__file__).resolve().parents[2] / "models"
QUICK = ("--from-scratch", "--epochs=1")  # a training of the forecast


class Scripted(Part):
    """A part whose attempt and decision are given."""

    def __init__(self, workshop, name, attempt, gains):
        super().__init__(workshop)
        self.name, self.attempt, self.gains = name, attempt, gains

    def train(self, *ways):
        return [self.attempt]

    def scores(self, stage, models):
        return stage.name, models[AFTER]

    def decide(self, scores):
        return Decision(self.gains, "")


class Stages(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.addCleanup(os.chdir, os.getcwd())
        os.chdir(folder.name)
        rows = [f"{seq},{20 * seq},{20 * seq}.02" for seq in range(2400)]
        Path("beats.csv").write_text("\n".join(["seq,sent_s,arrived_s", *rows, ""]))

    def plan(self, *words):
        workshop, (forecast, _) = options.plan_of(options.parse(["--out=mine.ncm", "--nodes=3", *words]))
        self.addCleanup(workshop.runner.lock.close)
        return workshop, forecast

    def test_runs_share_no_seed_and_no_stretch_between_stages(self):
        workshop, forecast = self.plan()

        def asked_for(step, *arguments):
            """The seeds and the stretches of the runs, which all fail at once."""
            with mock.patch.object(workshop.runner, "complete") as complete, self.assertRaises(SystemExit):
                step(*arguments)
            words = {option for job in complete.call_args.args[1] for option in job.options}
            return [{word for word in words if word.startswith(name)} for name in ("--RngRun", "--stretch")]

        for part in (forecast, Classifier(workshop)):
            held_out = [asked_for(part.scores, stage, {AFTER: workshop.original}) for stage in (CHOICE, TEST)]
            seeds, stretches = zip(asked_for(part.train, ADAPTED), *held_out)
            self.assertEqual(len(set.union(*seeds)), sum(map(len, seeds)))
            self.assertEqual(stretches, ({"--stretch=0:0.5"}, {"--stretch=0.5:0.75"}, {"--stretch=0.75:1"}))

    def test_each_recorded_pause_serves_one_stage(self):
        # A pause of n ms begins in second n, and follows a reading of n % of the heap.
        rows = [f"{n - 1},0,{n}%\n{n - 0.5},{n}ms," for n in range(1, 9)]
        Path("pauses.csv").write_text("\n".join(["start_s,pause_s,young_before", *rows, ""]))
        Path("hosts.ini").write_text("host-stalls = 2=pauses.csv\n")
        workshop, _ = self.plan("--host-stalls=pauses.csv", "--config=hosts.ini")

        def pauses_with(*options):
            subprocess.run([workshop.runner.given.simulator, *options, "--duration=9s", "--detector=neural",
                            "--heartbeat-trace", "--quiet", "--out=run"], check=True)
            pauses = pd.read_csv("run/pauses.csv")
            return pauses.assign(ms=(1000 * pauses.pause_s).round()).groupby("server")

        for stage, expected in [(TRAINING, {1, 2, 3, 4}), (CHOICE, {5, 6}), (TEST, {7, 8})]:
            options = workshop.at(stage, 1).cases[0].options
            self.assertEqual(list(pauses_with(*options).ms.agg(set)), [expected] * 3)
            self.assertEqual(set((100 * pd.read_csv("run/heartbeats.csv").young.dropna()).round()), expected)
        starts = [pauses_with(*options, f"--RngRun={seed}").start_s.first()[2] for seed in (1, 2)]
        self.assertNotEqual(*starts, "runs would see only the beginning of a server's own file")
        uncut = pauses_with("--nodes=3", "--config=hosts.ini", "--stretch=0.5:1").get_group(2)
        self.assertEqual(list(uncut.ms), [*range(1, 9), 1])

    def test_only_a_long_file_of_pauses_adapts_the_forecast(self):
        forecasts = {}
        for hours in (6, 7):
            Path("pauses.csv").write_text(f"start_s,pause_s\n0,0.3\n{1800 * hours},0.3\n")
            _, forecasts[hours] = self.plan("--host-stalls=pauses.csv", f"--work={hours}")
        self.assertRegex(forecasts[6].reason, "360 minutes .* 7 hours")
        self.assertIsInstance(forecasts[7], Part)

    def test_each_heartbeat_of_a_recording_serves_one_stage(self):
        _, forecast = self.plan("--recording=beats.csv", "--jobs=1")

        def trained(_, part, recipes):
            return list(pd.read_csv(recipes[0][-1].removeprefix("--recording=")).seq)

        with mock.patch.object(Workshop, "trained", trained):
            self.assertEqual(forecast.train(ADAPTED), list(range(1200)))
        for stage, expected in [(CHOICE, range(1200, 1800)), (TEST, range(1800, 2400))]:
            with mock.patch.object(recorded, "replayed", return_value=[]) as replayed:
                forecast.scores(stage, {})
            calls = [call.args for call in replayed.call_args_list]
            scored = [seq for beats, warm_up, *_ in calls for seq in beats.seq.iloc[warm_up:]]
            self.assertEqual(scored, list(expected))

    def test_the_model_has_the_parts_that_gain_and_is_the_one_that_is_tested(self):
        workshop, _ = self.plan()
        forecast, classifier, both = Path("forecast.ncm"), MODELS / "core.ncm", Path("both.ncm")
        adapt_detector("--model=neural", "--recording=beats.csv", *QUICK, f"--out={forecast}")
        adapt_detector(f"--model={classifier}", f"--forecast={forecast}", f"--out={both}")
        self.assertNotIn(both.read_bytes(), (forecast.read_bytes(), classifier.read_bytes()))
        for gaining, expected in [([], workshop.original), ([FORECAST], forecast), ([CLASSIFIER], classifier),
                                  ([FORECAST, CLASSIFIER], both)]:
            with self.subTest(gaining):
                parts = [Scripted(workshop, name, attempt, name in gaining)
                         for name, attempt in ((FORECAST, forecast), (CLASSIFIER, classifier))]
                model, outcomes = adapt(workshop, parts)
                self.assertTrue(model.read_bytes() == expected.read_bytes())
                self.assertEqual([outcome.scores for outcome in outcomes],
                                 [("test", model) if part.gains else ("choice", part.attempt)
                                  for part in parts])

    def test_a_part_is_trained_again_after_a_change_to_what_its_runs_have_read(self):
        Path("pauses.csv").write_text("start_s,pause_s\n1,0.3\n5,0.3\n")
        workshop, _ = self.plan("--minutes=1", "--host-stalls=2=pauses.csv")
        (job,) = [workshop.job_of(sample.healthy()) for sample in workshop.training_samples(60, 0)]
        recipe = [*QUICK, f"--recording={job.place}/heartbeats.csv"]
        for pause_s, is_trained in [(0.3, True), (0.3, False), (0.9, True)]:
            Path("pauses.csv").write_text(f"start_s,pause_s\n1,{pause_s}\n5,0.3\n")
            (model,) = workshop.trained(FORECAST, [recipe], [job])
            self.assertEqual(model.read_bytes() != b"seen", is_trained)
            model.write_bytes(b"seen")


if __name__ == "__main__":
    unittest.main()
