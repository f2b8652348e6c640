# SPDX-License-Identifier: MIT
"""The table of faults and the figures beside it agree with what happened in the simulated cluster."""

import unittest

from simulating import Runs


class TrueTable(Runs):
    stack = "auto"

    def test_a_fault_of_less_than_a_second_cannot_be_missed_unless_it_leaves_a_trace(self):
        faults = ["pause@2s+230ms:node=1", "pause@6s+800ms:node=2", "partition@10s+500ms:cut=1-2",
                  "slow-link@14s+300ms:node=3", "pause@18s+1.2s:node=4", "process-crash@23s+300ms:node=5"]
        summary = self.simulate("--brief", "--incidents", "--duration=28s",
                                "--detector=fixed-timeout:timeout=1min", *(f"--fault={each}" for each in faults))
        self.assertEqual(self.printed.count("none expected"), 4)
        self.assertEqual([(row["faults"], row["outcome"]) for row in self.rows("run/incidents.csv")],
                         [("5", "missed"), ("6", "right")])
        self.assertEqual(summary["detectors"]["fixed-timeout"]["diagnosis"]["faults"], 2)


if __name__ == "__main__":
    unittest.main()
