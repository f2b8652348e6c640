# SPDX-License-Identifier: MIT
"""ns-3's error models and attributes on the command line take effect, or the run says why not."""

import csv
import json
import os
import subprocess
import tempfile
import unittest
from pathlib import Path

PROGRAMS = Path(os.environ.get("NC_PROGRAMS", "build/bin"))
COMMAND = Path(__file__).resolve().parents[3] / "scripts/neural-consensus"
TOPOLOGIES = ("lan star mesh dumbbell wan multi-az internet starlink lte lte-driving anything shifting "
              "leaf-spine wifi csma").split()
ON_LAN = "--ns3::SimpleNetDevice::ReceiveErrorModel"
BURSTS = "ns3::BurstErrorModel[ErrorRate=0.05]"


class Attributes(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def scenario(self, *options, status=0):
        """What it has printed as errors."""
        duration = [] if any(each.startswith("--duration") for each in options) else ["--duration=3s"]
        done = subprocess.run([PROGRAMS / "consensus-scenario", "--quiet", "--nodes=3", *duration,
                               "--heartbeat-trace", f"--out={self.folder}/run", *options],
                              capture_output=True, text=True)
        self.assertEqual(done.returncode, status, done.stderr)
        return done.stderr

    def on(self, topology):
        return [f"--topology={topology}", *(["--background-load=0"] if topology == "leaf-spine" else [])]

    def heartbeats(self):
        return (self.folder / "run/heartbeats.csv").read_text()

    def events(self, kind, server=1):
        traces = (self.folder / "run/ascii").glob(f"server-{server}-*.tr")
        return [line for trace in traces for line in trace.read_text().splitlines() if line.startswith(kind)]

    def test_an_error_model_drops_packets_on_every_topology_and_traces_show_them(self):
        for topology in TOPOLOGIES:
            with self.subTest(topology):
                self.scenario(*self.on(topology), "--stack=auto", "--ascii", f"--error-model={BURSTS}")
                self.assertGreater(sum(len(self.events("d ", server)) for server in (1, 2, 3)), 10)

    def test_each_device_has_a_model_and_a_stream_of_its_own(self):
        nested = "ns3::BurstErrorModel[ErrorRate=0.1|BurstSize=ns3::ConstantRandomVariable[Constant=1]]"
        self.scenario("--topology=star", "--ascii", f"--error-model={nested}")
        fates = {"".join(line[0] for line in self.events(("r", "d"), server))[:60] for server in (1, 2, 3)}
        self.assertEqual(len(fates), 3)

    def test_bit_errors_hit_long_packets_more_often(self):
        self.scenario("--topology=star", "--ascii", "--duration=20s", "--election-timeout=300ms",
                      "--ns3::RaftClientApplication::ValueSize=1200",
                      "--error-model=ns3::RateErrorModel[ErrorRate=4e-6|ErrorUnit=ERROR_UNIT_BIT]")

        def mean_length(kind):
            lines = [line for server in (1, 2, 3) for line in self.events(kind, server)]
            return sum(int(line.split("length: ")[1].split()[0]) for line in lines) / len(lines)

        self.assertGreater(mean_length("d"), 2 * mean_length("r"))

    def test_a_model_from_an_ini_file_takes_the_ip_stack_and_keeps_the_loss_of_a_link(self):
        (self.folder / "net.csv").write_text("from,to,delay,loss\n1,2,1ms,0.3\n2,3,1ms,0\nclient-4,2,1ms,0\n")
        (self.folder / "a.ini").write_text("stack = auto\nerror-model = ns3::RateErrorModel[ErrorRate=0]\n")
        self.scenario(f"--topology={self.folder}/net.csv")
        without = self.heartbeats()
        self.scenario(f"--topology={self.folder}/net.csv", f"--config={self.folder}/a.ini")
        self.assertEqual(self.heartbeats(), without)
        summary = json.loads((self.folder / "run/summary.json").read_text())
        self.assertIn("RateErrorModel", json.dumps(summary))
        refusal = self.scenario("--stack=direct", f"--error-model={BURSTS}", status=2)
        self.assertIn("--error-model needs ns-3's own stack", refusal)

    def test_on_wifi_the_model_also_meets_the_shortest_ip_packets(self):
        self.scenario("--topology=wifi", "--transport=tcp", "--ascii",
                      "--error-model=ns3::RateErrorModel[ErrorRate=0.3|ErrorUnit=ERROR_UNIT_PACKET]")
        dropped, received = (sum("length: 40 " in line for server in (1, 2, 3)  # TCP's acknowledgements
                                 for line in self.events(kind, server)) for kind in "dr")
        self.assertGreater(dropped / (dropped + received), 0.15)

    def test_a_run_that_a_model_cripples_names_it_and_its_unit(self):
        rate = "ns3::RateErrorModel[ErrorRate="
        for options, named in [
            (f"--error-model={rate}0.01]", "ns3::RateErrorModel with an ErrorRate of 0.01 for each byte"),
            (f"--error-model={rate}0.01] --protocol=tendermint", "0.01 for each byte"),
            (f"--error-model={rate}0.1|ErrorUnit=ERROR_UNIT_BIT]", "0.1 for each bit"),
            (f"--error-model={rate}0.001] --ns3::RaftClientApplication::ValueSize=9000", "for each byte"),
            (f"--error-model={rate}0] --loss=0.999", "--loss"),
            (f"{ON_LAN}=ns3::BurstErrorModel[ErrorRate=0.9]", "0.9 bursts for each packet"),
            (f"--error-model={rate}0.01|ErrorUnit=ERROR_UNIT_PACKET]", None),
        ]:
            with self.subTest(options):
                self.scenario("--duration=20s", *options.split())
                notes = " ".join(json.loads((self.folder / "run/summary.json").read_text())["notes"])
                self.assertIn(named or "", notes)
                self.assertEqual("ErrorModel" in notes, bool(named))

    def test_a_value_of_several_parts_is_taken_or_refused_in_one_line(self):
        channel = "--ns3::WifiPhy::ChannelSettings"
        self.scenario(f"{channel}={{40, 20, BAND_5GHZ, 0}}")
        for wrong in ("{40, 20, BAND_9GHZ, 0}", "{forty, 20, BAND_5GHZ, 0}", "{40}"):
            with self.subTest(wrong):
                self.assertRegex(self.scenario(f"{channel}={wrong}", status=2), r"\A.*missing part.*\n\Z")

    def test_a_note_asks_for_no_option_that_the_run_has(self):
        for option, attribute in [("--transport=tcp", "TcpBbr::HighGain=2"),
                                  ("--topology=wifi", "ArfWifiManager::TimerThreshold=9")]:
            with self.subTest(option):
                self.assertRegex(self.scenario(option, f"--ns3::{attribute}"), r"the run has no ns3::\w+$")

    def test_a_list_in_another_order_gets_no_note(self):
        classes = "--ns3::NeuralFailureDetector::SuspectClasses=partitioned,crashed"
        self.assertEqual(self.scenario("--detector=neural", classes), "")

    def test_the_order_of_options_does_not_matter(self):
        options = [f"{ON_LAN}=ns3::BurstErrorModel", "--ns3::BurstErrorModel::ErrorRate=0.05", "--seed=2"]
        results = []
        for order in (options, options[::-1], options[2:]):
            self.assertEqual(self.scenario(*order), "")
            results.append(self.heartbeats())
        self.assertEqual(results[0], results[1])
        self.assertNotEqual(results[0], results[2])

    def test_on_every_topology_an_attribute_changes_the_run_or_is_named_with_its_option(self):
        ignored = {"PointToPointChannel::Delay=50ms": "--link-delay",
                   "CsmaChannel::Delay=9ms": "--link-delay",
                   "PointToPointNetDevice::DataRate=1Mbps": "--link-rate",
                   "SimpleNetDevice::DataRate=1Mbps": "--link-rate",
                   "TcpSocket::SegmentSize=999": "--transport=tcp"}
        for topology in TOPOLOGIES:
            with self.subTest(topology):
                self.scenario(*self.on(topology))
                plain = self.heartbeats()
                notes = self.scenario(*self.on(topology), "--allow-unused",
                                      *(f"--ns3::{each}" for each in ignored))
                self.assertEqual(self.heartbeats(), plain)
                for attribute, option in ignored.items():
                    self.assertRegex(notes, f"{attribute.split('=')[0]} has no effect: .*{option}")
                notes = self.scenario(*self.on(topology), "--allow-unused",
                                      f"--ns3::PointToPointNetDevice::ReceiveErrorModel={BURSTS}")
                self.assertEqual("use --error-model" in notes, self.heartbeats() == plain)

    def test_an_attribute_that_works_gets_no_note(self):
        self.assertEqual(self.scenario("--transport=tcp", "--ns3::TcpSocket::SegmentSize=999", "--warm-up=6s",
                                       "--node-spread=1", "--ns3::NodeDisk::MedianLatency=1ms",
                                       "--ns3::RaftClientApplication::WriteRatio=1"), "")
        self.assertEqual(self.scenario(f"{ON_LAN}={BURSTS}", f"--error-model={BURSTS}"), "")

    def test_a_sweep_varies_an_error_model_and_passes_the_note_on(self):
        (self.folder / "a.yaml").write_text(
            "seeds: 1\noptions: {duration: 3s, topology: star, 'ns3::PointToPointChannel::Delay': 50ms, "
            f"error-model: ['ns3::BurstErrorModel', '{BURSTS}']}}\n")
        done = subprocess.run([COMMAND, "sweep", "a.yaml"],
                              cwd=self.folder, capture_output=True, text=True)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertEqual((done.stdout + done.stderr).count("has no effect"), 1)
        with (self.folder / "results/a/runs.csv").open() as table:
            calm, lossy = (float(row["latency_p99_s"]) for row in csv.DictReader(table))
        self.assertGreater(lossy, 2 * calm)

    def test_a_wrong_part_of_a_value_gets_one_line(self):
        for value, named in [
            ("ns3::RateErorModel", "did you mean ns3::RateErrorModel?"),
            ("ns3::Node", "no kind of ns3::ErrorModel"),
            ("ns3::ErrorModel", "no kind of ns3::ErrorModel"),
            ("ns3::ListErrorModel", "only a program can give"),
            ("ns3::ReceiveListErrorModel", "only a program can give"),
            ("ns3::RateErrorModel[Rate=1]", "'Rate=1' sets no attribute"),
            ("ns3::RateErrorModel[ErrorRate=often]", "'often' is not a number"),
            ("ns3::RateErrorModel[ErrorUnit=packet]", "ERROR_UNIT_PACKET"),
            ("ns3::RateErrorModel[ErrorRate=0.1", "is not TYPE["),
            ("ns3::RateErrorModel[RanVar=ns3::Dice]", "'ns3::Dice'"),
        ]:
            for option in ("--error-model", ON_LAN):
                with self.subTest(option=option, value=value):
                    (line,) = self.scenario(f"{option}={value}", status=2).splitlines()
                    self.assertIn(named, line)
        self.assertIn("0 to 1", self.scenario("--error-model=ns3::RateErrorModel[ErrorRate=5]", status=2))
        self.assertIn("5Mbps", self.scenario("--ns3::SimpleNetDevice::DataRate=5 Mbps", status=2))
        self.assertIn("expected --ns3::ErrorModel::IsEnabled",
                      self.scenario("--ns3::RateErrorModel::IsEnabled=0", status=2))


if __name__ == "__main__":
    unittest.main()
