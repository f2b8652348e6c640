# SPDX-License-Identifier: MIT
"""With --watch=4, the few observers of a leader speak for the cluster."""

import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from simulating import Runs

COMMAND = Path(__file__).resolve().parents[3] / "scripts/neural-consensus"
SERVERS = 11  # whose majority is more than the observers
CLUSTER = (f"--nodes={SERVERS}", "--watch=4", "--check-invariants", "--operation=transfer@3s:node=1")
DETECTORS = ("neural", "phi-gaussian")


class FewObservers(Runs):
    def observers(self):
        """Of server 1. The ring depends only on the seed."""
        self.simulate(*CLUSTER, "--duration=3.1s", "--detector=fixed-timeout",
                      "--fault=host-crash@0.5s:node=1")
        found = sorted({row["observer"] for row in self.rows("run/suspicions.csv") if row["target"] == "1"})
        self.assertEqual(len(found), 4)
        return found

    def failover_s(self, detector, *options):
        summary = self.simulate(*CLUSTER, "--duration=9s", f"--act-on={detector}", *options,
                                "--fault=host-crash@7s:node=1")
        self.assertTrue(summary["faults"][-1]["failover_done"])
        return summary["faults"][-1]["failover_s"]

    def test_they_replace_a_crashed_leader_long_before_the_election_timeout(self):
        for detector in DETECTORS:
            self.assertLess(self.failover_s(detector), 0.3, detector)

    def test_the_election_timeout_replaces_a_leader_whose_observers_have_crashed(self):
        crashes = [f"--fault=host-crash@6.5s:node={observer}" for observer in self.observers()]
        self.assertAlmostEqual(self.failover_s("phi-gaussian", *crashes), 1, delta=0.2)

    def test_byzantine_or_cut_off_observers_do_not_depose_a_healthy_leader(self):
        observers = self.observers()
        one = observers[0]
        faults = [f"byzantine-selective@5s:node={one}", f"blackout@5s+2s:node={one}",
                  f"partition@5s+2s:cut=1>{one}",
                  "partition@5s+2s:cut=" + "/".join(f"1-{each}" for each in observers)]
        for detector in DETECTORS:
            for fault in faults:
                self.simulate(*CLUSTER, "--duration=8s", f"--act-on={detector}", f"--fault={fault}")
                *_, last = (row for row in self.rows("run/roles.csv") if row["role"] == "leader")
                self.assertEqual((last["server"], float(last["time_s"]) < 5), ("1", True), (detector, fault))


class Note(Runs):
    def test_a_run_names_the_option_once_if_over_20_servers_all_exchange_heartbeats(self):
        for options, times in (("--nodes=21 --detector=fixed-timeout", 1),
                               ("--nodes=20 --detector=fixed-timeout", 0),
                               ("--nodes=21 --detector=fixed-timeout --watch=4", 0),
                               ("--nodes=21", 0)):
            run = self.call("--duration=1s", *options.split())
            self.assertEqual(run.returncode, 0, run.stderr)
            self.assertEqual((run.stdout + run.stderr).count("--watch"), times, options)

    def test_a_sweep_of_large_clusters_names_the_option_once(self):
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "large.yaml").write_text(
                "{seeds: 1, options: {nodes: [5, 21, 22], duration: 1ms, detector: fixed-timeout}}")
            printed = subprocess.check_output([sys.executable, COMMAND, "sweep", "large.yaml"], cwd=folder)
        self.assertEqual(printed.count(b"--watch"), 1)


if __name__ == "__main__":
    unittest.main()
