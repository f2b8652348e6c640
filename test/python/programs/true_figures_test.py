# SPDX-License-Identifier: MIT
"""What a run says about its clients, its operator, its detectors and its network is true."""

import collections
import json
import resource

from simulating import Runs


class Clients(Runs):
    def test_each_has_a_row_and_the_rows_add_up(self):
        clients = self.simulate("--clients=3", "--duration=20s",
                                "--fault=host-crash@9s:node=leader")["clients"]
        rows = self.rows("run/clients.csv")
        history = map(json.loads, (self.place / "run/history.ndjson").read_text().splitlines())
        self.assertEqual({int(row["client"]): int(row["operations"]) for row in rows},
                         collections.Counter(line["client"] for line in history))
        self.assertEqual(sum(int(row["answered"]) for row in rows), clients["answered"])
        self.assertEqual(max(float(row["latency_max_s"]) for row in rows), clients["latency_s"]["max"])
        self.assertNotIn("fared", self.printed)

    def test_one_that_is_cut_off_is_named(self):
        self.stack = "auto"
        places = [f"0,{a},{b},1ms," for a in range(1, 7) for b in range(1, a)]
        outage = [f"{time},6,{b},1ms,{loss}" for b in range(1, 6)
                  for time, loss in ((10, 1), (20, ""), (40, ""))]
        (self.place / "net.csv").write_text("\n".join(["time,from,to,delay,loss", *places, *outage]))
        summary = self.simulate("--topology=net.csv", "--nodes=3", "--clients=3", "--duration=30s", "--brief")
        self.assertIn("Client 6 fared far worse than the others", self.printed)
        self.assertEqual([float(row["availability"]) < 0.9 for row in self.rows("run/clients.csv")],
                         [False, False, True])
        self.assertEqual(summary["raft"]["downtime_s"], 0)


class Figures(Runs):
    stack = "auto"

    def test_an_operation_is_done_at_its_moment(self):
        (transfer,) = self.simulate("--nodes=3", "--duration=20s", "--operation=transfer@9.99s:node=1",
                                    "--fault=host-crash@10s:node=leader")["operations"]
        elected = [float(row["time_s"]) for row in self.rows("run/roles.csv") if row["role"] == "leader"]
        self.assertEqual(transfer["done_s"], elected[1])

    def test_no_latency_is_claimed_for_a_full_queue_that_no_heartbeat_has_measured(self):
        options = ("--topology=dumbbell", "--nodes=4", "--link-rate=2Mbps", "--duration=20s")
        self.assertIsNone(self.simulate(*options, "--tcp-flows=2")["network"]["path_latency_s"])
        self.assertAlmostEqual(self.simulate(*options)["network"]["path_latency_s"], 0.01, delta=0.001)

    def test_swim_gets_its_own_time_to_hear_of_a_restart(self):
        for nodes in 3, 5, 12:
            summary = self.simulate(f"--nodes={nodes}", "--detector=swim",
                                    "--fault=host-crash@10s+10s:node=2")
            self.assertEqual(summary["detectors"]["swim"]["mistakes"], 0)

    def test_a_paused_observer_makes_no_mistake_by_keeping_a_suspicion(self):
        for pause in "pause@12s", "pause@12s+8s":
            self.simulate("--nodes=3", "--duration=30s", "--detector=fixed-timeout",
                          "--fault=host-crash@5s+8s:node=3", f"--fault={pause}:node=2")
            self.assertNotIn(("2", "3"),
                             [(row["observer"], row["target"]) for row in self.rows("run/mistakes.csv")])

    def test_a_run_counts_its_right_incidents(self):
        summary = self.simulate("--detector=neural", "--random-faults", "--fault-gap=5s", "--duration=5min",
                                "--brief")
        outcomes = collections.Counter(row["outcome"] for row in self.rows("run/incident-spells.csv"))
        right = outcomes["right"] + outcomes["repeated"]
        diagnosis = summary["detectors"]["neural"]["diagnosis"]
        self.assertEqual((diagnosis["right_incidents"], diagnosis["partly_right_incidents"]),
                         (right, outcomes["partly right"]))
        self.assertIn(f"{outcomes.total()} incidents in all: {right} right, "
                      f"{outcomes['partly right']} partly right, {outcomes['wrong']} wrong.", self.printed)

    def test_faint_faults_are_counted_apart_from_those_that_look_like_others(self):
        for fault, counts, words in [("byzantine-selective@5s+30s:node=2", (0, 1),
                                      "1 fault looks like another"),
                                     ("slow-link@5s+30s:node=2,delay=1us,jitter=0s", (1, 0),
                                      "1 fault was too faint")]:
            summary = self.simulate("--detector=neural", "--warm-up=2min", "--duration=40s",
                                    f"--fault={fault}",
                                    "--brief")
            diagnosis = summary["detectors"]["neural"]["diagnosis"]
            self.assertEqual((diagnosis["too_faint"], diagnosis["look_alike"]), counts)
            self.assertIn(words, self.printed)


class Memory(Runs):
    def assert_fits(self, mebibytes, *options):
        def limit():
            resource.setrlimit(resource.RLIMIT_DATA, (mebibytes << 20, mebibytes << 20))

        run = self.call(*options, "--out=run", preexec_fn=limit)
        self.assertEqual(run.returncode, 0, run.stderr)

    def test_it_grows_only_with_the_number_of_cuts(self):
        self.assert_fits(300, "--fault=flapping@5s:node=2,period=10ms", "--duration=60s")

    def test_the_history_is_not_kept_in_it(self):
        self.assert_fits(120, "--nodes=1", "--duration=60s", "--request-rate=10000",
                         "--ns3::RaftClientApplication::Keys=1")
