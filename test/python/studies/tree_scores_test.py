"""How windows are sampled for the boosted trees, and how their answers are scored."""

import unittest
from types import SimpleNamespace

import numpy as np

from workflow.shared import scores as scoring
from workflow.shared.sampled_windows import chosen

HEALTHY, SOON, CRASHED = 0, 1, 2


class Scores(unittest.TestCase):
    def test_f1_is_by_class_and_its_mean_over_those_that_are_asked_for(self):
        truth, guess = np.array([HEALTHY] * 4 + [CRASHED] * 4), np.array([HEALTHY] * 3 + [CRASHED] * 5)
        scored = scoring.scores(truth, guess, np.ones(8), np.array(["a", "b"] * 4))
        self.assertAlmostEqual(scored["classes"]["healthy"], 6 / 7)
        self.assertAlmostEqual(scored["classes"]["crashed"], 8 / 9)
        self.assertIsNone(scored["classes"]["slow"])
        self.assertAlmostEqual(scored["mean"], (6 / 7 + 8 / 9) / 2)
        self.assertLessEqual(scored["low"], scored["mean"])
        one = scoring.scores(truth, guess, np.ones(8), np.array(["a", "b"] * 4), ["crashed"])
        self.assertAlmostEqual(one["mean"], 8 / 9)

    def test_a_class_that_does_not_occur_has_no_score(self):
        self.assertIsNone(scoring.scores(np.array([HEALTHY]), np.array([HEALTHY]), np.ones(1), np.array(["a"]), ["slow"])["mean"])

    def test_who_knows_as_much_as_the_oracle_reaches_all_of_it(self):
        random = np.random.default_rng(1)
        soon = random.random(400) < 0.2
        known = np.where(soon, 0.7, 0.2) + random.normal(0, 0.2, 400)
        windows = SimpleNamespace(soon=soon, weight=np.ones(400), p_crash=known, run=np.repeat(np.arange(20), 20))
        everything = np.ones(400, dtype=bool)
        self.assertEqual(scoring.foreseen(windows, everything, known)["share"], 1)
        blind = scoring.foreseen(windows, everything, random.random(400))
        self.assertLess(blind["high"], 0.8)


class Chosen(unittest.TestCase):
    def test_windows_stand_for_all_of_their_class(self):
        label = np.repeat([HEALTHY, CRASHED], [900, 30])
        weight = np.where(label == HEALTHY, 4.0, 1.0)
        rows, stand_for = chosen(label, weight, 100, np.random.default_rng(1))
        self.assertEqual(np.bincount(label[rows]).tolist(), [40, 0, 30])
        self.assertAlmostEqual(stand_for[label[rows] == HEALTHY].sum(), 3600)


if __name__ == "__main__":
    unittest.main()
