# SPDX-License-Identifier: MIT
"""ns-3's tools drive the module: the campaign manager SEM, and the statistics framework."""

import re
import subprocess
import unittest

from simulating import PROGRAMS, Runs


def as_python_value(text):
    """SEM passes a default back as Python prints it."""
    try:
        return {"true": True, "false": False}[text] if text in ("true", "false") else float(text)
    except ValueError:
        return text


class Campaigns(Runs):
    def call(self, *options):
        return subprocess.run([PROGRAMS / "consensus-scenario", *options],
                              cwd=self.place, capture_output=True, text=True)

    def defaults(self):
        """As SEM reads them: the last --NAME and the last [DEFAULT] of each line."""
        text = self.call("--PrintHelp").stdout.split("Program Options:\n")[1].split("\nGeneral Arguments:")[0]
        return {re.match(r".*--(.*?)[:=]", line)[1]: as_python_value(re.match(r".*\[(.*?)]", line)[1])
                for line in text.splitlines()}

    def test_the_help_has_every_option_with_its_default(self):
        defaults = self.defaults()
        self.assertEqual({*defaults, "help"} - {"h"},
                         {"help", *re.findall(r"^  --([a-z-]+)", self.call("--help").stdout, re.M)})
        self.assertEqual(set(defaults.values()), {"None"})
        text = self.call("--PrintHelp").stdout
        for name, default in [("nodes", "5"), ("topology", "lan")]:
            self.assertRegex(text, rf"--{name}: .* \(default: {default}\) \[None]")

    def test_the_defaults_passed_back_give_the_same_run(self):
        (self.place / "own.ini").write_text("nodes = 3\nrequest-rate = 5\nverbose = true\n")
        for own in ({}, {"topology": "lte"}, {"topology": "wifi", "nodes": 3},
                    {"preset": "cosmos-hub"}, {"config": "own.ini"},
                    {"topology": "wan:frankfurt,dublin,virginia"},
                    {"protocol": "tendermint", "powers": "3,2,1,1"},
                    {"protocol": "tendermint"}, {"detector": "neural", "random-faults": True}):
            with self.subTest(own):
                runs = []
                for options in (own, self.defaults() | own):
                    options = options | {"duration": "6s", "out": "run"}
                    done = self.call(*(f"--{name}={value}" for name, value in options.items()))
                    self.assertEqual((done.returncode, done.stderr), (0, ""))
                    runs.append((done.stdout, (self.place / "run/history.ndjson").read_text()))
                self.assertEqual(runs[0], runs[1])

    def test_a_switch_takes_a_value_which_overrides_a_file(self):
        (self.place / "quiet.ini").write_text("quiet = true\n")
        for options, is_quiet in [("--quiet=true", True), ("--quiet=1", True), ("--quiet=True", True),
                                  ("--quiet=false", False), ("--quiet=0", False),
                                  ("--config=quiet.ini --quiet=False", False),
                                  ("--config=quiet.ini --quiet=None", True)]:
            with self.subTest(options):
                done = self.call("--duration=1s", *options.split())
                self.assertEqual((done.returncode, done.stdout == ""), (0, is_quiet))
        refused = self.call("--quiet=perhaps")
        self.assertEqual(refused.returncode, 2)
        self.assertIn("'perhaps': expected true or false", refused.stderr)


@unittest.skipUnless((PROGRAMS / "plotting-a-failover").exists(), "the examples are not built")
class Statistics(Runs):
    def test_the_example_plots_a_failover(self):
        subprocess.run([PROGRAMS / "plotting-a-failover"], cwd=self.place, check=True)
        blocks = (self.place / "failover.dat").read_text().strip().split("\n\n\n")
        commits, leaders, suspected = ([tuple(map(float, row.split())) for row in block.strip().splitlines()]
                                       for block in blocks)
        pause, start = max((later - time, time) for (time, _), (later, _) in zip(commits, commits[1:]))
        self.assertTrue(pause > 0.9 and 4.5 < start < 5.2, commits)
        self.assertNotIn(leaders[-1][1], (0, leaders[0][1]))
        self.assertEqual([(int(time), count) for time, count in suspected], [(5, 1), (9, 0)])
