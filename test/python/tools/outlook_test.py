# SPDX-License-Identifier: MIT
"""A call with several steps says early how long all of them will take."""

import unittest

from neural_consensus.sweep.outlook import Outlook, simulated_s


class Outlooks(unittest.TestCase):
    def setUp(self):
        self.now = 0

    def outlook(self, planned_s, beside=""):
        return Outlook(planned_s, beside, clock=lambda: self.now)

    def test_a_run_lasts_for_its_warm_up_and_its_last_duration(self):
        self.assertEqual(simulated_s(["--duration=5s", "--warm-up=600.5s", "--duration=300.0s", "--loss=1"]),
                         900.5)

    def test_it_covers_later_steps_and_waits_for_a_round_of_jobs(self):
        line_after = self.outlook(10_000, ", and more").watch(kept_s=1000, jobs_s=[500] * 4, at_once=2)
        self.now = 900
        self.assertEqual(line_after(1), "")
        self.assertEqual(line_after(2), "At this pace, all will take about 2 h 00 min more, and more.")

    def test_it_speaks_again_only_if_the_end_has_moved(self):
        outlook = self.outlook(3000)
        line_after = outlook.watch(0, [500, 500], 1)
        self.now = 100
        self.assertIn("8 min 20 s", line_after(1))
        self.now = 210
        self.assertEqual(line_after(2), "")
        line_after = outlook.watch(0, [1000, 1000], 1)
        self.now = 1200
        self.assertIn("10 min 00 s", line_after(1))
        self.assertEqual(line_after(2), "", "nothing is left")
