"""What measure-network makes of ping's output."""

import contextlib
import importlib.util
import io
import unittest
from pathlib import Path

SCRIPT = Path(__file__).parents[3] / "python/neural_consensus/measure_network.py"
spec = importlib.util.spec_from_file_location("measure_network", SCRIPT)
network = importlib.util.module_from_spec(spec)
spec.loader.exec_module(network)

# The first is lost, the third too; the fourth is answered twice.
PING = """PING b (10.0.0.2) 56(84) bytes of data.
[100.250000] 64 bytes from 10.0.0.2: icmp_seq=2 ttl=64 time=50.0 ms
[100.660000] 64 bytes from 10.0.0.2: icmp_seq=4 ttl=64 time=52.5 ms
[100.670000] 64 bytes from 10.0.0.2: icmp_seq=4 ttl=64 time=62.5 ms (DUP!)
[100.700000] From 10.0.0.1 icmp_seq=5 Destination Host Unreachable

--- b ping statistics ---
"""


class MeasureNetwork(unittest.TestCase):
    def test_pings_become_a_trace_with_those_that_were_lost(self):
        out = io.StringIO()
        network.write_trace("a", {"b": network.read_replies(PING.splitlines(), 5)}, out)
        self.assertEqual(out.getvalue().splitlines(), [
            "time,from,to,rtt,loss",
            "100.000,a,b,,1",
            "100.200,a,b,50ms,",
            "100.400,a,b,,1",
            "100.608,a,b,52.5ms,",
            "100.808,a,b,,1",
        ])

    def test_pings_that_left_at_one_time_are_a_millisecond_apart(self):
        # A host that was suspended catches up; the second is lost and placed behind the first.
        at = {1: "100.0100", 3: "100.2102", 4: "100.2104", 5: "100.2106", 6: "100.6100"}
        lines = [f"[{time}] 64 bytes from b: icmp_seq={ping} ttl=64 time=10 ms" for ping, time in at.items()]
        out = io.StringIO()
        replies = network.read_replies(lines, 6)
        network.write_trace("a", {"b": replies, "c": replies}, out)
        rows = [line.split(",") for line in out.getvalue().splitlines()[1:]]
        for host in "b", "c":
            times = [time for time, _, to, *_ in rows if to == host]
            self.assertEqual(times, ["100.000", "100.200", "100.201", "100.202", "100.203", "100.600"])
        self.assertEqual(rows, sorted(rows, key=lambda row: float(row[0])))

    def test_pings_become_heartbeats_that_arrive_with_their_answers(self):
        out, said = io.StringIO(), io.StringIO()
        replies = network.read_replies(PING.splitlines(), 5)
        with contextlib.redirect_stderr(said):
            network.write_measured_recording({"c": [], "b": replies}, out)
        self.assertEqual(out.getvalue().splitlines(), [
            "observer,target,seq,sent_s,arrived_s,kind",
            "1,3,1,100.000000,,rtt",
            "1,3,2,100.200000,100.250000,rtt",
            "1,3,3,100.403750,,rtt",
            "1,3,4,100.607500,100.660000,rtt",
            "1,3,5,100.807500,,rtt",
        ])
        self.assertIn("no answer from c: left out", said.getvalue())
        self.assertIn("1 is this host, 3 is b", said.getvalue())

    def test_a_host_that_never_answers_has_no_trace(self):
        self.assertEqual(network.read_replies(["PING c", "[1.0] no answer yet for icmp_seq=1"], 3), [])

    def test_another_ping_is_refused_instead_of_its_hosts(self):
        said = io.StringIO()
        with self.assertRaises(SystemExit) as ended, contextlib.redirect_stderr(said):
            network.read_replies(["64 bytes from 192.0.2.7: icmp_seq=0 ttl=64 time=31.000 ms"], 3)
        self.assertEqual(ended.exception.code, 2)
        self.assertIn("expected that of iputils", said.getvalue())


if __name__ == "__main__":
    unittest.main()
