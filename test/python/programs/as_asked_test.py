# SPDX-License-Identifier: MIT
"""A run does what was asked, or refuses. A stored run still runs."""

import json
import resource
import shlex
import signal
import subprocess
import unittest

from simulating import PROGRAMS, ROOT, Runs

COST = "--ns3::NodeCpu::MessageCost=1ms"
# The options of a run of 6 s, and a part of the line that refuses them.
UNUSED = {
    "--fault=slow-cpu@1s:factor=1000": "use delay",
    "--fault=slow-cpu@1s:factor=10": "the key factor of --fault=slow-cpu@1s:factor=10",
    "--fault=slow-cpu@1s:delay=0s": "MessageCost",
    "--fault=slow-disk@1s:factor=1": "a factor above 1",
    "--fault=slow-disk@1s --ns3::NodeDisk::MedianLatency=0s": "writes take no time",
    "--fault=clock-skew@1s:offset=0s": "an offset or a drift",
    "--fault=degrade@1s:outcome=recover,down=1s": "the key down",
    "--fault=cascade@1s:gap=1s --nodes=3": "the key gap",
    "--fault=cascade@1s+2s:down=3s": "the key down",
    "--fault=minority-crash@1s --nodes=2": "give a count",
    "--fault=pause@1s:node=follower --nodes=1": "the key node",
    "--fault=pause@6s": "after the end of the run",
    "--fault=byzantine-lying@1s+2s:from=2s": "its key from",
    "--fault=byzantine-lying@1s+2s:until=3s": "the key until",
    "--fault=byzantine-lying@1s:clock=1 --evidence=0": "the key clock",
    "--fault=byzantine-lying@1s --evidence=0 --protocol=tendermint": "only heartbeats",
    "--fault=byzantine-selective@1s:node=1,to=2,seed=3": "the key seed",
    "--fault-file=empty.txt": "no fault",
    "--operation=transfer@7s": "after the end of the run",
    "--fault-gap=3s": "--random-faults",
    "--fault-lanes=2": "--random-faults",
    "--fault-weights=pause:1": "--random-faults",
    "--random-faults --fault-splits=1 --fault-weights=partition:0,flapping:0": "leaves out partition",
    "--random-faults --protocol=none --fault-weights=byzantine-twin:9": "the kind byzantine-twin",
    "--time-compression=6 --fault=degrade@1s+2s": "without a duration",
    "--clients=0 --request-rate=5": "--clients",
    "--clients=0 --load-start=1s": "--clients",
    "--protocol=none --load-shift=1s": "--protocol",
    "--request-at-faults": "--fault",
    "--stretch=0.5:1": "a recording",
    "--stalls-stretch=0.5:1 --host-stalls=random": "a file",
    "--model=models/core.ncm --detector=phi-gaussian": "no detector uses it",
    "--device=cuda --detector=neural": "lstm",
    "--protocol=none --transport=tcp": "--protocol",
    "--nodes=2 --clients=0 --topology=net.csv --link-rate=1kbps": "each link",
    "--election-timeout=2s --ns3::RaftApplication::ElectionTimeoutMax=9s": "--election-timeout replaces",
    "--ns3::TcpL4Protocol::SocketType=ns3::TcpBbr": "--transport=tcp",
    "--ns3::TcpSocket::SegmentSize=999": "--transport=tcp",
    "--ns3::TcpCubic::Beta=0.5": "--transport=tcp",
    "--ns3::ElectionAdviser::OperatorHold=0s": "--act-on",
    "--topology=star --ns3::PointToPointChannel::Delay=9ms": "--link-delay",
}


class InRuns(Runs):
    stack = "auto"

    def files_of(self, folder):
        return {path.name: path.read_bytes() for path in (self.place / folder).iterdir() if path.is_file()}


class UnusedOptions(InRuns):
    def test_the_command_line_is_refused_and_a_file_gets_the_same_line_as_a_warning(self):
        (self.place / "empty.txt").write_text("# nothing\n")
        (self.place / "net.csv").write_text("from,to,delay,rate\n1,2,1ms,1Mbps\n")
        for options, named in UNUSED.items():
            with self.subTest(options):
                typed = self.call("--duration=6s", *options.split())
                self.assertEqual(typed.returncode, 2)
                self.assertRegex(typed.stderr, r"\A.* has no effect: .*\n\Z")
                self.assertIn(named, typed.stderr)
                lines = [f"{each}{'' if '=' in each else '=true'}\n" for each in options.split()]
                (self.place / "a.ini").write_text("".join(lines))
                stored = self.call("--duration=6s", "--config=a.ini")
                self.assertEqual(stored.returncode, 0)
                self.assertIn(typed.stderr, stored.stderr)

    def test_what_has_an_effect_or_asks_for_nothing_runs_in_silence(self):
        for options in (f"--fault=slow-cpu@1s:factor=1000 {COST}", "--fault=cascade@1s+3s:gap=1s,down=1s",
                        "--fault=byzantine-lying@1s+2s:clock=1,from=1s,until=2s",
                        "--fault=degrade@1s --time-compression=600", "--random-faults --fault-gap=1s",
                        "--clients=0 --request-rate=0 --load-start=0s --stretch=0:1 --watch=all"):
            with self.subTest(options):
                run = self.call("--duration=6s", *options.split())
                self.assertEqual((run.returncode, run.stderr), (0, ""))

    def test_the_summary_of_such_a_run_repeats_it_and_so_does_its_command(self):
        summary = self.simulate("--duration=3s", "--fault=slow-cpu@1s:factor=99", "--allow-unused")
        self.simulate("--config=run/summary.json", out="again")
        self.assertEqual(self.files_of("again"), self.files_of("run"))
        subprocess.run([PROGRAMS / "consensus-scenario", *shlex.split(summary["command"])[1:], "--out=typed"],
                       cwd=self.place, capture_output=True, check=True)
        self.assertEqual(self.files_of("typed"), self.files_of("run"))

    def test_a_fault_file_is_stored_but_a_fault_beside_it_is_not(self):
        (self.place / "plan.txt").write_text("slow-cpu@1s:factor=99\nslow-cpu@1s\n")
        run = self.call("--duration=2s", "--fault-file=plan.txt")
        self.assertEqual((run.returncode, run.stderr.count("the key factor")), (0, 1))
        run = self.call("--duration=2s", "--fault-file=plan.txt", "--fault=pause@3s")
        self.assertEqual(run.returncode, 2)

    def test_a_summary_with_further_files_runs_without_a_folder(self):
        options = ("--duration=5s", "--topology=star", "--link-rate=200kbps", "--verbose")
        first = self.call(*options, "--report", "--heartbeat-trace", "--pcap", "--out=run")
        again = self.call("--config=run/summary.json", "--verbose")
        self.assertEqual(again.returncode, 0, again.stderr)
        self.assertIn(again.stdout, first.stdout)  # which goes on with the paths
        self.assertNotEqual(again.stdout, self.call(*options).stdout)
        self.assertEqual(self.call("--config=run/summary.json", "--report").returncode, 2)


class Faults(InRuns):
    def leaders(self):
        return [row for row in self.rows("run/roles.csv") if row["role"] == "leader"]

    def most_at_once(self, faults):
        spans = [(fault["start_s"], fault["end_s"] or float("inf")) for fault in faults]
        return max(sum(start <= time < end for start, end in spans) for time, _ in spans)

    def test_faults_at_the_leader_wait_for_one_each_and_keep_their_duration(self):
        crashes = [f"--fault=host-crash@{start}s+9s:node=leader" for start in (5, 5.5, 5.6)]
        self.simulate("--duration=30s", "--nodes=7", *crashes)
        faults, leaders = self.rows("run/faults.csv"), self.leaders()
        self.assertEqual([fault["target"] for fault in faults], [row["server"] for row in leaders[:3]])
        self.assertEqual([fault["start_s"] for fault in faults[1:]], [row["time_s"] for row in leaders[1:3]])
        for fault in faults:
            self.assertAlmostEqual(float(fault["end_s"]) - float(fault["start_s"]), 9)

    def test_a_fault_that_meets_no_leader_hits_no_server_and_is_named(self):
        run = self.call("--duration=5s", "--loss=1", "--fault=host-crash@1s:node=leader", "--out=run")
        self.assertRegex(run.stderr, "host-crash@1.* never began")
        self.assertEqual(self.rows("run/faults.csv"), [])

    def test_random_faults_leave_a_quorum(self):
        only_crashes = ("--random-faults", "--fault-weights=host-crash:1000000", "--fault-gap=1s")
        for cluster, spare in {"--nodes=7": 3, "--nodes=7 --voters=3": 1,
                               "--nodes=5 --operation=remove@3s:node=5": 1,
                               "--protocol=tendermint --nodes=7": 2,
                               "--protocol=tendermint --powers=3,3,2,2,2,2,2": 1}.items():
            with self.subTest(cluster):
                faults = self.simulate("--clients=0", *only_crashes, *cluster.split())["faults"]
                crashes = [fault for fault in faults if fault["kind"] == "host-crash"]
                self.assertEqual(self.most_at_once(crashes), spare)
        self.assertIn("--voters of at least 3", self.call("--random-faults", "--voters=2").stderr)

    def test_a_minority_is_one_of_the_voters(self):
        summary = self.simulate("--duration=4s", "--nodes=7", "--voters=3", "--fault=minority-crash@3s")
        self.assertEqual(len(summary["faults"]), 1)

    def test_slow_links_between_groups_are_those_of_their_cuts(self):
        for out, links in {"groups": "groups=1.2|3", "cuts": "cut=1-3/2-3"}.items():
            self.simulate("--duration=5s", "--nodes=3", f"--fault=slow-link@2s:{links},delay=100ms", out=out)
        for name in ("faults.csv", "history.ndjson"):
            self.assertEqual(self.files_of("groups")[name], self.files_of("cuts")[name])


def limit_files():
    """Lets writes fail while the disk has room, as it has again after it was full for a moment."""
    signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
    resource.setrlimit(resource.RLIMIT_FSIZE, (1_100_000, 1_100_000))


class Files(InRuns):
    def test_a_capture_that_is_cut_ends_the_run_and_leaves_the_earlier_one(self):
        self.simulate("--duration=1s")
        before = self.files_of("run")
        for options in ("--pcap", "--ascii", "--pcap --topology=star", "--pcap --topology=csma"):
            with self.subTest(options):
                run = self.call("--duration=6s", "--nodes=3", "--clients=0", "--detector=fixed-timeout",
                                "--ns3::HeartbeatMonitor::Interval=1ms",
                                "--ns3::HeartbeatMonitor::IntervalJitter=0s",
                                "--out=run", *options.split(), preexec_fn=limit_files)
                self.assertEqual(run.returncode, 2)
                self.assertRegex(run.stderr, r"cannot write .*server-1-0\.(pcap|tr): ")
                self.assertEqual(self.files_of("run"), before)

    def test_text_traces_have_the_headers_of_packets_from_the_warm_up(self):
        self.simulate("--topology=star", "--link-delay=200ms", "--warm-up=5s", "--duration=1s", "--ascii")
        lines = (self.place / "run/ascii/server-1-0.tr").read_text().splitlines()
        self.assertTrue(lines)
        self.assertEqual([line for line in lines if "ns3::UdpHeader" not in line], [])

    def test_a_run_that_was_killed_while_it_removed_the_one_before_can_be_repeated(self):
        options = ("--duration=1s", "--report")
        self.simulate(*options, out="new")
        self.simulate(*options)
        (self.place / "new").rename(self.place / "run/consensus-scenario.part")
        (self.place / "run/summary.json").rename(self.place / "run/consensus-scenario.part/replaced.json")
        for name in ("faults.csv", "history.ndjson", "labels.csv"):
            (self.place / "run" / name).unlink()
        summary = self.simulate(*options)
        self.assertEqual(sorted(self.files_of("run")), summary["files"])


class Tools(InRuns):
    def tool(self, *words, status=0):
        done = subprocess.run([ROOT / "scripts/neural-consensus", *words, "--jobs=1"], cwd=self.place,
                              capture_output=True, text=True)
        self.assertEqual(done.returncode, status, done.stderr)
        return done

    def sweep(self, text, status=0):
        (self.place / "a.yaml").write_text(text)
        return self.tool("sweep", "a.yaml", status=status)

    def recorded(self, option):
        """Its values in all runs that a tool has made."""
        return {json.loads(path.read_text())["options"][option] for path in self.place.rglob("summary.json")}


class OptionsOfTools(Tools):
    def test_a_sweep_takes_an_option_that_some_of_its_runs_use_and_the_stack_of_its_file(self):
        (self.place / "ip.ini").write_text("stack = ip\n")
        done = self.sweep("options: {random-faults: [false, true], fault-gap: 1s, evidence: false, "
                          "duration: 6s, config: ip.ini}")
        self.assertIn("In 1 of 2 runs, --fault-gap has no effect", done.stdout)
        self.assertEqual((self.recorded("stack"), self.recorded("evidence")), ({"ip"}, {"false"}))

    def test_they_refuse_what_none_of_their_runs_uses(self):
        done = self.sweep("options:\n  nodes: [3, 5]\n  fault: [pause@5s, 'slow-cpu@5s:factor=9']", status=2)
        self.assertIn("a.yaml:3: the key factor", done.stderr)
        for words in ("compare --fault=slow-cpu@5s:factor=9", "compare --fault=pause@5s --fault-lanes=2",
                      "adapt --out=mine.ncm --clients=0 --request-rate=5"):
            with self.subTest(words):
                self.assertIn("has no effect", self.tool(*words.split(), status=2).stderr)

    def test_a_sweep_refuses_a_fault_or_an_operation_that_comes_after_the_end_of_all_its_runs(self):
        for late in ("fault: [pause@1s, pause@6s]", "operation: transfer@6s"):
            with self.subTest(late):
                done = self.sweep(f"options:\n  duration: [3s, 6s]\n  {late}", status=2)
                self.assertRegex(done.stderr, "a.yaml:3: .*@6s has no effect: .*after the end of the run")
        done = self.sweep("options: {duration: [3s, 6s], fault: pause@5.5s}")
        self.assertIn("In 1 of 2 runs, --fault=pause@5.5s has no effect", done.stdout)


class OwnTopology(Tools):
    PROGRAM = PROGRAMS / "a-topology-of-your-own"

    def call(self, *options):
        return subprocess.run([self.PROGRAM, *options], cwd=self.place, capture_output=True, text=True)

    def test_its_options_are_in_the_help_and_in_the_summary_which_repeats_the_run(self):
        self.assertRegex(self.call("--help").stdout, r"--trunk-delay VALUE \(=\+3ms\) +one-way delay")
        usual = self.simulate("--duration=5s")
        self.assertEqual((usual["options"]["racks"], usual["options"]["trunk-delay"]), ("2", "+3ms"))
        slow = self.simulate("--duration=5s", "--racks=3", "--trunk-delay=20ms")
        self.assertIn("--racks=3 --trunk-delay=20ms", slow["command"])
        self.assertGreater(slow["clients"]["latency_s"]["p50"], 0.04)
        self.simulate("--config=run/summary.json", out="again")
        self.assertEqual(self.files_of("again"), self.files_of("run"))
        self.assertEqual(self.simulate("--duration=5s", "--racks=3", "--trunk-delay=20 ms")["clients"],
                         slow["clients"])

    def test_a_wrong_value_and_an_option_that_it_does_not_apply_are_refused(self):
        for option in ("--racks=0", "--racks=-1", "--racks=many", "--trunk-delay=-5ms", "--trunk-delay=soon",
                       "--link-delay=300ms",
                       "--distance=9",
                       "--tcp-flows=1", "--random-network"):
            with self.subTest(option):
                run = self.call(option)
                self.assertEqual(run.returncode, 2)
                self.assertRegex(run.stderr, rf"\A.*{option.partition('=')[0]}\b.*\n\Z")
        fast, slow = (self.simulate("--duration=5s", f"--link-rate={rate}")["clients"]["latency_s"]["p50"]
                      for rate in ("1Gbps", "1Mbps"))
        self.assertGreater(slow, fast)

    def test_a_sweep_passes_its_options_on(self):
        self.sweep(f"program: {self.PROGRAM}\noptions: {{racks: [1, 3], duration: 3s}}")
        self.assertEqual(self.recorded("racks"), {"1", "3"})

    def test_compare_passes_its_options_on(self):
        done = self.tool("compare", f"--program={self.PROGRAM}", "--racks=3", "--nodes=3",
                         "--question=classes",
                         "--runs=1", "--warm-up=1s", "--duration=30s", "--without=lstm,alert-rules")
        self.assertRegex(done.stdout, r"(?s)all will take about \d.*\(2 of 2\)")
        self.assertRegex(" ".join(done.stdout.split()), r"incidents that are right is \d+ % for neural")
        self.assertEqual(self.recorded("racks"), {"3"})


if __name__ == "__main__":
    unittest.main()
