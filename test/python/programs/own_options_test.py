# SPDX-License-Identifier: MIT
"""The options of a script's CommandLine, and its GlobalValues, are options like the built-in ones."""

import json
import os
import subprocess

from simulating import PROGRAMS, Runs


class OwnOptions(Runs):
    def call(self, *options, **more):
        return subprocess.run([PROGRAMS / "register-program", "--duration=3s", *options], cwd=self.place,
                              capture_output=True, text=True, **more)

    def test_the_help_has_each_with_its_default(self):
        text = " ".join(self.call("--help").stdout.split())
        for line in ("--someText VALUE has two lines --", "--on VALUE (=false) a switch",
                     "(=ns3::ConstantRandomVariable[Constant=1]) a variable [of ns-3] --",
                     "--global VALUE (=0.003s) a time"):
            self.assertIn(line, text)
        self.assertNotIn("notAnOption", text)

    def test_values_come_from_the_command_line_a_file_and_a_summary(self):
        (self.place / "a.ini").write_text("sometext = a=c\nkeys = 1\n")
        for options, out in [(("--config=a.ini", "--on", "--global=2s"), "run"),
                             (("--config=run/summary.json",), "again")]:
            self.simulate(*options, out=out)
            self.assertIn("a=c|ns3::ConstantRandomVariable[Constant=1]|2 ", self.printed)
            lines = (self.place / out / "history.ndjson").read_text().splitlines()
            self.assertEqual(len({json.loads(line)["key"] for line in lines}), 1)

    def test_a_bad_value_and_a_taken_name_are_refused_in_one_line(self):
        for option, further, cause in [("--on=perhaps", {}, "--on"), ("--keys=some", {}, "--keys"),
                                       ("--on", {"FURTHER_OPTION": "loss"}, 'AddValue("loss")')]:
            run = self.call(option, env=os.environ | further)
            self.assertEqual((run.returncode, run.stdout, run.stderr.count("\n")), (2, "", 1), run.stderr)
            self.assertIn(cause, run.stderr)
