"""Simple rules that notice slow peers, and how they are judged."""

import unittest

import numpy as np
import pandas as pd

from workflow.slow_peers.rules import cusum, delays_of, evidence_of, noticed, peaks, quantile, threshold_for


def pair(added, beats=2000, since=1500, observer=1):
    """Heartbeats each 100 ms that take 10 ms give or take one, and `added` more from one on."""
    sent = np.arange(beats) / 10
    took = np.random.default_rng(observer).normal(0.01, 0.001, beats) + np.where(np.arange(beats) >= since, added, 0)
    return pd.DataFrame({"observer": observer, "target": 2, "sent_s": sent, "arrived_s": sent + took})


class SlowPeers(unittest.TestCase):
    def test_rules_notice_what_takes_longer_and_nothing_else(self):
        heartbeats = pd.concat([pair(0.005), pair(0, observer=3)])
        heartbeats.loc[heartbeats.index % 50 == 7, "arrived_s"] = np.nan  # lost
        pairs, arrived, delays = delays_of(heartbeats)
        self.assertEqual(pairs, [(1, 2), (3, 2)])
        for evidence, beats in ((cusum(delays, 1, 1000), 5), (quantile(delays), 8)):
            threshold = threshold_for(peaks(evidence[:1400]), 0)
            late, healthy = noticed(arrived, evidence, threshold, 150, 155)
            self.assertLess(late, beats / 10)
            self.assertEqual(healthy, np.inf)

    def test_an_alarm_is_taken_back_and_counts_where_it_begins(self):
        heartbeats = pair(0.1, since=1500)
        heartbeats.loc[heartbeats.index >= 1550, "arrived_s"] -= 0.1
        _, arrived, delays = delays_of(heartbeats)
        for highest, after in ((np.inf, np.inf), (20, 0)):
            evidence = cusum(delays, 1, 1000, highest)
            self.assertAlmostEqual(noticed(arrived, evidence, 15, 150, 155)[0], 0.11, delta=0.005)
            self.assertEqual(noticed(arrived, evidence, 15, 158, 160)[0], np.inf)
            self.assertEqual(evidence[1600, 0] > 0, after > 0)

    def test_a_delay_that_never_varied_needs_no_evidence(self):
        heartbeats = pair(0.1)
        heartbeats["arrived_s"] = heartbeats.sent_s + np.where(heartbeats.index >= 1500, 0.11, 0.01)
        _, arrived, delays = delays_of(heartbeats)
        settings = {"drifts": [1], "most": [8]}
        rule = "cusum drift=1 most=8"
        threshold = threshold_for(peaks(evidence_of(delays[:1400], settings)[rule]), 0)
        evidence = evidence_of(delays, settings, {rule: threshold})[rule]
        self.assertAlmostEqual(noticed(arrived, evidence, threshold, 150, 155)[0], 0.11, delta=0.005)

    def test_each_stretch_of_evidence_is_one_alarm(self):
        evidence = np.array([[0, 2], [1, 0], [3, 0], [0, 0], [2, 5.0]])
        np.testing.assert_array_equal(peaks(evidence), [5, 3, 2, 2])
        self.assertEqual(threshold_for(peaks(evidence), 1), 3)
        self.assertEqual(threshold_for(np.zeros(0), 0), 0)


if __name__ == "__main__":
    unittest.main()
