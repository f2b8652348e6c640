# SPDX-License-Identifier: MIT
"""A sweep of protocols says whether each run's history is linearizable."""

import csv
import subprocess
from pathlib import Path

from simulating import PROGRAMS, ROOT
from sweeping import InFolder


class Histories(InFolder):
    def rows_of(self, text: str) -> list[dict[str, str]]:
        self.write("own.yaml", text)
        done = subprocess.run([ROOT / "scripts/neural-consensus", "sweep", "--jobs=1", "own.yaml"],
                              capture_output=True, text=True)
        self.assertEqual(done.returncode, 0, done.stderr)
        return list(csv.DictReader(Path("results/own/runs.csv").read_text().splitlines()))

    def test_the_column_has_each_verdict_and_is_empty_without_answers(self) -> None:
        rows = self.rows_of(f"""\
program: {PROGRAMS / "a-byzantine-protocol"}
options:
  nodes: 4
  duration: 5s
  fault:
    one lies: byzantine-false-replies@1s:node=2
    two lie: [byzantine-false-replies@1s:node=2, byzantine-false-replies@1s:node=3]
    halted: ["host-crash@0s:node=1,exact=1", "host-crash@0s:node=2,exact=1"]
""")
        self.assertEqual([(row["fault"], row["linearizable"]) for row in rows],
                         [("one lies", "1.0"), ("two lie", "0.0"), ("halted", "")])

    def test_built_in_protocols_get_it_also_after_a_warm_up(self) -> None:
        rows = self.rows_of("options: {protocol: [raft, tendermint, none], warm-up: 5s, duration: 5s}\n")
        self.assertEqual([row["linearizable"] for row in rows], ["1.0", "1.0", ""])
