"""Real programs as servers: the files of a run tell what they did, and faults hit them."""

import csv
import json
import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).parents[3]
PROGRAMS = ROOT / os.environ.get("NC_PROGRAMS", "build/bin")
EXAMPLE = f"--servers={ROOT}/examples/a-system-of-your-own.py"


def why_not():
    """Why real servers can't run here, None where they can."""
    if not (PROGRAMS / "consensus-scenario").exists():
        return "the programs are not built"
    if not os.access("/dev/net/tun", os.R_OK | os.W_OK):
        return "/dev/net/tun is missing or closed to this user"
    kinds = ["--net", "--mount", "--pid"] + ([] if os.geteuid() == 0 else ["--user", "--map-root-user"])
    tried = subprocess.run(["unshare", "--fork", *kinds, "true"], capture_output=True, text=True)
    return tried.stderr.strip() or None


def rows(file):
    with open(file, newline="") as table:
        return list(csv.DictReader(table))


class Refusals(unittest.TestCase):
    @unittest.skipIf(why_not(), why_not())
    def test_name_the_cause_before_any_server_starts(self):
        cases = {
            ("--servers=nothing",): "expected raft, tendermint, etcd, nats, ovsdb, zookeeper",
            (EXAMPLE, "--transport=tcp"): "option --transport: expected simulated servers",
            (EXAMPLE, "--fault=clock-skew@1s+1s:node=1"): "real servers have the clock of this machine",
            (EXAMPLE + ":speed=3",): "keys and defaults: none",
        }
        for options, cause in cases.items():
            with self.subTest(options=options):
                run = subprocess.run([PROGRAMS / "consensus-scenario", *options],
                                     capture_output=True, text=True)
                self.assertEqual(run.returncode, 2, run.stderr)
                self.assertIn(cause, run.stderr)
                self.assertEqual(run.stderr.count("\n"), 1)


@unittest.skipIf(why_not(), why_not())
class RealServers(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def run_scenario(self, *options):
        run = subprocess.run([PROGRAMS / "consensus-scenario", f"--out={self.folder}", "--quiet", *options],
                             capture_output=True, text=True)
        self.assertEqual(run.returncode, 0, run.stderr)
        check = subprocess.run([PROGRAMS / "check-history", self.folder / "history.ndjson"],
                               capture_output=True, text=True)
        self.assertEqual(check.returncode, 0, check.stdout + check.stderr)
        return json.loads((self.folder / "summary.json").read_text())

    def test_of_a_users_own_are_watched_and_break(self):
        self.check_own_system(EXAMPLE)

    def check_own_system(self, servers):
        summary = self.run_scenario(servers, "--nodes=3", "--duration=9s", "--pcap",
                                    "--fault=host-crash@3s+3s:node=3", "--fault=pause@7s+1s:node=2",
                                    "--detector=fixed-timeout:timeout=400ms")
        self.assertGreater(summary["clients"]["answered"], 50)
        crash, pause = summary["faults"]
        self.assertEqual([crash["target"], pause["target"]], ["3", "2"])
        for fault in (crash, pause):
            notice = fault["suspected"]["fixed-timeout"]
            self.assertEqual(notice["noticed"], notice["observers"])
            self.assertGreater(notice["first_s"], 0.29)
        self.assertIn("valid", summary["real_time"])
        leaders = [row["server"] for row in rows(self.folder / "roles.csv") if row["role"] == "leader"]
        self.assertEqual(leaders, ["1"])
        self.assertIn(b"set k", (self.folder / "pcap/client-4-0.pcap").read_bytes())

    @unittest.skipUnless(shutil.which("etcd"), "etcd-server is not installed")
    def test_etcd_elects_another_leader_when_the_leaders_host_crashes(self):
        summary = self.run_scenario("--servers=etcd", "--duration=20s",
                                    "--fault=host-crash@8s+6s:node=leader",
                                    "--detector=fixed-timeout:timeout=400ms")
        leaders = [row for row in rows(self.folder / "roles.csv") if row["role"] == "leader"]
        servers = [row["server"] for row in leaders]
        self.assertGreaterEqual(len(servers), 2)
        self.assertTrue(all(one != next_one for one, next_one in zip(servers, servers[1:])), leaders)
        self.assertEqual(summary["faults"][0]["suspected"]["fixed-timeout"]["noticed"], 4)
        self.assertGreater(summary["cluster"]["leaderless_s"], 0.5)
        self.assertGreater(summary["clients"]["availability"], 0.7)

    @unittest.skipUnless(shutil.which("etcd") and os.access("/dev/fuse", os.W_OK), "no etcd-server or FUSE")
    def test_vitals_tell_a_hanging_disk_and_hosts_pause_as_recorded(self):
        pauses = self.folder / "recorded.csv"
        pauses.write_text("start_s,pause_s\n2,0.7\n60,0.7\n")
        # etcd picks its leader by chance, and replaces one whose disk hangs, which is another case.
        summary = self.run_scenario("--servers=etcd", "--nodes=3", "--duration=13s", "--profile=vitals",
                                    "--fault=disk-stall@8s+4s:node=follower", f"--host-stalls=3={pauses}",
                                    "--detector=neural,fixed-timeout:timeout=500ms")
        self.assertEqual(summary["faults"][0]["named"]["noticed"], 2)
        suspected = [row["target"] for row in rows(self.folder / "suspicions.csv")
                     if row["detector"] == "fixed-timeout" and 2 < float(row["time_s"]) < 2.7]
        self.assertEqual(suspected, ["3", "3"])

    def test_each_system_elects_a_leader_and_serves_clients(self):
        programs = {"ovsdb": "/usr/sbin/ovsdb-server", "nats": "/usr/sbin/nats-server",
                    "zookeeper:tick=200": "/usr/share/java/zookeeper.jar"}
        for system, program in programs.items():
            with self.subTest(system=system):
                if not os.path.exists(program):
                    self.skipTest(f"{program} is not installed")
                summary = self.run_scenario(f"--servers={system}", "--nodes=3", "--duration=5s")
                self.assertGreater(summary["clients"]["answered"], 30)
                self.assertGreaterEqual(summary["cluster"]["elections_won"], 1)

    @unittest.skipUnless(shutil.which("etcd"), "etcd-server is not installed")
    def test_a_server_that_cannot_start_says_why(self):
        run = subprocess.run([PROGRAMS / "consensus-scenario", "--servers=etcd:heartbeat=900", "--quiet"],
                             capture_output=True, text=True)
        self.assertNotEqual(run.returncode, 0)
        self.assertRegex(run.stderr, "server [0-9] ended: .*heartbeat")


if __name__ == "__main__":
    unittest.main()
