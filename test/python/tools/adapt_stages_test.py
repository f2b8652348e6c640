# SPDX-License-Identifier: MIT
"""adapt trains, chooses and tests on different data, and its model has the parts that it has chosen."""

import os
import subprocess
import tempfile
import unittest
from dataclasses import dataclass
from pathlib import Path
from unittest import mock

import pandas as pd

from neural_consensus.adapt import decisions, options, probe, recorded, runs
from neural_consensus.adapt.adaptation import adapt
from neural_consensus.adapt.changes import AFTER
from neural_consensus.adapt.decisions import Decision
from neural_consensus.adapt.parts import FORECAST, Classifier, Part
from neural_consensus.adapt.recipes import Recipe
from neural_consensus.adapt.workshop import CHOICE, TEST, TRAINING, Training, Workshop
from neural_consensus.compare.comparison import Case
from neural_consensus.training_faults import dense_faults

MODELS = Path(__file__).resolve().parents[3] / "models"
QUICK = ("--from-scratch", "--epochs=1")  # a training of the forecast
GAIN, NO_GAIN = Decision("gain", gains=frozenset(["speed"])), Decision("no gain")
HARM, LOSS = Decision("harm", is_harmful=True), Decision("no gain", setbacks=frozenset(["speed"]))


@dataclass(frozen=True)
class Scripted(Part):
    """A part whose decisions are given. Its training adds a letter to the name of the model."""

    name = "scripted"
    letter: str
    decisions: list  # of the choice and of any test

    def train(self, *starts):
        return [Path(f"{start.stem}+{self.letter}") for start in starts]

    def scores(self, stage, models):
        return pd.DataFrame({"detector": list(models), "model": [file.stem for file in models.values()],
                             "is_test": int(stage is TEST)})

    def decide(self, scores):
        return self.decisions[scores.is_test[1]]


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

    def test_stages_share_no_seed_and_the_test_has_a_stretch_of_its_own(self):
        workshop, forecast = self.plan()

        def asked_for(step, *arguments):
            """The seeds and the stretches of the runs, which all fail at once."""
            with mock.patch.object(workshop.runner, "complete") as complete, self.assertRaises(SystemExit):
                step(*arguments)
            words = {option for job in complete.call_args.args[1] for option in job.options}
            return [{word for word in words if word.startswith(name)} for name in ("--RngRun", "--stretch")]

        for part in (forecast, Classifier(workshop, {"lan": probe.FAULTS})):
            held_out = [asked_for(part.scores, stage, {AFTER: workshop.original})
                        for stage in (CHOICE, TEST)]
            seeds, stretches = zip(asked_for(part.train, workshop.original), *held_out)
            self.assertEqual(len(set.union(*seeds)), sum(map(len, seeds)))
            self.assertEqual(stretches, tuple({f"--stretch={each}"}
                                              for each in ("0:0.5", "0.5:0.75", "0.75:1")))

    def test_each_recorded_pause_serves_one_stage(self):
        # A pause of n ms begins in second n, and follows a reading of n % of the heap.
        rows = [f"{n - 1},0,{n}%\n{n - 0.5},{n}ms," for n in range(1, 9)]
        Path("pauses.csv").write_text("\n".join(["start_s,pause_s,young_before", *rows, ""]))
        Path("hosts.ini").write_text("host-stalls = 2=pauses.csv\n")
        workshop, _ = self.plan("--host-stalls=pauses.csv", "--config=hosts.ini")

        def pauses_with(*options):
            subprocess.run([workshop.runner.given.simulator, *options, "--duration=9s", "--detector=neural",
                            "--heartbeat-trace", "--quiet", "--allow-unused", "--out=run"], check=True)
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

        def trained(_, part, trainings):
            return list(pd.read_csv(trainings[0].data[0].removeprefix("--recording=")).seq)

        with mock.patch.object(Workshop, "trained", trained):
            self.assertEqual(forecast.train(None), list(range(1200)))
        for stage, expected in [(CHOICE, range(1200, 1800)), (TEST, range(1800, 2400))]:
            with mock.patch.object(recorded, "replayed", return_value=[]) as replayed:
                forecast.scores(stage, {})
            calls = [call.args for call in replayed.call_args_list]
            scored = [seq for beats, warm_up, *_ in calls for seq in beats.seq.iloc[warm_up:]]
            self.assertEqual(scored, list(expected))

    def test_the_model_has_the_parts_that_gain_unless_the_test_contradicts(self):
        workshop, _ = self.plan()
        for forecast, classifier, expected in [
                ([NO_GAIN], [HARM], "vitals"),
                ([GAIN, GAIN], [NO_GAIN], "vitals+f"),
                ([GAIN, NO_GAIN], [GAIN, GAIN], "vitals+f+c"),
                ([GAIN, LOSS], [GAIN, GAIN], "vitals+c"),
                ([GAIN, HARM], [GAIN, HARM], "vitals")]:
            with self.subTest(expected):
                parts = [Scripted(workshop, "f", forecast), Scripted(workshop, "c", classifier)]
                model, outcomes = adapt(workshop, parts)
                self.assertEqual(model.stem, expected)
                self.assertEqual(sum(outcome.is_adapted for outcome in outcomes), expected.count("+"))
                self.assertEqual(list(outcomes[-1].scores.model), ["vitals", expected], "what is printed")
                for outcome in outcomes:
                    is_contradicted = outcome.reason.startswith("in the final test")
                    self.assertIs(outcome.deciding.stage, TEST if is_contradicted else CHOICE)

    def test_the_classifier_learns_from_the_faults_of_the_pretraining_and_from_healthy_runs(self):
        workshop, _ = self.plan("--quick", "--fault=pause@9s+2s", "--seed=2")
        with mock.patch.object(Workshop, "trained") as trained:
            Classifier(workshop).train(workshop.original)
        (training,) = trained.call_args.args[1]
        faults = [[each for each in job.options if "fault" in each] for job in training.jobs]
        with_faults = ["--fault=pause@9s+2s", *dense_faults()]
        self.assertEqual(faults, [with_faults, with_faults, []] * 2)

    def test_many_minutes_keep_fewer_observers_of_each_server(self):
        workshop, _ = self.plan("--minutes=400")
        job = workshop.job_of(workshop.training_samples(3, 0)[0], "--oracle", "--observations")
        self.assertFalse(workshop.runner.complete("data", [job]))
        for name in ("observations.csv", "labels.csv", "oracle.csv"):
            pairs = pd.read_csv(job.place / name)[["observer", "target"]].drop_duplicates()
            self.assertEqual(sorted(pairs.values.tolist()), [[1, 3], [2, 1], [3, 2]])

    def test_the_probe_finds_what_a_model_cannot_see(self):
        workshop, _ = self.plan("--runs=3", "--warm-up=20s", "--duration=2s")
        part = Classifier(workshop, {"lan": ["slow-disk:node={server}", "host-crash:node={server}"]})
        trial = part.judge(TEST, MODELS / "core.ncm")
        self.assertEqual(list(decisions.lost_kinds(trial.scores)),
                         ["the candidate diagnoses 0 of 3 slow-disk faults of the probe instead of 3"])

    def test_the_probe_leaves_out_lies_that_the_protocol_cannot_tell(self):
        given = options.parse(["--out=mine.ncm"])
        faults = options.probe_faults(Case("chain", ("--servers=tendermint",)), given, 5)
        self.assertEqual({fault.partition(":")[0] for fault in set(probe.FAULTS) - set(faults)},
                         {"byzantine-stale-replay", "byzantine-term-inflation"})

    def test_minutes_add_up_to_the_figures_of_compare(self):
        workshop, _ = self.plan("--host-stalls=random", "--loss=0.06", "--runs=1", "--warm-up=1s",
                                "--duration=130s", "--ns3::NeuralFailureDetector::Mistakes=300")

        def sums_of(runs_of):
            scores = workshop.scores("sums", TEST, {AFTER: MODELS / "core.ncm"}, runs_of)
            sums = scores.groupby("figure")[["part", "whole"]].sum().astype(float)
            return sums.loc[["faults_named", "healthy_baseless", "healthy_baseless_s", "false_positives"]]

        whole = sums_of(lambda sample: sample.healthy(tunes=False) + sample.faults_of(sample.detectors))
        by_minute = sums_of(lambda sample: runs.of_forecasts(sample, 3)
                            + runs.diagnosed(sample, "healthy", (), 130)
                            + runs.diagnosed(sample, "faults", sample.comparison.faults, 130))
        self.assertGreater(whole.part.min(), 0, whole)
        pd.testing.assert_frame_equal(by_minute, whole, rtol=0.002)

    def test_a_part_is_trained_again_after_a_change_to_what_its_runs_have_read(self):
        Path("pauses.csv").write_text("start_s,pause_s\n1,0.3\n5,0.3\n")
        workshop, _ = self.plan("--minutes=1", "--host-stalls=2=pauses.csv")
        (job,) = [workshop.job_of(sample, "--heartbeat-trace") for sample in workshop.training_samples(60, 0)]
        recipe, data = Recipe(workshop.original, QUICK), [f"--recording={job.place}/heartbeats.csv"]
        for pause_s, is_trained in [(0.3, True), (0.3, False), (0.9, True)]:
            Path("pauses.csv").write_text(f"start_s,pause_s\n1,{pause_s}\n5,0.3\n")
            (model,) = workshop.trained(FORECAST, [Training(recipe, data, [job])])
            self.assertEqual(model.read_bytes() != b"seen", is_trained)
            model.write_bytes(b"seen")


if __name__ == "__main__":
    unittest.main()
