# SPDX-License-Identifier: MIT
"""Raft keeps working on a busy link, with loss, reordering and followers that lag."""

from busy_link import CLIENT, SERVER, BusyLink, star

HALF_FULL = star(20, 3, 200, 4000)
TWO_THIRDS_FULL = (*star(10, 5, 300, 1000), "--warm-up=8s", "--duration=10s")
BIT_ERRORS = "--error-model=ns3::RateErrorModel[ErrorRate=1e-5|ErrorUnit=ERROR_UNIT_BIT]"


class Minority(BusyLink):
    def test_a_lossy_follower_costs_little_more_than_a_dead_one(self):
        for transport in "udp", "tcp":
            with self.subTest(transport):
                run = (*HALF_FULL, f"--transport={transport}", "--warm-up=5s", "--duration=15s")
                self.simulate(*run, "--fault=host-crash@1s:node=3")
                dead = self.median(since=7)
                self.simulate(*run, "--fault=omission@1s:node=3,loss=0.1,direction=in")
                self.assert_all_answered()
                self.assertLess(self.median(since=7), 1.2 * dead)

    def test_the_leader_is_not_blamed_for_a_lossy_follower(self):
        self.simulate(*HALF_FULL, "--warm-up=30s", "--duration=20s", "--detector=neural",
                      "--fault=omission@5s:node=3,loss=0.1,direction=in")
        diagnoses = [row["diagnosis"] for row in self.rows("run/incidents.csv")]
        self.assertEqual([text for text in diagnoses if text.startswith("1 ")], [])

    def test_a_follower_catches_up_by_a_snapshot_in_spite_of_loss(self):
        self.simulate(*star(20, 3, 400, 1000), "--loss=0.01", f"{CLIENT}Keys=5000", "--duration=25s",
                      f"{SERVER}SnapshotThreshold=500", "--operation=transfer@3s:node=1",
                      "--fault=process-crash@5s+10s:node=3", "--raft-trace", "--check-invariants")
        self.assert_all_answered()
        self.assertNotEqual(self.lines("raft-trace.ndjson", '"name":"InstallSnapshot"'), [])
        self.assert_caught_up(3)

    def test_a_new_member_catches_up_without_harm_or_elections(self):
        run = (*star(20, 4, 200, 4000), "--voters=3", "--warm-up=25s", "--act-on=neural",
               "--ns3::ElectionAdviser::OperatorHold=0s")
        self.simulate(*run, "--duration=10s")
        alone = self.median(since=27)
        summary = self.simulate(*run, "--duration=40s", "--operation=add@2s:node=4")
        self.assert_all_answered()
        added = summary["operations"][-1]["done_s"]
        self.assertIsNotNone(added)
        self.assertLess(self.median(27, added), 1.2 * alone)
        self.assertEqual([row for row in self.rows("run/roles.csv")
                          if row["role"] == "leader" and float(row["time_s"]) > 27], [])

    def test_a_follower_that_returns_over_tcp_costs_no_request(self):
        self.simulate(*star(5, 3, 50, 4000), "--transport=tcp", "--warm-up=5s", "--duration=75s",
                      "--fault=blackout@1s+25s:node=3", "--raft-trace")
        self.assert_all_answered()
        self.assertLess(self.median(32, 47), 1.2 * self.median(7, 30))
        self.assert_caught_up(3)

    def test_a_follower_that_lags_gets_the_whole_link_once_it_is_needed(self):
        self.simulate(*HALF_FULL, "--warm-up=5s", "--duration=20s", "--fault=host-crash@1s+5s:node=3",
                      "--fault=host-crash@7s:node=2")
        self.assert_all_answered()
        self.assertLess(self.median(since=18), 0.03)

    def test_a_lossy_follower_carries_the_load_while_the_other_ones_disk_hangs(self):
        self.simulate(*HALF_FULL, "--warm-up=5s", "--duration=20s", "--fault=disk-stall@8s+12s:node=2",
                      "--fault=omission@1s:node=3,loss=0.1,direction=in")
        self.assert_all_answered()
        self.assertLess(self.median(since=18), 0.06)


class LossAndReordering(BusyLink):
    def test_reordering_costs_neither_time_nor_bytes(self):
        self.simulate(*TWO_THIRDS_FULL)
        clean = self.median()
        for share in 0.05, 0.15:
            self.simulate(*TWO_THIRDS_FULL, f"--reorder={share}", "--raft-trace")
            self.assert_all_answered()
            self.assertLess(self.median(), 1.2 * clean)
            self.assertLess(self.resent_share(), 0.01)

    def test_loss_from_the_start_causes_no_downtime(self):
        summary = self.simulate("--topology=multi-az", "--link-rate=15Mbps", "--loss=0.02", "--duration=15s",
                                "--request-rate=200", f"{CLIENT}ValueSize=1200")
        self.assert_all_answered()
        self.assertLess(summary["raft"]["downtime_s"], 0.1)

    def test_large_values_survive_bit_errors_at_a_bounded_cost(self):
        summary = self.simulate(BIT_ERRORS, f"{CLIENT}ValueSize=6000", "--duration=20s")
        self.assert_all_answered()
        self.assertLess(summary["raft"]["bytes_per_commit"], 2 * 4 * 6000)

    def test_clients_repeat_lost_requests_in_time(self):
        self.simulate(BIT_ERRORS, f"{CLIENT}ValueSize=1000", "--nodes=3", "--request-rate=200",
                      "--duration=20s")
        self.assert_all_answered()
        self.assertLess(max(self.waits(5, 15)), 1)

    def test_reads_alone_do_not_wait_for_the_next_heartbeat_after_a_lost_round(self):
        self.simulate("--nodes=3", "--loss=0.05", "--request-rate=2000", f"{CLIENT}WriteRatio=0",
                      "--duration=8s", "--fault=host-crash@0s:node=3")
        self.assertLess(self.median(since=5), 0.002)


class Jams(BusyLink):
    def test_end_soon_after_their_cause(self):
        # The loss ends at 21 s. TCP first waits for its timeouts, and then delivers all that it holds.
        for transport, over in ("udp", 23), ("tcp", 36):
            with self.subTest(transport):
                self.simulate(*star(10, 5, 300, 1000), f"--transport={transport}", "--warm-up=8s",
                              "--duration=40s", "--fault=omission@5s+8s:node=1,loss=0.3")
                self.assertLess(max(self.waits(over, over + 5)), 1)
                self.assertLess(self.median(since=over + 5), 2 * self.median(9, 13))

    def test_an_overloaded_leader_stays_and_fills_its_link(self):
        summary = self.simulate(*star(10, 5, 450, 1000), f"{CLIENT}WriteRatio=1", "--duration=30s")
        self.assertLessEqual(summary["raft"]["elections_won"], 2)
        answered = [each for each in self.lines("history.ndjson") if 15 <= each["ret"] < 25]
        self.assertGreater(len(answered) / 10, 0.8 * 10e6 / 8 / (4 * 1000))

    def test_an_operator_can_move_the_leadership_off_a_thin_link_which_then_keeps_up(self):
        (self.place / "thin.csv").write_text(
            "from,to,delay,rate\n1,office,0.1ms,2Mbps\nclient-4,office,0.1ms,1Gbps\n"
            "office,hub,1ms,1Gbps\nhub,2,40ms,1Gbps\nhub,3,40ms,1Gbps\n")
        # Where server 1 wins the first election, the held-up requests jam its link from the start.
        for seed in 2, 5, 13, 16:
            with self.subTest(seed):
                self.simulate("--topology=thin.csv", "--nodes=3", "--request-rate=200", f"--seed={seed}",
                              f"{CLIENT}ValueSize=1000", "--warm-up=30s", "--operation=transfer@0s:node=2",
                              "--duration=30s")
                self.assertIsNotNone(self.summary["operations"][-1]["done_s"])
                # Server 1 is in the majority again, and not the far server 3.
                self.assertLess(self.median(since=53), 0.2)


class LongPaths(BusyLink):
    def test_carry_far_more_than_a_small_window(self):
        for transport in "udp", "tcp":
            with self.subTest(transport):
                self.simulate(*star(1000, 3, 400, 16000, "10ms"), f"--transport={transport}", "--warm-up=6s",
                              "--duration=4s")
                self.assert_all_answered()
                self.assertLess(self.median(), 0.09)  # two round trips of 40 ms

    def test_stay_full_when_the_leaders_link_becomes_longer(self):
        self.simulate(*star(100, 3, 400, 4000), "--warm-up=5s", "--duration=12s",
                      "--fault=slow-link@1s:node=1,delay=100ms")
        self.assert_all_answered()
        self.assertLess(self.median(12, 15), 0.55)  # at most two and a half round trips
