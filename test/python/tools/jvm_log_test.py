# SPDX-License-Identifier: MIT
"""No pause in the log of a JVM is lost in silence: import-pauses counts it, or names its line."""

import json
import unittest

from importing import run


def java_8(at, length=0.02):
    return f"{at}.000: [GC {at}.000: [ParNew: 9K->1K(9K), 0.0010000 secs] 9K->1K(99K), {length:.7f} secs]\n"


def java_9(end, length=0.02):
    return f"[{end}][info][gc] GC(1) Pause Young (Normal) 9M->1M(99M) {1000 * length:.3f}ms\n"


def safepoint(end, length):
    return f'[{end}][info][safepoint] Safepoint "Any", At safepoint: 5 ns, Total: {length * 1e9:.0f} ns\n'


def stopped(length, stamp=""):
    return f"{stamp}Total time for which application threads were stopped: {length:.7f} seconds\n"


def monitor(time, length):
    return (f"2026-09-21 {time},000 WARN Detected pause in JVM or host machine (eg GC): pause of "
            f"approximately {1000 * length}ms\n")


UNREAD = "lack a time, a start or an end"
DATE = "2026-09-21T14:00:{:02}.000+0200".format

# Each case has a log, the start and length of its pauses, and what the notes say.
COLLECTIONS = {
    "a concurrent phase begins a line within a collection": (
        "10.000: [GC 10.000: [ParNew: 9K->9K(9K), 0.0000300 secs]10.000: [CMSbailing out\n"
        "10.500: [CMS-concurrent-mark: 1.100/1.200 secs] [Times: user=1.0 sys=0.0, real=99.00 secs]\n"
        " (concurrent mode failure): 80K->40K(81K), 7.9000000 secs] 89K->40K(90K), 8.0000000 secs]\n",
        [(0, 8)]),
    "collections have ids": (
        "10.000: #0: [GC pause (young), 0.0200000 secs]\n"
        "14.000: #1: [GC concurrent-mark-end, 3.9000000 secs]\n"
        "15.000: #1: [GC remark 15.000: #1: [GC ref-proc, 0.1000000 secs], 0.9000000 secs]\n",
        [(0, 0.02), (5, 0.9)]),
    "a collection begins in the middle of a line": (
        java_8(10)[:-1] + " [Times: user=0.1 sys=0.0, real=0.02 secs]" + java_8(11, 3), [(0, 0.02), (1, 3)]),
    "a concurrent phase parts a collection from its time": (
        java_8(10) + "12.000: 12.000: [GC concurrent-mark-start]\n[GC pause (young), 2.0000000 secs]\n",
        [(0, 0.02), (2, 2)]),
    "a remark holds a collection and addresses": (
        "10.000: [GC[YG occupancy: 5 K (9 K)]{Heap before GC\n eden space 9K [0x01, 0x02, 0x03)\n"
        + java_8(10) + "10.020: [Rescan, 0.1000000 secs] 9K(99K), 0.3000000 secs]\n", [(0, 0.3)]),
    "concurrent phases of CMS have lengths too": (
        java_8(10) + "11.000: [Preclean SoftReferences, 0.5000000 secs]\n", [(0, 0.02)]),
    "Java 8 and then Java 9": (
        java_8(10) + java_8(20, 4) + java_9("5.020s"), [(0, 0.02), (10, 4), (15, 0.02)], "goes back"),
    "uptimes and then dates": (java_8(10, 1) + java_9(DATE(5), 2), [(0, 1), (2, 2)], "take turns at FILE:2"),
    "a line has lost its uptime": (
        java_9(f"{DATE(1)}][9.000s", 1) + java_9(DATE(7), 2), [(0, 1), (5, 2)]),
    "Docker wraps the lines": (
        "".join(json.dumps({"log": line}) + "\n" for line in [java_9("3s", 1), java_8(9, 2)]),
        [(0, 1), (7, 2)]),
    "syslog begins the lines": (
        "".join(f"Sep 21 14:00:00 zk java[7]: {line}" for line in [java_8(3, 1), java_9("9s", 2)]),
        [(0, 1), (4, 2)]),
    "real= of Java 8 is longer": (
        java_8(10) + " [Times: user=0.1 sys=0.0, real=4.00 secs]\n", [(0, 4)], "real= time"),
    "real= of Java 9 is longer": (
        java_9("3s") + "[3s][gc,cpu] GC(1) User=0.1s Sys=0.0s Real=4.00s\n", [(0, 4)], "4 s at FILE:1"),
    "real= is that of a concurrent phase": (
        java_9("3s") + "[7s][gc] GC(1) Concurrent Mark 4000.000ms\n[7s][gc] GC(1) User=1s Sys=0s Real=4.00s\n"
        + java_8(8) + "9.000: [CMS-concurrent-sweep: 1.0/4.0 secs] [Times: user=1.0, real=4.00 secs]\n",
        [(0, 0.02), (5.02, 0.02)]),
    "a collection of Java 8 has no end": (
        "5.000: [Full GC 5.000: [CMS: 9K->1K(9K), 3.0000000 secs]\n" + java_8(10), [(0, 3), (5, 0.02)],
        f"{UNREAD}: 1, so pauses may be missing or too short: FILE:1 '5.000: [Full GC"),
    "a collection of Java 8 has no start": (
        java_8(10, 1) + ": 9K->1K(9K), 2.9000000 secs] 9K->1K(99K), 3.0000000 secs]\n" + java_8(20, 1),
        [(0, 1), (4, 3), (10, 1)], "FILE:2"),
    "a collection of Java 9 has no end": (
        java_9("3s") + "[4s][gc,start] GC(2) Pause Full (System.gc())\n", [(0, 0.02)], "FILE:2"),
    "several lines are damaged": (
        java_9("3s") + "[gc] GC(2) Pause Full 9.000ms\nuse Young 1M\n"
        + "2) Pause Full 9.000ms\n, 1.0000000 secs]\n"
        + java_9("2026-19-21T14:00:00.000+0000") + "[5s] Allocation Stall (main) 6\n",
        [(0, 0.02)], f"{UNREAD}: 5"),
}

# Each case has a log and its pauses.
STOPS = {
    "the safepoint of a collection": (java_9("9s", 2) + safepoint("9.01s", 2.02), [(0, 2.02)]),
    "a safepoint that took long to reach": (java_9("9s", 1) + safepoint("9s", 5), [(0, 5)]),
    "another safepoint": (java_9("2s", 1) + safepoint("9s", 3), [(0, 1), (5, 3)]),
    "a shorter safepoint of its own": (
        java_9("3s", 2) + safepoint("3s", 2) + safepoint("9s", 1), [(0, 2), (7, 1)]),
    "a stall of ZGC": (
        java_9("2s", 1) + "[9s][gc] Allocation Stall (main) 6000.000ms\n", [(0, 1), (2, 6)]),
    "safepoints of Java 8": (
        java_8(1, 1) + stopped(1, "2.000: ") + stopped(3, "9.000: "), [(0, 1), (5, 3)]),
    "safepoints without a time": (
        java_8(1, 1) + stopped(1) + stopped(3) + stopped(3) + java_8(11, 1),
        [(0, 1), (2, 3), (6, 3), (10, 1)]),
    "JvmPauseMonitor in the time zone of the log": (
        java_9(DATE(2), 1) + monitor("14:00:30", 7), [(0, 1), (22, 7)]),
    "a stop that is shorter than the sum of earlier collections": (
        java_9("2s", 1) + java_9("4s", 1) + "[9s][gc] Allocation Stall (main) 1500.000ms\n",
        [(0, 1), (2, 1), (6.5, 1.5)]),
    "JvmPauseMonitor tells of a collection": (
        java_9("9s", 3) + safepoint("9s", 3) + monitor("14:00:30", 2), [(0, 3)]),
}


class JvmLog(unittest.TestCase):
    def check(self, log, options, pauses, *notes):
        done = run("import-pauses", log, *options)
        found = [tuple(map(float, line.split(",")[:2])) for line in done.lines[1:]]
        self.assertEqual((done.status, found, done.said.count("\n")), (0, pauses, len(notes)), done.said)
        for note in notes:
            self.assertIn(note, done.said)

    def test_collections(self):
        for name, (log, pauses, *notes) in COLLECTIONS.items():
            with self.subTest(name):
                self.check(log, [], pauses, *notes)

    def test_other_stops_are_counted_once(self):
        for name, (log, pauses) in STOPS.items():
            with self.subTest(name):
                self.check(log, [], pauses)
                self.check(log, ["--all-stops"], pauses)

    def test_other_stops_can_be_left_out(self):
        self.check(java_9("2s", 1) + safepoint("9s", 3), ["--no-all-stops"], [(0, 1)])

    def test_g1_of_java_7_has_one_more_digit(self):
        log = ("1.000: [GC pause (young), 0.15877900 secs]\n   [Parallel Time: 157.1 ms]\n"
               "      [GC Worker Start (ms):  522.1  522.2\n       Avg: 522.2, Diff:   0.1]\n"
               " [Times: user=0.59 sys=0.02, real=0.16 secs]\n3.000: [GC remark, 0.0200000 secs]\n")
        self.check(log, [], [(0, 0.158779), (2, 0.02)])

    def test_shenandoah_of_java_8_is_told_a_remedy_that_works(self):
        log = "2.000: [Pause Init Mark (process weakrefs), 500.000 ms]\n"
        done = run("import-pauses", log)
        self.assertEqual(done.status, 2)
        self.assertRegex(done.said, "Shenandoah on Java 8.*PrintGCApplicationStoppedTime")
        self.check(log + stopped(0.5, "2.500: "), [], [(0, 0.5)])

    def test_json_hides_nothing_of_the_heap(self):
        line = json.dumps({"log": java_9("3s")}).replace(">", "\\u003e")
        self.assertEqual(run("import-pauses", line).lines, run("import-pauses", java_9("3s")).lines)

    def test_long_lines_are_read_in_one_pass(self):
        """In quadratic time, each of these would take minutes."""
        for piece in ["ParNew ", "Eden: 1K(1K)->", "[Perm", "1", "1.000: ", " ", "[GC concurrent-",
                      "[Times: "]:
            with self.subTest(piece):
                many = piece * (400_000 // len(piece))
                log = f"{java_8(1)}{many}\n[2s] GC(1) Pause {many}\n3.000: [GC {many}, 0.0100000 secs]\n"
                self.assertEqual(run("import-pauses", log).status, 0)


if __name__ == "__main__":
    unittest.main()
