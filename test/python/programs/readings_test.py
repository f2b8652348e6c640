# SPDX-License-Identifier: MIT
"""A file with one sensible reading gets it, and a run's summary says what is unusual about that."""

import itertools

from simulating import Runs

PAIRS = list(itertools.permutations((1, 2, 3), 2))
HEADER = "observer,target,seq,sent_s,arrived_s,kind"


class Readings(Runs):
    stack = "auto"

    def write(self, name, *lines):
        (self.place / name).write_text("\n".join([*lines, ""]))
        return name

    def replay(self, rows, *options):
        return self.simulate("--topology=" + self.write("beats.csv", HEADER, *rows),
                             "--detector=fixed-timeout",
                             *options)

    def test_the_drift_of_clocks_is_no_latency(self):
        for offset, kind in (0, ""), (1.7e9, ""), (0, "one-way"):
            def clock(host, time):
                return f"{(host - 1) * offset / 2 + time * (1 + 50e-6 * (host - 2)):.6f}"

            summary = self.replay(f"{observer},{target},{i},{clock(target, i)},"
                                  f"{clock(observer, i + 0.001 + 0.0002 * (i * 7 % 5))},{kind}"
                                  for i in range(2000) for observer, target in PAIRS)
            self.assertAlmostEqual(summary["network"]["path_latency_s"], 0.0018, delta=0.0002)
            self.assertIn("drift apart by up to 100 ppm", summary["notes"][0])

    def test_a_latency_that_rises_in_both_directions_is_no_drift(self):
        summary = self.replay(f"{observer},{target},{i},{i},{i + 0.001 + i * 5e-5:.6f}"
                              for i in range(2000) for observer, target in PAIRS)
        self.assertGreater(summary["network"]["path_latency_s"], 0.08)
        self.assertEqual(summary["notes"], [])

    def test_a_short_pair_takes_nothing_from_the_others(self):
        summary = self.replay((f"{observer},{target},{i},{i / 5}," + (""
                                                                      if 200 < i < 225 else f"{i / 5 + 0.01}")
                               for i in range(300) for observer, target in PAIRS
                               if (observer, target) != (3, 2) or i < 50), "--duration=70s")
        self.assertGreater(summary["detectors"]["fixed-timeout"]["mistakes"], 10)
        self.assertIn("one pair lasts only 10 s of the 60 s", summary["notes"][0])
        self.assertIn("begins anew", summary["notes"][1])

    def test_no_quorum_hides_at_one_of_two_places(self):
        trace = self.write("trace.csv", "time,from,to,delay", "0,Paris,Oslo,30ms")
        summary = self.simulate(f"--topology={trace}", "--duration=10s")
        self.assertGreater(summary["clients"]["latency_s"]["p50"], 0.06)
        self.assertIn("5 servers have 2 places", summary["notes"][0])

    def test_the_example_of_pings_says_that_it_has_round_trips(self):
        plain, marked = (self.simulate(f"--topology={prefix}examples/phone-drives.csv.gz", "--duration=10s")
                         for prefix in ("", "round-trips:"))
        self.assertEqual(plain["clients"], marked["clients"])

    def test_a_hash_belongs_to_a_path_and_begins_a_comment_elsewhere(self):
        self.write("plan#1", "pause@1s+1s:node=1")
        self.write("net#1.csv", "ms,rtt,A,B", "A,1,2", "B,2,1")
        ini = self.write("a.ini", "out = runs/run#2  # the second", "fault-file = plan#1",
                         "duration = 3s#short",
                         "topology = net#1.csv")
        run = self.call(f"--config={ini}")
        self.assertEqual(run.returncode, 0, run.stderr)
        self.assertEqual([path.name for path in (self.place / "runs").iterdir()], ["run#2"])
        self.assertEqual(len(self.rows("runs/run#2/faults.csv")), 1)

    def test_a_name_that_a_hash_has_cut_is_refused_with_the_remedy(self):
        matrix = self.write("m.csv", "ms,rtt,DC #1,DC #2", "DC #1,0.2,31", "DC #2,31,0.2")
        run = self.call(f"--topology={matrix}")
        self.assertEqual(run.returncode, 2)
        self.assertRegex(run.stderr, r"\Aconsensus-scenario: m.csv:1: .*# .*double quotes\n\Z")

    def test_blanks_in_a_plan_and_before_a_unit_change_nothing(self):
        def files(plan, *lines):
            self.write("plan.txt", plan)
            self.simulate("--config=" + self.write("a.ini", "fault-file = plan.txt", *lines))
            return [(self.place / "run" / name).read_text() for name in ("faults.csv", "history.ndjson")]

        self.assertEqual(files("slow-link @ 3 s + 1 s : node = 1, delay=20 ms", "duration = 5 s",
                               "link-rate = 1 Mbps",
                               "election-timeout = 300 ms .. 500 ms"),
                         files("slow-link@3s+1s:node=1,delay=20ms", "duration = 5s", "link-rate = 1Mbps",
                               "election-timeout = 300ms..500ms"))
