# SPDX-License-Identifier: MIT
"""An option that asks for a file leaves the run as it is, unless the file needs heartbeats."""

import re

from simulating import Runs

LEAVE_THE_RUN = ["--report", "--oracle", "--replication-trace", "--raft-trace", "--pcap", "--ascii",
                 "--flowmon", "--netanim"]
NEED_HEARTBEATS = ["--observations", "--incidents", "--heartbeat-trace", "--round-trip-trace"]
CRASH = ["--nodes=4", "--loss=0.05", "--duration=8s", "--fault=host-crash@4s+2s:node=leader"]


class Looking(Runs):
    stack = "auto"

    def course(self, *options):
        self.simulate(*options)
        return [(self.place / "run" / name).read_text()
                for name in ("history.ndjson", "roles.csv", "faults.csv", "suspicions.csv")]

    def test_each_option_for_output_is_in_one_list_and_the_help_says_which(self):
        groups = re.findall(r"^Further results(.*?)\n\n", self.call("--help").stdout, re.M | re.S)
        self.assertEqual([re.findall(r"^  (--[a-z-]+)", group, re.M) for group in groups],
                         [[option.split("=")[0] for option in LEAVE_THE_RUN], NEED_HEARTBEATS])

    def test_a_file_changes_nothing(self):
        for scenario in (CRASH,
                         [*CRASH, "--protocol=tendermint", "--transport=tcp"],
                         [*CRASH, "--topology=csma", "--link-rate=5Mbps", "--link-delay=2ms"],
                         [*CRASH, "--topology=lte", "--detector=neural", "--warm-up=2s"]):
            plain = self.course(*scenario)
            for option in LEAVE_THE_RUN:
                with self.subTest(scenario=scenario[4:], option=option):
                    self.assertTrue(self.course(*scenario, option) == plain)

    def test_files_of_heartbeats_all_give_the_run_with_heartbeats(self):
        with_heartbeats = self.course(*CRASH, "--heartbeat-trace")
        self.assertTrue(with_heartbeats != self.course(*CRASH))
        for option in NEED_HEARTBEATS:
            with self.subTest(option):
                self.assertTrue(self.course(*CRASH, option)[:3] == with_heartbeats[:3])
