"""The pooled ratio on phones and its interval, on recordings whose answer is known."""

import unittest

import numpy as np
import pandas as pd

from workflow.phones.stretches import with_interval
from workflow.phones.table import CONSTANT, LEARNED, compared, pooled, table


def recording(hours, neural_s, neural_at, silences):
    """The detector is wrong at the times `neural_at`. Timeouts of 1 to 8 s detect a crash after just that
    time, and are wrong in each longer one of `silences`, which are lengths by time."""
    timeouts = range(1, 9)
    curves = pd.DataFrame(
        [(LEARNED, "", neural_s), *((CONSTANT, str(timeout), timeout) for timeout in timeouts)],
        columns=["detector", "parameters", "detection_s"],
    ).assign(hours=hours)
    rows = [(LEARNED, "", time) for time in neural_at] + [
        (CONSTANT, str(timeout), time) for timeout in timeouts for time, length in silences.items()
        if length > timeout
    ]
    begin = pd.DataFrame(rows, columns=["detector", "parameters", "time_s"]).assign(suspected=1)
    return compared(curves, pd.concat([begin, begin.assign(suspected=0)]), 600, seed=1)


def even(hours, neural_s):
    """Each stretch has one wrong suspicion, and a timeout of 4 s has the same number."""
    starts = np.arange(0, 3600 * hours, 600)
    return recording(hours, neural_s, starts + 9, {**dict.fromkeys(starts + 9, 4.5),
                                                   **dict.fromkeys(starts + 99, 3.5)})


class Phones(unittest.TestCase):
    def test_equal_stretches_leave_no_doubt(self):
        found = even(hours=2, neural_s=3)
        self.assertAlmostEqual(found.rate[0], 6)
        self.assertEqual(with_interval(found.neural_s / found.constant_s), "0.75 (0.75–0.75)")

    def test_a_gain_that_rests_on_one_bad_stretch_is_in_doubt(self):
        starts = np.arange(0, 7200, 600)
        silences = {**dict.fromkeys(starts + 9, 2.5), **dict.fromkeys(starts + 99, 1.5),
                    **dict.fromkeys(range(100, 130), 6.5)}
        found = recording(2, 3, starts + 9, silences)
        ratios = found.neural_s / found.constant_s
        self.assertLess(ratios[0], 0.5)
        self.assertAlmostEqual(np.percentile(ratios[1:], 97.5), 1.5, msg="a third of the draws lack it")

    def test_each_hour_counts_alike(self):
        found = pooled([even(hours=3, neural_s=2), even(hours=1, neural_s=6)])
        self.assertEqual(found.hours, 4)
        self.assertAlmostEqual(found.neural_s / found.constant_s[0], 3 / 4)

    def test_recordings_of_the_training_stay_out_of_the_headline(self):
        rows = {row[0]: row[-1][:4] for row in table({"new": even(1, 4)}, {"known": even(1, 2)})}
        self.assertEqual(rows["**not in training, pooled**"], "1.00")
        self.assertEqual(rows["all, pooled"], "0.75")

    def test_no_interval_is_given_if_a_draw_has_no_baseline(self):
        self.assertEqual(with_interval(np.array([0.5, 0.4, np.nan, 0.6])), "0.50")


if __name__ == "__main__":
    unittest.main()
