# SPDX-License-Identifier: MIT
"""A user's protocol gets what Raft gets, as the example's Paxos shows. Hosts also run without one."""

import json
import subprocess

from simulating import PROGRAMS, Runs
from tshark import columns, needs_tshark

CRASH = "--fault=host-crash@8s+6s:node=leader"
# A follower misses some commands, and then replaces the leader.
LOST_WRITES = ("--nodes=3", "--request-rate=50", "--duration=20s", "--fault=partition@8s+0.8s:node=follower",
               "--fault=host-crash@8.7s:node=leader")


class Paxos(Runs):
    def call(self, *options, **more):
        return subprocess.run([PROGRAMS / "a-protocol-of-your-own", f"--stack={self.stack}", *options],
                              cwd=self.place, capture_output=True, text=True, **more)

    def check_history(self):
        return subprocess.run([PROGRAMS / "check-history", self.place / "run/history.ndjson"],
                              capture_output=True).returncode

    def test_its_leader_crashes_and_the_run_has_a_failover_a_diagnosis_and_a_checked_history(self):
        for self.stack, transport in [("direct", "udp"), ("ip", "udp"), ("ip", "tcp")]:
            with self.subTest(stack=self.stack, transport=transport):
                summary = self.simulate(CRASH, "--duration=20s", f"--transport={transport}", "--brief",
                                        "--detector=neural")
                self.assertEqual(summary["system"], "paxos")
                self.assertEqual(summary["cluster"]["elections_won"], 2)
                self.assertTrue(0.9 < summary["faults"][0]["failover_s"] < 2.1)
                self.assertEqual(summary["detectors"]["neural"]["diagnosis"]["correct"], 1)
                self.assertIn("paxos: 2 elections", self.printed)
                self.assertEqual(self.check_history(), 0)

    def test_it_does_not_jam_on_a_busy_link_that_loses_packets(self):
        summary = self.simulate("--topology=star", "--link-rate=20Mbps", "--link-delay=2ms", "--nodes=4",
                                "--request-rate=130", "--ns3::RaftClientApplication::ValueSize=4000",
                                "--loss=0.02", "--warm-up=10s", "--duration=20s")
        self.assertEqual(summary["clients"]["availability"], 1)
        self.assertLess(summary["clients"]["latency_s"]["p50"], 0.07)

    def test_a_restarted_server_catches_up(self):
        summary = self.simulate(CRASH, "--duration=20s", "--replication-trace")
        crashed = summary["faults"][0]["target"]
        applied = [int(row["index"]) for row in self.rows("run/replication.csv") if row["server"] == crashed]
        self.assertGreater(max(applied), summary["cluster"]["commits"] - 10)

    def test_a_promise_with_large_values_is_sent_in_parts(self):
        summary = self.simulate("--duration=30s", "--ns3::RaftClientApplication::ValueSize=10000",
                                "--fault=partition@10s+2s:node=follower", "--check-invariants")
        self.assertGreater(summary["cluster"]["elections_won"], 1)
        self.assertEqual(summary["clients"]["availability"], 1)
        self.assertEqual(self.check_history(), 0)

    def test_a_detector_shortens_the_failover(self):
        for detector in ("fixed-timeout:timeout=300ms", "neural", "oracle"):
            with self.subTest(detector):
                summary = self.simulate(CRASH, "--duration=12s", f"--act-on={detector}")
                self.assertEqual(summary["acts_on"], detector.partition(":")[0])
                self.assertLess(summary["faults"][0]["failover_s"], 0.5)
                self.assertLess(summary["clients"]["latency_s"]["max"], 0.5, "a leader tells the clients")

    def test_a_restarted_process_learns_what_its_detector_still_suspects(self):
        summary = self.simulate("--duration=20s", "--act-on=oracle", "--fault=host-crash@4s:node=1",
                                "--fault=process-crash@8s+2s:node=2", "--fault=host-crash@15s:node=leader")
        self.assertLess(summary["faults"][2]["failover_s"], 0.1)

    def test_the_command_of_a_run_repeats_it(self):
        first = self.simulate(CRASH, "--duration=12s", "--election-timeout=300ms")
        self.assertRegex(first["command"], "^a-protocol-of-your-own .* --protocol=paxos ")
        self.assertIn("'paxos' is not raft", Runs.call(self, "--config=run/summary.json").stderr)
        self.assertEqual(self.call("--config=run/summary.json", "--out=again").returncode, 0)
        self.assertEqual((self.place / "run/history.ndjson").read_bytes(),
                         (self.place / "again/history.ndjson").read_bytes())

    def test_a_broken_rule_is_found_by_the_run_and_by_the_check(self):
        self.assertEqual(self.simulate(*LOST_WRITES)["safety"]["verdict"], "safe")
        self.assertEqual(self.check_history(), 0)

        run = self.call(*LOST_WRITES, "--protocol=broken-paxos", "--quiet", "--out=run")
        self.assertIn("warning: broken-paxos is unsafe", run.stderr)
        safety = json.loads((self.place / "run/summary.json").read_text())["safety"]
        self.assertEqual((safety["verdict"], safety["agreement"]), ("unsafe", False))
        self.assertEqual(self.check_history(), 1)
        stopped = self.call(*LOST_WRITES, "--protocol=broken-paxos", "--check-invariants")
        self.assertEqual(stopped.returncode, 2)
        self.assertIn("UNSAFE", stopped.stderr)

    def test_what_only_raft_has_is_refused_in_one_line(self):
        for option, expected in [
            ("--fault=byzantine-twin@5s:node=1", "this lie does not know the messages of paxos"),
            ("--operation=transfer@5s", "expected --protocol=raft"),
            ("--voters=3", "expected --protocol=raft"),
            ("--raft-trace", "expected --protocol=raft or tendermint"),
            ("--act-on=neural:delay=rank", "paxos chooses its leader itself"),
            ("--protocol=pbft", "is not paxos, broken-paxos, raft, tendermint or none"),
        ]:
            with self.subTest(option):
                run = self.call(option, "--out=run")
                self.assertEqual((run.returncode, run.stderr.count("\n")), (2, 1), run.stderr)
                self.assertIn(expected, run.stderr)

    def test_random_plans_have_no_lies(self):
        for protocol, has_lies in [("paxos", False), ("none", False), ("raft", True)]:
            with self.subTest(protocol):
                summary = self.simulate(f"--protocol={protocol}", "--random-faults", "--fault-gap=1s",
                                        "--fault-weights=byzantine-lying:100,byzantine-selective:100",
                                        "--duration=60s", "--allow-unused")
                kinds = {fault["kind"] for fault in summary["faults"]}
                self.assertTrue(kinds)
                self.assertEqual(any("byzantine" in kind for kind in kinds), has_lies)

    def test_raft_in_the_same_program_is_that_of_consensus_scenario(self):
        self.simulate(CRASH, "--duration=12s", "--protocol=raft")
        Runs.call(self, CRASH, "--duration=12s", "--out=plain")
        self.assertEqual((self.place / "run/history.ndjson").read_bytes(),
                         (self.place / "plain/history.ndjson").read_bytes())

    @needs_tshark
    def test_wireshark_shows_its_messages(self):
        self.stack = "ip"
        self.simulate("--duration=3s", "--pcap")
        capture = self.place / "run/pcap/server-1-0.pcap"
        self.assertIn(("33",), columns(capture, "plugin.length", only="plugin"))
        self.assertEqual(columns(capture, "frame.number", only="consensus.malformed"), [])


class NoProtocol(Runs):
    def test_faults_are_diagnosed_and_figures_of_leaders_and_clients_are_left_out(self):
        for form in ("--brief", "--verbose"):
            with self.subTest(form):
                summary = self.simulate("--protocol=none", "--detector=neural", "--duration=30s", form,
                                        "--fault=process-crash@8s+6s:node=2",
                                        "--fault=partition@20s+6s:node=3")
                self.assertEqual(summary["detectors"]["neural"]["diagnosis"]["correct"], 2)
                self.assertEqual(summary["system"], "none")
                self.assertFalse({"raft", "cluster", "clients"} & set(summary))
                self.assertNotRegex(self.printed, "Raft|leader|election|[Cc]lient|commit")
                self.assertEqual([row["role"] for row in self.rows("run/roles.csv") if row["server"] == "2"],
                                 ["up", "down", "up"])

    def test_what_needs_a_protocol_is_refused_in_one_line(self):
        for option, expected in [
            ("--fault=host-crash@5s:node=leader", "no server leads with --protocol=none"),
            ("--fault=byzantine-lying@5s:node=1", "lies need a protocol"),
            ("--act-on=neural", "option --act-on: expected --protocol=raft"),
            ("--election-timeout=1s", "option --election-timeout: expected --protocol=raft"),
        ]:
            with self.subTest(option):
                run = self.call("--protocol=none", option)
                self.assertEqual((run.returncode, run.stderr.count("\n")), (2, 1), run.stderr)
                self.assertIn(expected, run.stderr)
