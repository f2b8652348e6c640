# SPDX-License-Identifier: MIT
"""One set of recordings for both readers: that of the Python tools, and that of replays and networks."""

import gzip
import os
import subprocess
import tempfile
import unittest
from pathlib import Path

import pandas as pd

from neural_consensus.importers.program import Refusal
from neural_consensus.recording import read_recording

PROGRAMS = Path(os.environ.get("NC_PROGRAMS", "build/bin"))
HEAD = "observer,target,seq,sent_s,arrived_s\n"


def rows(lost="", hosts="123"):
    """A minute of two paths, of which the first is silent for two seconds."""
    return [f"{hosts[0]},{hosts[target]},{seq},{100 + seq / 10:.4f},"
            + (lost if target == 1 and 300 <= seq < 320 else f"{100 + seq / 10 + 0.002 * target:.4f}") + "\n"
            for seq in range(600) for target in (1, 2)]


def file_of(lines, head=HEAD):
    return (head + "".join(lines)).encode()


CLEAN = file_of(rows())
FIRST, SECOND = gzip.compress(file_of(rows()[:600])), gzip.compress(file_of(rows()[600:], ""))
FORMS = {
    "comments": file_of([*rows()[:50], "# a remark\n", "\n", *rows()[50:]], "# from db-1\n" + HEAD),
    "names of hosts": file_of(rows(hosts=["db-1", "db-2", "db-3"])),
    "lost as 0": file_of(rows("0")),
    "lost as -1": file_of(rows("-1")),
    "lost by a status": file_of([row[:-1] + (",Timeout\n" if row.endswith(",135\n") else ",0 lost\n")
                                 for row in rows("135")], HEAD[:-1] + ",status\n"),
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

    def in_cpp(self):
        return [self.written_by("replay-detectors", "qos.csv", f"--recording={self.file}",
                                "--detector=fixed-timeout:timeout=1s", f"--qos={self.folder}/qos.csv"),
                self.written_by("consensus-scenario", "heartbeats.csv", f"--topology={self.file}",
                                "--nodes=3", "--clients=0", "--duration=40s", "--heartbeat-trace",
                                "--stack=auto", f"--out={self.folder}")]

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
                self.assertEqual(self.in_cpp(), [2, 2])


if __name__ == "__main__":
    unittest.main()
