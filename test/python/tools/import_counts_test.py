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

    def test_loss_follows_from_sent_and_received_packets(self):
        for names, cells, share in [("sent,received", "1000,800", "0.2"), ("RCVD,SENT", "800,1000", "0.2"),
                                    ("txBytes,txPackets,rxPackets", "64000,500,499", "0.002")]:
            with self.subTest(names):
                done = run(self.program, flow(names, cells))
                self.assertEqual(done.lines, [TRACE, f"0,a,b,4ms,{share}"], done.said)

    def test_one_path_has_such_counts_too(self):
        text = "time_s,avg,sent,rcvd\n0,4,4,3\n1,4,4,5\n2,4,,\n3,4,0,0\n"  # with a duplicate
        self.check(text, "--unit=ms --kind=one-way --source=a --to=b",
                   [TRACE, "0,a,b,4ms,0.25", "1,a,b,4ms,", "2,a,b,4ms,", "3,a,b,4ms,"])

    def test_times_of_sending_and_receiving_are_no_counts(self):
        for cells in ("10,14", "1750000001,1750000000"):
            with self.subTest(cells):
                self.check(flow("sent,received", cells), "", ["ms,one-way,a,b", "a,,4", "b,,"],
                           ["left out: sent, received"])

    def test_a_latency_of_minus_one_is_a_lost_ping(self):
        for text in ("time_s,from,to,delay_ms\n0,a,b,{}\n1,a,b,4\n", "time_s,delay_ms,seq\n0,{},1\n1,4,2\n",
                     "time_s,b\n0,{}\n1,4\n"):
            for mark in ("-1", "-1.000", "-1 ms"):
                with self.subTest(text=text, mark=mark):
                    done = run(self.program, text.format(mark), "--source=a", "--unit=ms", "--kind=one-way",
                               "--host-columns")
                    self.assertEqual([line.replace("there", "b") for line in done.lines],
                                     [TRACE, "0,a,b,,1", "1,a,b,4ms,"], done.said)
        done = run(self.program, "from,to,delay_ms\na,b,-1\na,b,4\n")
        self.assertEqual(done.lines, [TRACE, "0,a,b,4ms,0.5"], done.said)
        self.check("delay_ms,a,b\na,-1,4\nb,-1,0\n", "", ["ms,one-way,a,b", "a,,4", "b,,0"])
        self.assertEqual(run(self.program, "from,to,delay_ms\na,b,-1.5\n").status, 2)

    def test_a_rate_may_have_its_unit_in_capitals(self):
        for name, cell in [("BANDWIDTH_MBPS", "8"), ("RATE (MBIT/S)", "8"), ("RATE_MBYTES", "1"),
                           ("rate_MBps", "1"), ("RATE", "8MBPS")]:
            with self.subTest(name):
                done = run(self.program, flow(name, cell))
                self.assertEqual(done.lines, [EDGES, "a,b,4ms,8Mbps,"], done.said)
        self.assertIn("may be bits or bytes", run(self.program, flow("RATE (MB/S)", "8")).said)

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
                (flow("lost", "1"), "FILE: a 1 in 'lost' beside a latency may be"),
                (flow("lostPackets", "25"), "FILE:2: 'lostPackets' is a count of packets"),
                (flow("txBytes,lost", "64000,25"), "FILE:2: 'lost' is a count of packets"),
                (GRAPH.format("lost_packets 1"), "FILE: 'lost_packets' is a count of packets"),
                (flow("tx,loss", "500,1"), "FILE: a 1 in 'loss' beside a latency may be"),
                (flow("tx,lost", "5,7"), "FILE:2: 7 of 5 packets are lost"),
                (flow("tx,lost", ",7"), "FILE:2: '' in 'tx', expected a number of packets"),
                (flow("tx,lost", "5000,1.200"), "FILE:2: '1.200' in 'lost', expected a number of packets"),
                (flow("tx,lost", "1.000,1"), "FILE:2: '1.000' in 'tx', expected a number of packets")]:
            with self.subTest(text):
                done = run(self.program, text)
                self.assertEqual((done.status, done.lines), (2, []))
                self.assertIn(message, done.said.splitlines()[-1])

    def test_measured_traffic_is_a_rate_only_if_the_user_says_so(self):
        for name, options, is_rate in [("throughput_Mbps", "", False), ("rx_rate_Mbps", "", False),
                                       ("throughput_Mbps", "--rate=throughput_Mbps", True),
                                       ("capacity_Mbps", "", True)]:
            for text in (flow(name, "0.4"), GRAPH.format(f"{name} 0.4")):
                with self.subTest(text=text, options=options):
                    done = run(self.program, text, *options.split())
                    self.assertEqual((done.status, "a,b,4ms,400kbps," in done.lines), (0, is_rate))


if __name__ == "__main__":
    unittest.main()
