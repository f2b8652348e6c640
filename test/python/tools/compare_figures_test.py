# SPDX-License-Identifier: MIT
"""How compare chooses baselines, and pools scores to figures with intervals."""

import unittest
from pathlib import Path
from unittest import mock

import numpy as np
import pandas as pd

from neural_consensus.compare import baselines
from neural_consensus.compare.baselines import Trial, Tuning
from neural_consensus.compare.comparison import Case, Comparison
from neural_consensus.compare.engine import Engine, Result
from neural_consensus.compare.figures import (Estimate, Figure, Figures, Kind, difference_of, estimate_of,
                                              percentile_99, ratio_of)
from neural_consensus.compare.report import detailed_picture, summary_picture
from neural_consensus.compare.report.answers import against_rule, percent_of
from neural_consensus.compare.report.brief import conclusion_of, table_of
from neural_consensus.compare.report.drawing import label_of
from neural_consensus.compare.report.files import page_of
from neural_consensus.compare.report.tables import sections_of
from neural_consensus.compare.report.terminal import table_lines
from neural_consensus.compare.report.verdicts import runs_to_decide, verdict_of
from neural_consensus.compare.report.words import cell
from neural_consensus.compare.scoring.score import CLUSTER, Score, squares_of
from neural_consensus.compare.settings import TIMEOUT, Cluster, Setting, untuned_timeout
from neural_consensus.intervals import mean_interval

FIVE = Cluster(servers=5, observers=4, period_s=0.1)


def trials(rates):
    """From the false positives by timeout, which is also the detection time."""
    return [Trial(Setting(TIMEOUT, timeout), rate, timeout) for timeout, rate in rates.items()]


def runs_of(scores):
    return pd.DataFrame(scores).assign(seed=range(len(scores)))


def warnings_in(case, seed, crashes=10, **counts):
    """A run's scores from the true and all warnings of neural, and of each setting of the operator's rule."""
    scores = []
    for name, (true, warnings) in counts.items():
        text = name if name == "neural" else f"predict-linear:{name}"
        scores += [Score(text, "warned", true, crashes), Score(text, "precision", true, warnings)]
    return pd.DataFrame(scores).assign(network=case, seed=seed)


class Baselines(unittest.TestCase):
    def test_the_best_is_the_fastest_within_the_limit_or_the_fast_side_of_a_cliff(self):
        for rates, best, slow_side in [({0.19: 4, 0.2: 3, 0.21: 1, 0.9: 0}, 0.2, None),
                                       ({0.2: 9, 0.27: 4, 0.74: 3, 0.9: 0}, 0.27, 0.74),
                                       ({0.2: 9, 0.27: 2.9, 0.74: 1}, 0.27, 0.74),
                                       ({0.27: 5, 0.74: 1}, 0.74, None),
                                       ({0.2: 90, 0.5: 20, 0.9: 20}, 0.5, None)]:
            with self.subTest(rates):
                choice = baselines.choose(trials(rates), 3)
                self.assertEqual(choice.best.setting.limit, best)
                self.assertEqual(choice.slow_side and choice.slow_side.setting.limit, slow_side)

    def test_the_limit_is_the_target_or_the_rate_of_neural(self):
        facts = [Score(CLUSTER, name, value) for name, value in vars(FIVE).items()]
        for rate, limit in [(0, 3), (7, 7)]:
            scores = pd.DataFrame([*facts, Score("neural", "false_positives", 2 * rate, 2)])
            self.assertEqual(baselines.tuning_of(scores, "neural", 3, 0.5).limit, limit)

    def test_the_single_setting_keeps_to_the_limit_of_each_case(self):
        calm = Tuning(FIVE, 3, trials({0.1: 0, 0.2: 0, 0.3: 0, 0.31: 0}))
        rough = Tuning(FIVE, 9, trials({0.2: 50, 0.3: 8, 0.31: 0}))
        chosen = baselines.choices_of({"calm": calm, "rough": rough})["calm"]
        self.assertEqual({name: choice.best.setting.limit for name, choice in chosen.items()},
                         {"best timeout": 0.1, "best single setting": 0.3})
        self.assertEqual(list(baselines.choices_of({"calm": calm})["calm"]), ["best timeout"])

    def test_the_untuned_timeout_has_the_quorum_of_neural(self):
        quorums = {servers: untuned_timeout(Cluster(servers, servers - 1, 0.1), 0.5).quorum
                   for servers in (2, 3, 4, 5, 7, 15)}
        self.assertEqual(quorums, {2: 0, 3: 2, 4: 2, 5: 3, 7: 4, 15: 10})


class OperatorsRule(unittest.TestCase):
    def test_it_warns_of_most_crashes_with_the_precision_of_neural(self):
        settings = {"eager": (9, 90), "noisy": (5, 10), "sound": (5, 8), "shy": (3, 4), "mute": (0, 0)}
        for neural, best in [((1, 10), "eager"), ((2, 10), "sound"), ((5, 8), "sound"), ((7, 10), "shy"),
                             ((9, 10), "shy"), ((0, 0), "eager")]:
            with self.subTest(neural):
                scores = warnings_in("lan", 1, neural=neural, **settings)
                self.assertEqual(baselines.best_rule(scores, "neural"), f"predict-linear:{best}")

    def test_a_seed_has_no_say_in_its_own_setting_unless_it_is_alone(self):
        for true_of_a, true_of_b, warned, usual in [([9, 2], [1, 3], [1, 2], "b"),
                                                    ([9, 2, 2], [1, 3, 3], [1, 2, 2], "a"),
                                                    ([9], [1], [9], "a")]:
            scores = pd.concat(warnings_in("lan", seed, neural=(1, 10), a=(a, 10), b=(b, 10))
                               for seed, (a, b) in enumerate(zip(true_of_a, true_of_b)))
            kept, text = baselines.with_tuned_rule(scores, "neural")
            with self.subTest(true_of_a):
                self.assertEqual(text, f"predict-linear:{usual}")
                self.assertEqual(list(kept.part[(kept.detector == text) & (kept.figure == "warned")]), warned)

    def test_a_case_without_readings_does_not_set_its_precision(self):
        scores = pd.concat([warnings_in("lan", 1, neural=(5, 10), eager=(9, 90), sound=(5, 8)),
                            warnings_in("core", 1, neural=(0, 90))])
        self.assertEqual(baselines.with_tuned_rule(scores, "neural")[1], "predict-linear:sound")

    def test_the_verdict_pairs_the_runs_of_all_cases(self):
        for crashes, ours, theirs, words in [(50, [15, 25, 35, 45], [5, 15, 25, 35], "wins: .* is [+]20.0 "),
                                             (50, [5, 15, 25, 35], [15, 25, 35, 45], "loses: .* is -20.0 "),
                                             (50, [45, 35, 25, 15], [5, 15, 25, 35], "undecided: .*[+]20.0 "),
                                             (2, [1, 1, 1], [0, 0, 0], "undecided: .* is [+]50.0 "),
                                             (50, [40, 41, 40, 39], [40, 40, 41, 39], "ties: .* is [+]0.0 "),
                                             (50, [45], [5], "Too few runs"),
                                             (0, [0, 0], [0, 0], "^$")]:
            cases = tuple(Case(f"case {number}", ()) for number in range(len(ours)))
            engine = Engine(Comparison(cases, {"neural": "neural"}, range(1, 2)), mock.Mock())
            engine.scores = pd.concat(warnings_in(case.name, 1, crashes, neural=(our, 50), rule=(their, 50))
                                      for case, our, their in zip(cases, ours, theirs))
            with self.subTest(ours=ours, theirs=theirs):
                self.assertRegex(against_rule(engine.pool_warnings(), "neural"), words)


class Intervals(unittest.TestCase):
    def test_that_of_a_difference_covers_the_true_one(self):
        random, repeats = np.random.default_rng(1), 200
        for runs, crashes, only_ours, only_theirs in [(3, 2, 0.3, 0), (3, 10, 0.1, 0.1), (40, 10, 0.05, 0.1)]:
            covered = 0
            for _ in range(repeats):
                outcomes = random.multinomial(crashes, [only_ours, only_theirs, 0.2, 0], runs)
                ours, theirs = ([Score("a", "warned", run[side] + run[2], crashes) for run in outcomes]
                                for side in (0, 1))
                found = difference_of(runs_of(ours), runs_of(theirs))
                covered += found.low <= only_ours - only_theirs <= found.high
            self.assertGreaterEqual(covered / repeats, 0.93, (runs, crashes))

    def test_that_of_a_mean_is_that_of_student(self):
        found = estimate_of(runs_of([Score("a", "time", time) for time in (11, 12, 16)]), Kind.TIME)
        np.testing.assert_allclose(found[:3], [13, *mean_interval([11, 12, 16])])

    def test_that_of_false_positives_covers_the_true_rate_if_outages_mislead_many_observers(self):
        random, repeats = np.random.default_rng(1), 200
        for runs, events_a_run, sizes in [(1, 2, [4]), (3, 0.4, [4]), (3, 2, [1, 4, 8]), (20, 0.06, [4]),
                                          (20, 1, [1, 1, 4, 20])]:
            covered = 0
            for _ in range(repeats):
                scores = []
                for events in random.poisson(events_a_run, runs):
                    times = np.repeat(random.uniform(0, 300, events), random.choice(sizes, events))
                    scores.append(Score("a", "false_positives", len(times), 1, squares_of(times)))
                found = estimate_of(runs_of(scores), Kind.RATE, observers=4)
                covered += found.low <= events_a_run * np.mean(sizes) <= found.high
            self.assertGreaterEqual(covered / repeats, 0.95, (runs, events_a_run, sizes))

    def test_it_is_that_of_the_count_of_outages(self):
        found = estimate_of(runs_of([Score("a", "false_positives", 80, 8, 10 * 8 ** 2)]), Kind.RATE, 4)
        np.testing.assert_allclose(found[:3], [10, 4.795, 18.39], rtol=1e-3)  # Poisson's limits for 10

    def test_a_cap_makes_a_bound_of_all_that_it_enters(self):
        measured = runs_of([Score("a", "time", 1), Score("a", "time", 1)])
        capped = runs_of([Score("b", "time", 6), Score("b", "time", 10, is_capped=True)])
        found = [estimate_of(capped, Kind.TIME), percentile_99(capped), ratio_of(capped, measured),
                 ratio_of(measured, capped), ratio_of(capped, capped)]
        self.assertEqual(list(map(cell, found)), [">8.0", ">10", ">8.0", "<0.12", "-"])

    def test_a_crash_that_was_suspected_beforehand_does_not_shorten_the_other_times(self):
        measured = runs_of([Score("a", "time", 2)] * 4)
        one_less = runs_of([Score("b", "time", 1)] * 3 + [Score("b", "time", 0, 0)])
        none = runs_of([Score("c", "time", 0, 0)] * 4)
        self.assertAlmostEqual(ratio_of(measured, one_less).value, 2)
        self.assertAlmostEqual(ratio_of(one_less, measured).value, 0.5)
        self.assertIsNone(ratio_of(none, measured))

    def test_a_capped_time_proves_only_its_own_side_and_only_with_an_interval(self):
        def runs(times):
            return runs_of([Score("a", "time", time, is_capped=time == 10) for time in times])

        for ours, theirs, verdict in [([3, 3, 3], [9, 9.5, 10], "faster"),
                                      ([9, 9.5, 10], [3, 3, 3], "slower"),
                                      ([3, 3, 3], [0.5, 0.5, 9.99], "undecided"),
                                      ([3, 3, 3], [0.5, 0.5, 10], "undecided"),
                                      ([0.5, 0.5, 10], [3, 3, 3], "undecided"),
                                      ([3], [10], "undecided"),
                                      ([10, 10, 10], [9.8, 9.8, 9.8], "undecided"),
                                      ([9, 9.5, 10], [30, 30, 30], "undecided")]:
            with self.subTest(ours=ours, theirs=theirs):
                self.assertEqual(verdict_of(ratio_of(runs(ours), runs(theirs))), verdict)

    def test_a_tie_needs_an_interval_within_a_tenth_of_equality(self):
        for value, low, high, verdict in [(1, 0.9, 1.1, "not clearly different"),
                                          (0.97, 0.96, 0.98, "not clearly different"),
                                          (1, 0.89, 1.11, "undecided"),
                                          (1.04, 0.97, 1.11, "undecided"),
                                          (2, 0.5, 3.5, "undecided"),
                                          (1.06, 1.03, 1.09, "slower")]:
            self.assertEqual(verdict_of(Estimate(value, low, high, 1)), verdict, (value, low, high))

    def test_the_runs_that_are_advised_just_decide_the_same_mean_and_spread(self):
        def ratio(mean, deviation, runs):
            steps = np.arange(runs) - (runs - 1) / 2
            times = mean + deviation * steps / steps.std(ddof=1)
            return ratio_of(runs_of([Score("a", "time", time) for time in times]),
                            runs_of([Score("b", "time", 1)] * runs))

        for mean, deviation, verdict in [(2, 1, "slower"), (0.8, 0.3, "faster"),
                                         (1.02, 0.2, "not clearly different")]:
            runs = runs_to_decide(ratio(mean, deviation, 3), 3)
            self.assertEqual([verdict_of(ratio(mean, deviation, count)) for count in (3, runs - 1, runs)],
                             ["undecided", "undecided", verdict])

    def test_a_small_share_is_not_printed_as_zero(self):
        for share, text in [(0, "0"), (0.0034, "0.34"), (0.691, "69")]:
            figures = Figures([Figure("lan", "neural", "", "share", Estimate(share, 0, 1, 100))])
            self.assertEqual(percent_of(figures, "neural", "share").split(), [text, "%"])


class Tables(unittest.TestCase):
    def test_that_of_speed_has_lstm_only_where_it_differs_from_neural(self):
        for time, shown in [(0.1, ["neural"]), (0.2, ["neural", "lstm"])]:
            figures = Figures([Figure("lan", name, name, "detection_s", Estimate(value, 0, 1, 5))
                               for name, value in (("neural", 0.1), ("lstm", time))])
            (section,) = sections_of(figures, ["neural", "lstm"])
            self.assertEqual([row[0] for row in section.rows[1:]], shown)

    def test_a_long_name_breaks_only_between_its_parts(self):
        name = "neural:model=results/a-long-name-of-a-lossy-model.py,suspect-by=forecast"
        parts = ["neural:model=results/", "a-long-name-of-a-lossy-model.py,", "suspect-by=forecast"]
        self.assertEqual([line.strip() for line in table_lines([["detector"], [name]])[1:]], parts)
        self.assertEqual(label_of(name).split(), parts)


class Conclusion(unittest.TestCase):
    def test_counts_the_false_incidents_of_all_healthy_minutes(self):
        for hourly, ending in [({"neural": (0, 0), "lstm": (0, 0)}, "no false incidents, of 4 and 4 in all,"),
                               ({"neural": (12, 0)}, "1 false incident, of 4 in all,"),
                               ({"neural": (12, 24)}, "3 false incidents, of 4 in all,"),
                               ({"neural": (0, 12), "lstm": (0, 0)},
                                "1 and 0 false incidents, of 4 and 4 in all,")]:
            rows = []
            for name, rates in hourly.items():
                for case, rate in zip(("lan", "wan"), rates, strict=True):
                    rows += [Figure(case, name, name, "faults_named", Estimate(0.5, 0, 1, 10)),
                             Figure(case, name, name, "healthy_baseless", Estimate(rate, 0, 99, 5 / 60)),
                             Figure(case, name, name, "healthy_incidents", Estimate(24, 0, 99, 5 / 60))]
            comparison = Comparison((), {name: name for name in hourly}, range(1), questions=("classes",))
            sentence = " ".join(" ".join(conclusion_of(Result(comparison, {}, {}, Figures(rows)))).split())
            with self.subTest(hourly):
                self.assertEqual(sentence.partition(", with ")[2], f"{ending} in 10 healthy minutes.")

    def test_tells_the_false_seconds_of_an_incident_that_was_true_at_first(self):
        values = {"faults_named": 0.5, "healthy_baseless": 0, "healthy_incidents": 1,
                  "healthy_baseless_s": 100}
        figures = Figures(Figure("lan", "a", "a", name, Estimate(values[name], 0, 999, 1)) for name in values)
        comparison = Comparison((), {"a": "a"}, range(1), questions=("classes",))
        words = " ".join(conclusion_of(Result(comparison, {}, {}, figures))).split()
        self.assertIn("Incidents are false for 100 s.", " ".join(words))

    def test_all_incidents_stand_beside_the_false_ones_in_each_table_and_picture(self):
        values = {"faults_named": 0.5, "healthy_baseless": 12, "healthy_incidents": 48}
        for cases, cells in [(["lan"], "| 12 | 48 |"), (["lan", "wan"], "| 0.50 (12 of 48) |")]:
            figures = Figures(Figure(case, "a", "a", figure, Estimate(value, value, value, 1))
                              for case in cases for figure, value in values.items())
            comparison = Comparison(tuple(Case(case, ()) for case in cases), {"a": "a"}, range(1))
            result = Result(comparison, {}, {}, figures)
            self.assertEqual(table_of(result)[-1], ["a", "50", "12 of 48"])
            self.assertIn(cells, page_of(figures, ["a"], []))
            for module, what in ((summary_picture, (figures, ["a"])), (detailed_picture, (result,))):
                with mock.patch.object(module, "save") as save:
                    module.draw(*what, Path(), "", "png")
                drawn = {x for axes in save.call_args.args[0].axes for line in axes.lines
                         for x in line.get_xdata()}
                self.assertLessEqual({12, 48}, drawn, module.__name__)

    def test_says_what_would_decide_and_where_speed_is_bought_with_false_positives(self):
        for is_recorded, rate, ending in [(False, 3, "About --runs=46 would decide lan."),
                                          (True, 3, "A recording about 5 times as long would decide lan."),
                                          (False, 9, "On lan, neural has more false positives than its "
                                                     "target and the best timeout, but not clearly.")]:
            values = {("neural", "detection_s"): (1.2, 0, 2), ("neural", "false_positives"): (rate, 0, 20),
                      ("best timeout", "false_positives"): (1, 0, 20),
                      ("best timeout", "neural_over_this"): (1.2, 0.72, 1.68)}
            figures = Figures(Figure("lan", name, name, figure, Estimate(*value, 1))
                              for (name, figure), value in values.items())
            comparison = Comparison((Case("lan", (), is_recorded=is_recorded),), {"neural": "neural"},
                                    range(10), questions=("speed",))
            lines = conclusion_of(Result(comparison, {"lan": Tuning(FIVE, 3, [])}, {}, figures))
            self.assertEqual(" ".join(" ".join(lines).split())[-len(ending):], ending)


if __name__ == "__main__":
    unittest.main()
