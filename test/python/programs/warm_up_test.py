# SPDX-License-Identifier: MIT
"""A warm-up shifts all times, and results leave it out. Runs say what has decided."""

import json
import shutil
import struct
import subprocess
import unittest

from simulating import PROGRAMS, Runs

CRASH = ("--duration=20s", "--fault=host-crash@8s+5s:node=leader", "--detector=neural,phi-gaussian")


class WarmUp(Runs):
    def times(self, name, column="time_s"):
        return [float(row[column]) for row in self.rows(f"run/{name}")]

    def test_faults_operations_and_the_load_count_from_its_end(self):
        options = (*CRASH, "--random-faults", "--duration=60s", "--operation=transfer@4s", "--load-start=2s")
        cold, warm = (self.simulate(*options[1:], *more) for more in ([], ["--warm-up=100s"]))
        self.assertGreater(len(cold["faults"]), 1)
        self.assertEqual([(fault["kind"], round(fault["start_s"] + 100, 6)) for fault in cold["faults"]],
                         [(fault["kind"], round(fault["start_s"], 6)) for fault in warm["faults"]])
        self.assertAlmostEqual(warm["operations"][0]["done_s"], 104, delta=0.1)
        with (self.place / "run/history.ndjson").open() as history:
            self.assertAlmostEqual(json.loads(history.readline())["call"], 102.2, delta=0.2)
        self.assertEqual(self.times("labels.csv")[-1], 160)

    def test_figures_leave_it_out(self):
        cold, warm = (self.simulate(*CRASH, *more) for more in ([], ["--warm-up=100s"]))
        raft = warm["raft"]
        self.assertEqual((raft["elections_won"], raft["startup_s"]), (1, 0))
        self.assertAlmostEqual(raft["downtime_s"], warm["faults"][0]["failover_s"], places=6)
        self.assertAlmostEqual(raft["uptime"], 1 - raft["downtime_s"] / 20)
        for part, figure in (("raft", "commits"), ("clients", "operations")):
            self.assertAlmostEqual(warm[part][figure] / cold[part][figure], 1, delta=0.2)
        for figure in ("pair_hours", "bytes_per_s"):
            own = [run["detectors"]["neural"][figure] for run in (cold, warm)]
            self.assertAlmostEqual(own[1] / own[0], 1, delta=0.05)

    def test_files_begin_at_its_end_but_for_the_heartbeats(self):
        self.stack = "ip"
        self.simulate(*CRASH, "--warm-up=30s", "--observations", "--heartbeat-trace", "--raft-trace",
                      "--pcap", "--detector=fixed-timeout:timeout=50ms", "--replication-trace")
        for name in ("labels", "observations", "verdicts", "roles", "suspicions"):
            self.assertEqual(self.times(f"{name}.csv")[0], 30, name)
        self.assertEqual(sorted(row["role"] for row in self.rows("run/roles.csv")[:5]),
                         ["follower"] * 4 + ["leader"])
        self.assertGreaterEqual(self.times("replication.csv", "call_s")[0], 30)
        self.assertLess(self.times("heartbeats.csv", "sent_s")[0], 1)
        with (self.place / "run/raft-trace.ndjson").open() as trace:
            self.assertGreaterEqual(json.loads(trace.readline())["t"], 30)
        capture = (self.place / "run/pcap/server-1-0.pcap").read_bytes()
        self.assertEqual(struct.unpack_from("<I", capture, 24), (30,), "seconds of the first packet")
        subprocess.run([PROGRAMS / "check-history", self.place / "run/history.ndjson"], check=True,
                       capture_output=True)

    @unittest.skipUnless(shutil.which("time"), "GNU time is missing")
    def test_a_report_keeps_none_of_its_requests_in_memory(self):
        def kibibytes(*options):
            command = ["/usr/bin/time", "--format=%M", PROGRAMS / "consensus-scenario", "--stack=direct",
                       "--nodes=3", "--request-rate=1000", "--warm-up=30s", "--duration=1s", "--out=run"]
            return int(subprocess.run([*command, *options], cwd=self.place, capture_output=True,
                                      check=True).stderr.split()[-1])

        self.assertLess(kibibytes("--report") - kibibytes(), 8000)

    def test_clients_run_in_it_unless_their_start_is_given(self):
        busy = ("--nodes=3", "--topology=star", "--link-rate=10Mbps", "--request-rate=100", "--warm-up=1min",
                "--ns3::RaftClientApplication::ValueSize=4000", "--duration=30s", "--detector=neural")
        for options, recorded, is_leader_reported in [([], "warm-up", False),
                                                      (["--load-start=0s"], "0s", True)]:
            summary = self.simulate(*busy, *options)
            self.assertEqual(summary["options"]["load-start"], recorded)
            self.assertEqual(bool(self.rows("run/incidents.csv")), is_leader_reported)
            self.assertAlmostEqual(summary["clients"]["operations"], 3000, delta=200)
            self.assertEqual(self.simulate("--config=run/summary.json", out="again")["clients"],
                             summary["clients"])

    def test_features_remember_it(self):
        def last_row(*times):
            self.simulate("--topology=internet", "--clients=0", "--profile=vitals", "--observations", *times)
            return self.rows("run/observations.csv")[-1]

        warm, whole = last_row("--warm-up=100s", "--duration=2s"), last_row("--duration=102s")
        for feature in ("latency_vs_5_minutes", "drop_vs_5_minutes", "latency_shift"):
            self.assertEqual(warm[feature], whole[feature], feature)

    def test_all_detectors_watch_it(self):
        crash = ("--topology=lte", "--duration=5s", "--fault=host-crash@0.5s:node=2", "--detector=neural",
                 "--detector=longest-silence")
        cold, warm = (self.simulate(*crash, *more) for more in ([], ["--warm-up=10min"]))
        for name in cold["detectors"]:
            times = [run["faults"][0]["suspected"][name]["median_s"] for run in (cold, warm)]
            self.assertNotAlmostEqual(*times, delta=0.05, msg=name)
        self.assertIn("--warm-up=10min", " ".join(cold["notes"]))
        self.assertNotIn("warm-up", " ".join(warm["notes"]))

    def test_the_other_spelling_gets_a_hint(self):
        replay = subprocess.run([PROGRAMS / "replay-detectors", "--warm-up=10min"], capture_output=True,
                                text=True)
        for refused, meant in ((self.call("--warmup=10min"), "--warm-up?"), (replay, "--warmup?")):
            self.assertEqual(refused.returncode, 2)
            self.assertIn(f"did you mean {meant} --warm-up=TIME is simulated before", refused.stderr)


class Reasons(Runs):
    def test_each_deadline_and_each_suspicion_has_one(self):
        for options, reason in ((["--profile=core", "--detector=neural"], "forecast"),
                                (["--detector=neural:timeout=90ms"], "timeout"),
                                (["--topology=internet", "--detector=neural"], "other observers")):
            with self.subTest(reason):
                summary = self.simulate("--warm-up=10min", "--duration=5s", "--fault=host-crash@3s", *options)
                neural, reasons = summary["detectors"]["neural"], self.rows("run/reasons.csv")
                self.assertEqual(max(neural["suspicions_by"], key=neural["suspicions_by"].get), reason)
                self.assertIn(f"{neural['suspicions_by'][reason]} by the", self.printed)
                suspicions = [row["time_s"] for row in self.rows("run/suspicions.csv")
                              if row["suspected"] == "1"]
                self.assertEqual([row["time_s"] for row in reasons], suspicions)
                self.assertAlmostEqual(sum(neural["deadlines_by"].values()), 20 * 30 + 12 * 20, delta=30)


if __name__ == "__main__":
    unittest.main()
