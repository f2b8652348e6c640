"""The rivals of the study of stalling hosts, on inputs whose truth is known."""

import os
import subprocess
import tempfile
import unittest
from pathlib import Path

import numpy as np
import pandas as pd

from workflow.stalls.detection import Heartbeats

PROGRAMS = Path(__file__).parents[3] / os.environ.get("NC_PROGRAMS", "build/bin")


def collected():
    """After each 100 heartbeats the heap is full, and the host pauses for 1 s; once it does for 3 s."""
    number = np.arange(2000)
    sent = 0.1 * number + number // 100 + 3 * (number > 1020)
    return pd.DataFrame({"seq": number, "sent_s": sent, "arrived_s": sent + 0.001,
                         "young": (number % 100 + 1) / 100, "old": 0.5}).round(6)


class Rivals(unittest.TestCase):
    def test_the_constant_timeout_takes_as_long_as_in_a_replay(self):
        with tempfile.TemporaryDirectory() as folder:
            collected().to_csv(f"{folder}/heartbeats.csv", index=False)
            subprocess.run([PROGRAMS / "replay-detectors", "--quiet", f"--recording={folder}/heartbeats.csv",
                            "--detector=fixed-timeout:timeout=1.100001s", f"--qos={folder}/qos.csv"],
                           check=True, stdout=subprocess.DEVNULL)
            replayed = pd.read_csv(f"{folder}/qos.csv").iloc[0]
        self.assertEqual(replayed.mistakes, 1)
        self.assertAlmostEqual(Heartbeats(collected()).best_constant(1).mean(), replayed.t_d_mean_s, places=3)

    def test_the_rule_is_patient_only_while_the_heap_is_full(self):
        heartbeats = Heartbeats(collected())
        self.assertAlmostEqual(heartbeats.best_rule(1).mean(), 0.051 + 0.01 * 0.5, places=2)
        # The long pause comes when the heap is 21 % full.
        self.assertAlmostEqual(heartbeats.best_rule(0).mean(), 0.21 * 3.1 + 0.79 * 1.1 - 0.05, places=1)


if __name__ == "__main__":
    unittest.main()
