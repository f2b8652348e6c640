# SPDX-License-Identifier: MIT
"""The advice on timeouts in situations whose truth is known."""

import gzip
import os
import unittest
from pathlib import Path

import numpy as np
from measuring import BEGIN, HEAD, Measuring

from neural_consensus.timeouts.periods import period_in

PAUSES = [(at, at + 2) for at in range(100, 1200, 200)]
LOG = "".join(f"[{at}.000s][info][gc] GC({at}) Pause Full (G1 Evacuation) 90M->20M(99M) {{}}ms\n"
              for at in range(100, 30000, 1000))


class Situations(Measuring):
    def assert_advice(self, found, least, most, *said):
        self.assertTrue(least <= found[0] <= most, found)
        for text in said:
            self.assertIn(text, found[1])

    def test_a_calm_night_allows_less_than_the_default_unless_something_is_unknown(self):
        files = self.recordings(time=(0, 6 * 3600))
        self.assert_advice(self.advice(files), 0.5, 0.8, "no leader fell silent", "own process are unknown")
        self.assert_advice(self.advice(files, "zookeeper"), 10, 10, "pauses of the JVM are not known")
        self.assert_advice(self.advice(files, "tikv"), 10, 10, "not checked")
        log = self.write("gc.log", LOG.replace("{}", "3000.0"))
        self.assert_advice(self.advice([*files, log], "zookeeper"), 4, 8, "own process paused for 3 s")

    def test_a_short_or_coarse_measurement_allows_nothing_below_today(self):
        self.assert_advice(self.advice(self.recordings()), 1, 1, "only 20 minutes")
        rows = "".join(f"{second},a,{host},2ms,\n" for second in range(0, 30000, 15) for host in "bc")
        trace = self.write("a.csv", "time,from,to,rtt,loss\n" + rows)
        self.assert_advice(self.advice([trace]), 1, 1, "probes were 15 seconds apart")

    def test_slow_writes_in_metrics_count_whatever_labels_they_have(self):
        files = self.recordings()
        for labels in ("", 'instance="db-1:2379",role="a,b"'):
            with self.subTest(labels):
                page = self.metrics("metrics", {2.048: 150, 4.096: 37}, labels)
                self.assert_advice(self.advice([*files, page]), 4.1, 10, "the disk of", "took up to 4.1 s")

    def test_a_disk_that_stalls_regularly_is_the_limit(self):
        files = self.recordings(disk={})
        files[1] = self.recording(2, disk={300: 5, 900: 5})
        self.assert_advice(self.advice(files), 6, 8, "the disk of s2, where one write took up to 5")
        self.assert_advice(self.advice(files, "consul"), 5, 5, "5 s. This system sends heartbeats meanwhile")

    def test_all_of_a_trace_counts(self):
        rows = [f"{second},a,{host}," + (",1" if 7000 <= second < 7005 else "2ms,")
                for second in range(7200) for host in "bc"]
        trace = self.write("a.csv", "\n".join(["time,from,to,rtt,loss", *rows]))
        self.assert_advice(self.advice([trace]), 6, 12, "(at 7000 s)")

    def test_rows_that_a_regular_trace_lacks_were_lost_or_not_measured(self):
        for gap, least, most, said in [(5, 6, 12, "count as lost"), (3000, 1, 1, "Left out: 50 minutes")]:
            rows = [f"{second},a,{host},2ms," for second in [*range(600), *range(600 + gap, 1200 + gap)]
                    for host in "bc"]
            trace = self.write("a.csv", "\n".join(["# packets received", "time,from,to,rtt,loss", *rows]))
            self.assert_advice(self.advice([trace]), least, most, said, "only 20 minutes")

    def test_other_stops_of_a_jvm_count_too(self):
        files = self.recordings()
        for line in ('[9.0s][info][safepoint] Safepoint "Dump", At safepoint: 5 ns, Total: 8000000000 ns',
                     "[9.0s][info][gc] Allocation Stall (main) 8000.000ms",
                     "9.0: Total time for which application threads were stopped: 8.0000000 seconds"):
            log = self.write("gc.log", LOG.replace("{}", "5.0") + line)
            self.assert_advice(self.advice([*files, log], "zookeeper", floor=0), 9, 15, "paused for 8 s")

    def test_an_old_calm_server_does_not_dilute_the_page_of_a_slow_one(self):
        files, slow = self.recordings(), self.metrics("metrics", {4.096: 3}, 'instance="a"')
        alone = self.advice([*files, slow])[0]
        calm = Path(self.metrics("calm", {}, 'instance="b"')).read_text().replace("1.8e+09", "1.7e+09")
        self.write("metrics", Path(slow).read_text() + calm)
        os.utime(slow, (BEGIN + 86400,) * 2)
        self.assert_advice(self.advice([*files, slow]), alone, alone, "2 of 3 disks were measured")

    def test_pings_of_several_hosts_do_not_fill_each_others_gaps(self):
        calm, silent = self.recording(1, "a.csv"), self.recording(1, "b.csv", lost={2: PAUSES, 3: PAUSES})
        alone = self.advice([f"round-trips:{silent}"])
        self.assert_advice(alone, 3, 8)
        self.assertEqual(self.advice([f"round-trips:{calm}", f"round-trips:{silent}"])[0], alone[0])
        self.assertIn("two rows of one pair", self.refusal([calm, silent]))

    def test_a_restart_is_left_out_and_named(self):
        for seconds in (6, 600):
            with self.subTest(seconds):
                found = self.advice(self.recordings(down={2: [(300, 300 + seconds)]}))
                self.assert_advice(found, 1, 1, "from 2027-01-15T08:05:00Z, since s2 restarted")

    def test_heartbeats_without_a_row_were_lost_unless_watch_hosts_recorded(self):
        self.assert_advice(self.advice([self.recording(2, down={2: [(300, 306)]})]), 6, 12)
        found = self.advice([self.recording(2, down={2: [(300, 306)]}, disk={})])
        self.assert_advice(found, 1, 1, "since a recording has a gap")

    def test_the_user_leaves_out_a_period(self):
        files = self.recordings(lost={2: [(300, 320)]})
        self.assert_advice(self.advice(files), 20, np.inf, "nobody heard s2", "08:05:00Z")
        left_out = period_in("2027-01-15T08:04..2027-01-15 09:06:00+01:00")
        self.assert_advice(self.advice(files, left_out=left_out), 1, 1, "only 18 minutes")

    def test_clocks_may_differ(self):
        files = self.recordings(lost={2: PAUSES})
        agreed = self.advice(files)[0]
        for skew in (3, -40):
            with self.subTest(skew):
                files[0] = self.recording(1, lost={2: PAUSES}, skew=skew)
                self.assert_advice(self.advice(files), agreed, agreed,
                                   f"Clocks differ by up to {abs(skew)} s")

    def test_only_the_common_time_counts_as_measured_but_each_silence_counts(self):
        files = [self.recording(host, time=(450 * host, 450 * host + 1200), lost={2: [(500, 503)]})
                 for host in (1, 2, 3)]
        self.assert_advice(self.advice(files), 3, 8, "Only 5 minutes count as measured")
        files[2] = self.recording(3, time=(5000, 6000))
        self.assertIn("the recordings share no time", self.refusal(files))

    def test_rotated_files_are_read_together_in_any_order(self):
        whole = self.advice(self.recordings(lost={2: PAUSES}))
        files = [self.recording(host, f"s{host}.{time[0]}.rec", time, lost={2: PAUSES})
                 for time in ((501, 1200), (0, 501)) for host in (1, 2, 3)]
        self.assertEqual(self.advice(files), whole)

    def test_hosts_are_the_same_by_their_names_whatever_numbers_they_have(self):
        files = self.recordings(lost={2: PAUSES})
        expected = self.advice(files)[0]
        files[2] = self.recording(1, "s3.rec", lost={3: PAUSES})
        for file, names in zip(files, ["1=a 2=b 3=c", "1=a 2=b 3=c", "1=c 2=a 3=b"]):
            data = Path(file).read_bytes()
            Path(file).write_bytes(data[:3] + b"\x10" + data[4:10] + f"hosts {names}\0".encode() + data[10:])
        self.assert_advice(self.advice(files), expected, expected, "nobody heard b")
        self.assertIn("has no names", self.refusal([files[2], self.recording(2)]))

    def test_a_silence_of_one_path_matters_only_without_pre_vote(self):
        files = [self.recording(1, lost={2: PAUSES}), self.recording(2), self.recording(3)]
        self.assert_advice(self.advice(files), 1, 1, "Not counted: s1 did not hear s2")
        self.assert_advice(self.advice(files, "etcd-3.4"), 3, 8)

    def test_a_leader_that_hears_nobody_steps_down(self):
        files = [self.recording(1, lost={2: PAUSES, 3: PAUSES}), self.recording(2), self.recording(3)]
        self.assert_advice(self.advice(files), 3, 8, "s1 heard too few others")

    def test_an_outage_at_the_end_counts(self):
        self.assert_advice(self.advice(self.recordings(lost={2: [(1195, 1200)]})), 5, 12)

    def test_what_is_no_measurement_is_one_line(self):
        recording = self.recording(1)
        for name, content, said in [
            ("a.csv", HEAD + "1,2,,,\n", "sent"),
            ("a.csv", HEAD + "1,2,1,0.1,0.2\n1,3,1,0.1,\n", "host 3 was never heard"),
            ("a.csv", "time,from,to,rtt,loss\n0,a,b,,\n1,a,b,,\n0,a,c,,\n", "never heard"),
            ("a.rec", gzip.compress(HEAD.encode()) + gzip.compress(b"\n" * 10**8), "200 times its size"),
            ("metrics", 'etcd_disk_wal_fsync_duration_seconds_bucket{le="1"} 5', "whole page"),
            ("s1.rec.host", "", "s1.rec.host: the file is empty"),
            ("s1.rec.host", f"time_s,timer_late_s,disk_write_s\n{BEGIN},,\n", "no timer_late_s"),
        ]:
            with self.subTest(said):
                file = self.write(name, content)
                self.assertIn(said, self.refusal([recording if name.endswith("host") else file]))


class Rule(Measuring):
    def test_more_evidence_of_trouble_never_gives_a_shorter_timeout(self):
        longer = 0
        for seed in range(12):
            random = np.random.default_rng(seed)
            system = random.choice(["etcd", "etcd-3.4", "consul", "zookeeper", "cometbft"])
            most = random.choice([1, 100, 10000])

            def outages(slot):
                """Regular or of any length, each slot at its own times."""
                starts = 60 * random.permutation(10)[:random.integers(1, 10)] + 30 * slot + 2
                lengths = random.uniform(0.2, 3) * (1 + random.pareto(3, len(starts)) * random.integers(2))
                return list(zip(starts, starts + np.minimum(lengths, 12)))

            lost, disk = {int(random.integers(1, 4)): outages(0)}, {100: random.uniform(0, 2)}
            how = {"time": (0, 600), "lost": lost, "disk": disk}
            files = self.recordings(**how)
            before = self.advice(files, system, floor=0, most=most)[0]
            for trouble in random.permutation(["outage", "disk", "metrics", "pings", "log"]):
                if trouble == "outage":
                    lost.setdefault(int(random.integers(1, 4)), []).extend(outages(1))
                    self.recordings(**how)
                elif trouble == "disk":
                    disk.update(dict.fromkeys(range(200, 600, 50), random.uniform(0.1, 5)))
                    self.recordings(**how)
                elif trouble == "metrics":
                    files.append(self.metrics("metrics", {0.001 * 2**int(random.integers(7, 13)): 20}))
                elif trouble == "pings":
                    files.append("round-trips:" + self.recording(1, "pings", (0, 600), {2: outages(0)}))
                else:
                    files.append(self.write("gc.log", LOG.replace("{}", f"{random.uniform(10, 4000):.1f}")))
                after = self.advice(files, system, floor=0, most=most)[0]
                self.assertGreaterEqual(after, before, f"seed {seed}, {trouble}")
                longer, before = longer + (after > before), after
        self.assertGreater(longer, 5)


if __name__ == "__main__":
    unittest.main()
