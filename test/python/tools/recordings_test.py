# SPDX-License-Identifier: MIT
"""A recording means the same to replays, to networks and to the tools in Python."""

import gzip
import os
import subprocess
import tempfile
import unittest
from pathlib import Path

import pandas as pd
from importing import run

from neural_consensus.messages import Refusal
from neural_consensus.recording import pieces_of, read_recording

PROGRAMS = Path(os.environ.get("NC_PROGRAMS", "build/bin"))
HEAD = "observer,target,seq,sent_s,arrived_s\n"
DAY = 86400


def rows(lost="", hosts="123"):
    """A minute of two paths, of which the first is silent for two seconds."""
    return [f"{hosts[0]},{hosts[target]},{seq},{100 + seq / 10:.4f},"
            + (lost if target == 1 and 300 <= seq < 320 else f"{100 + seq / 10 + 0.002 * target:.4f}") + "\n"
            for seq in range(600) for target in (1, 2)]


def later(row, seconds, numbers=0):
    observer, target, seq, *times = row.strip().split(",")
    return ",".join([observer, target, str(int(seq) + numbers),
                     *(time and f"{float(time) + seconds:.4f}" for time in times)]) + "\n"


def both_ways(offsets):
    """Heartbeats of 20 ms between all hosts, whose clocks are ahead by these offsets."""
    return file_of(f"{observer},{target},{seq},{9 + seq / 10 + sender:.2f},{9.02 + seq / 10 + receiver:.2f}\n"
                   for seq in range(300) for observer, receiver in enumerate(offsets, 1)
                   for target, sender in enumerate(offsets, 1) if observer != target)


def of_watch_hosts(text):
    """As gzip data with the names of the hosts as its comment."""
    packed = gzip.compress(text)
    return packed[:3] + b"\x10" + packed[4:10] + b"hosts 1=a 2=b 3=c\0" + packed[10:]


def file_of(lines, head=HEAD):
    return (head + "".join(lines)).encode()


CLEAN = file_of(rows())
FIRST, SECOND = gzip.compress(file_of(rows()[:600])), gzip.compress(file_of(rows()[600:], ""))
FORMS = {
    "comments": file_of([*rows()[:50], "# a remark\n", "\n", *rows()[50:]], "# from db-1\n" + HEAD),
    "a title with a date": b"Pings of May 21, 2025\n" + CLEAN,
    "a title with a comma": b"Ping test, office\n\n" + CLEAN,
    "a column of traffic": file_of([row[:-1] + ",64\n" for row in rows()], HEAD[:-1] + ",rx_bytes\n"),
    "names of hosts": file_of(rows(hosts=["db-1", "db-2", "db-3"])),
    "lost as 0": file_of(rows("0")),
    "lost as -1": file_of(rows("-1")),
    "lost without a row": file_of(row for row in rows() if not row.endswith(",\n")),
    "two sessions a day apart": file_of([*rows()[:800], *(later(row, DAY) for row in rows()[800:])]),
    "two sessions whose numbers went on": file_of([*rows()[:800],
                                                   *(later(row, DAY, 10 * DAY) for row in rows()[800:])]),
    "a last row cut off in its sending": CLEAN + b"1,2,600,16",
    "a last row cut off in its arrival": CLEAN + b"1,2,600,160.0000,16",
    "rows out of order": file_of([*rows()[:100], *reversed(rows()[100:110]), *rows()[110:]]),
    "gzip that is still being written": gzip.compress(CLEAN) + gzip.compress(b"1,2,600,160,160.002\n")[:12],
    "a damaged part of gzip": FIRST + gzip.compress(file_of(rows()[:99], ""))[:300] + SECOND,
    "a part of gzip with a wrong checksum": FIRST + SECOND[:-8] + bytes(8) + SECOND,
    "two files one behind the other": file_of(rows()[:600]) + file_of(rows()[600:]),
    "semicolons and Windows": CLEAN.decode().replace(",", ";").replace("\n", "\r\n").encode("utf-8-sig"),
}
WRONG = {
    "a clock that was set back": CLEAN + b"1,2,600,130.0,130.002\n",
    "a row cut off in the middle": file_of([*rows()[:50], "1,2,2\n", *rows()[50:]]),
    "a damaged first part of gzip": FIRST[:300] + SECOND,
    "UTF-16": CLEAN.decode().encode("utf-16"),
    "round trips in place of arrivals": file_of(f"1,2,{seq},{seq + 1},0.02\n" for seq in range(100)),
    "arrivals in another unit": file_of(f"1,2,{seq},{seq},{1000 * seq + 20}\n" for seq in range(100)),
    "a row twice": file_of([*rows()[:50], *rows()[48:]]),
    "hardly a number with a row": file_of(["1,2,0,0,0\n", "1,2,1,1e-6,1e-6\n", "1,2,50000000,50,50\n"]),
    "a word for a time": file_of([*rows()[:50], "1,2,25,soon,102.6\n", *rows()[51:]]),
}


class Readers(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        self.file = self.folder / "recording.csv"

    def written_by(self, program, result, *options):
        """The file that a program makes of the recording, or its status."""
        run = subprocess.run([PROGRAMS / program, *options], capture_output=True)
        return run.returncode or (self.folder / result).read_text()

    def replayed(self, *options):
        return self.written_by("replay-detectors", "qos.csv", f"--recording={self.file}",
                               "--detector=fixed-timeout:timeout=1s,chen-nfd-e,chen-nfd-s",
                               f"--qos={self.folder}/qos.csv", *options)

    def simulated(self, prefix=""):
        return self.written_by("consensus-scenario", "heartbeats.csv", f"--topology={prefix}{self.file}",
                               "--nodes=3", "--clients=0", "--duration=60s", "--heartbeat-trace",
                               "--stack=auto", f"--out={self.folder}")

    def in_cpp(self):
        return [self.replayed(), self.simulated(), self.simulated("radios:")]

    def refusals(self):
        commands = [["replay-detectors", "--detector=fixed-timeout", f"--recording={self.file}"],
                    ["consensus-scenario", f"--topology={self.file}", "--duration=1s"],
                    ["consensus-scenario", f"--topology=radios:{self.file}", "--duration=1s"]]
        for program, *options in commands:
            done = subprocess.run([PROGRAMS / program, *options], capture_output=True, text=True)
            self.assertEqual((done.returncode, done.stderr.count("\n")), (2, 1), done.stderr)
            yield done.stderr

    def write_imported(self, table):
        self.file.write_text("\n".join([*run("import-recording", table, with_kind=True).lines, ""]))

    def test_read_each_form_as_the_clean_file(self):
        self.file.write_bytes(CLEAN)
        table, results = read_recording(self.file), self.in_cpp()
        self.assertEqual((len(table), table.arrived_s.isna().sum()), (1200, 20))
        self.assertNotIn(2, results)
        for name, content in FORMS.items():
            with self.subTest(name):
                self.file.write_bytes(content)
                found = read_recording(self.file).sort_values(["seq", "target"], ignore_index=True)
                pd.testing.assert_frame_equal(found, table)
                self.assertEqual(self.in_cpp(), results)

    def test_refuse_the_same_files(self):
        for name, content in WRONG.items():
            with self.subTest(name):
                self.file.write_bytes(content)
                self.assertRaises(Refusal, read_recording, self.file)
                self.assertEqual(self.in_cpp(), [2, 2, 2])

    def test_clocks_that_differ_give_the_figures_of_one_clock(self):
        def figures(offsets):
            self.file.write_bytes(both_ways(offsets))
            gossip = self.replayed("--detector=bertier:gossip=1")
            return [*self.in_cpp(), gossip, read_recording(self.file).to_csv()]

        for offsets in [(0, 2), (0, -0.3), (0, 0.01, 3600)]:
            with self.subTest(offsets):
                expected = figures([0] * len(offsets))
                self.assertNotIn(2, expected)
                self.assertEqual(figures(offsets), expected)

    def test_only_an_impossible_delay_is_taken_for_an_offset(self):
        for lines, delays in [(["1,2,0,5,5.1", "2,1,0,5,5.3"], [0.1, 0.3]), (["1,2,0,5,5.6"], [0.6]),
                              (["1,2,0,5,7", "2,1,0,5,7"], [2, 2]), (["1,2,0,5,7", "1,2,1,6,8.1"], [0, 0.1]),
                              (["1,2,0,5,7,one-way"], [2]), (["1,2,0,5,7,rtt"], [2])]:
            self.file.write_bytes(file_of([f"{line}\n" for line in lines], HEAD[:-1] + ",kind\n"))
            self.assertEqual(list(read_recording(self.file).eval("arrived_s - sent_s").round(6)), delays)

    def test_a_kind_may_have_other_spellings(self):
        for kind, expected in [("round-trip", "rtt"), ("Ping", "rtt"), ("one way", "one-way")]:
            text = f"seq,sent_s,arrived_s,kind\n0,5,7,{kind}\n"
            self.file.write_text(text)
            beats = read_recording(self.file)
            self.assertEqual((beats.arrived_s[0], beats.kind[0]), (7, expected))
            self.assertEqual(run("import-recording", text, with_kind=True).lines[1], f"0,5,7,{expected}")

    def test_imported_pings_keep_their_round_trips_and_their_losses(self):
        answered = [seq for seq in range(600) if seq % 10 not in (3, 4, 7)]
        lines = [f"{seq / 10},{seq},20\n" for seq in answered]
        self.write_imported("".join(["time_s,icmp_seq,rtt_ms\n", *lines]))
        pings = read_recording(self.file)
        self.assertEqual((len(pings), pings.arrived_s.count()), (600, 420))
        self.assertEqual(len(pd.concat(pieces_of(self.file))), 420)
        for prefix, delay in [("", 0.01), ("round-trips:", 0.01), ("radios:", 0.02)]:
            self.simulated(prefix)
            beats = pd.read_csv(self.folder / "heartbeats.csv")
            self.assertAlmostEqual(beats.eval("arrived_s - sent_s").median(), delay, delta=0.001)
            self.assertGreater(beats.arrived_s.isna().mean(), 0.15)

    def test_numbers_without_a_row_are_lost_only_where_they_were_due(self):
        outage = file_of(f"1,2,{seq},{seq},{seq}.02\n" for seq in [*range(100), *range(400, 500)])
        shared = file_of(f"1,{2 + seq % 3},{seq},{seq // 3},{seq // 3}.02\n" for seq in range(300))
        for content, count, last in [(outage, 500, 499), (of_watch_hosts(outage), 200, 199),
                                     (shared, 300, 99)]:
            self.file.write_bytes(content)
            beats = read_recording(self.file)
            self.assertEqual((len(beats), beats.sent_s.max()), (count, last))

    def test_a_gap_of_one_pair_is_a_silence_unless_it_was_not_pinged(self):
        lines = [f"1,{target},{seq},{seq + 300 * (target == 2 and seq >= 100)}" for target in (2, 3)
                 for seq in range(200 if target == 2 else 500)]
        lines = [f"{line},{line.rpartition(',')[2]}.02" for line in lines]
        self.file.write_bytes(file_of(f"{line}\n" for line in lines))
        self.assertEqual(read_recording(self.file).query("target == 2").sent_s.max(), 499)
        self.file.write_bytes(file_of([f"{line},rtt\n" for line in lines], HEAD[:-1] + ",kind\n"))
        self.assertRaisesRegex(Refusal, "a file of its own", read_recording, self.file)
        self.assertNotEqual(self.simulated("radios:"), 2)

    def test_suspicions_and_levels_have_the_recorded_times(self):
        self.file.write_bytes(file_of([*rows()[:400], *(later(row, DAY) for row in rows()[400:])]))
        (self.folder / "at").write_text(f"{DAY + 131.5}\n")
        self.replayed(f"--suspicions={self.folder}/suspicions.csv", f"--at={self.folder}/at",
                      f"--levels={self.folder}/levels.csv")
        chosen = "detector == 'fixed-timeout' and suspected == 1"
        for file, time in [("suspicions.csv", DAY + 130.902), ("levels.csv", DAY + 131.5)]:
            found = pd.read_csv(self.folder / file).query(chosen)
            self.assertEqual(found[["time_s", "target"]].values.tolist(), [[time, 2]])

    def test_only_the_importer_reads_a_status(self):
        for column, answered, lost in [("status", "up", "down"), ("success", "true", "false"),
                                       ("Result", "ok", "Timeout")]:
            with self.subTest(column):
                lines = [f"{row},{lost if row.endswith(',135') else answered}\n"
                         for row in map(str.strip, rows("135"))]
                self.file.write_bytes(file_of(lines, f"{HEAD[:-1]},{column}\n"))
                self.assertEqual(read_recording(self.file).arrived_s.isna().sum(), 20)
                for refusal in self.refusals():
                    self.assertRegex(refusal, f"{column}.*import-recording")

    def test_each_column_of_losses_is_left_to_the_importer(self):
        for column in ["is_up", "isDown", "probe_ok", "online", "timeout", "Timed out", "lost", "loss %",
                       "plr", "packets_received", "rx", "http_status", "group", "uptime", "note"]:
            self.file.write_bytes(file_of(["1,2,0,5,5.1,1\n"], f"{HEAD[:-1]},{column}\n"))
            self.assertEqual(self.replayed() == 2, column not in ("group", "uptime", "note"), column)

    def test_a_pair_has_one_kind(self):
        self.file.write_bytes(file_of(["1,2,0,5,5.1,\n", "1,2,1,6,6.1,rtt\n"], HEAD[:-1] + ",kind\n"))
        for refusal in self.refusals():
            self.assertIn('recording.csv:3: kind is "rtt"', refusal)

    def test_a_table_of_pings_is_told_its_importer(self):
        self.file.write_text("timestamp,rtt_ms\n1750000000,20\n1750000001,21\n")
        for refusal in self.refusals():
            self.assertIn("import-recording", refusal)


if __name__ == "__main__":
    unittest.main()
