# SPDX-License-Identifier: MIT
"""The first random scenarios of the study paxos_safety."""

import subprocess

from simulating import PROGRAMS, ROOT, Runs
from workflow.protocols.histories import CHECK, verdict_on
from workflow.protocols.scenarios import options_of


class RandomScenarios(Runs):
    def verdicts(self, protocol, numbers):
        run = self.place / "run"
        for number in numbers:
            subprocess.run([PROGRAMS / "a-protocol-of-your-own", f"--protocol={protocol}", "--stack=auto",
                            *options_of(number), f"--out={run}"], check=True, capture_output=True)
            subprocess.run([*CHECK, run, run], check=True, cwd=ROOT)
            yield verdict_on(protocol, number, run)

    def test_the_histories_of_paxos_are_linearizable(self):
        for verdict in self.verdicts("paxos", range(5)):
            self.assertTrue(verdict.is_linearizable and not verdict.is_warned_of, verdict)
            self.assertGreater(verdict.commits, 200, verdict)

    def test_the_same_check_fails_with_a_broken_rule(self):
        (verdict,) = self.verdicts("broken-paxos", [7])
        self.assertTrue(verdict.is_warned_of and not verdict.is_linearizable, verdict)
