# SPDX-License-Identifier: MIT
"""The table of the forecast's seeds judges the recipe, not its luckiest training."""

import unittest

from neural_consensus.compare.baselines import Trial, Tuning
from neural_consensus.compare.figures import Estimate, Figure, Figures
from neural_consensus.compare.settings import TIMEOUT, Cluster, grid_of
from workflow.forecast_seeds.preset import PRETRAINED, common_timeout, speeds_in, table_of


def figures_of(ratio, timeouts_rate=3):
    values = {("neural", "detection_s"): (ratio / 2, 0, 1), ("neural", "false_positives"): (3, 1, 5),
              ("best timeout", "false_positives"): (timeouts_rate, timeouts_rate - 2, timeouts_rate + 2),
              ("best timeout", "neural_over_this"): (ratio, ratio - 0.05, ratio + 0.05)}
    return Figures(Figure("lan", name, name, figure, Estimate(*value, 40))
                   for (name, figure), value in values.items())


class MedianSeed(unittest.TestCase):
    def test_the_verdict_is_that_of_the_median_seed_without_the_pretrained_forecast(self):
        for ratios, verdict in [((0.6, 1.0, 1.3), "1.00 ±0.05, not clearly different"),
                                ((1.3, 0.6, 0.7), "0.70 ±0.05, faster"),
                                ((0.6, 1.3), "1.30 ±0.05, slower")]:
            measured = {PRETRAINED: figures_of(0.4), **{f"seed {each}": figures_of(each) for each in ratios}}
            _, row = table_of(speeds_in(measured))
            self.assertEqual((row[1], row[-1]), ("0.20 (3.0)", verdict))

    def test_unequal_rates_have_no_verdict(self):
        _, row = table_of(speeds_in({PRETRAINED: figures_of(0.4), "seed 1": figures_of(2, timeouts_rate=9)}))
        self.assertEqual(row[-1], "2.00 ±0.05, no verdict")


class CommonTimeout(unittest.TestCase):
    def test_a_forecast_with_few_false_positives_faces_no_slower_timeout_than_the_others(self):
        cluster = Cluster(servers=5, observers=4, period_s=0.1)
        fast, slow, *_ = (setting for setting in grid_of(cluster, 0.5) if setting.family == TIMEOUT)
        cliff = [Trial(fast, false_positives=5.5, detection_s=0.2), Trial(slow, 0, 0.75)]
        for limits, expected in [((3, 3), slow), ((3, 4), fast), ((4, 3), fast)]:
            self.assertEqual(common_timeout(Tuning(cluster, limit, cliff) for limit in limits), expected.text)


if __name__ == "__main__":
    unittest.main()
