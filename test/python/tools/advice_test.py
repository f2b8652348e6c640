# SPDX-License-Identifier: MIT
"""The advice on timeouts in situations whose truth is known."""

import contextlib
import gzip
import io
import os
import unittest
from decimal import Decimal
from pathlib import Path

import numpy as np
from measuring import BEGIN, HEAD, Measuring

from neural_consensus.importers.trace import Sample, Trace
from neural_consensus.timeouts.disks import HISTOGRAM
from neural_consensus.timeouts.periods import period_in

PAUSES = [(at, at + 2) for at in range(100, 1200, 200)]
LOG = "".join(f"[{at}.000s][info][gc] GC({at}) Pause Full (G1 Evacuation) 90M->20M(99M) {{}}ms\n"
              for at in range(100, 30000, 1000))


def commented(packed: bytes, comment: str) -> bytes:
    """A file of gzip with a comment, as watch-hosts writes it."""
    return packed[:3] + b"\x10" + packed[4:10] + f"{comment}\0".encode() + packed[10:]


class Situations(Measuring):
    def test_a_calm_day_allows_less_than_the_default_unless_something_is_unknown(self):
        files = self.recordings()
        calm = self.advice(files, is_day=True)
        self.assert_advice(calm, 0.5, 0.5, "no leader fell silent")
        self.assertNotIn("JVM", calm.text)
        self.assert_advice(self.advice(files, "zookeeper", is_day=True), 10, 10, "JVM's pauses are not known")
        self.assert_advice(self.advice(files, "tikv", is_day=True), 10, 10, "not checked")
        log = self.write("gc.log", LOG.replace("{}", "3000.0"))
        self.assert_advice(self.advice([*files, log], "zookeeper", is_day=True), 4.5, 5, "paused for 3 s")

    def test_logs_of_the_same_hours_do_not_add_up_to_a_day(self):
        logs = [self.write(f"zk-{host}.log", LOG.replace("{}", "5.0")) for host in (1, 2, 3)]
        self.assertIn("a log covers only 8 hours", self.advice([*self.recordings(), *logs], "zookeeper").text)

    def test_a_short_or_coarse_measurement_allows_nothing_below_today(self):
        self.assert_advice(self.advice(self.recordings()), 1, 1, "only 20 minutes")
        rows = "".join(f"{second},a,{host},2ms,\n" for second in range(0, 3000, 15) for host in "bc")
        trace = self.write("a.csv", "time,from,to,rtt,loss\n" + rows)
        self.assert_advice(self.advice([trace], is_day=True), 1, 1, "probes were 15 seconds apart")

    def test_slow_writes_in_metrics_count_whatever_labels_they_have(self):
        files = self.recordings()
        for labels in ("", 'instance="db-1:2379",role="a,b"'):
            with self.subTest(labels):
                page = self.metrics("metrics", {2.048: 150, 4.096: 37}, labels)
                self.assert_advice(self.advice([*files, page]), 6.2, 6.5, "disk took up to 4.1 s")

    def test_a_disk_that_stalls_regularly_is_the_limit(self):
        files = self.recordings(disk={})
        files[1] = self.recording(2, disk={300: 5, 900: 5})
        self.assert_advice(self.advice(files), 7.5, 8, "one write to the disk of s2 took 5 s")
        self.assert_advice(self.advice(files, "consul"), 5, 5, "5 s. This system sends heartbeats meanwhile")

    def test_vault_has_to_unseal(self):
        self.assert_advice(self.advice(self.recordings(time=(0, 60)), "vault"), 5, 5, "leader unseals")

    def test_stalls_of_shared_storage_count_for_systems_that_wait_for_their_disk(self):
        files = self.recordings(disk={300: 5, 900: 5})
        for system, today in [("zookeeper", "tickTime=200"), ("kafka", ""), ("cometbft", "")]:
            with self.subTest(system):
                found = self.advice(files, system, today=today)
                self.assert_advice(found, 7.5, 9, "took 5 s")
                self.assertEqual((found.elections("now"), found.elections("recommended")), (2, 0))

    def test_the_advice_names_the_disk_that_was_probed(self):
        files = self.recordings(disk={})
        self.assertIn("probed the disk of its recording", self.advice(files).text)
        for host in (Path(f"{file}.host") for file in files):
            host.write_bytes(commented(gzip.compress(host.read_bytes()), "disk /var/lib/etcd"))
        self.assertIn("probed the disk of /var/lib/etcd.", self.advice(files).text)

    def test_cockroachdb_is_silent_for_the_stall_and_the_time_since_its_last_heartbeat(self):
        found = self.advice(self.recordings(disk=dict.fromkeys(range(50, 1200, 100), 2.5)), "cockroachdb")
        self.assertEqual(found.elections("now"), 6)  # of 12, as up to 1 s of its 3 s has passed
        self.assert_advice(found, 5, 5.5)

    def test_one_lost_probe_of_prometheus_is_no_silence(self):
        for lost, least, most in [({40}, 1, 1), ({40, 41}, 22, 50)]:
            calm = [Sample(Decimal(15 * step), Decimal(2), Decimal(0)) for step in range(80)]
            lossy = [Sample(each.time, None, Decimal(1)) if each.time / 15 in lost else each for each in calm]
            paths = {("a", "b"): lossy, ("a", "c"): calm}
            with contextlib.redirect_stderr(io.StringIO()):
                Trace("rtt", paths).write(text := io.StringIO())
            self.assertRegex(text.getvalue(), ",b,c,|,c,b,")  # a path that the importer has added
            found = self.advice([self.write("a.csv", text.getvalue())], "etcd-3.4")
            self.assert_advice(found, least, most, f"Lost probes: {len(lost)} of 80 from a to b.", "by 1 for")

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
            self.assert_advice(self.advice([*files, log], "zookeeper"), 12, 14, "paused for 8 s")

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

    def test_imported_pings_are_round_trips_without_a_prefix(self):
        plain = self.recording(1, "pings.csv", lost={2: PAUSES, 3: PAUSES})
        expected = self.advice([f"round-trips:{plain}"])
        text = gzip.decompress(Path(plain).read_bytes())
        marked = text.replace(b"\n", b",rtt\n").replace(b"rtt", b"kind", 1)
        self.assertEqual(self.advice([self.write("pings.csv", marked)]), expected)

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
        self.assert_advice(self.advice(files), 30, np.inf, "s2 was not heard", "08:05:00Z")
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
        # TCP sends again after 3 s, which is just too early, and then after 6.3 s.
        self.assert_advice(self.advice(files), 9.5, 10, "Only 5 minutes count as measured")
        files[2] = self.recording(3, time=(5000, 6000))
        self.assertIn("the recordings share no time", self.refusal(files))

    def test_rotated_files_are_read_together_in_any_order(self):
        whole = self.advice(self.recordings(lost={2: PAUSES}))
        files = [self.recording(host, f"s{host}.{time[0]}.rec", time, lost={2: PAUSES})
                 for time in ((501, 1200), (0, 501)) for host in (1, 2, 3)]
        self.assertEqual(self.advice(files), whole)

    def test_logrotate_may_have_named_the_files_and_left_an_empty_one(self):
        how = {"lost": {2: PAUSES}, "disk": {300: 3, 900: 4}}
        whole = self.advice(self.recordings(**how))
        self.assert_advice(whole, 6, 6.5, "took 4 s")
        for older, old, newest in [(".2.gz", ".1", ""), ("-20270114.gz", "-20270115", HEAD)]:
            for file in self.folder.iterdir():
                file.unlink()
            for host in (1, 2, 3):
                for ending, time in [(older, (0, 501)), (old, (501, 1200))]:
                    file = self.recording(host, f"s{host}.rec{ending}", time, **how)
                    Path(f"{file}.host").rename(self.folder / f"s{host}.rec.host{ending.removesuffix('.gz')}")
                self.write(f"s{host}.rec", newest)
                self.write(f"s{host}.rec.host", "")
            found = self.advice(sorted(map(str, self.folder.iterdir())))
            self.assertIn("s1.rec is empty", found.text)
            self.assertEqual(found.text[-len(whole.text):], whole.text)

    def test_columns_may_come_in_any_order_beside_further_ones(self):
        files = self.recordings(time=(0, 400), lost={2: PAUSES}, disk={200: 4})
        plain = self.advice(files)
        for file, text in [(files[0], gzip.decompress(Path(files[0]).read_bytes()).decode()),
                           (f"{files[0]}.host", Path(f"{files[0]}.host").read_text())]:
            head, *rows = (",".join(reversed(line.split(","))) for line in text.splitlines())
            self.write(file, f"sent_bytes,{head},time\n" + "".join(f"64,{row},noon\n" for row in rows))
        self.assertEqual(self.advice(files), plain)

    def test_another_form_of_a_recording_gives_the_same_answer(self):
        files = self.recordings(time=(0, 400), lost={2: PAUSES})
        clean, text = self.advice(files), gzip.decompress(Path(files[0]).read_bytes()).decode()
        for variant in (text.replace(",", ";"), text.replace("\n", "\r\n").encode("utf-8-sig")):
            self.write(files[0], variant)
            self.assertEqual(self.advice(files), clean)

    def test_a_whole_folder_is_as_good_as_its_recordings(self):
        folder = Path(__file__).parents[3] / "examples/recordings"
        everything, recordings = (sorted(map(str, folder.glob(name))) for name in ("*", "*.rec"))
        self.assertGreater(len(everything), len(recordings))
        self.assertEqual(self.advice(everything), self.advice(recordings))

    def test_hosts_are_the_same_by_their_names_whatever_numbers_they_have(self):
        files = self.recordings(lost={2: PAUSES})
        expected = self.advice(files)[0]
        files[2] = self.recording(1, "s3.rec", lost={3: PAUSES})
        for file, names in zip(files, ["1=a 2=b 3=c", "1=a 2=b 3=c", "1=c 2=a 3=b"]):
            Path(file).write_bytes(commented(Path(file).read_bytes(), f"hosts {names}"))
        self.assert_advice(self.advice(files), expected, expected, "b was not heard")
        self.assertIn("has no names", self.refusal([files[2], self.recording(2)]))

    def test_a_silence_of_one_path_matters_only_without_pre_vote(self):
        files = [self.recording(1, lost={2: PAUSES}), self.recording(2), self.recording(3)]
        self.assert_advice(self.advice(files), 1, 1, "Not counted: on one path alone, s2 was not heard")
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
            ("a.json", '[\n {"time": 1,\n  "x": 3}\n]\n', "no known form, expected a recording"),
            ("a.json", '{\n "time": [1, 2]\n}\n', "no known form, expected a recording"),
            # A pattern that starts anew at each of these letters or lines would not end for hours.
            ("metrics", HISTOGRAM + "{" + "a" * 10**6 + "} 5" + "\n" * 10**6, "whole page"),
            ("metrics", HISTOGRAM + '{le="+Inf"} 5\nprocess_start_time_seconds 1\n', "whole page"),
            ("s1.rec.host", "", "s1.rec.host: the file is empty"),
            ("s1.rec.host", f"time_s,timer_late_s,disk_write_s\n{BEGIN},,\n", "no timer_late_s"),
        ]:
            with self.subTest(said):
                file = self.write(name, content)
                self.assertIn(said, self.refusal([recording if name.endswith("host") else file]))


class Outliers(Measuring):
    STALLS = dict.fromkeys(range(30, 300, 30), 4)

    def with_bad_disk(self, hosts: int, stalls: dict[int, int] = STALLS) -> list[str]:
        return [self.recording(host, time=(0, 300), hosts=hosts, disk=stalls if host == 2 else {})
                for host in range(1, hosts + 1)]

    def test_a_bad_host_comes_first_and_only_five_servers_can_do_without_it(self):
        for hosts, least, most, fate in [(5, 1, 1, "sets it aside"), (3, 6, 6.5, "a majority needs it")]:
            found = self.advice(self.with_bad_disk(hosts))
            self.assert_advice(found, least, most, "Without it, election-timeout=1000 is enough", fate)
            self.assertTrue(found.text.startswith("Repair s2: 9 of its silences"), found.text)
            self.assertAlmostEqual(found.elections("now"), 1 / hosts, delta=0.05)  # only if it leads at first

    def test_zookeeper_suffers_from_a_bad_disk_whichever_host_leads(self):
        found = self.advice(self.with_bad_disk(5), "zookeeper", today="tickTime=200")
        self.assert_advice(found, 6, 7, "Repair s2")
        self.assertEqual(found.elections("now"), len(self.STALLS))
        self.assertNotIn("leadership leaves", found.text)

    def test_a_single_event_comes_first_with_the_option_that_leaves_it_out(self):
        files = self.recordings(lost={2: [(300, 308)]})
        found = self.advice(files)
        self.assertTrue(found.text.startswith("One single event decides: s2 was not heard") and found.warns)
        self.assert_advice(found, 12, 24, "no upper bound")
        left_out = period_in(found.text.split("--leave-out=")[1].split()[0])
        self.assert_advice(self.advice(files, left_out=left_out), 1, 1, "no leader fell silent")

    def test_two_stalls_name_a_bad_host_but_do_not_set_it_aside(self):
        found = self.advice(self.with_bad_disk(5, {100: 8, 200: 7}))
        self.assert_advice(found, 13, 13, "Repair s2: 2 of its", "Without it, election-timeout=1000 is")
        self.assertTrue(found.warns)

    def test_the_answer_says_which_of_its_parts_leave_out_a_bad_host(self):
        self.assert_advice(self.advice(self.with_bad_disk(3)), 6, 6.5, "While all servers run, leadership",
                           "elections a month without s2", "advice is for the time after a crash")
        self.assert_advice(self.advice(self.with_bad_disk(5)), 1, 1,
                           "Longest silence: apart from s2, no leader fell silent")

    def test_a_freeze_that_counts_is_not_called_left_out(self):
        files = self.recordings(time=(0, 300), disk={})
        files[1] = self.recording(2, time=(0, 300), down={1: [(100, 108)]}, disk={})
        self.assertIn("Left out: 8.2 s", self.advice(files).text)
        host = Path(f"{files[0]}.host")
        host.write_text(host.read_text().replace(f"{BEGIN + 109},0.0001", f"{BEGIN + 109},8"))
        found = self.advice(files)
        self.assert_advice(found, 12, 13, "One single event decides: s1 stood still for 8 s")
        self.assertNotIn("Left out", found.text)

    def test_without_a_setting_only_the_remarks_that_apply_remain(self):
        found = self.advice(self.recordings(time=(0, 300), lost={2: [(100, 108)]}), "vault")
        self.assert_advice(found, np.inf, np.inf, "with it, no setting is.", "leader unseals")
        for text in ("advice may be too short", "etcd", "Add it to your block"):
            self.assertNotIn(text, found.text)


if __name__ == "__main__":
    unittest.main()
