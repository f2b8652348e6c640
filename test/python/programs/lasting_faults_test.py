# SPDX-License-Identifier: MIT
"""The diagnosis and its judge, where faults repeat, last, or hit most servers."""

import re
import unittest

import pandas as pd

from neural_consensus.compare.scoring import diagnoses
from simulating import Runs

# These rises are too small for natural slowness.
SHORT_DELAYS = "time,from,to,rtt\n" + "".join(
    f"{time_s},1,{peer},{19 if time_s >= 30 and time_s % 12 < 4 else 1}ms\n"
    for time_s in range(0, 100, 2) for peer in (2, 3)) + "0,2,3,1ms\n98,2,3,1ms\n"


def on_each(servers, fault):
    return " ".join(fault.replace("#", server) for server in servers)


class LastingFaults(Runs):
    def diagnose(self, faults, options="", detector="neural"):
        """Returns the final words and the outcome of each incident. Keeps the rows of the brief form."""
        self.options = ["--warm-up=30s", f"--detector={detector}", "--incidents", *options.split(),
                        *(f"--fault={fault}" for fault in faults.split())]
        done = self.call("--brief", *self.options, "--out=run")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.printed = " ".join(done.stdout.split())
        self.table = [re.split(r"  +", line) for line in done.stdout.splitlines()
                      if re.match(r"\d+\.\d ", line)]
        self.incidents = self.rows("run/incidents.csv")
        return [(row["diagnosis"], row["outcome"]) for row in self.incidents]

    def column(self, place):
        return [cells[place] for cells in self.table]

    def assert_all_below(self, cells, limit_s):
        self.assertTrue(cells and all(cell != "-" and float(cell[:-2]) < limit_s for cell in cells), cells)

    def test_an_outage_of_all_servers_is_one_incident_until_they_return(self):
        told = self.diagnose(on_each("123", "host-crash@5s+20s:node=#"), "--nodes=3 --duration=30s")
        self.assertEqual(told, [("all servers down", "right")])
        self.assertAlmostEqual(float(self.incidents[0]["end_s"]), 55, delta=0.2)

    def test_each_repeated_fault_has_the_delay_of_its_own_spell(self):
        for faults, words in [([f"process-crash@{start}s+1.2s:node=1" for start in (5, 7, 9)], "restarted"),
                              ([f"slow-cpu@{start}s+4s:node=1" for start in (2, 12, 22)], "slow: processor")]:
            with self.subTest(words):
                self.assertEqual(len(self.diagnose(" ".join(faults), "--duration=30s")), 1)
                self.assertEqual(self.column(3), 3 * [f"server 1 {words}"])
                self.assert_all_below(self.column(4), 2.5)

    def test_a_long_outage_after_restarts_stays_a_crash(self):
        told = self.diagnose("process-crash@5s+1s:node=3 process-crash@7s+12s:node=3", "--duration=20s")
        self.assertEqual(told, [("3 crashed, 2 times", "right")])
        self.assertEqual(self.column(3), ["server 3 restarted", "server 3 crashed"])

    def test_flapping_is_one_row_that_is_known_at_its_first_cut(self):
        for period_s, cuts, incidents in [(2, 5, 1), (6, 5, 1), (60, 2, 1), (66, 2, 2)]:
            with self.subTest(period_s):
                length_s = cuts * period_s
                flapping = f"flapping@2s+{length_s}s:cut=1-2,period={period_s}s,duty={1.5 / period_s}"
                told = self.diagnose(flapping, f"--nodes=3 --duration={length_s + 3}s", "fixed-timeout")
                self.assertEqual([outcome for _, outcome in told], incidents * ["right"])
                self.assertEqual(self.column(3), [f"server 1 cut off from 2 ({cuts} times)"])
                self.assert_all_below(self.column(4), 1.5)
                self.assertLess(float(self.incidents[0]["known_s"]), 33.5)

    def test_a_missed_cut_among_others_is_named_by_its_time(self):
        flapping = "flapping@2s+28s:cut=1-2,period=10s,duty=0.3,exact=1"
        self.diagnose(f"{flapping} pause@14s+1s:node=1 pause@14s+1s:node=2",
                      "--nodes=3 --duration=30s", "fixed-timeout:timeout=2s")
        self.assertIn("(2 times)", self.printed)
        self.assertIn("MISSED once, at 42.0 s", self.printed)

    def test_each_false_opening_counts_in_the_run_and_in_adapt(self):
        (self.place / "delays.csv").write_text(SHORT_DELAYS)
        self.diagnose("", "--nodes=3 --clients=0 --topology=delays.csv --duration=60s")
        log = pd.read_csv(self.place / "run/incident-log.csv")
        opened, closed = (log.time_s[log.change == change] for change in ("opened", "closed"))
        open_s = closed.sum() + 90 * (len(opened) - len(closed)) - opened.sum()
        self.assertGreater(len(opened), 2 * len(self.incidents))
        self.assertIn(f"{len(opened)} false incidents, open for {open_s:.0f} s", self.printed)
        self.assertIn("adapt the model", self.printed)
        scores = {score.figure: score.part
                  for score in diagnoses.scores_of(self.place / "run", ["neural"], "healthy", 30, 60)}
        self.assertEqual(scores["healthy_baseless"], len(opened))
        self.assertAlmostEqual(scores["healthy_baseless_s"], open_s)

    def test_only_observers_that_could_notice_a_crash_time_it(self):
        together = "host-crash@5s+5s:node=1,exact=1 " + on_each("23", "host-crash@5s+8s:node=#,exact=1")
        self.diagnose(together, "--nodes=3 --duration=15s", "fixed-timeout,phi-gaussian")
        self.assertEqual(self.column(2), 3 * ["-"])
        self.assertEqual(self.simulate(*self.options)["detectors"]["fixed-timeout"]["outages"], 0)

        for first in ("partition@2s+15s:groups=1.2.5|3.4", "host-crash@8s:node=4"):
            with self.subTest(first):
                self.diagnose(f"{first} host-crash@5s+10s:node=3", "--duration=20s", "fixed-timeout")
                crash = next(cells for cells in self.table if cells[1] == "host-crash of server 3")
                self.assertRegex(crash[2], r"^0\.4\d s$")

    def test_a_fault_that_the_end_cuts_short_is_not_missed(self):
        told = self.diagnose("slow-cpu@2s+4s:node=2 host-crash@9.8s:node=4", "--duration=10s",
                             "neural,fixed-timeout")
        self.assertNotIn("MISSED", self.printed)
        self.assertEqual(self.table[1][3], "the run ended first")
        figures = self.simulate(*self.options)["detectors"]
        self.assertEqual([figures["neural"]["diagnosis"][key] for key in ("correct", "faults")], [1, 1])
        self.assertEqual(figures["fixed-timeout"]["outages"], 0)
        self.assertIn(("2 slow: processor", "right"), told)

    def test_a_removed_server_has_no_incident(self):
        removal = "--duration=20s --operation=remove@8s:node=4"
        self.assertEqual(self.diagnose("host-crash@2s:node=4", removal), [("4 crashed", "right")])
        self.assertAlmostEqual(float(self.incidents[0]["end_s"]), 38, delta=0.2)
        self.assertIn("Operator: removed server 4 at 38.0 s", self.printed)
        self.assertEqual(self.diagnose("host-crash@10s:node=4", removal), [])
        self.assertEqual(self.diagnose("partition@2s:groups=1.2.3|4.5", removal),
                         [("4, 5 cut off from 1, 2, 3", "right"), ("5 cut off from 1, 2, 3", "right")])
        self.assertEqual(self.diagnose("host-crash@14s:node=4", f"{removal} --operation=add@10s:node=4"),
                         [("4 crashed", "right")])

    def test_bad_disks_do_not_hide_each_other(self):
        for detector, faults in [
                ("neural", "disk-stall@2s+20s:node=1 disk-stall@8s+14s:node=2"),
                ("neural", "slow-disk@2s+20s:node=1 slow-disk@8s+14s:node=2"),
                ("alert-rules", "slow-disk@2s+20s:node=1,factor=500 slow-disk@8s+14s:node=2,factor=500"),
                ("neural", on_each("123", "disk-stall@2s+20s:node=#"))]:
            with self.subTest(faults):
                told = self.diagnose(faults, "--nodes=3 --duration=30s", detector)
                servers = range(1, 1 + len(faults.split()))
                self.assertCountEqual(told, [(f"{server} slow: disk", "right") for server in servers])
                self.assertEqual(len(self.rows("run/incident-spells.csv")), len(told))
                self.assertGreater(min(float(row["end_s"]) for row in self.incidents), 51.5)
                self.assertIn("disk-alarm", {row["reason"] for row in self.rows("run/verdicts.csv")})

    def test_disks_that_all_hang_cost_one_election_at_most_and_no_further_request(self):
        def given_up(options):
            told = self.diagnose(on_each("123", "disk-stall@2s+15s:node=#"),
                                 f"--nodes=3 --duration=25s {options}")
            self.assertEqual(len(told), 3)
            return int(re.search(r"(\d+) GIVEN UP", self.printed)[1])

        for seed in range(1, 5):
            with self.subTest(seed):
                without = given_up(f"--seed={seed}")
                self.assertLessEqual(given_up(f"--seed={seed} --act-on=neural"), without)
                self.assertIn("no leader stepped down", self.printed)
                self.assertRegex(self.printed, r"Raft: [01] election")

    def test_disks_that_are_always_very_slow_do_not_hang(self):
        options = "--nodes=3 --duration=120s --ns3::NodeDisk::MedianLatency=600ms --request-rate=2"
        self.diagnose("", options)
        self.assertNotIn("disk-alarm", {row["reason"] for row in self.rows("run/verdicts.csv")})

    def test_validators_whose_votes_are_missing_are_named_whether_the_chain_halts_or_not(self):
        for nodes, withholders, victims in [(5, "45", "1.2.3"), (4, "34", "1.2"), (4, "4", "1.2.3"),
                                            (4, "4", "1")]:
            with self.subTest(nodes=nodes, withholders=withholders, victims=victims):
                faults = on_each(withholders, f"byzantine-vote-withholding@2s+12s:node=#,to={victims}")
                told = self.diagnose(faults, f"--protocol=tendermint --nodes={nodes} --duration=20s")
                self.assertCountEqual(told, [(f"votes of {each} missing", "right") for each in withholders])
                self.assertEqual({row["class"] for row in self.incidents}, {"slow"})
                self.assertLess(max(float(row["end_s"]) for row in self.incidents), 46)

    def test_slowness_that_loses_no_votes_does_not_hide_them(self):
        for slowness in ("slow-cpu@1s:node=4", "slow-disk@1s:node=1,factor=500"):
            with self.subTest(slowness):
                told = self.diagnose(f"{slowness} byzantine-vote-withholding@6s:node=4,to=1",
                                     "--protocol=tendermint --nodes=4 --duration=15s")
                self.assertEqual(told[1:], [("votes of 4 missing", "right")])

    def test_a_validator_that_is_down_or_catches_up_is_not_named_for_its_votes(self):
        told = self.diagnose("host-crash@2s+40s:node=4", "--protocol=tendermint --nodes=4 --topology=wan "
                             "--duration=90s --commit-delay=0s", "fixed-timeout")
        self.assertEqual(told, [("4 crashed", "right")])


if __name__ == "__main__":
    unittest.main()
