# SPDX-License-Identifier: MIT
"""What transfer plans, and what it says of made-up scores."""

import contextlib
import io
import unittest
from pathlib import Path
from unittest import mock

import pandas as pd
from sweeping import InFolder

from neural_consensus.adapt.parts import Classifier
from neural_consensus.adapt.workshop import Workshop
from neural_consensus.compare.scoring.diagnoses import DIAGNOSED, FALSE_AMONG_FAULTS, NOISE
from neural_consensus.transfer import answer, options, pictures, pretraining
from neural_consensus.transfer.experiment import Experiment, label_of
from neural_consensus.transfer.figures import OF_CLASSIFIERS, Result

MINUTES = (5, 15, 60)


def result_of(scratch, incidents=(0, 0, 0), spread=0):
    """Of 100 faults in each of three seeds, pretrained diagnoses 70 and mine.py 50, whatever their minutes.
    The alert rules diagnose 45. The model from scratch has its counts by minutes, from which its seeds differ
    by the `spread`."""
    sources = {"pretrained": Path(), "mine.py": Path()}
    experiment = Experiment("classifier", sources, {"lte": None}, MINUTES, seed=1, runs=3)
    rows = []
    for source, minutes in [*experiment.models, ("alert-rules", None)]:
        label = source if minutes is None else label_of(source, minutes)
        for seed in range(3):
            right, each_minute = {"pretrained": 70, "mine.py": 50, "alert-rules": 45}.get(source), 0
            if source == "scratch":
                size = MINUTES.index(minutes)
                right, each_minute = scratch[size] + spread * (seed - 1), incidents[size]
            scores = [(DIAGNOSED, int(fault < right), 1) for fault in range(100)]
            scores += [(figure, each_minute, 1 / 60)
                       for figure in (*OF_CLASSIFIERS[1:-1], NOISE, FALSE_AMONG_FAULTS)] * 10
            scores.append((OF_CLASSIFIERS[-1], 40, 50))
            rows += [("lte", seed, label, *score, 0, False) for score in scores]
    columns = "network seed detector figure part whole squares is_capped".split()
    return Result(experiment, pd.DataFrame(rows, columns=columns))


class Answer(unittest.TestCase):
    def test_says_what_the_source_achieves_what_tuning_adds_and_what_scratch_needs(self):
        for scratch, incidents, words in [
                ((40, 70, 80), (0, 0, 0),
                 r"needs more than 5 and at most 15 .*: with 15, it differs by 0 points"),
                ((75, 75, 80), (0, 0, 0), r"needs at most 5 minutes .* differs by \+5 points \(\+2 to \+8\)"),
                ((40, 55, 60), (0, 0, 0),
                 r"needs more than 60 minutes .*: with 60, it differs by -10 points"),
                ((40, 75, 80), (0, 2, 0), "needs more than 15 and at most 60 minutes"),
                ((75, 75, 80), (2, 2, 2), "needs more than 60 minutes .* clearly more incidents")]:
            said = " ".join(" ".join(answer.terminal_lines(result_of(scratch, incidents), [])).split())
            with self.subTest(words):
                self.assertRegex(said, r"^On lte: - Unchanged, the pretrained model diagnoses 70 % "
                                       r"\(65 to 75\) of the faults, with 0 false incidents in a healthy "
                                       r"hour. Fine-tuning on 60 labelled minutes adds 0 points "
                                       rf"\(-1 to \+1\), .* scratch {words}.* - Unchanged, mine.py .* - "
                                       r"Alert rules diagnose 45 % \(39 to 51\)")

    def test_minutes_need_a_paired_interval_and_not_only_a_value(self):
        self.assertEqual(result_of((40, 72, 90)).need_of("pretrained", "lte"), (5, 15))
        self.assertEqual(result_of((40, 72, 90), spread=4).need_of("pretrained", "lte"), (5, 60))
        self.assertIn("too small to say",
                      answer.on_scratch(result_of((69, 70, 71), spread=4), "pretrained", "lte"))

    def test_a_gain_has_the_interval_of_the_faults_that_differ_also_with_one_seed(self):
        whole = result_of((70, 70, 70))
        scores = whole.scores[whole.scores.seed == 0].copy()
        swapped = (scores.detector == label_of("scratch", 60)) & (scores.figure == DIAGNOSED)
        scores.loc[swapped, "part"] = scores.part[swapped].to_numpy()[::-1]
        gain = Result(whole.experiment, scores).at("scratch", "lte", 60, "named_minus_pretrained")
        self.assertEqual([round(each, 2) for each in gain], [0, -0.15, 0.15])

    def test_each_source_has_its_own_minutes(self):
        result = result_of((40, 55, 60))
        self.assertEqual([result.need_of(each, "lte") for each in ("pretrained", "mine.py")],
                         [(60, None), (5, 15)])

    def test_the_table_has_one_figure_in_a_cell_and_marks_a_model_that_reports_all_the_time(self):
        heads, *_, noisy, calm, _ = answer.table_of(result_of((40, 55, 69), incidents=(2, 0, 0)), "lte")
        self.assertEqual([heads, noisy, calm],
                         [["model", "minutes", "diagnosed, %", "points added", "false incidents/h",
                           "all incidents/h"],
                          ["from scratch", "5", "40 (35 to 46)*", "", "120", "120"],
                          ["", "15", "55 (49 to 61)", "", "0", "0"]])

    def test_the_axis_of_incidents_has_room_for_all_targets(self):
        _, row = pictures.plt.subplots(1, 2, sharey=True)
        self.addCleanup(pictures.plt.close)
        for axes, incidents in zip(row, (5, 1650)):
            axes.plot([0], [incidents])
        pictures.scale_axes(row, "healthy_incidents")
        self.assertGreater(row[1].get_ylim()[1], 1650)

    def test_intervals_widen_with_the_spread_of_the_seeds_and_stay_shares(self):
        steady, varied = (result_of((40, 60, 85), spread=each).at("scratch", "lte", 60) for each in (0, 10))
        self.assertEqual(steady.value, varied.value)
        self.assertGreater(steady.low, 0.8)
        self.assertLess(varied.low, 0.65)
        self.assertEqual(varied.high, 1)


class Forecasts(unittest.TestCase):
    def result_of(self, scratch):
        """A curve has the seconds by false positives."""
        target = mock.Mock(**{"workshop.target": 3})
        experiment = Experiment("forecast", {"pretrained": Path()}, {"lte": target}, [5], seed=1, runs=1)
        pretrained = {0: 0.5, 3: 0.4, 10: 0.4, 30: 0.4, 900: 0.1}
        curves = {label_of("pretrained", 0): pretrained, label_of("pretrained", 5): pretrained,
                  label_of("scratch", 5): scratch, "best timeout": {0: 0.6, 30: 0.6, 900: 0.05}}
        rows = [("lte", 0, detector, f"{figure}:{rate}", value, 1)
                for detector, curve in curves.items() for rate, seconds in curve.items()
                for figure, value in (("lone_false_positives", rate), ("lone_s", seconds))]
        columns = "network seed detector figure part whole".split()
        return Result(experiment, pd.DataFrame(rows, columns=columns))

    def test_one_that_cannot_be_quiet_is_marked_and_changes_no_other_figure(self):
        quiet, eager = (self.result_of(scratch) for scratch in ({0: 0.3, 900: 0.3}, {900: 0.05}))
        for result in quiet, eager:
            self.assertRegex(" ".join(answer.paragraphs_on(result, "lte")),
                             "after 0.4 s.* timeout takes 0.6 s")
        self.assertEqual([answer.table_of(result, "lte")[-1][2] for result in (quiet, eager)],
                         ["0.3", "0.05*"])
        self.assertAlmostEqual(quiet.at("pretrained", "lte", 5, "gain_from_scratch").value, 0.25)
        self.assertEqual(eager.need_of("pretrained", "lte"), (5, None))
        self.assertAlmostEqual(eager.at("scratch", "lte", 5, "false_positives").value, 900)


class Plan(InFolder):
    def experiment_of(self, line):
        given = options.parse(["--out=out", *line.split()])
        experiment, self.on_pretraining = options.experiment_of(given)
        self.addCleanup(next(iter(experiment.targets.values())).workshop.runner.lock.close)
        return experiment

    def test_no_two_steps_share_a_seed_and_the_test_has_its_own_stretch(self):
        experiment = self.experiment_of("--from=lan --topology=lan --minutes=5 --runs=2")
        steps = []

        def trained(_, part, trainings, spared=()):
            steps.append({option for each in trainings for job in each.jobs for option in job.options})
            return [Path("trained.ncm")] * len(trainings)

        def scores(part, stage, models):
            comparison = part.workshop.at(stage, 1)
            (case,), (seed,) = comparison.cases, comparison.seeds
            steps.append({*case.options, f"--RngRun={case.rng_run(seed)}"})
            return pd.DataFrame({"seed": [seed]})

        with mock.patch.object(Workshop, "trained", trained), mock.patch.object(Classifier, "scores", scores):
            self.assertEqual(list(experiment.scores().seed), [0, 1])
        seeds = [option for step in steps for option in step if option.startswith("--RngRun")]
        self.assertEqual((len(seeds), len(set(seeds))), (14, 14))
        self.assertEqual(["--stretch=0.75:1" in step for step in steps], [False, False, True] * 2)

    def test_sources_are_networks_cases_and_files(self):
        Path("cases.yaml").write_text("lossy: {topology: wan, loss: 0.01}\n")
        Path("more.yaml").write_text("far: {topology: starlink}\n")
        experiment = self.experiment_of("--nodes=3 --cases=cases.yaml "
                                        "--from=lte,lossy,more.yaml,models/core.ncm,lstm,scratch")
        self.assertEqual(list(experiment.sources),
                         ["pretrained", "unlabelled", "lte", "lossy", "far", "core.ncm", "lstm"])
        self.assertIn("--nodes=3", experiment.sources["far"].workshop.comparison.cases[0].options)
        self.assertEqual(experiment.sources["lstm"].name, "lstm-vitals.ncm")

    def test_it_says_what_the_pretrained_model_knows(self):
        self.write("beats.csv", "seq,sent_s,arrived_s\n" + "".join(f"{n},{n},{n}.02\n" for n in range(99)))
        data = {"classifier": pretraining.Data(("wan", "lte-driving"), ("us-drive",))}
        with mock.patch.dict(pretraining.TRAINED_ON, data):
            self.experiment_of("--topology=lan,radios:beats.csv,radios:examples/phone-drives.csv.gz,wan")
        expected = ["not trained on lan, but may know similar",
                    "trained on us-drive, so radios:beats.csv is held out only",
                    "not held out: .* kind lte-driving", "wan is not held out"]
        for said, words in zip(self.on_pretraining, expected, strict=True):
            self.assertRegex(said, words)

    def test_what_is_wrong_gets_one_line_before_any_run(self):
        Path("untrainable.py").write_text("class Mine:\n    features = ['drop_rate']\n\n"
                                          "    def score(self, rows):\n"
                                          "        return [[1, 0, 0, 0, 0, 0]] * len(rows)\n")
        Path("narrow.yaml").write_text("narrow: {profile: witness}\n")
        for line, words in [("--minutes=5,few", "--minutes: expected numbers"),
                            ("--minutes=0", "--minutes: expected numbers"),
                            ("--from=lann", "lann"),
                            ("--from=missing.ncm", "missing.ncm"),
                            ("--from=untrainable.py", "add to the class Mine: fit"),
                            ("--from=untrainable.py --part=forecast", "has no forecast"),
                            ("--nodes=2", "random faults, which lan cannot have"),
                            ("--profile=core", "lan has the profile core: expected vitals"),
                            ("--from=narrow.yaml", "narrow has the profile witness: expected vitals"),
                            ("--recording=beats.csv", "--topology=radios:FILE"),
                            ("--part=forecast --recording=examples/phone-drives.csv.gz",
                             "its first half has 20 minutes, expected 60")]:
            with self.subTest(line), contextlib.redirect_stderr(io.StringIO()) as said:
                with self.assertRaises(SystemExit) as end, mock.patch.object(options, "Runner"):
                    self.experiment_of(line)
                self.assertEqual(end.exception.code, 2)
                self.assertRegex(said.getvalue(), f"^.*{words}.*\n$")


if __name__ == "__main__":
    unittest.main()
