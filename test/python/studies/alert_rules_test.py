# SPDX-License-Identifier: MIT
"""The choice of the alert rules' setting."""

import unittest

from workflow.alert_rules.tune import best_points

KEEN, CALM = (0.5, 0), (2, 4)


class Choice(unittest.TestCase):
    def test_the_baseless_incidents_go_to_the_cause_that_names_most_for_them(self):
        tried = [{KEEN: (30, 5), CALM: (10, 1)}, {KEEN: (12, 4), CALM: (10, 0)}]
        for limit, best in [(0, [CALM, CALM]), (4, [CALM, CALM]), (5, [KEEN, CALM]), (9, [KEEN, KEEN])]:
            self.assertEqual(best_points(tried, limit), best, limit)


if __name__ == "__main__":
    unittest.main()
