"""Intervals against published values, and where there is little to go by."""

import math
import unittest

from neural_consensus.intervals import draws_of, ratio_interval, upper_rate, wilson


class Intervals(unittest.TestCase):
    def test_that_of_a_share_agrees_with_published_values(self):
        # Newcombe (1998), table I: 81 of 263 and 0 of 20.
        low, high = wilson(81, 263)
        self.assertAlmostEqual(low, 0.2553, places=4)
        self.assertAlmostEqual(high, 0.3662, places=4)
        low, high = wilson(0, 20)
        self.assertEqual(low, 0)
        self.assertAlmostEqual(high, 0.1611, places=4)

    def test_nothing_is_known_without_trials(self):
        self.assertEqual(wilson(0, 0), (0.0, 1.0))

    def test_draws_are_the_same_each_time_and_one_run_has_no_interval(self):
        self.assertTrue((draws_of(5, 50) == draws_of(5, 50)).all())
        self.assertTrue((draws_of(5, 50).sum(axis=1) == 5).all())
        self.assertTrue(math.isnan(ratio_interval([1], [1], draws_of(1, 50))[0]))

    def test_the_upper_rate_is_that_of_a_poisson_process(self):
        self.assertAlmostEqual(upper_rate(0, 3), 0.99858, places=4)
        self.assertAlmostEqual(upper_rate(5, 1), 10.5130, places=3)


if __name__ == "__main__":
    unittest.main()
