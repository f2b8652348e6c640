# SPDX-License-Identifier: MIT
"""Logs of JVMs in several files, and what the advice on timeouts takes from them."""

import contextlib
import gzip
import io
import tempfile
import unittest
from pathlib import Path

import numpy as np

from neural_consensus.importers.jvm_log import read_pauses
from neural_consensus.importers.jvm_rotation import logs_among
from neural_consensus.messages import forget_notes
from neural_consensus.timeouts.logs import read_log
from neural_consensus.timeouts.periods import NONE, period_in


def dated(*minutes):
    """A pause that ends in each of these minutes after 14:00, and lasts as many milliseconds."""
    return "".join(f"[2026-09-21T14:{at:02}:00.000+0000][gc] GC({at}) Pause Young {at}.000ms\n"
                   for at in minutes)


def uptimes(*minutes):
    return "".join(f"[{60 * at}.000s][gc] GC({at}) Pause Young {at}.000ms\n" for at in minutes)


class Files(unittest.TestCase):
    def write(self, texts):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        paths = [Path(folder.name) / name for name in texts]
        for path, text in zip(paths, texts.values()):
            path.parent.mkdir(exist_ok=True)
            path.write_bytes(gzip.compress(text.encode()) if path.suffix == ".gz" else text.encode())
        return list(map(str, paths))

    def read(self, texts, left_out=NONE):
        """The lengths in ms, the minutes that were measured, and the notes."""
        forget_notes()
        with contextlib.redirect_stderr(io.StringIO()) as said:
            silences = read_log(self.write(texts), left_out)
        return np.round(1000 * silences.lengths).tolist(), round(silences.span / 60), said.getvalue()


class Rotation(Files):
    def test_the_files_of_a_rotation_are_read_as_the_joined_log(self):
        for log in (dated, uptimes):
            old, middle, new = log(1, 2, 3), log(4, 5, 6), log(7)
            cases = {
                "the JVM's circle": {"gc.log": new, "gc.log.0": middle, "gc.log.1": old},
                "Java 8": {"gc.log.0.current": new, "gc.log.1": old, "gc.log.2": middle},
                "logrotate": {"gc.log": new, "gc.log.1": middle, "gc.log.2.gz": old},
                "dates in names": {"gc.log": new, "gc.log-20260920.gz": old, "gc-20260921.log": middle},
                "an empty newest file": {"gc.log": "", "gc.log.1": old + middle + new, "gc.log.2.gz": ""},
                "no pause yet": {"gc.log": "CommandLine flags: -XX:+PrintGC\n",
                                 "gc.log.0": old + middle + new},
                "a hole of copytruncate": {"gc.log": "\0" * 5000 + new, "gc.log.1": old + middle},
                "other names": {"today.log": new, "before.log": old + middle},
            }
            for name, texts in cases.items():
                with self.subTest(name, log=log.__name__):
                    files = self.write(texts)
                    self.assertEqual(list(map(sorted, logs_among(files))), [sorted(files)])
                    self.assertEqual(self.read(texts), ([1, 2, 3, 4, 5, 6, 7], 6, ""))

    def test_a_collection_may_begin_in_one_file_and_end_in_the_next(self):
        texts = {"gc.log.1": "9.000: [Full GC 9.000: [CMS\n",
                 "gc.log": ", 0.1000000 secs], 3.0000000 secs]\n"}
        self.assertEqual(self.read(texts), ([3000], 0, ""))

    def test_uptimes_of_several_lives_keep_the_given_order(self):
        pauses = read_pauses(self.write({"gc.log.0": uptimes(50, 51), "gc.log": uptimes(1, 2)}))
        self.assertEqual([1000 * pause.length for pause in pauses], [50, 51, 1, 2])

    def test_logs_of_other_servers_stay_apart(self):
        cases = {
            "the same hours": ({"zk-1.log": dated(1, 9), "zk-2.log": dated(2, 8)}, 2),
            "other folders": ({"a/gc.log": dated(1, 9), "b/gc.log.1": dated(10, 19)}, 2),
            "far apart": ({"a.log": dated(1, 2), "b.log": dated(50, 51)}, 2),
            "no logs": ({"a.rec": "sent_s,arrived_s\n", "a.rec.1": ""}, 0),
        }
        for name, (texts, count) in cases.items():
            with self.subTest(name):
                self.assertEqual(len(logs_among(self.write(texts))), count)


class Advice(Files):
    def test_a_safepoint_and_its_collection_are_one_pause(self):
        log = dated(1, 9) + '[2026-09-21T14:09:00.000+0000] Safepoint "Collect", Total: 10000000 ns\n'
        self.assertEqual(self.read({"gc.log": log}), ([1, 10], 8, ""))

    def test_the_pause_monitor_counts(self):
        log = dated(1) + "2026-09-21 14:05:00,000 Detected pause in JVM: pause of approximately 7000ms\n"
        self.assertEqual(self.read({"gc.log": log}), ([1, 7000], 4, ""))

    def test_a_log_covers_the_time_from_its_first_to_its_last_line_however_many_pauses_it_has(self):
        for pauses in ([600], [600, 900], [5, 600, 900, 1400]):
            log = "[0.010s][gc] Using G1\n" + uptimes(*pauses) + "[90000.000s][gc,heap,exit] Heap\n"
            self.assertEqual(self.read({"gc.log": log}), (pauses, 1500, ""))

    def test_a_period_is_left_out(self):
        by_date = "2026-09-21T14:03..2026-09-21T14:07"
        both = "".join(f"[{60 * at}s]{dated(at)}" for at in (1, 5, 11))
        cases = [(dated(1, 5, 11), by_date, [1, 11], 6, "--leave-out: 1, the longest of 0.005 s"),
                 (both, by_date, [1, 11], 6, "gc.log:2"),
                 (uptimes(1, 5, 11), "180..420", [1, 11], 6, "gc.log:2"),
                 (uptimes(1, 5, 11), by_date, [1, 5, 11], 10, "has no dates"),
                 (dated(1, 5, 11), "2026-09-21T13:00..2026-09-21T15:00", [], 0, "--leave-out: 3")]
        for log, period, lengths, minutes, note in cases:
            with self.subTest(log=log, period=period):
                found = self.read({"gc.log": log}, period_in(period))
                self.assertEqual(found[:2], (lengths, minutes))
                self.assertIn(note, found[2])


if __name__ == "__main__":
    unittest.main()
