"""What an undisturbed round takes, against times worked out by hand."""

import unittest

from workflow.tendermint.trace import decision_times, quorum


class DecisionTimes(unittest.TestCase):
    def test_a_quorum_is_more_than_two_thirds(self):
        self.assertEqual([quorum(n) for n in (1, 3, 4, 6, 7, 100)], [1, 3, 3, 5, 5, 67])

    def test_equal_delays_add_up_to_three(self):
        delays = [[0 if a == b else 5 for b in range(4)] for a in range(4)]
        self.assertEqual(decision_times(delays, 2), [15, 15, 15, 15])

    def test_nobody_waits_for_the_slowest(self):
        # The last is 100 away from all others, which are 1 apart.
        delays = [[0 if a == b else 100 if 3 in (a, b) else 1 for b in range(4)] for a in range(4)]
        # Proposal at 0, 1, 1, 100; prevotes of the first three at 2, 2, 2, and 101 at the last.
        self.assertEqual(decision_times(delays, 0), [3, 3, 3, 102])


if __name__ == "__main__":
    unittest.main()
