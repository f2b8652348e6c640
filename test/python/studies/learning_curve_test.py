# SPDX-License-Identifier: MIT
"""The learning curve says how many times as much data a model from scratch needs."""

import unittest

import pandas as pd

from workflow.unseen_pauses.savings import rows_of


class Savings(unittest.TestCase):
    def test_of_known_curves(self):
        for figure, tuned, scratch, expected in [
                ("healthy_baseless", (10, 5, 1), (40, 20, 0), ["8", "2.8", "no saving"]),
                ("healthy_baseless", (0, 0, 0), (9, 5, 2), ["over 16", "over 4", "not matched"]),
                ("faults_named", (0.6, 0.6, 0.7), (0.3, 0.6, 0.8), ["4", "no saving", "no saving"])]:
            points = pd.DataFrame([("lan", figure, model, minutes, value)
                                   for model, values in (("adapted", tuned), ("from scratch", scratch))
                                   for minutes, value in zip((1, 4, 16), values)],
                                  columns=["recording", "figure", "model", "minutes", "value"])
            self.assertEqual(rows_of(points)[1][2:], expected)

    def test_the_better_training_from_scratch_counts(self):
        curves = {"adapted": (0.6, 0.7, 0.8), "from scratch": (0.3, 0.4, 0.8),
                  "from scratch, trained longer": (0.2, 0.6, 0.7)}
        points = pd.DataFrame([("lan", "faults_named", model, *point) for model, values in curves.items()
                               for point in zip((1, 4, 16), values)],
                              columns=["recording", "figure", "model", "minutes", "value"])
        self.assertEqual(rows_of(points)[1][2:], ["4", "2", "no saving"])


if __name__ == "__main__":
    unittest.main()
