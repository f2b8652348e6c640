# SPDX-License-Identifier: MIT
"""Tables of flows, which count packets and measure throughput."""

import unittest

from importing import Importing, run

EDGES = "from,to,delay,rate,loss"
TRACE = "time,from,to,delay,loss"
GRAPH = 'graph [ node [ id 0 label "a" ] node [ id 1 label "b" ] edge [ source 0 target 1 delay "4ms" {} ] ]'


def flow(names, cells):
    return f"from,to,delay_ms,{names}\na,b,4,{cells}\n"


class Counts(Importing):
    program = "import-network"

    def test_lost_packets_are_a_share_of_those_sent(self):
        for names, cells, options, share in [
                ("tx,rx,lost", "500,499,1", "", "0.002"),
                ("tx,rx,lost", "500,450,25", "", "0.05"),  # others are under way
                ("txBytes,txPackets,lostPackets", "64000,500,25", "", "0.05"),
                ("Packets sent,Packets lost", "500,1", "", "0.002"),
                ("received,lost", "499,1", "", "0.002"),
                ("sent,drop_count", "500,1", "", "0.002"),
                ("sent,dropped", "500,1", "--loss=dropped", "0.002"),
                ("tx,lost", "5.000000e+02,1.000000e+00", "", "0.002"),
                ("tx,rx,loss", "500,499,1", "", "0.002"),
                ("tx,rx,lost", "500,499.5,0.5", "", "0.001")]:  # the mean of several runs
            with self.subTest(names=names, cells=cells):
                done = run(self.program, flow(names, cells), *options.split())
                self.assertEqual(done.lines, [TRACE, f"0,a,b,4ms,{share}"], done.said)
                self.assertIn("is taken for a count", done.said)
                self.assertNotIn("percent", done.said)

    def test_flows_of_one_pair_weigh_by_their_packets(self):
        done = run(self.program, flow("tx,lost", "2,1") + "a,b,4,998,0\n")
        self.assertEqual(done.lines, [TRACE, "0,a,b,4ms,0.001"])

    def test_each_time_has_its_share(self):
        done = run(self.program, "time,from,to,delay_ms,tx,lost\n0,a,b,4,0,0\n1,a,b,4,10,1\n2,a,b,,10,10\n")
        self.assertEqual(done.lines, [TRACE, "0,a,b,4ms,", "1,a,b,4ms,0.1", "2,a,b,,1"])

    def test_shares_stay_shares_beside_counts(self):
        for names, cells, options, share in [
                ("tx,rx,loss", "500,495,0.01", "", "0.01"),
                ("tx,rx,lost", "500,495,0.01", "", "0.01"),
                ("tx,rx,lost %", "500,495,1", "", "0.01"),
                ("tx,rx,lost", "500,495,1%", "", "0.01"),
                ("tx,lost,loss_pct", "500,5,1", "", "0.01"),
                ("tx,rx,lost", "500,495,1", "--loss-unit=percent", "0.01")]:
            with self.subTest(names=names, cells=cells):
                done = run(self.program, flow(names, cells), *options.split())
                self.assertEqual(done.lines, [TRACE, f"0,a,b,4ms,{share}"], done.said)

    def test_a_1_may_mark_a_lost_ping(self):
        for sent, latency in [(0, ""), (1717156800, "2000")]:
            with self.subTest(sent):
                done = run(self.program, f"from,to,sent,delay_ms,lost\na,b,{sent},4,0\na,b,{sent + 1},4,0\n"
                                         f"a,b,{sent + 2},4,0\na,b,{sent + 3},{latency},1\n")
                self.assertEqual(done.lines, [TRACE, "0,a,b,4ms,0.25"], done.said)

    def test_a_count_that_gives_no_share_is_refused(self):
        for text, message in [
                (flow("lost", "1"), "FILE:2: 'lost' is a count of packets"),
                (flow("lostPackets", "25"), "FILE:2: 'lostPackets' is a count of packets"),
                (flow("txBytes,lost", "64000,25"), "FILE:2: 'lost' is a count of packets"),
                (GRAPH.format("lost_packets 1"), "FILE: 'lost_packets' is a count of packets"),
                (flow("tx,loss", "500,1"), "FILE:2: 1 in 'loss' may be a count or a percentage"),
                (flow("tx,lost", "5,7"), "FILE:2: 7 of 5 packets are lost"),
                (flow("tx,lost", ",7"), "FILE:2: '' in 'tx', expected a number of packets"),
                (flow("tx,lost", "5000,1.200"), "FILE:2: '1.200' in 'lost', expected a number of packets"),
                (flow("tx,lost", "1.000,1"), "FILE:2: '1.000' in 'tx', expected a number of packets")]:
            with self.subTest(text):
                done = run(self.program, text)
                self.assertEqual((done.status, done.lines), (2, []))
                self.assertIn(message, done.said.splitlines()[-1])

    def test_measured_traffic_becomes_a_rate_only_with_a_note(self):
        for name, options, is_noted in [("throughput_Mbps", "", True), ("rx_rate_Mbps", "", True),
                                        ("throughput_Mbps", "--rate=throughput_Mbps", False),
                                        ("capacity_Mbps", "", False)]:
            for text in (flow(name, "0.4"), GRAPH.format(f"{name} 0.4")):
                with self.subTest(text=text, options=options):
                    self.check(text, options, [EDGES, "a,b,4ms,400kbps,"],
                               [f"{name!r} is taken for the rate of the links"] * is_noted)


if __name__ == "__main__":
    unittest.main()
