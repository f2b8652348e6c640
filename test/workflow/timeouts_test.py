"""From what was measured of a cluster to the timeouts that suit it."""

import gzip
import os
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

import numpy as np

from neural_consensus.recording import halved
from neural_consensus.timeouts.disks import read_metrics
from neural_consensus.timeouts.paths import Heartbeats
from neural_consensus.timeouts.silences import Rule, election_rates, fitted, shared_silences
from neural_consensus.timeouts.systems import SYSTEMS
from neural_consensus.timeouts.tcp import over_tcp

ROOT = Path(__file__).parents[2]
COMMAND = ROOT / "scripts/recommend-timeouts.sh"
HEAD = "observer,target,seq,sent_s,arrived_s\n"


def heartbeats(seconds, silent=(), delay=0.01):
    """One each 0.1 s, but for those that were due in a silence (from, to): they are lost."""
    sent = np.arange(0, seconds, 0.1)
    arrived = sent + delay
    for begin, end in silent:
        arrived[(sent > begin - 0.05) & (sent < end - 0.05)] = np.nan
    return Heartbeats(sent, arrived)


class Networks(unittest.TestCase):
    def test_followers_share_the_silences_in_which_enough_of_them_hear_nothing(self):
        paths = [heartbeats(60, [(10, 12), (30, 31)]), heartbeats(60, [(11, 14), (50, 51)]), heartbeats(60)]
        for followers, lengths in [(1, [3.1, 1.1, 1.1]), (2, [1.1]), (3, [])]:
            with self.subTest(followers):
                found = shared_silences(paths, followers).lengths
                np.testing.assert_allclose(found[found > 0.5], lengths, atol=0.11)

    def test_a_silence_is_an_election_if_it_outlasts_the_first_timeout(self):
        tail = fitted(np.repeat([1.5, 3.0], 50), span=100.0)
        rules = [Rule(1, 2, 2), Rule(1, 1, 2), Rule(2, 1, 2), Rule(1, 1.2, 1.2)]
        rates = election_rates(tail, rules)
        self.assertAlmostEqual(rates[0], 0.5, delta=0.05)
        self.assertAlmostEqual(rates[1], 0.75, delta=0.05)  # half of the shorter ones
        self.assertAlmostEqual(rates[2], 0.875, delta=0.05)  # the earlier of two timeouts
        self.assertAlmostEqual(rates[3], 1, delta=0.05)

    def test_rare_silences_follow_from_frequent_ones(self):
        random = np.random.default_rng(1)
        lengths = 0.3 + random.exponential(0.2, 2000)
        expected = 2000 * np.exp(-(2 - 0.3) / 0.2) / 1e6  # of the law that they were drawn from
        found = election_rates(fitted(lengths, 1e6), [Rule(1, 2, 2)])[0]
        self.assertLess(abs(np.log(found / expected)), np.log(4))

    def test_tcp_makes_losses_longer(self):
        for lost, longest in [(0.1, (0.2, 0.5)), (0.5, (0.5, 0.9)), (1.0, (1.2, 1.7))]:
            with self.subTest(lost):
                path = over_tcp(heartbeats(30, [(10, 10 + lost)]), 0.1)
                silence = np.diff(path.arrived[~np.isnan(path.arrived)]).max()
                self.assertGreater(silence, longest[0])
                self.assertLess(silence, longest[1])


class Systems(unittest.TestCase):
    def test_settings_keep_the_limits_of_each_system(self):
        for name, system in SYSTEMS.items():
            for values in [system.today, *system.choices()]:
                with self.subTest(name, values=values):
                    behaviour = system.behaviour(values)
                    self.assertLess(behaviour.heartbeat, behaviour.shortest)
                    self.assertLessEqual(behaviour.shortest, behaviour.longest)
                    self.assertTrue(system.lines(values))
        for values in SYSTEMS["etcd"].choices():
            self.assertGreaterEqual(values["election-timeout"], 5 * values["heartbeat-interval"])
            self.assertLessEqual(values["election-timeout"], 50000)

    def test_pages_of_etcd_know_how_long_its_disk_stood_still(self):
        with tempfile.TemporaryDirectory() as folder:
            page = Path(folder) / "metrics"
            name = 'etcd_disk_wal_fsync_duration_seconds_bucket{le="%s"} %d\n'
            buckets = {"0.001": 9000, "0.064": 9990, "0.512": 9998, "1.024": 10000, "+Inf": 10000}
            lines = [name % each for each in buckets.items()]
            page.write_text("".join(lines) + "process_start_time_seconds 1e9\n")
            os.utime(page, (1e9 + 3600, 1e9 + 3600))
            disk = read_metrics(page)
        self.assertEqual((disk.usual, disk.stalls.span), (0.001, 3600))
        self.assertEqual((disk.stalls.lengths > 0.512).sum(), 2)


class Answers(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def record(self, silent=()):
        """A recording of each of three hosts; all others do not hear host 1 now and then."""
        files = []
        for observer in (1, 2, 3):
            rows = []
            for target in {1, 2, 3} - {observer}:
                path = heartbeats(1800, silent if target == 1 else ())
                rows += [f"{observer},{target},{number},{sent:.6f}," + ("" if np.isnan(at) else f"{at:.6f}")
                         for number, (sent, at) in enumerate(zip(path.sent, path.arrived))]
            files.append(self.folder / f"server-{observer}.rec")
            files[-1].write_bytes(gzip.compress((HEAD + "\n".join(rows) + "\n").encode()))
        return files

    def answer(self, *arguments, status=0):
        run = subprocess.run([COMMAND, f"--out={self.folder / 'out'}", *arguments], cwd=ROOT,
                             capture_output=True, text=True)
        self.assertEqual(run.returncode, status, run.stderr)
        return run.stdout if status == 0 else run.stderr

    def test_a_host_that_falls_silent_calls_for_longer_timeouts(self):
        quiet = self.answer(*self.record())
        self.assertIn("3 servers, measured by 3 for 30 minutes", quiet)
        self.assertIn("--election-timeout=", quiet)
        silent = self.answer(*self.record([(at, at + 2) for at in range(60, 1800, 100)]))
        self.assertIn("nobody heard server-1 for 2", silent)
        needless = [float(re.search(r"^now .* s\)\s+(\S+)", text, re.MULTILINE)[1])
                    for text in (quiet, silent)]
        self.assertEqual(needless[0], 0)
        self.assertGreater(needless[1], 100)
        for name in ("settings.png", "settings.csv", "network.csv"):
            self.assertTrue((self.folder / "out" / name).stat().st_size)

    def test_the_example_of_the_page_is_right(self):
        page = (ROOT / "doc/timeouts.md").read_text()
        files = sorted((ROOT / "examples/recordings").glob("server-*.rec"))
        said = self.answer(*files, "--system=etcd")
        for line in (r"^recommended +\d+ +\d+", r"^    etcd --.*", r"^3 servers, .*", r".*too short.*"):
            self.assertIn(re.search(line, said, re.MULTILINE)[0], page)

    def test_a_whole_folder_is_as_good_as_its_recordings(self):
        folder = ROOT / "examples/recordings"
        everything, recordings = (sorted(folder.glob(name)) for name in ("*", "*.rec"))
        self.assertGreater(len(everything), len(recordings))
        self.assertEqual(self.answer(*everything), self.answer(*recordings))

    def test_another_form_of_a_recording_gives_the_same_answer(self):
        files = self.record([(100, 102)])
        clean = self.answer(*files)
        text = gzip.decompress(files[0].read_bytes()).decode()
        for name, variant in {"semicolons": text.replace(",", ";").encode(),
                              "UTF-16": text.replace("\n", "\r\n").encode("utf-16")}.items():
            with self.subTest(name):
                files[0].write_bytes(variant)
                self.assertEqual(self.answer(*files), clean)

    def test_pings_count_half_of_their_round_trip(self):
        path = heartbeats(60, [(10, 12)], delay=0.08)
        self.assertAlmostEqual(np.nanmedian(halved(*path) - path.sent), 0.04)
        late = Heartbeats(np.arange(5.0), np.arange(5.0) + [0.08, 0.08, 0.08, 0.08, 1.08])
        self.assertAlmostEqual((halved(*late) - late.sent)[-1], 1.04)

    def test_a_mistake_is_one_line(self):
        (self.folder / "no-network.csv").write_text("a,b\n1,2\n")
        recording = self.record()[0]
        for arguments, said in [
            (["nowhere.rec"], "nowhere.rec"), ([self.folder / "no-network.csv"], "no-network.csv"),
            ([recording, "--system=mysql"], "mysql"), ([recording, "--a-month=0"], "a-month"),
            ([recording, "--today=speed=3"], "speed=3"), ([recording, "wan"], "wan"),
        ]:
            with self.subTest(said):
                error = self.answer(*arguments, status=2)
                self.assertIn(said, error)
                self.assertEqual(error.count("\n"), 1)


if __name__ == "__main__":
    unittest.main()
