# SPDX-License-Identifier: MIT
"""Each program that reads a user's file, with each limit of doc/how-to/your-files.md."""

import gzip
import struct
import subprocess
import sys
import zlib

from simulating import PROGRAMS, ROOT, Runs

MIB = 1 << 20
DEEP = b"[" * 100_000 + b"]" * 100_000
# What a reader expects before the part that is too large
INI, YAML, FAULTS = b"nodes=3\n", b"options:\n", b"host-crash@1s\n"
RECORDING, NETWORK, PAUSES = b"seq,sent_s,arrived_s\n", b"from,to,delay\n", b"start_s,pause_s\n"
HISTORY = b"client,op,key,value,call,ret\n"
REPLAY = "replay-detectors --detector=fixed-timeout"
READERS = {
    "consensus-scenario --config=FILE": INI,
    "consensus-scenario --fault-file=FILE": FAULTS,
    "consensus-scenario --topology=FILE": NETWORK,
    "consensus-scenario --topology=radios:FILE": RECORDING,
    "consensus-scenario --host-stalls=FILE": PAUSES,
    "election-trials --config=FILE": INI,
    "check-history FILE": HISTORY,
    f"{REPLAY} --config=FILE": INI,
    f"{REPLAY} --recording=FILE": RECORDING,
    "train-detector --config=FILE": INI,
    "train-forecast --config=FILE": INI,
    "adapt-detector --config=FILE": INI,
    "evaluate-detector --config=FILE": INI,
    "import-network FILE": NETWORK,
    "import-recording FILE": RECORDING,
    "import-history FILE": HISTORY,
    "import-pauses FILE": PAUSES,
    "sweep FILE": YAML,
    "compare --cases=FILE": YAML,
    "compare --config=FILE": INI,
    "compare --recording=FILE": RECORDING,
    "adapt --out=model.ncm --recording=FILE": RECORDING,
    "compare-silences FILE": RECORDING,
    "recommend-timeouts --system=etcd FILE": RECORDING,
}
SUMMARY = b'{"seed": {}, "clients": {}, "options": {"nodes": %b}}' % DEEP
ROWS = b'[{"from": "a", "to": "b", "rtt_ms": %b}]' % DEEP
PING = b'{"timestamp": 1, "rtt_ms": %b}' % DEEP


def model_with(header: bytes) -> bytes:
    start = (ROOT / "models/core.ncm").read_bytes()[:15] + struct.pack("<I", len(header)) + header
    return start + struct.pack("<I", zlib.crc32(start))


NESTED = [
    ("consensus-scenario --config=FILE", SUMMARY),
    ("consensus-scenario --detector=neural:model=FILE", model_with(SUMMARY)),
    ("check-history FILE", b'{"client": 1, "op": "put", "key": "k", "value": %b}' % DEEP),
    ("run-report run", SUMMARY),
    ("timeline run", SUMMARY),
    ("train-detector --data=run --out=model.ncm --report-rules=FILE", SUMMARY),
    ("import-network FILE", ROWS),
    ("import-network FILE", b'{"a": {"b": %b}, "b": {"a": 1}}' % DEEP),
    ("import-network FILE", b'{"nodes": [%b], "links": []}' % DEEP),
    ("import-network FILE", b"graph [\n" + b"node [ " * 100_000 + b"] " * 100_001),
    ("import-recording FILE", PING),
    ("import-history FILE", b"{:type :invoke, :f :write, :process 1, :value %b}" % DEEP),
    ("import-pauses FILE", b'{"log": %b}' % DEEP),
    ("sweep FILE", b"options: %b" % DEEP),
    ("compare --cases=FILE", b"lan: %b" % DEEP),
    ("compare --config=FILE", SUMMARY),
    ("compare --recording=FILE", PING),
    ("recommend-timeouts --system=etcd FILE", ROWS),
]


class Limits(Runs):
    def assert_refused(self, command: str, content: bytes, cause: str) -> None:
        file = "given.txt" if "FILE" in command else "run/summary.json"
        (self.place / "run").mkdir(exist_ok=True)
        (self.place / "run/faults.csv").touch()  # run-report looks for it first
        (self.place / file).write_bytes(content)
        tool, *options = command.replace("FILE", file).split()
        is_built = (PROGRAMS / tool).exists()
        start = [PROGRAMS / tool] if is_built else [sys.executable, ROOT / "scripts/neural-consensus", tool]
        done = subprocess.run([*start, *options], cwd=self.place, capture_output=True, text=True)
        with self.subTest(command, begins=content[:20]):
            self.assertEqual((done.returncode, done.stderr.count("\n")), (2, 1), done.stderr[-300:])
            self.assertRegex(done.stderr[:400], f"{file}.*{cause}")

    def test_a_line_has_one_mebibyte_at_most(self) -> None:
        for command, header in READERS.items():
            self.assert_refused(command, header + b"1" * (MIB + 1) + b"\n", "line is too long")

    def test_a_line_of_exactly_one_mebibyte_is_read(self) -> None:
        for end in (b"\n", b"\r\n"):
            lines = [b"seq,sent_s,arrived_s", b"#" * MIB, b"1,1,1.5", b""]
            (self.place / "long.csv").write_bytes(end.join(lines))
            done = subprocess.run([PROGRAMS / "replay-detectors", "--detector=fixed-timeout",
                                   f"--recording={self.place}/long.csv"], capture_output=True, text=True)
            self.assertEqual((done.returncode, done.stdout[:11]), (0, "1 heartbeat"), done.stderr)

    def test_gzip_data_grows_200_times_at_most(self) -> None:
        empty_lines = gzip.compress(b"\n" * (20 * MIB))
        for command, header in READERS.items():
            self.assert_refused(command, gzip.compress(header) + empty_lines, "gzip data.*200 times")

    def test_a_small_gzip_file_may_grow_more(self) -> None:
        (self.place / "small.ini").write_bytes(gzip.compress(b"\n" * MIB + b"nodes=4\n"))
        self.assertEqual(self.simulate("--config=small.ini", "--duration=1s")["options"]["nodes"], "4")

    def test_a_file_has_100000_faults_at_most(self) -> None:
        self.assert_refused("consensus-scenario --fault-file=FILE", FAULTS * 100_001, "too many faults")

    def test_nesting_ends_at_100_levels(self) -> None:
        for command, content in NESTED:
            self.assert_refused(command, content, "too many levels of nesting")

    def test_100_levels_are_read_and_brackets_in_a_string_are_none(self) -> None:
        note = b"[" * 99 + b'"\\"' + b"[" * 200 + b'"' + b"]" * 99
        line = b'{"client": 1, "op": "put", "key": "k", "value": "v", "call": 0, "ret": 1, "note": %b}\n'
        (self.place / "history").write_bytes(line % note)
        done = subprocess.run([PROGRAMS / "check-history", self.place / "history"], capture_output=True)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assert_refused("check-history FILE", line % (b"[%b]" % note), "expected 100 at most")
