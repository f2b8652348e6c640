# SPDX-License-Identifier: MIT
"""The table of the forecast's seeds judges the recipe, not its luckiest training."""

import unittest

from neural_consensus.compare.figures import Estimate
from workflow.forecast_seeds.preset import PRETRAINED, Speed, table_of


def speed_of(ratio):
    return Speed(Estimate(ratio / 2, 0, 1, 40), Estimate(3, 1, 5, 10),
                 Estimate(ratio, ratio - 0.05, ratio + 0.05, 40))


class MedianSeed(unittest.TestCase):
    def test_the_verdict_is_that_of_the_median_seed_without_the_pretrained_forecast(self):
        for ratios, verdict in [((0.6, 1.0, 1.3), "1.00 ±0.05, not clearly different"),
                                ((1.3, 0.6, 0.7), "0.70 ±0.05, faster"),
                                ((0.6, 1.3), "1.30 ±0.05, slower")]:
            speeds = {PRETRAINED: speed_of(0.4), **{f"seed {each}": speed_of(each) for each in ratios}}
            _, row = table_of({"lan": speeds})
            self.assertEqual((row[1], row[-1]), ("0.20 (3.0)", verdict))


if __name__ == "__main__":
    unittest.main()
