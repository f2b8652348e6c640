"""From what was measured of a cluster to the timeouts that suit it."""

import gzip
import re
import subprocess
import tempfile
import unittest
from pathlib import Path
from typing import NamedTuple
from unittest import mock

import numpy as np
import pandas as pd

from neural_consensus.messages import Refusal
from neural_consensus.recording import halved
from neural_consensus.timeouts.behaviour import Behaviour
from neural_consensus.timeouts.causes import shared_silences
from neural_consensus.timeouts.needless import elections_of
from neural_consensus.timeouts.paths import Collector
from neural_consensus.timeouts.pauses import pauses
from neural_consensus.timeouts.silences import Silences
from neural_consensus.timeouts.systems import STEPS, SYSTEMS
from neural_consensus.timeouts.tcp import silences_over_tcp
from neural_consensus.timeouts.today import settings_today

ROOT = Path(__file__).parents[3]
COMMAND = [ROOT / "scripts/neural-consensus", "recommend-timeouts"]
HEAD = "observer,target,seq,sent_s,arrived_s\n"


class Heartbeats(NamedTuple):
    sent: np.ndarray
    arrived: np.ndarray


def path_of(sent, arrived):
    collector = Collector()
    collector.add(np.arange(len(sent)), sent, arrived)
    return collector.path()


def heartbeats(seconds, silent=(), delay=0.01):
    """One each 0.1 s, but for those that were due in a silence (from, to): they are lost."""
    sent = np.arange(0, seconds, 0.1)
    arrived = sent + delay
    for begin, end in silent:
        arrived[(sent > begin - 0.05) & (sent < end - 0.05)] = np.nan
    return Heartbeats(sent, arrived)


def stalled(seconds, stalls=()):
    """A path whose heartbeats wait for the end of each stall (from, to)."""
    sent, arrived = heartbeats(seconds)
    for begin, end in stalls:
        arrived[(sent > begin - 0.05) & (sent < end)] = end + 0.01
    return path_of(sent, arrived)


class Networks(unittest.TestCase):
    def test_followers_share_the_silences_in_which_enough_of_them_hear_nothing(self):
        paths = [stalled(60, [(10, 12), (30, 31)]), stalled(60, [(11, 14), (50, 51)]), stalled(60)]
        for followers, lengths in [(1, [3.1, 1.1, 1.1]), (2, [1.1]), (3, [])]:
            with self.subTest(followers):
                np.testing.assert_allclose(shared_silences(paths, followers, 0.1).lengths, lengths, atol=0.01)

    def test_a_silence_is_an_election_if_it_outlasts_the_first_timeout(self):
        stalls = [Silences(np.array([1.5, 3.0] * 50), 10.0 * np.arange(100), 1000, "host", "a")]
        for behaviour, count in [
            (Behaviour(0, 2, 2), 50),
            (Behaviour(0, 1, 2, "one"), 75),  # half of the shorter ones
            (Behaviour(0, 1, 2), 87.5),  # the earlier of two timeouts
            (Behaviour(0, 1.2, 1.2), 100),
            (Behaviour(1, 2, 2), 75),  # up to a second has passed since the last heartbeat
        ]:
            self.assertAlmostEqual(elections_of(stalls, behaviour, 3, 1000), count, delta=1, msg=behaviour)

    def test_tcp_makes_losses_longer(self):
        for lost, (least, most) in [(0.1, (0.2, 0.5)), (0.5, (0.5, 0.9)), (1.0, (1.2, 1.7))]:
            with self.subTest(lost):
                found = silences_over_tcp(path_of(*heartbeats(30, [(10, 10 + lost)])), 0.1)
                self.assertTrue(least < np.diff(found).max() < most, found)


class Systems(unittest.TestCase):
    def test_settings_keep_the_limits_of_each_system(self):
        for name, system in SYSTEMS.items():
            for values in map(system.setting, STEPS):
                with self.subTest(name, values=values):
                    behaviour = system.behaviour(system.today | values)
                    self.assertLess(behaviour.heartbeat, behaviour.shortest)
                    self.assertLessEqual(behaviour.shortest, behaviour.longest)
                    self.assertTrue(system.lines(values, system.today))
        for values in map(SYSTEMS["etcd"].setting, STEPS):
            self.assertGreaterEqual(values["election-timeout"], 5 * values["heartbeat-interval"])
            self.assertLessEqual(values["election-timeout"], 50000)

    def test_etcd_rounds_down_to_whole_ticks(self):
        etcd = SYSTEMS["etcd"]
        self.assertEqual(etcd.behaviour(settings_today("election-timeout=1750", etcd)).shortest, 1.7)
        for time in STEPS:
            self.assertAlmostEqual(etcd.behaviour(etcd.setting(time)).shortest, time)

    def test_lines_keep_what_depends_on_the_timeout(self):
        for name, values, today, expected in [
            ("zookeeper", {"tickTime": 100, "syncLimit": 5}, "",
             ["initLimit=200", "minSessionTimeout=4000", "maxSessionTimeout=40000"]),
            ("zookeeper", {"tickTime": 400, "syncLimit": 5}, "tickTime=3s,initLimit=20,maxSessionTimeout=2m",
             ["initLimit=150", "minSessionTimeout=6000", "maxSessionTimeout=120000"]),
            ("tikv", {"raft-base-tick-interval": 3000}, "", ['grpc-keepalive-time = "12000ms"']),
            ("cometbft", {"timeout_propose": 4000}, "", ['timeout_precommit = "1000ms"']),
            ("vault", {"performance_multiplier": 2}, "", ['storage "raft" { performance_multiplier = 2 }']),
            ("k3s", {"election-timeout": 2000}, "", ["etcd-arg:", '  - "election-timeout=2000"']),
        ]:
            with self.subTest(name):
                lines = SYSTEMS[name].lines(values, settings_today(today, SYSTEMS[name]))
                self.assertLessEqual(set(expected), set(lines))

    def test_real_zookeeper_is_checked_with_the_printed_lines(self):
        system = SYSTEMS["zookeeper"]
        self.assertEqual(system.adapter({"tickTime": 100, "syncLimit": 5}, system.today),
                         "zookeeper:tick=100,sync=5,init=200,min-session=4000,max-session=40000")

    def test_settings_of_today_may_have_units(self):
        for text in ("election-timeout=2s", "--Election-Timeout=2000 --heartbeat-interval=0.1s",
                     'election-timeout="2000ms", heartbeat-interval=100'):
            self.assertEqual(list(settings_today(text, SYSTEMS["etcd"]).values()), [100, 2000], text)
        for text, name in [("election-timeout=2", "etcd"), ("raft_multiplier=2s", "consul"), ("a=1", "etcd")]:
            self.assertRaises(Refusal, settings_today, text, SYSTEMS[name])

    def test_pauses_after_a_crash_with_the_defaults(self):
        # The library needs 2.0 to 2.2 s; the others follow from their sources.
        for name, servers, seconds in [("hashicorp-raft", 3, 2.0), ("cometbft", 4, 4),
                                       ("cockroachdb", 3, 3.5)]:
            with self.subTest(name):
                behaviour = SYSTEMS[name].behaviour(SYSTEMS[name].today)
                found = np.median(pauses(behaviour, Path(), np.zeros((servers, servers)), 0))
                self.assertAlmostEqual(found, seconds, delta=0.1)

    def test_round_trips_after_a_crash(self):
        # CockroachDB's pkg/base/config.go has pre-vote, vote, append and lease; with epochs, three after the
        # old lease has expired.
        elected = pd.DataFrame({"elected_s": [2.0], "new_leader": [1]})
        for name, expected in [("hashicorp-raft", 3), ("cockroachdb", 4), ("cockroachdb-25.1", 3)]:
            with self.subTest(name), mock.patch(f"{pauses.__module__}.simulated", return_value=elected):
                behaviour = SYSTEMS[name].behaviour(SYSTEMS[name].today)
                near, far = (pauses(behaviour, Path(), np.full((3, 3), trip), 0) for trip in (0, 0.4))
                self.assertAlmostEqual(np.median(far - near) / 0.4, expected)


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
        run = subprocess.run([*COMMAND, f"--out={self.folder / 'out'}", *arguments], cwd=ROOT,
                             capture_output=True, text=True)
        self.assertEqual(run.returncode, status, run.stderr)
        return run.stdout if status == 0 else run.stderr

    def test_a_host_that_falls_silent_calls_for_longer_timeouts(self):
        said = self.answer(*self.record([(at, at + 2) for at in range(60, 1800, 100)]))
        for text in ("3 servers, measured by 3 for 30 minutes", "server-1 was not heard for", "timeout=5500"):
            self.assertIn(text, said)
        self.assertRegex(said, r"\nnow +100 +1000 +0.3 ")  # only if server-1 leads at first
        head = (self.folder / "out/settings.csv").read_text().split()[0]
        self.assertEqual(head, "heartbeat-interval,election-timeout,pause_s,pause_95_s,needless_a_month,low,"
                               "high,needless_in_recording")
        for name in ("settings.png", "settings.csv", "network.csv"):
            self.assertTrue((self.folder / "out" / name).stat().st_size)

    def test_the_example_of_the_page_is_right(self):
        shown = (ROOT / "doc/real-systems/timeouts.md").read_text().split("```")[1].strip()
        said = self.answer(*sorted((ROOT / "examples/recordings").glob("server-*.rec")), "--system=etcd",
                           "--today=election-timeout=500ms")
        pause = r"\d\.\d s \(95 %: \d\.\d s\)"  # of simulated crashes
        self.assertIn(re.sub(pause, "", shown), re.sub(pause, "", said))

    def test_three_validators_halt_and_what_was_not_checked_says_so(self):
        said = self.answer(*self.record(), "--system=cometbft")
        for text in ("until it is back", "halt when one crashes", "estimate, not checked", '= "3000ms"'):
            self.assertIn(text, said)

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
            ([recording, "--leave-out=noon"], "--leave-out"),
        ]:
            with self.subTest(said):
                error = self.answer(*arguments, status=2)
                self.assertIn(said, error)
                self.assertEqual(error.count("\n"), 1)


if __name__ == "__main__":
    unittest.main()
