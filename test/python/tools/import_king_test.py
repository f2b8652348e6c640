# SPDX-License-Identifier: MIT
"""Topologies of p2psim, the form in which the King data set is published."""

import unittest
from itertools import combinations
from unittest import mock

from importing import Importing, run
from neural_consensus.importers import p2psim

NODES = "topology E2EGraph\nfailure_model NullFailureModel\n\n\nnode 1\nnode 2\nnode 3\n"
PAIRS = "1,2 61200\n1,3 18900\n2,3 140500\n"
OPTIONS = "--unit=us --kind=rtt"
MATRIX = ["ms,rtt,node-1,node-2,node-3", "node-1,,61.2,18.9", "node-2,,,140.5", "node-3,,,"]


class King(Importing):
    program = "import-network"

    def test_pairs_become_a_matrix_however_they_are_saved(self):
        text = NODES + PAIRS
        for form in (text, text.replace("\n", "\r\n"), text.replace(" ", "\t"), text.replace(",", ";"),
                     text.replace("Graph", "Graph 3"), text[text.index("node 1"):],
                     f"# measured by DNS\n{NODES}\n# pairs\n{PAIRS}",
                     NODES.replace("\n", ",\n") + '"1","2 61200"\n"1","3 18900"\n"2","3 140500"\n'):
            with self.subTest(form):
                self.check(form, OPTIONS, MATRIX, ["got another name"])

    def test_a_negative_latency_was_not_measured(self):
        self.check(NODES + PAIRS.replace("18900", "-1"), OPTIONS,
                   ["from,to,delay,rate,loss", "node-1,node-2,30.6ms,,", "node-2,node-3,70.25ms,,"],
                   ["1 of 3 pairs have no latency", "got another name"])

    def test_a_set_that_is_too_large_for_a_run_keeps_its_first_places_with_all_latencies(self):
        text = "".join(f"node {node}\n" for node in range(1, 6)) + "".join(
            f"{one},{other} {-1 if (one, other) == (1, 2) else 5000}\n"
            for one, other in combinations(range(1, 6), 2))
        for limit, most, header in [("MOST_PLACES", 3, "ms,rtt,node-1,node-3,node-4"),
                                    ("MOST_LINKS", 8, "ms,rtt,node-1,node-3,node-4,node-5")]:
            with self.subTest(limit), mock.patch.object(p2psim, limit, most):
                done = run(self.program, text, *OPTIONS.split())
                self.assertEqual(done.lines[0], header)
                self.assertIn(f"kept {header.count('node')} of 5 places", done.said)

    def test_refusals(self):
        for text, options, message in [
                (NODES + PAIRS, "", "or one-way, expected options such as --unit=us --kind=rtt"),
                (NODES + PAIRS + "1,4 500\n", OPTIONS, "FILE:11: no line 'node 4' above"),
                (NODES + PAIRS + "1,2 500\n", OPTIONS, "FILE:11: a second latency from 1 to 2"),
                (NODES + PAIRS + "2,1\n", OPTIONS, "FILE:11: '2,1', expected a pair and its latency"),
                (NODES + PAIRS + "2,1 soon\n", OPTIONS, "FILE:11: latency 'soon'")]:
            with self.subTest(message):
                done = run(self.program, text, *options.split())
                self.assertEqual((done.status, done.lines, len(done.said.splitlines())), (2, [], 1))
                self.assertIn(message, done.said)


if __name__ == "__main__":
    unittest.main()
