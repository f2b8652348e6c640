# SPDX-License-Identifier: MIT
"""When compare says that a detector wins, ties or loses, and what it says instead."""

import math
import unittest

import pandas as pd

from neural_consensus.compare.comparison import Case, Comparison
from neural_consensus.compare import engine
from neural_consensus.compare.engine import ALL_CASES, OPERATOR, Result
from neural_consensus.compare.figures import Estimate, Figure, Figures
from neural_consensus.compare.report.answers import against_rule
from neural_consensus.compare.report.brief import conclusion_of
from neural_consensus.compare.report.files import page_of

QUIET = (0, 0, 1)  # a rate with its interval
FASTER, EQUAL, SLOWER, OPEN = (0.5, 0.4, 0.6), (1, 0.95, 1.05), (2, 1.9, 2.1), (1.2, 0.72, 1.68)
FALSE = "healthy_baseless"
VERDICTS = "wins|ties|loses|faster|slower|not clearly different"


def figures_of(values, out_of=30, case="lan"):
    return Figures(Figure(case, name, name, figure, Estimate(*value, out_of))
                   for (name, figure), value in values.items())


def said_of(figures, question, runs=10, is_recorded=False):
    """The conclusion, and compare.md."""
    comparison = Comparison((Case("lan", (), is_recorded=is_recorded),), {"mine": "mine"}, range(runs),
                            questions=(question,))
    conclusion = " ".join(conclusion_of(Result(comparison, {}, {}, figures)))
    return [" ".join(text.split()) for text in (conclusion, page_of(figures, ["mine"], []))]


def speeds(ratio, ours=QUIET, theirs=QUIET, untuned=QUIET, target=3, hours=30, baseline="best timeout"):
    values = {(name, "detection_s"): (1, 0, 2) for name in ("mine", "best timeout", "timeout 500 ms")}
    return figures_of({**values, ("mine", "false_positives"): ours, (baseline, "false_positives"): theirs,
                       ("timeout 500 ms", "false_positives"): untuned, (baseline, "neural_over_this"): ratio,
                       ("mine", "false_positive_target"): (target, math.nan, math.nan)}, hours)


class Speed(unittest.TestCase):
    def test_has_no_verdict_if_a_side_clearly_exceeds_the_target_and_the_other(self):
        for ours, theirs, words in [((900, 800, 999), (99, 70, 130), "mine .* best timeout: 900 against 99"),
                                    ((1, 0, 2), (9, 6, 12), "the best timeout .* mine: 9.0 against 1.00"),
                                    ((900, 0, 2000), QUIET, "mine .*: 900 against 0")]:  # as of two runs
            for ratio in (FASTER, EQUAL, SLOWER, OPEN):
                for said in said_of(speeds(ratio, ours, theirs), "speed"):
                    with self.subTest(ours=ours, ratio=ratio):
                        self.assertRegex(said, f"no verdict on lan.* On lan, {words}")
                        self.assertNotRegex(said, f"{VERDICTS}|would decide")

    def test_has_one_at_other_rates(self):
        for why, ours, theirs, target in [("within the target", (2.5, 2, 2.9), QUIET, 3),
                                          ("not clearly over it", (4, 2.5, 6), QUIET, 3),
                                          ("within the user's target", (25, 20, 29), QUIET, 30),
                                          ("both over it alike", (36, 30, 45), (33, 27, 40), 3)]:
            for sides in ((ours, theirs), (theirs, ours)):
                conclusion, page = said_of(speeds(FASTER, *sides, target=target), "speed")
                with self.subTest(why):
                    self.assertIn("mine wins on lan", conclusion)
                    self.assertIn("faster on lan", page)

    def test_has_no_verdict_if_few_suspicions_last_long(self):
        for trusted, words in [(0.999, "mine wins"), (0.2, "no verdict.* for 80 against 0.50 % of the time")]:
            shares = figures_of({("mine", "p_a"): (trusted, 0, 1), ("best timeout", "p_a"): (0.995, 0, 1)})
            conclusion, _ = said_of(Figures(speeds(FASTER).rows + shares.rows), "speed")
            self.assertRegex(conclusion, words)

    def test_against_phi_follows_the_same_rule(self):
        conclusion, _ = said_of(speeds(SLOWER, theirs=(40, 30, 50), baseline="best phi"), "speed")
        self.assertIn("best phi, it has no verdict on lan. On lan, the best phi clearly", conclusion)

    def test_is_undecided_if_the_target_allows_less_than_one_false_positive(self):
        for ratio in (FASTER, EQUAL, SLOWER):
            for is_recorded, advice in [(True, "about 5 times as long"), (False, "About --runs=42 ")]:
                conclusion, page = said_of(speeds(ratio, hours=0.08), "speed", is_recorded=is_recorded)
                self.assertRegex(conclusion, f"undecided on lan.*{advice}")
                self.assertNotRegex(conclusion + page, VERDICTS)

    def test_the_advice_is_never_fewer_runs_than_a_claim_needs(self):
        conclusion, _ = said_of(speeds((1.5, 0.9, 2.1)), "speed", runs=2)
        self.assertIn("About --runs=20 would decide lan", conclusion)

    def test_the_untuned_timeout_has_its_rate_beside_a_time_that_it_has_bought(self):
        for rate, ending in [(QUIET, "1.00 s."), ((900, 800, 999), "1.00 s, but with up to 900 false")]:
            conclusion, _ = said_of(speeds(FASTER, untuned=rate), "speed")
            self.assertIn(f"a timeout of 500 ms after {ending}", conclusion)


def diagnoses(gain, ours=QUIET, theirs=QUIET, figure="healthy_slow"):
    values = {("no classifier", "named_minus_this"): gain}
    for name, share, rate in (("mine", 0.3 + gain[0], ours), ("no classifier", 0.3, theirs)):
        values |= {(name, "faults_named"): (share, 0, 1), (name, "healthy_baseless"): QUIET,
                   (name, "healthy_slow"): QUIET, (name, "healthy_incidents"): rate, (name, figure): rate}
    return figures_of(values, out_of=1)


class Diagnoses(unittest.TestCase):
    def test_are_set_against_no_classifier(self):
        for gain, ours, theirs, words in [((0.4, 0.3, 0.5), QUIET, QUIET, "wins"),
                                          ((0.4, 0.3, 0.5), (8, 5, 11), QUIET, "wins"),
                                          ((0.4, 0.3, 0.5), (40, 30, 50), (35, 25, 45), "wins"),
                                          ((0, -0.02, 0.02), QUIET, QUIET, "ties"),
                                          ((-0.2, -0.3, -0.1), QUIET, QUIET, "loses"),
                                          ((0.1, -0.1, 0.3), QUIET, QUIET, "is undecided")]:
            for said in said_of(diagnoses(gain, ours, theirs), "classes"):
                self.assertIn(f'Against "no classifier", mine {words} on lan.', said)

    def test_have_no_verdict_if_a_side_clearly_has_more_incidents_of_slowness_and_over_ten(self):
        for ours, theirs, words in [((850, 700, 999), QUIET, "mine .*: 850 against 0"),
                                    ((850, 0, 1900), QUIET, "mine .*: 850 against 0"),
                                    ((2, 1, 4), (12, 9, 15), '"no classifier" .*: 12 against 2')]:
            for said in said_of(diagnoses((0.4, 0.3, 0.5), ours, theirs), "classes"):
                self.assertRegex(said, f"mine has no verdict on lan. On lan, {words}")
                self.assertNotRegex(said, VERDICTS)

    def test_have_none_either_if_false_incidents_of_another_class_differ_so(self):
        conclusion, _ = said_of(diagnoses((0.4, 0.3, 0.5), (99, 80, 120), QUIET, FALSE), "classes")
        self.assertIn("no verdict on lan. On lan, mine clearly has more false incidents", conclusion)


def scored(reference, **detectors):
    """Each detector has, by run, its right diagnoses of 100 and its incidents of slowness in 20 minutes."""
    rows = [(name, seed, *score, False) for name, runs in detectors.items()
            for seed, (right, slow) in enumerate(runs)
            for score in [("faults_named", right, 100, 0), (FALSE, 0, 1 / 3, 0),
                          ("healthy_slow", slow, 1 / 3, slow), ("healthy_incidents", slow, 1 / 3, slow)]]
    scores = pd.DataFrame(rows, columns="detector seed figure part whole squares is_capped".split())
    names = {name: name for name in (reference, *detectors)}
    comparison = Comparison((Case("lan", ()),), names, range(3), questions=("classes",))
    figures = Figures(engine.figures_of(comparison, "lan", scores, names))
    return " ".join(" ".join(conclusion_of(Result(comparison, {}, {}, figures))).split())


class PairedRuns(unittest.TestCase):
    NEURAL = [(50, 4), (70, 8), (90, 20)]

    def test_a_users_model_is_set_against_neural(self):
        mine = [(59, 4), (80, 9), (100, 19)]
        self.assertRegex(scored("mine", mine=mine, neural=self.NEURAL),
                         r"Against neural, mine wins on lan. Its share minus that of neural is \+9.7 ")
        self.assertIn("Against mine, neural loses on lan", scored("neural", mine=mine, neural=self.NEURAL))
        self.assertNotIn("Against", scored("neural", lstm=mine, neural=self.NEURAL))

    def test_four_times_the_incidents_in_each_run_are_clearly_more_however_the_runs_differ(self):
        mine = [(59, 16), (80, 32), (100, 80)]
        for reference in ("mine", "neural"):
            self.assertRegex(scored(reference, mine=mine, neural=self.NEURAL),
                             "no verdict on lan.* mine clearly has more incidents .*: 128 against 32")

    def test_more_incidents_in_one_run_only_are_not(self):
        self.assertIn("mine wins", scored("mine", mine=[(59, 2), (80, 8), (100, 60)], neural=self.NEURAL))


class Warnings(unittest.TestCase):
    def test_have_no_verdict_at_unequal_precision(self):
        for ours, words in [((0.4, 0.3, 0.5), "mine wins"),
                            ((0.02, 0.01, 0.03), "mine has no verdict: its warnings are clearly less"),
                            ((0.9, 0.8, 1), "mine has no verdict: its warnings are clearly more")]:
            figures = figures_of({("mine", "precision"): ours, (OPERATOR, "precision"): (0.45, 0.35, 0.55),
                                  (OPERATOR, "warned"): (0.3, 0.2, 0.4),
                                  (OPERATOR, "neural_minus_this"): (0.3, 0.2, 0.4)}, case=ALL_CASES)
            self.assertIn(words, against_rule(figures, "mine"))


if __name__ == "__main__":
    unittest.main()
