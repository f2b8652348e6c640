# SPDX-License-Identifier: MIT
"""A run's summary.json repeats it, and so does the command in that file."""

import json
import os
import shlex

from simulating import Runs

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
