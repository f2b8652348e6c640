# SPDX-License-Identifier: MIT
"""Round trips as monitoring tools save them."""

import json
import unittest

from importing import Importing, run

IRTT = """[Connecting] connecting to db-2
seq=0 rtt=41.3ms rd=20.1ms sd=21.2ms ipdv=n/a
seq=1 rtt=42ms rd=20.5ms sd=21.5ms ipdv=700µs
seq=2 rtt=950µs rd=400µs sd=550µs ipdv=41.05ms
"""


def latencies(text, options):
    done = run("import-network", text, *options.split())
    return [line.split(",")[3:] for line in done.lines[1:]] or done.said


class Monitoring(Importing):
    program = "import-network"

    def test_of_several_times_in_a_line_the_round_trip_counts_in_its_unit(self):
        self.assertEqual(latencies(IRTT, "--source=db-1 --interval=1"),
                         [["41.3ms", ""], ["42ms", ""], ["0.95ms", ""]])

    def test_several_times_of_which_none_is_the_round_trip_are_refused(self):
        self.assertIn("expected the output of ping, fping or irtt", latencies(IRTT.replace("rtt", "x"), ""))

    def test_a_round_trip_of_0_beside_longer_ones_is_a_lost_ping(self):
        text = "Time,db-2\n2026-01-01 10:00:00,12.5 ms\n2026-01-01 10:00:15,0 ms\n2026-01-01 10:00:30,13 ms\n"
        found = latencies(text, "--source=db-1 --kind=rtt")
        self.assertEqual(found, [["12.5ms", ""], ["", "1"], ["13ms", ""]])

    def test_a_table_may_have_the_measures_of_one_path(self):
        text = "stamp,drop_rate,ping_ms,up_bps\n2026-01-01T10:00:00,0,31.5,9\n2026-01-01T10:00:01,0.5,40,9\n"
        found = latencies(text, "--source=dish --kind=rtt --time=stamp --latency=ping_ms --loss=drop_rate "
                                "--loss-unit=share")
        self.assertEqual([row[0] for row in found], ["31.5ms", "40ms"])
        self.assertEqual(found[1][1], "0.5")

    def test_an_answer_of_prometheus_is_a_trace(self):
        series = [{"metric": {"__name__": "probe_icmp_duration_seconds", "instance": "db-2", "phase": phase},
                   "values": [[1780000000, value], [1780000015, "0"]]}
                  for phase, value in (("resolve", "0.5"), ("rtt", "0.0125"))]
        text = json.dumps({"status": "success", "data": {"resultType": "matrix", "result": series}})
        self.assertEqual(latencies(text, "--source=db-1"), [["12.5ms", ""], ["", "1"]])


if __name__ == "__main__":
    unittest.main()
