"""What the study of real servers counts as an election, and as a pause of its clients."""

import unittest

from workflow.real_servers.simulate import elections_in, longest_pause


def roles(*rows):
    return [dict(zip(("time_s", "server", "role", "term"), map(str, row))) for row in rows]


class Measure(unittest.TestCase):
    def test_an_election_counts_once(self):
        elections = elections_in(roles((1, 2, "leader", 1), (1.5, 2, "leader", 1), (10.3, 4, "leader", 2), (20, 1, "leader", 3)))
        self.assertEqual(elections, [(1, 2, 1), (10.3, 4, 2), (20, 1, 3)])

    def test_a_pause_begins_with_the_last_answer_before_it_and_may_have_no_end(self):
        self.assertEqual(longest_pause([9.9, 10.01, 10.5, 10.6], 10, 11), (10.01, 10.5))
        self.assertEqual(longest_pause([9.9], 10, 11), (9.9, 11))


if __name__ == "__main__":
    unittest.main()
