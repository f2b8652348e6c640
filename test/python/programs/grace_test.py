# SPDX-License-Identifier: MIT
"""Grace periods and the latency limit follow the usual delay of a network, and not its stalls."""

import json
import tempfile
import unittest
from pathlib import Path

import pandas as pd
from replaying import run

TOPOLOGIES = ("lan", "csma", "star", "dumbbell", "mesh", "leaf-spine", "multi-az", "wan", "internet",
              "shifting", "anything", "wifi", "lte", "lte-driving", "starlink")


class Grace(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def crash_of_2_seconds(self, *options):
        """The share of it that is scored, and the latency limit."""
        done = run("consensus-scenario", *options, "--nodes=3", "--stack=auto", "--duration=4s",
                   "--fault=host-crash@1.5s+2s:node=2", f"--out={self.folder}/run")
        self.assertEqual(done.returncode, 0, done.stderr)
        labels = pd.read_csv(self.folder / "run/labels.csv")
        summary = json.loads((self.folder / "run/summary.json").read_text())
        return 1 - labels.grace[labels.label == "crashed"].mean(), summary["clients"]["latency_limit_s"]

    def test_half_of_a_short_crash_is_scored_on_every_topology(self):
        for topology in TOPOLOGIES:
            for more in ([], *(["--random-network", f"--seed={seed}"] for seed in (1, 2))):
                with self.subTest(topology, more=more):
                    scored, _ = self.crash_of_2_seconds(f"--topology={topology}", *more)
                    self.assertGreaterEqual(scored, 0.5)

    def test_the_stalls_of_a_recording_change_neither(self):
        found = []
        for stalled_s in (0, 5, 20):
            rows = [f"{time},a,b,{18000 if time >= 100 - stalled_s else 60}ms,\n" for time in range(100)]
            (self.folder / "trace.csv").write_text("".join(["time,from,to,rtt,loss\n", *rows]))
            found.append(self.crash_of_2_seconds(f"--topology={self.folder}/trace.csv"))
        self.assertEqual(found, [(found[0][0], 0.17)] * 3)


if __name__ == "__main__":
    unittest.main()
