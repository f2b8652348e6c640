# SPDX-License-Identifier: MIT
"""The first random scenarios of the study pbft_safety."""

import subprocess
from pathlib import Path

from simulating import PROGRAMS, ROOT, Runs
from workflow.protocols.byzantine import equivocation_in, equivocation_options_of, scenario_options_of
from workflow.protocols.histories import CHECK, verdict_on


class RandomScenarios(Runs):
    def run_of(self, options: list[str]) -> Path:
        run = self.place / "run"
        subprocess.run([PROGRAMS / "a-byzantine-protocol", "--stack=auto", *options, f"--out={run}"],
                       check=True, capture_output=True)
        subprocess.run([*CHECK, run, run], check=True, cwd=ROOT)
        return run

    def test_the_histories_are_linearizable_with_as_many_byzantine_servers_as_are_tolerated(self) -> None:
        for number in range(5):
            verdict = verdict_on("f", number, self.run_of(scenario_options_of("f", number)))
            self.assertTrue(verdict.is_linearizable and not verdict.is_warned_of, verdict)
            self.assertGreater(verdict.commits, 200, verdict)

    def test_the_same_check_fails_with_one_more(self) -> None:
        self.assertFalse(verdict_on("f + 1", 0, self.run_of(scenario_options_of("f + 1", 0))).is_linearizable)

    def test_the_same_check_fails_with_too_small_a_quorum(self) -> None:
        verdict = verdict_on("broken-pbft", 2, self.run_of(scenario_options_of("f, in broken-pbft", 2)))
        self.assertTrue(verdict.is_warned_of and not verdict.is_linearizable, verdict)

    def test_an_equivocating_primary_is_replaced_and_diagnosed_in_nine_of_ten_runs(self) -> None:
        outcomes = [equivocation_in(self.run_of(equivocation_options_of(number))) for number in range(10)]
        self.assertGreaterEqual(sum(each.is_replaced and each.is_diagnosed for each in outcomes), 9, outcomes)
        self.assertEqual(sum(each.wrongly_named for each in outcomes), 0)
