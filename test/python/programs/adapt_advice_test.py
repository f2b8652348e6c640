# SPDX-License-Identifier: MIT
"""A run with many false incidents ends with the adapt command for its deployment."""

import itertools
import os
import shlex
import subprocess
import unittest

from neural_consensus.adapt import options
from simulating import PROGRAMS, Runs

ROUTES = ["--nodes=3", "--topology=routes.csv"]


class Advice(Runs):
    def setUp(self):
        """Every 25 s, the routes of one host get slower for 5 s, but too little for natural slowness."""
        super().setUp()
        self.addCleanup(os.chdir, os.getcwd())
        os.chdir(self.place)
        rows = [f"{time},{a},{b},{9.5 if time % 25 == 20 and 'a' in a + b else 0.5}ms,0"
                for time in range(120) for a, b in itertools.permutations("abc", 2)]
        (self.place / "routes.csv").write_text("\n".join(["time,from,to,delay,loss", *rows, ""]))

    def last_line(self, *words):
        run = self.call("--duration=110s", *words)
        self.assertEqual(run.returncode, 0, run.stderr)
        return run.stdout.splitlines()[-1]

    def test_the_command_has_the_deployment_and_nothing_of_the_single_run(self):
        model = self.place / "my model.ncm"
        subprocess.run([PROGRAMS / "adapt-detector", "--model=neural", "--cluster=none", f"--out={model}"],
                       check=True, capture_output=True)
        line = self.last_line(*ROUTES, f"--detector=phi-gaussian,neural:model={model},mistakes=5",
                              "--seed=2", "--fault=host-crash@108s", "--heartbeat-trace", "--out=run")
        tool, command, *words = shlex.split(line)
        self.assertEqual([tool, command], ["neural-consensus", "adapt"])
        workshop, _ = options.plan_of(options.parse([*words, f"--work={self.place}/work"]))
        self.addCleanup(workshop.runner.lock.close)
        self.assertEqual(workshop.original, model)
        self.assertCountEqual(workshop.comparison.cases[0].options,
                              [*ROUTES, "--stack=direct", "--ns3::NeuralFailureDetector::Mistakes=5"])

    def test_no_command_follows_if_it_cannot_help(self):
        for words in (["--detector=neural"], [*ROUTES, "--detector=neural:threshold=0.5"]):
            self.assertNotIn("adapt", self.last_line(*words))


if __name__ == "__main__":
    unittest.main()
