# SPDX-License-Identifier: MIT
"""Protocols that are not shaped like Raft: the example's PBFT, and registers without a log."""

import subprocess
from typing import Any

from simulating import PROGRAMS, Runs


class OwnProgram(Runs):
    program = ""

    def call(self, *options: str, **more: Any) -> subprocess.CompletedProcess[str]:
        return subprocess.run([PROGRAMS / self.program, f"--stack={self.stack}", "--brief", *options],
                              cwd=self.place, capture_output=True, text=True, **more)

    def is_linearizable(self) -> bool:
        check = subprocess.run([PROGRAMS / "check-history", self.place / "run/history.ndjson"],
                               capture_output=True)
        return {0: True, 1: False}[check.returncode]


class Pbft(OwnProgram):
    program = "a-byzantine-protocol"

    def test_a_healthy_cluster_has_no_downtime(self) -> None:
        for options in (["--topology=lan"], ["--topology=wan"], ["--loss=0.01"]):
            with self.subTest(options):
                summary = self.simulate("--nodes=4", "--duration=20s", *options)
                self.assertEqual((summary["cluster"]["elections_won"], summary["cluster"]["uptime"]), (1, 1))
                self.assertGreater(summary["clients"]["answered"], 150)

    def test_slow_answers_are_no_downtime(self) -> None:
        summary = self.simulate("--nodes=4", "--duration=40s", "--fault=host-crash@5s:node=3",
                                "--fault=slow-link@30s:node=4,delay=100ms")
        self.assertEqual(summary["cluster"]["downtime_s"], 0)

    def test_false_replies_fool_clients_only_if_more_servers_give_them_than_are_tolerated(self) -> None:
        for servers, liars, expected in [(4, 1, True), (4, 2, False), (7, 2, True), (7, 3, False)]:
            with self.subTest(servers=servers, liars=liars):
                self.simulate(f"--nodes={servers}", "--duration=6s", "--check-invariants",
                              *(f"--fault=byzantine-false-replies@2s:node={2 + i}" for i in range(liars)))
                self.assertEqual(self.is_linearizable(), expected)
                self.assertEqual("UNSAFE: honest servers agree, and" not in self.printed, expected)

    def test_an_equivocating_primary_is_replaced_and_diagnosed(self) -> None:
        summary = self.simulate("--nodes=4", "--duration=15s", "--detector=neural", "--check-invariants",
                                "--fault=byzantine-equivocating@8s:node=leader")
        self.assertEqual(summary["cluster"]["elections_won"], 2)
        (incident,) = self.rows("run/incidents.csv")
        self.assertRegex(incident["diagnosis"], r"^1 byzantine, accused by [234], [234]")
        self.assertEqual(summary["detectors"]["neural"]["diagnosis"]["correct"], 1)
        self.assertTrue(self.is_linearizable())

    def test_a_backup_has_no_occasion_to_equivocate_so_nothing_is_missed(self) -> None:
        self.simulate("--nodes=4", "--duration=15s", "--detector=neural",
                      "--fault=byzantine-equivocating@5s:node=2")
        self.assertNotIn("MISSED", self.printed)

    def test_a_mute_primary_is_replaced_and_the_wait_of_clients_is_downtime(self) -> None:
        summary = self.simulate("--nodes=4", "--duration=12s", "--fault=byzantine-mute@5s:node=leader")
        self.assertEqual(summary["cluster"]["elections_won"], 2)
        self.assertTrue(0.9 < summary["cluster"]["downtime_s"] < 3, summary["cluster"])

    def test_a_primary_that_restarts_in_its_old_view_ends_no_later_leadership(self) -> None:
        summary = self.simulate("--nodes=4", "--topology=dumbbell", "--duration=30s",
                                "--fault=process-crash@4s+5s:node=1",
                                "--fault=omission@7s+8s:node=2,loss=0.6")
        leaders = [row["server"] for row in self.rows("run/roles.csv") if row["role"] == "leader"]
        self.assertEqual(leaders[:3], ["1", "2", "1"])
        self.assertLess(summary["cluster"]["downtime_s"], 11, "the faults last no longer")

    def test_servers_without_a_quorum_do_not_run_ahead_through_the_views(self) -> None:
        for acting in [], ["--act-on=fixed-timeout"]:
            with self.subTest(acting):
                summary = self.simulate("--nodes=4", "--duration=150s", "--request-rate=2", *acting,
                                        "--fault=host-crash@10s+100s:node=3,exact=1",
                                        "--fault=host-crash@10s+100s:node=4,exact=1",
                                        "--fault=host-crash@110s:node=1,exact=1")
                self.assertLess(summary["cluster"]["downtime_s"], 105)

    def test_a_majority_without_the_quorum_is_down_even_without_clients(self) -> None:
        summary = self.simulate("--nodes=7", "--duration=20s", "--clients=0", "--election-timeout=100s",
                                *(f"--fault=host-crash@5s+10s:node={server}" for server in (5, 6, 7)))
        self.assertAlmostEqual(summary["cluster"]["downtime_s"], 10, delta=0.2)

    def test_random_plans_have_its_lies_at_one_of_four_servers_at_a_time(self) -> None:
        faults = self.simulate("--nodes=4", "--random-faults", "--fault-gap=1s", "--duration=200s",
                               "--clients=0", "--ns3::ProtocolApplication::HeartbeatInterval=500ms",
                               "--fault-weights=byzantine-mute:50,byzantine-equivocating:50,"
                               "byzantine-false-replies:0,byzantine-lying:50", "--allow-unused")["faults"]
        lies = [fault for fault in faults if fault["kind"].startswith("byzantine-")]
        self.assertEqual({lie["kind"] for lie in lies} - {"byzantine-selective", "byzantine-stale-replay"},
                         {"byzantine-mute", "byzantine-equivocating"})
        for lie, later in zip(lies, lies[1:]):
            self.assertLess(lie["end_s"], later["start_s"])

    def test_its_lies_leave_the_random_plans_of_raft_as_they_are(self) -> None:
        options = ("--protocol=raft", "--random-faults", "--fault-gap=1s", "--duration=60s", "--clients=0")
        self.simulate(*options)
        Runs.call(self, *options, "--out=plain")
        self.assertEqual(self.rows("run/faults.csv"), self.rows("plain/faults.csv"))

    def test_a_lie_that_the_protocol_has_not_named_is_refused_in_one_line(self) -> None:
        for options, expected in [
            (["--fault=byzantine-twin@5s:node=1"], "expected byzantine-equivocating, byzantine-false-"),
            (["--fault=byzantine-mute@5s:node=1", "--protocol=raft"], "a protocol that has named this lie"),
        ]:
            with self.subTest(options):
                run = self.call(*options)
                self.assertEqual((run.returncode, run.stderr.count("\n")), (2, 1), run.stderr)
                self.assertIn(expected, run.stderr)


class Registers(OwnProgram):
    program = "register-program"

    def test_they_answer_without_a_log_or_a_leader(self) -> None:
        summary = self.simulate("--clients=3", "--duration=20s", "--detector=neural", "--check-invariants",
                                "--fault=host-crash@8s+6s:node=3")
        self.assertGreater(summary["clients"]["answered"], 150)
        self.assertEqual((summary["cluster"]["uptime"], summary["cluster"]["leaderless_s"]), (1, None))
        self.assertEqual(summary["detectors"]["neural"]["diagnosis"]["correct"], 1)
        self.assertEqual((summary["safety"]["agreement"], summary["safety"]["linearizable"]), (None, True))
        self.assertIn("registers: no leader and 0 s of downtime", self.printed)
        self.assertTrue(self.is_linearizable())

    def test_neither_a_retry_nor_a_duplicate_makes_a_write_take_effect_twice(self) -> None:
        self.simulate("--clients=3", "--duration=20s", "--request-rate=100", "--loss=0.05", "--duplicate=0.2",
                      "--reorder=0.2", "--ns3::RaftClientApplication::Keys=1")
        self.assertTrue(self.is_linearizable())

    def test_unanswered_time_is_downtime_whatever_the_protocol_has_stated(self) -> None:
        for protocol in ("registers", "boastful"):
            with self.subTest(protocol):
                summary = self.simulate(f"--protocol={protocol}", "--nodes=3", "--duration=30s",
                                        *(f"--fault=host-crash@5s+20s:node={server}" for server in (2, 3)))
                self.assertAlmostEqual(summary["cluster"]["downtime_s"], 20, delta=1)
