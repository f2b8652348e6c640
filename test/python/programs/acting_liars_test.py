# SPDX-License-Identifier: MIT
"""Acting does not multiply the elections that a byzantine server causes, and does not make it the leader."""

import csv
import json
import os
import subprocess
import tempfile
import unittest
from pathlib import Path

PROGRAM = Path(os.environ.get("NC_PROGRAMS", "build/bin")) / "consensus-scenario"
# The client is beside server 1, so that server would be the best leader.
NEAR_ONE = "ms,rtt,1,2,3,client-4\n1,0.2,20,20,1\n2,20,0.2,20,80\n3,20,20,0.2,80\nclient-4,1,80,80,0.2\n"


class ActingWithLiars(unittest.TestCase):
    def leaders(self, *options):
        """The servers that win an election after the first 4 s, in which the operator chooses server 2."""
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "near-one.csv").write_text(NEAR_ONE)
            done = subprocess.run(
                [PROGRAM.resolve(), "--stack=auto", "--duration=20s", "--act-on=neural:classes=0",
                 "--operation=transfer@3s:node=2", "--out=run", *options],
                capture_output=True, text=True, cwd=folder)
            self.assertEqual(done.returncode, 0, done.stderr)
            self.clients = json.loads(Path(folder, "run/summary.json").read_text())["clients"]
            roles = csv.DictReader(Path(folder, "run/roles.csv").read_text().splitlines())
        return [int(row["server"]) for row in roles if row["role"] == "leader" and float(row["time_s"]) > 4]

    def test_a_follower_that_claims_higher_terms_deposes_no_leader(self):
        for kind in ("lying", "term-inflation"):
            for seed in range(1, 5):
                with self.subTest(kind=kind, seed=seed):
                    leaders = self.leaders(f"--fault=byzantine-{kind}@5s:node=1", f"--seed={seed}")
                    self.assertEqual(leaders, [])
                    self.assertEqual(self.clients["lost_s_per_hour"], 0)

    def test_a_server_that_has_lied_does_not_become_the_leader_though_it_is_the_nearest(self):
        cluster = ["--nodes=3", "--topology=near-one.csv"]
        lie = "--fault=byzantine-equivocating@4s+1s:node=1"
        for change in ("--fault=host-crash@10s:node=2", "--operation=transfer@10s:node=1",
                       "--ns3::ElectionAdviser::OperatorHold=7s"):
            with self.subTest(change):
                self.assertEqual(self.leaders(*cluster, change), [1])
                self.assertEqual(self.leaders(*cluster, change, lie), [3] if "crash" in change else [])

    def test_a_server_that_has_lied_leads_if_no_other_one_can(self):
        """Server 3 misses entries before the leader crashes, so server 1 cannot vote for it."""
        leaders = self.leaders("--nodes=3", "--fault=byzantine-equivocating@4s+1s:node=1",
                               "--fault=partition@8s+3s:cut=2-3,exact=1",
                               "--fault=host-crash@10s:node=2,exact=1")
        self.assertEqual(leaders, [1])
        self.assertEqual(self.clients["availability"], 1)


if __name__ == "__main__":
    unittest.main()
