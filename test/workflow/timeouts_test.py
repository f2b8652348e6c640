"""From what was measured of a cluster to the timeouts that suit it."""

import gzip
import itertools
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

import numpy as np
from scipy import stats

from neural_consensus.importers.program import Refusal
from neural_consensus.recording import halved
from neural_consensus.timeouts.paths import Heartbeats, path_of
from neural_consensus.timeouts.pauses import pauses
from neural_consensus.timeouts.silences import (Rule, Silences, election_rates, is_open, shared_silences,
                                                timeouts_of)
from neural_consensus.timeouts.systems import SYSTEMS
from neural_consensus.timeouts.tcp import silences_over_tcp
from neural_consensus.timeouts.today import settings_today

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


def stalled(seconds, stalls=()):
    """A path whose heartbeats wait for the end of each stall (from, to)."""
    sent, arrived = heartbeats(seconds)
    for begin, end in stalls:
        arrived[(sent > begin - 0.05) & (sent < end)] = end + 0.01
    return path_of(sent, arrived)


def silences(lengths, span):
    return Silences(np.array(lengths), np.zeros(len(lengths)), span)


class Networks(unittest.TestCase):
    def test_followers_share_the_silences_in_which_enough_of_them_hear_nothing(self):
        paths = [stalled(60, [(10, 12), (30, 31)]), stalled(60, [(11, 14), (50, 51)]), stalled(60)]
        for followers, lengths in [(1, [3.1, 1.1, 1.1]), (2, [1.1]), (3, [])]:
            with self.subTest(followers):
                np.testing.assert_allclose(shared_silences(paths, followers, 0.1).lengths, lengths, atol=0.01)

    def test_a_silence_is_an_election_if_it_outlasts_the_first_timeout(self):
        rules = [Rule(1, 2, 2), Rule(1, 1, 2), Rule(2, 1, 2), Rule(1, 1.2, 1.2)]
        rates = election_rates(silences([1.5, 3.0] * 50, 100.0), rules)[0]
        self.assertAlmostEqual(rates[0], 0.5, delta=0.05)
        self.assertAlmostEqual(rates[1], 0.75, delta=0.05)  # half of the shorter ones
        self.assertAlmostEqual(rates[2], 0.875, delta=0.05)  # the earlier of two timeouts
        self.assertAlmostEqual(rates[3], 1, delta=0.05)

    def test_the_interval_holds_silences_that_are_longer_than_any_measured_one(self):
        for law, lengths, share in [
            ("exponential", 0.3 + np.random.default_rng(1).exponential(0.2, 2000), np.exp(-(3 - 0.3) / 0.2)),
            ("power", 0.1 * (1 + np.random.default_rng(1).pareto(3, 2000)), (0.1 / 3) ** 3),
        ]:
            with self.subTest(law):
                _, low, high, _ = election_rates(silences(lengths, 1), [Rule(1, 3, 3)])[:, 0]
                self.assertTrue(low <= 2000 * share <= high < 2, (low, high))

    def test_advice_that_is_too_short_for_the_true_law_comes_with_a_warning(self):
        rules = [Rule(2, time, 2 * time) for time in np.geomspace(0.25, 500, 40)]
        laws = [stats.pareto(1.5, scale=0.3), stats.pareto(2, scale=0.3), stats.pareto(3, scale=0.3),
                stats.lognorm(1, scale=0.5), stats.lognorm(0.3, scale=1), stats.expon(0.2, 0.5),
                stats.weibull_min(0.7, 0.2, 0.3), stats.uniform(0.2, 3), stats.norm(2, 0.1), stats.gamma(4)]
        for law, a_day in itertools.product(laws, (3, 24, 500)):
            truth = 30 * a_day * law.sf(timeouts_of(rules)).mean(axis=1)
            unwarned = 0
            for seed in range(20):
                day = silences(law.rvs(a_day, random_state=seed), 86400)
                is_advised = 30 * 86400 * election_rates(day, rules)[3] <= 1
                unwarned += truth[is_advised].max(initial=0) > 1 and not is_open(day)
            with self.subTest(law.dist.name, a_day=a_day):
                self.assertLessEqual(unwarned, 1, "as an interval of 95 % may miss")

    def test_tcp_makes_losses_longer(self):
        for lost, (least, most) in [(0.1, (0.2, 0.5)), (0.5, (0.5, 0.9)), (1.0, (1.2, 1.7))]:
            with self.subTest(lost):
                found = silences_over_tcp(path_of(*heartbeats(30, [(10, 10 + lost)])), 0.1)
                self.assertTrue(least < np.diff(found).max() < most, found)


class Systems(unittest.TestCase):
    def test_settings_keep_the_limits_of_each_system(self):
        for name, system in SYSTEMS.items():
            for values in system.choices:
                with self.subTest(name, values=values):
                    behaviour = system.behaviour(system.today | values)
                    self.assertLess(behaviour.heartbeat, behaviour.shortest)
                    self.assertLessEqual(behaviour.shortest, behaviour.longest)
                    self.assertTrue(system.lines(values, system.today))
        for values in SYSTEMS["etcd"].choices:
            self.assertGreaterEqual(values["election-timeout"], 5 * values["heartbeat-interval"])
            self.assertLessEqual(values["election-timeout"], 50000)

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
                                       ("cometbft", 3, np.inf), ("cockroachdb", 3, 3.5)]:
            with self.subTest(name):
                behaviour = SYSTEMS[name].behaviour(SYSTEMS[name].today)
                found = np.median(pauses(behaviour, Path(), np.zeros((servers, servers)), 0))
                self.assertAlmostEqual(found, seconds, delta=0.1)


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
        self.assertIn("nobody heard server-1 for", silent)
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
        for line in (r"^recommended +\d+ +\d+", r"^    etcd --.*", r"^3 servers, .*", r"^What limits .*"):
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
