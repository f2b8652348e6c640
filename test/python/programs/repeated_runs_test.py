# SPDX-License-Identifier: MIT
"""A run's summary.json repeats it, and so does the command in that file."""

import json
import os
import re
import shlex
import shutil

from simulating import ROOT, Runs

CRASH = ["--duration=6s", "--fault=host-crash@4s:node=leader", "--detector=phi-gaussian"]


class RepeatedRuns(Runs):
    stack = "auto"

    def files(self, *options, variable=None):
        environment = os.environ | ({"NS_ATTRIBUTE_DEFAULT": variable} if variable else {})
        self.done = self.call(*options, "--out=run", env=environment)
        self.assertEqual(self.done.returncode, 0, self.done.stderr)
        return [(self.place / "run" / name).read_text() for name in ("history.ndjson", "suspicions.csv")]

    def assert_repeats(self, first):
        summary = (self.place / "run/summary.json").read_text()
        (self.place / "first.json").write_text(summary)
        self.assertTrue(self.files("--config=first.json") == first)
        command = shlex.split(json.loads(summary)["command"])[1:]
        self.assertTrue(self.files(*(word for word in command if word != "--stack=auto")) == first)

    def test_with_what_the_topology_has_chosen_and_with_a_given_zero(self):
        for options in ("--topology=lte", "--topology=lte --jitter=0s", "--topology=wan --random-network",
                        "--topology=wan --random-network --burst-loss=0",
                        "--topology=wan:Ireland,Tokyo,London",
                        "--topology=wan:Ireland,Tokyo,London --nodes=5"):
            with self.subTest(options):
                self.assert_repeats(self.files(*CRASH, *options.split()))

    def refusal_of_repeat(self):
        run = self.call("--config=run/summary.json", "--out=input.txt-own.ncm")
        self.assertEqual((run.returncode, run.stderr.count("\n")), (2, 1), run.stderr)
        return run.stderr

    def test_a_changed_input_is_refused_until_the_command_line_names_one(self):
        for option, before, after in [("--fault-file", "pause@1s+1s", "pause@2s+1s"),
                                      ("--topology", "ms,rtt,A,B\nA,1,2", "ms,rtt,A,B\nA,1,3"),
                                      ("--host-stalls", "start_s,pause_s\n1,1\n5,1",
                                       "start_s,pause_s\n2,1\n5,1")]:
            with self.subTest(option):
                (self.place / "input.txt").write_text(before)
                self.simulate("--duration=3s", f"{option}=input.txt")
                self.simulate("--config=run/summary.json", out="again")
                (self.place / "input.txt").write_text(after)
                self.assertIn("input.txt has changed", self.refusal_of_repeat())
                if option != "--host-stalls":  # of which a run may have several
                    self.simulate("--config=run/summary.json", f"{option}=input.txt", out="again")

    def test_a_changed_model_is_refused_and_the_earlier_one_repeats_the_run(self):
        shutil.copy(ROOT / "models/core.ncm", self.place / "own.ncm")
        first = self.files(*CRASH, "--detector=neural:model=own.ncm,hold=2s")
        (self.place / "own.ncm").rename(self.place / "earlier.ncm")
        shutil.copy(ROOT / "models/witness.ncm", self.place / "own.ncm")
        option = re.search(r"own.ncm has changed.* (--detector=\S+)FILE", self.refusal_of_repeat())[1]
        self.assertEqual(option, "--detector=neural:hold=2s,model=")
        self.assertTrue(self.files("--config=run/summary.json", f"{option}earlier.ncm") == first)
        self.assertTrue(self.files("--config=run/summary.json") == first, "and so does the new summary")

    def test_a_changed_model_that_acts_is_named_in_its_own_option(self):
        shutil.copy(ROOT / "models/core.ncm", self.place / "own.ncm")
        self.simulate("--duration=1s", "--act-on=neural:model=own.ncm")
        shutil.copy(ROOT / "models/witness.ncm", self.place / "own.ncm")
        self.assertIn("give --act-on again", self.refusal_of_repeat())
        self.simulate("--config=run/summary.json", "--act-on=neural:model=own.ncm")

    def test_the_refusal_says_where_an_earlier_pretrained_model_is(self):
        summary = self.simulate("--duration=1s", "--detector=neural")
        summary["models"]["models/vitals.ncm"]["sha256"] = "0" * 64
        summary["project"]["commit"] = "8d9cddde-dirty"
        (self.place / "run/summary.json").write_text(json.dumps(summary))
        self.assertIn("git show 8d9cddde:models/vitals.ncm > earlier.ncm", self.refusal_of_repeat())
        self.simulate("--config=run/summary.json", "--detector=neural:model=models/vitals.ncm")

    def test_with_the_variable_of_attributes(self):
        plain = self.files(*CRASH)
        interval = "ns3::HeartbeatMonitor::Interval"
        for variable, options in [(f"{interval}=400ms", []),
                                  (f"{interval}=400ms", [f"--{interval}=50ms"]),
                                  (f"ns3::RaftClientApplication::Keys=2;{interval}=0.2s;", []),
                                  (f"ns3::Ipv4L3Protocol::DefaultTtl=9;{interval}=1s", [])]:
            with self.subTest(variable=variable, options=options):
                first = self.files(*CRASH, *options, variable=variable)
                self.assertEqual(self.done.stderr, "")
                self.assertTrue(first != plain)
                self.assert_repeats(first)

    def test_a_setting_that_the_summary_cannot_repeat_gets_a_warning(self):
        self.stack = "direct"
        for variable, warning in [
                ("ns3::HeartbeatMonitor::Intervall=400ms", "has no effect"),
                ("ns3::Ipv4L3Protocol::DefaultTtl=9", "is not recorded"),
                ("ns3::TendermintApplication::CommitDelay=2s", "is not recorded"),
                ("ns3::SimpleNetDevice::ReceiveErrorModel=ns3::RateErrorModel", "is not recorded")]:
            with self.subTest(variable):
                self.files("--duration=1s", variable=variable)
                self.assertIn(f"{variable} in NS_ATTRIBUTE_DEFAULT {warning}", self.done.stderr)
                self.files("--config=run/summary.json")
