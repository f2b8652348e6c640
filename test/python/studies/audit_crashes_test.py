"""Which moments the audit compares with those before crashes, on clusters that remember their crashes."""

import os
import unittest

os.environ["OMP_NUM_THREADS"] = "1"  # the judge's threads wait busily: on a loaded machine for minutes

import numpy as np  # noqa: E402

from workflow.audit import checks, measure  # noqa: E402
from workflow.audit.crashes import Moments, compared  # noqa: E402

RUNS, TICKS, MEMORY = 150, 600, 60
SPARE = 200


def clusters(seed, rate_after_a_crash):
    """Crashes at a rate of 0.01 a tick, in every other run of a third of that. All that anybody sees
    is how many there were in the last 60 ticks; after one the next is so many times as likely."""
    random = np.random.Generator(np.random.PCG64(seed))
    features, before, names, turns, crashes = [], [], [], [], []
    for run in range(RUNS):
        happened: list[bool] = []
        seen = np.zeros(TICKS)
        for tick in range(TICKS):
            seen[tick] = np.count_nonzero(happened[-MEMORY:])
            rate = (0.01 if run % 2 else 0.0033) * (rate_after_a_crash if seen[tick] else 1)
            happened.append(random.random() < rate)
        ticks = np.concatenate([np.flatnonzero(happened), random.permutation(TICKS)[:SPARE]])
        count = np.count_nonzero(happened)
        features.append(np.column_stack([seen[ticks], random.normal(size=len(ticks))]))
        before.append(np.arange(len(ticks)) < count)
        names += [f"run-{run} {place}" for place in range(len(ticks))]
        turns += [-1] * count + list(range(SPARE))
        crashes.append(count)
    runs = [f"run-{run}" for run in range(RUNS)]
    settings = [["often" if run % 2 else "seldom"] for run in range(RUNS)]
    ticks = np.full(RUNS, float(TICKS))
    of_rows = np.concatenate(features), np.concatenate(before), np.array(names), np.array(turns)
    others = random.integers(0, 3, len(names))
    return Moments(*of_rows, others, np.array(runs), np.array(settings), ticks, np.array(crashes))


class Compared(unittest.TestCase):
    def setUp(self):
        measure.REPLICATES, measure.TREES = 200, 20

    def area(self, rate_after_a_crash):
        """The mean over some corpora, since one misses chance by 0.02."""

        def area_of(seed):
            moments = compared(clusters(seed, rate_after_a_crash))
            random = np.random.Generator(np.random.PCG64(1))
            return checks.precursor("x", *moments[:3], random, True)[0]["value"]

        return np.mean([area_of(seed) for seed in range(5)])

    def test_a_memory_of_earlier_crashes_gives_nothing_away(self):
        self.assertAlmostEqual(self.area(1), 0.5, delta=0.02)

    def test_crashes_that_come_after_others_are_found(self):
        self.assertGreater(self.area(2), 0.53)

    def test_crashes_that_wait_for_others_to_recover_are_found(self):
        _, before, names, _, others, *_ = compared(clusters(0, 1))
        random = np.random.Generator(np.random.PCG64(1))
        self.assertTrue(checks.while_others_fail(others, before, names, random)[0]["passed"])
        waiting = np.where(before, 0, others)
        self.assertFalse(checks.while_others_fail(waiting, before, names, random)[0]["passed"])

    def test_ten_moments_for_each_crash_of_the_runs_with_the_same_settings(self):
        moments = clusters(1, 1)
        _, before, names, *_ = compared(moments)
        for settings in ("often", "seldom"):
            runs = moments.run[moments.settings[:, 0] == settings]
            mine = np.isin([name.split()[0] for name in names], runs)
            crashes = np.count_nonzero(before & mine)
            self.assertAlmostEqual(np.count_nonzero(~before & mine) / crashes, 10, delta=1)


if __name__ == "__main__":
    unittest.main()
