"""import-pauses on logs of each form."""

import gzip
import tempfile
import unittest
from pathlib import Path

from importing import Importing, run

HEADER = "start_s,pause_s,young_before,old_after"

CMS = """\
100.000: [GC 100.001: [ParNew: 900K->100K(1000K), 0.0400000 secs] 2900K->2100K(5000K), 0.0500000 secs] \
[Times: user=0.1 sys=0.0, real=0.05 secs]
101.000: [CMS-concurrent-mark: 0.900/0.900 secs] [Times: user=1.0 sys=0.0, real=0.90 secs]
102.000: [GC[YG occupancy: 5 K (1000 K)]102.000: [Rescan (parallel) , 0.2000000 secs] \
[1 CMS-remark: 2000K(4000K)] 2005K(5000K), 0.3000000 secs] [Times: user=0.3 sys=0.0, real=0.30 secs]
110.000: [Full GC 110.000: [CMS112.000: [CMS-concurrent-sweep: 9.0/9.5 secs] [Times: user=9, real=9.50 secs]
 (concurrent mode failure): 3900K->1000K(4000K), 41.0000000 secs] 4800K->1000K(5000K), \
[CMS Perm : 65K->65K(109K)], 41.5000000 secs] [Times: user=41.5 sys=0.0, real=41.50 secs]
"""
OF_CMS = [HEADER, "0.0000,0.050000,0.9000,0.5000", "2.0000,0.300000,,", "10.0000,41.500000,,0.2500"]

G1_OF_JAVA_8 = """\
2019-02-01T02:14:25.000+0000: [GC pause (G1 Evacuation Pause) (young)
Desired survivor size 67108864 bytes, new threshold 16 (max 32)
, 0.2500000 secs]
   [Eden: 512.0M(1024.0M)->0.0B(898.0M) Survivors: 0.0B->126.0M Heap: 1040.0M(3.0G)->768.0M(3.0G)]
2019-02-01T02:14:26.000+0000: [GC concurrent-mark-end, 0.9000000 secs]
2019-02-01T03:14:27.500+0100: [GC remark, 0.1000000 secs]
"""

UNIFIED = """\
[0.004s][info][gc] Using G1
[5.000s][info][gc,start] GC(0) Pause Young (Normal) (G1 Evacuation Pause)
[5.100s][info][gc,heap ] GC(0) Eden regions: 20->0(80)
[5.100s][info][gc      ] GC(0) Pause Young (Normal) (G1 Evacuation Pause) 79M->40M(400M) 100.000ms
[7.000s][info][gc      ] GC(1) Concurrent Mark Cycle 900.000ms
[9.020s][info][gc,heap ] GC(2) Eden regions: 60->0(92)
[9.020s][info][gc      ] GC(2) Pause Young (Normal) (G1 Evacuation Pause) 179M->100M(400M) 20.000ms
"""
OF_UNIFIED = [HEADER, "0.0000,0.100000,,0.1000", "4.0000,0.020000,0.7500,0.2500"]

PARALLEL = """\
[2026-01-01T10:00:01.000+0000][info][gc,heap] GC(7) PSYoungGen: 106K(117K)->8K(116K) \
Eden: 98K(98K)->0K(98K) From: 7K(19K)->8K(18K)
[2026-01-01T10:00:01.000+0000][info][gc,heap] GC(7) ParOldGen: 100K(400K)->300K(400K)
[2026-01-01T10:00:01.000+0000][info][gc     ] GC(7) Pause Young (Allocation Failure) 289M->200M(381M) 52.000ms
"""


class ImportPauses(Importing):
    program = "import-pauses"

    def test_reads_java_8(self):
        self.check(CMS, "", OF_CMS)
        self.check(G1_OF_JAVA_8, "", [HEADER, "0.0000,0.250000,0.5000,0.2500", "2.5000,0.100000,,"])

    def test_reads_lines_that_threads_have_mixed(self):
        mixed = ("10.000: [GC pause (young)10.000: [GC concurrent-mark-end, 9.9000000 secs]\n"
                 ", 0.0200000 secs]\n"
                 "20.000: [GC pause (young)20.030: [GC concurrent-root-region-scan-end, 0.0300000 secs]\n"
                 "20.030: [GC concurrent-mark-start]\n, 0.9000000 secs]\n"
                 "30.000: 30.000: [GC pause (young), 2.5000000 secs]\n")
        self.check(mixed, "", [HEADER, "0.0000,0.020000,,", "10.0000,0.900000,,", "20.0000,2.500000,,"])

    def test_reads_java_9_on(self):
        self.check(UNIFIED, "", OF_UNIFIED)
        self.check(PARALLEL, "", [HEADER, "0.0000,0.052000,1.0000,0.7500"])

    def test_reads_logs_of_other_locales_and_systems(self):
        for log, expected in ((CMS, OF_CMS), (UNIFIED, OF_UNIFIED)):
            self.check(log.replace(".", ","), "", expected)
            self.check(log.replace("\n", "\r\n").encode("utf-8-sig"), "", expected)

    def test_puts_the_life_after_a_restart_behind_the_first(self):
        again = ["5.0200,0.100000,0.2174,0.1000", "9.0200,0.020000,0.7500,0.2500"]
        self.check(UNIFIED + UNIFIED, "", OF_UNIFIED + again, ["the time goes back"])

    def test_counts_a_log_once_that_is_also_given_packed(self):
        with tempfile.TemporaryDirectory() as folder:
            plain, packed = Path(folder, "gc.log.1"), Path(folder, "gc.log.1.gz")
            plain.write_text(UNIFIED)
            packed.write_bytes(gzip.compress(UNIFIED.encode()))
            self.check(UNIFIED, f"{plain} {packed}", OF_UNIFIED, ["gz is left out", "FILE is left out"])

    def test_adds_readings_no_sooner_than_they_were_taken(self):
        with tempfile.NamedTemporaryFile("w") as readings:
            readings.write("Timestamp S0 E O\n 8.0 0.00 70.00 10.00\n 9.5 0.00 1.50 25.00\n 9.6 0.")
            readings.flush()
            self.check(UNIFIED, f"--readings={readings.name}",
                       [HEADER, "0.0000,0.000000,0.7000,0.1000", "0.9500,0.020000,0.7500,0.2500",
                        "1.5000,0.000000,0.0150,0.2500"])

    def test_does_not_use_readings_whose_young_heap_is_always_empty(self):
        with tempfile.NamedTemporaryFile("w") as readings:
            readings.write("Timestamp S0 E O\n 8.0 0.00 0.00 10.00\n 9.5 8.00 0.00 25.00\n")
            readings.flush()
            self.check(UNIFIED, f"--readings={readings.name}", OF_UNIFIED, ["are not used"])

    def test_says_what_is_missing(self):
        cases = {"": "no collection with a time",
                 "[GC 9K->1K(9K), 0.0100000 secs]\n": "FILE:1: a pause without a time",
                 "start_s,pause_s\n1,2\n": "no collection with a time",
                 "[info][gc] GC(0) Pause Young 7M->1M(8M) 1.000ms\n": "FILE:1: a pause without a time"}
        for text, cause in cases.items():
            done = run(self.program, text)
            self.assertEqual((done.status, done.lines), (2, []))
            self.assertIn(cause, done.said)
        done = run(self.program, '[1.0s][safepoint] Safepoint "Dump", Total: 5 ns\n', "--no-all-stops")
        self.assertEqual((done.status, done.lines), (2, []))
        self.assertIn("no collection with a time", done.said)


if __name__ == "__main__":
    unittest.main()
