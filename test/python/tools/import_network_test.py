"""Networks in other forms become edge lists, matrices and traces."""

import gzip
import json
import unittest

from importing import Importing, run

GML = """graph [
  directed {directed}
  node [ id 0 label "Rom" Latitude 41.9 Longitude 12.5 ]
  node [ id 1 label "Bari" Latitude 41.1 Longitude 16.9 ]
  node [ id 2 label "Pisa" Latitude 43.7 Longitude 10.4 ]
{rest}
]"""
RING = """  edge [ source 0 target 1 LinkSpeedRaw 2500000000.0 ]
  edge [ source 1 target 2 ]
  edge [ source 2 target 0 ]"""
SNDLIB = """?SNDlib native format; type: network; version: 1.0
{meta}
NODES (
  Oslo ( 10.75 59.91 )
  Rome ( 12.48 41.89 )
)

LINKS (
  L1 ( Oslo Rome ) 155.00 0.00 0.00 0.00 ( 622.00 9.00 )
)

DEMANDS (
  D1 ( Oslo Rome ) 1 20.00 UNLIMITED
)"""
SNDLIB_XML = """<?xml version="1.0" encoding="ISO-8859-1"?>
<network xmlns="http://sndlib.zib.de/network" version="1.0"><networkStructure>
 <nodes coordinatesType="geographical">
  <node id="Oslo"><coordinates><x>10.75</x><y>59.91</y></coordinates></node>
  <node id="Rome"><coordinates><x>12.48</x><y>41.89</y></coordinates></node>
 </nodes>
 <links><link id="L1"><source>Oslo</source><target>Rome</target>
  <preInstalledModule><capacity>155.0</capacity><cost>0.0</cost></preInstalledModule></link></links>
</networkStructure></network>"""
EDGES = "from,to,delay,rate,loss"
PING = """PING b (10.0.0.2) 56(84) bytes of data.
{}64 bytes from b (10.0.0.2): icmp_seq=1 ttl=64 time=50.0 ms
{}64 bytes from b (10.0.0.2): icmp_seq=3 ttl=64 time=52.5 ms

--- b ping statistics ---
4 packets transmitted, 2 received, 50% packet loss, time 600ms
"""


def atlas(probe, address, target, time, *rtts):
    return {"type": "ping", "prb_id": probe, "from": address, "dst_addr": target, "timestamp": time,
            "result": [{"rtt": rtt} if rtt else {"x": "*"} for rtt in rtts]}


class Case(Importing):
    program = "import-network"

    def refuses(self, text, options, expected):
        done = run("import-network", text, *options.split())
        self.assertEqual((done.status, done.lines), (2, []), done.said)
        self.assertRegex(done.said, rf"^import-network: FILE{expected}.*\n$")


class Graphs(Case):
    def test_places_with_coordinates_are_as_far_apart_as_light_in_fibre_takes(self):
        delays = [EDGES, "Rom,Bari,1.886ms,2500Mbps,", "Rom,Pisa,1.318ms,,", "Bari,Pisa,3.036ms,,"]
        self.check(GML.format(directed=0, rest=RING), "", delays, ["two thirds of the speed of light"])

    def test_delays_losses_and_rates_of_shadow_are_taken(self):
        text = """graph [
          node [ id 0 host_bandwidth_up "10 Mbit" host_bandwidth_down "100 Mbit" ]
          node [ id 1 host_bandwidth_up "20 Mbit" host_bandwidth_down "50 Mbit" ]
          edge [ source 0 target 0 latency "1 ms" packet_loss 0.0 ]
          edge [ source 0 target 1 latency "7500 us" packet_loss 0.01 ]
        ]"""
        self.check(text, "", [EDGES, "node-0,node-1,7.5ms,10Mbps,0.01", "node-1,node-0,7.5ms,20Mbps,0.01"],
                   ["from a place to itself", "2 of 2 places got another name"])

    def test_of_parallel_links_the_quickest_stays(self):
        edges = "\n".join(f'  edge [ source {ends} latency "{delay} ms" ]' for ends, delay in
                          [("0 target 1", 5), ("0 target 1", 3), ("1 target 0", 4), ("1 target 2", 6)])
        self.check(GML.format(directed=1, rest=edges), "",
                   [EDGES, "Rom,Bari,3ms,,", "Bari,Rom,4ms,,", "Bari,Pisa,6ms,,"], ["the least delay stays"])
        self.check(GML.format(directed=0, rest=edges), "", [EDGES, "Rom,Bari,3ms,,", "Bari,Pisa,6ms,,"],
                   ["the least delay stays"])

    def test_places_of_one_name_are_told_apart_and_those_without_links_left_out(self):
        rest = """  node [ id 3 label "Rom" Latitude 41.8 Longitude 12.6 ]
          node [ id 4 label "Lost, far" ]
          edge [ source 0 target 3 latency "1 ms" ]"""
        self.check(GML.format(directed=0, rest=rest), "", [EDGES, "Rom,Rom-2,1ms,,"],
                   ["left out 3 of 5 places, such as 'Bari'", "'Rom-2' for 'Rom'"])

    def test_places_without_coordinates_need_a_delay(self):
        rest = RING + """  node [ id 3 label "?" ]
          edge [ source 0 target 3 ]"""
        done = run("import-network", GML.format(directed=0, rest=rest))
        self.assertEqual((done.status, done.lines), (2, []))
        self.assertRegex(done.said, "expected --delay=TIME.* from 'Rom' to '[?]'")
        done = run("import-network", GML.format(directed=0, rest=rest), "--delay=1ms")
        self.assertIn("Rom,?,1ms,,", done.lines)

    def test_graphml(self):
        text = """<?xml version="1.0" encoding="utf-16"?>
          <graphml xmlns="http://graphml.graphdrawing.org/xmlns">
          <key attr.name="length" attr.type="double" for="edge" id="d1" />
          <graph edgedefault="undirected"><node id="a"/><node id="b"/>
          <edge source="a" target="b"><data key="d1">1000</data></edge></graph></graphml>"""
        self.check(text, "--latency=length --unit=km", [EDGES, "a,b,5.003461ms,,"])
        self.check(text, "--delay=5ms", [EDGES, "a,b,5ms,,"])
        self.refuses(text, "", ": neither delays nor coordinates, expected --delay=TIME")
        self.refuses(text.replace("</graph>", ""), "", ":5: mismatched tag")

    def test_broken_gml_is_refused_with_its_line(self):
        self.refuses("graph [\n  node [ id 0 &&\n]", "", ":2: cannot tokenize")
        self.refuses("graph [\n  node [ id 0 ]\n]", "", ": no link between two places")

    def test_sndlib(self):
        rome = [EDGES, "Oslo,Rome,10.043ms,155Mbps,"]
        fibre = "two thirds of the speed of light"
        self.check(SNDLIB.format(meta="META (\n  unit = MBITPERSEC\n)"), "", rome, [fibre])
        self.check(SNDLIB.format(meta=""), "--rate-unit=Mbps", rome, [fibre])
        self.check(SNDLIB.format(meta=""), "--rate-unit=none", [EDGES, "Oslo,Rome,10.043ms,,"], [fibre])
        self.refuses(SNDLIB.format(meta=""), "", ":9: rate '155.00' has no unit, expected --rate-unit")
        self.check(SNDLIB_XML, "--rate-unit=Mbps", rome, [fibre])
        self.refuses(SNDLIB.format(meta="").replace("( Oslo Rome ) 155", "( Oslo Bonn ) 155"), "",
                     ":9: .*expected a link between two of the nodes")

    def test_ndnsim(self):
        text = """router
        # node comment y x
        a NA 0 0
        b NA 1 0
        c NA 2 0
        link
        a b 10Mbps 1 5ms 20
        b c 1Gbps 1 500us 20 ns3::RateErrorModel,ErrorUnit=ERROR_UNIT_PACKET,ErrorRate=0.02
        """
        self.check(text, "", [EDGES, "a,b,5ms,10Mbps,", "b,c,0.5ms,1Gbps,0.02"])

    def test_brite(self):
        text = ("Topology: ( 3 Nodes, 2 Edges )\nModel (1 - RTWaxman):  3 10 10 1  2  0.15 0.2 1 1 10 9 \n\n"
                "Nodes: ( 3 )\n0\t1\t3\t2\t2\t-1\tRT_NODE\n1\t4\t3\t2\t2\t-1\tRT_NODE\n"
                "2\t1\t7\t2\t2\t-1\tRT_NODE\n\n\nEdges: ( 2 )\n"
                "0\t0\t1\t300.0\t1.5\t100.0\t-1\t-1\tE_RT\tU\n"
                "1\t1\t2\t5.0\t-1.0\t-1.0\t-1\t-1\tE_AS\tU\n")
        self.check(text, "--delay=2ms", [EDGES, "node-0,node-1,1.5ms,100Mbps,", "node-1,node-2,2ms,,"],
                   ["got another name"])
        self.refuses(text.replace("\t2\t5.0", "\t7\t5.0"), "", ":12: .*expected an edge between two")

    def test_repetita(self):
        text = ("NODES 2\nlabel x y\n0_Hill 10.0 50.0\n1_Lake 2.0 48.0\n\nEDGES 2\n"
                "label src dest weight bw delay\nedge_0 0 1 10 1000000 2100\nedge_1 1 0 10 1000000 {}\n")
        self.check(text.format(2100), "", [EDGES, "0_Hill,1_Lake,2.1ms,1Gbps,"])
        self.check(text.format(2200), "", [EDGES, "0_Hill,1_Lake,2.1ms,1Gbps,", "1_Lake,0_Hill,2.2ms,1Gbps,"])
        self.refuses(text.format(""), "", ":9: 'edge_1 .*src, dest, weight, bw and delay")

    def test_formats_of_topology_read(self):
        for name, text, expected in [
                ("Inet", "3 2\n0 10 20\n1 30 40\n2 50 60\n0 1 28\n1 2 40\n",
                 ["node-0,node-1", "node-1,node-2"]),
                ("Orbis", "0 1\n1 0\n1 2\n", ["node-0,node-1", "node-1,node-2"]),
                ("Rocketfuel weights", "Ulm,+DE1 Bonn,+DE7 2.5\nBonn,+DE7 Ulm,+DE1 2.5\n",
                 ["Ulm DE1,Bonn DE7"]),
                ("Rocketfuel maps", "4 @Ulm,+DE + bb\t(2) &1 -> <7> <8> {-5}  =a.net r0\n"
                 "7 @Bonn,+DE +\t(1) -> <4>  =b.net r0\n8 @Bonn,+DE +\t(1) -> <4>  =c.org r1\n",
                 ["Ulm DE 4,Bonn DE 7"])]:
            with self.subTest(name):
                self.check(text, "--delay=5ms", [EDGES, *(f"{ends},5ms,," for ends in expected)],
                           ["got another name"])
                self.refuses(text, "", ": neither delays nor coordinates, expected --delay=TIME")
        self.check("Ulm Bonn 2.5\nBonn Ulm 2.5\n", "--unit=ms", [EDGES, "Ulm,Bonn,2.5ms,,"])


class Tables(Case):
    def test_lists_of_pairs_become_a_matrix(self):
        matrix = ["ms,rtt,x,y,z", "x,,9,14.5", "y,9.5,,10", "z,,,"]
        for text, options in [
                ("sending_region,receiving_region,milliseconds\nx,y,9\ny,x,9.5\nx,z,14.5\ny,z,10\n",
                 "--kind=rtt"),
                ("origin;Ziel;rtt\nx;y;9 ms\ny;x;9,5 ms\nx;z;14,5 ms\ny;z;10 ms\n", "--to=ziel"),
                ("source,target,min,avg,max,mdev\nx,y,8,9,10,1\ny,x,9,9.5,9.9,1\nx,z,14,14.5,15,1\n"
                 "y,z,9,10,11,1\n", ""),
                ("time,from,to,rtt,loss\n0,x,y,9ms,\n0,y,x,9.5ms,\n0,x,z,14.5ms,\n0,y,z,10ms,\n", "")]:
            with self.subTest(text):
                notes = ["those of ping", "left out: min, max, mdev"] if "mdev" in text else []
                self.check(text, options, matrix, notes)

    def test_a_list_without_some_pairs_becomes_links(self):
        self.check("from,to,rtt_us\na,b,9000\nb,c,4000\n", "", [EDGES, "a,b,4.5ms,,", "b,c,2ms,,"],
                   ["1 of 3 pairs have no latency, such as a and c"])

    def test_lists_with_times_become_a_trace(self):
        text = """source,target,timestamp,latency_ms
            a,b,2020-01-01 00:00:00.5,9
            a,b,2020-01-01 00:00:01,-
            a,b,1577836802000,8"""
        self.check(text, "--kind=rtt", ["time,from,to,rtt,loss", "1577836800.5,a,b,9ms,", "1577836801,a,b,,1",
                                        "1577836802,a,b,8ms,"])

    def test_dates_with_and_without_leading_zeros(self):
        for day in ("2031-03-04 00:00:02", "2031-03-04 0:00:02", "2031-3-4 0:00:02", "2031/3/4 0:00:02.0",
                    "2031-03-04T00:00:02+00", "2031-3-4 1:00:02 +0100", "2031-03-04 00:00:02 GMT"):
            with self.subTest(day):
                self.check(f"time,from,to,rtt\n{day},a,b,9ms\n1930348803,a,b,8ms\n", "",
                           ["time,from,to,rtt,loss", "1930348802,a,b,9ms,", "1930348803,a,b,8ms,"])

    def test_traces_have_no_path_from_a_place_to_itself(self):
        self.check("time,from,to,rtt\n0,a,a,1ms\n0,a,b,9ms\n1,a,b,8ms\n", "",
                   ["time,from,to,rtt,loss", "0,a,b,9ms,", "1,a,b,8ms,"], ["from a place to"])

    def test_times_count_in_the_unit_of_their_column(self):
        trace = ["time,from,to,rtt,loss", "0,a,b,9ms,", "0.2,a,b,8ms,"]
        self.check("from,to,time_ms,rtt_ms\na,b,0,9\na,b,200,8\n", "", trace)
        self.check("from,to,time,rtt_ms\na,b,0,9\na,b,0.2,8\n", "", trace)

    def test_lists_with_losses_keep_them(self):
        self.check("from,to,rtt,loss %\na,b,9ms,5\n", "", ["time,from,to,rtt,loss", "0,a,b,9ms,0.05"])

    def test_lists_with_rates_become_links(self):
        self.check("from,to,delay,bandwidth\n1,core,5 ms,10 Mbit/s\ncore,2,7ms,1GB/s\n", "",
                   [EDGES, "node-1,core,5ms,10Mbps,", "core,node-2,7ms,8Gbps,"],
                   ["a number alone would be a host"])

    def test_the_own_forms_are_tidied_and_keep_the_numbers_of_hosts(self):
        self.check("from,to,delay,rate,loss\n1,core,2ms,1Gbps,,\n2,core,20 ms\n", "",
                   [EDGES, "1,core,2ms,1Gbps,", "2,core,20ms,,"])
        self.refuses(f"{EDGES}\n1,core,2,1Gbps,\n", "", ":2: .*the unit of latency '2'.*--unit=ms")

    def test_matrices(self):
        matrix = ["ms,rtt,a,b", "a,0.5,31", "b,32,"]
        for text, options in [
                (",a,b\na,0.5,31\nb,32,\n", "--unit=ms --kind=rtt"),
                ("RTT (us);a;b\na;500;31000\nb;32000;N/A\n", ""),
                ("ms,rtt,a,b,,\na,.5,31,,\nb,32\n", ""),
                ("My page\n\n| from \\ to | **a** | [b](http://b) |\n|---|:-:|---|\n| a | 0.5 ms | 31 ms |\n"
                 "| `b` | 32 ms | |\n", "--kind=rtt"),
                ("<html><table><tr><th>Ping<th>a<th>b<tr><th>a<td>0.5&nbsp;ms<td>31<span>ms</span>"
                 "<tr><th>b<td>32ms<td>-</table>", "")]:
            with self.subTest(text):
                self.check(text, options, matrix)

    def test_nothing_is_guessed(self):
        matrix = ",a,b\na,0,{}\nb,{},0\n"
        for text, options, expected in [
                (matrix.format(31, 31), "--unit=ms", ":2: .*round trips or one-way, expected .* --kind=rtt"),
                (matrix.format(31, 31), "", ":2: .*unit of latency '0' nor .* --unit=ms --kind=rtt"),
                (matrix.format(0, 31), "--unit=ms --kind=rtt", ":2: 0 from a to b, but not back"),
                (matrix.format(31, 31) + "c,31,31\n", "--unit=ms --kind=rtt", ":4: a row for 'c'"),
                (matrix.format("about 31", 31), "--unit=ms --kind=rtt", ":2: latency 'about 31'"),
                (matrix.format('"1,234"', 31), "--unit=ms --kind=rtt", ":2: '1,234' may be 1.234 or 1234"),
                ("time_s,from,to,rtt\n47911.375,a,b,9ms\n47911.4,a,b,8ms\n", "", ": .*like the days of"),
                (matrix.format(31, 310000), "--unit=ms --kind=rtt", ":3: latency '310000' in ms"),
                ("a,b,c\nx,y,5\n", "", ":1: columns a, b, c, expected latencies between places; --from"),
                ("from,to,ms\n", "", ":1: a header without rows"),
                ("from,to,ms\na,,5\n", "--kind=rtt", ":2: a row without two places"),
                ("from,to,ms\na,b,5,6\n", "--kind=rtt", ":2: 4 cells, expected 3"),
                ("from,to,ms\na,b,5\n", "--kind=rtt --latency=rtt", ": no column 'rtt', expected --latency"),
                ("from_city,from_land,to,rtt_ms\na,b,c,5\n", "", ": from_city and from_land may both"),
                ("no table at all", "", ": no table"),
                ("{}", "", ":1: no known form"),
                ("", "", ": the file is empty"),
                (b"PK\x03\x04 sheet", "", ": a spreadsheet or zip archive, expected text")]:
            with self.subTest(text):
                self.refuses(text, options, expected)


class Measurements(Case):
    def test_logs_of_ping_become_a_trace(self):
        rows = ["a,b,50ms,", "a,b,,1", "a,b,52.5ms,", "a,b,,1"]
        for first, second, begin, notes in [
                ("[100.250000] ", "[100.652500] ", "100.2 100.4 100.6 100.8", []),
                ("", "", "0 0.2 0.4 0.6", ["a ping every 0.2 s"])]:
            self.check(PING.format(first, second), "--source=a", ["time,from,to,rtt,loss", *(
                f"{time},{row}" for time, row in zip(begin.split(), rows))], notes)

    def test_ping_of_macos_and_in_other_languages(self):
        text = ("PING b (10.0.0.2): 56 data bytes\n64 bytes from 10.0.0.2: icmp_seq=0 ttl=64 time=50.0 ms\n"
                "Request timeout for icmp_seq 1\n64 Bytes von 10.0.0.2: icmp_seq=2 ttl=64 Zeit=52,5 ms\n")
        self.check(text, "--source=a --interval=1",
                   ["time,from,to,rtt,loss", "0,a,b,50ms,", "1,a,b,,1", "2,a,b,52.5ms,"],
                   ["a ping every 1 s"])

    def test_results_of_atlas_become_a_trace(self):
        results = [atlas(1, "192.0.2.1", "192.0.2.9", 100, 30, 32),
                   atlas(2, "192.0.2.2", "192.0.2.9", 103, 12, None),
                   atlas(2, "192.0.2.2", "192.0.2.1", 104, 40),
                   atlas(1, "192.0.2.1", "192.0.2.9", 160, None)]
        trace = ["time,from,to,rtt,loss", "100,probe-1,192.0.2.9,31ms,", "103,probe-2,192.0.2.9,12ms,0.5",
                 "104,probe-2,probe-1,40ms,", "160,probe-1,192.0.2.9,,1"]
        self.check(json.dumps(results), "", trace)
        self.check("\n".join(map(json.dumps, results)), "", trace)
        del results[2], trace[3]
        for row, line in [(2, "100,probe-1,probe-2,43ms,0.5"), (4, "103,probe-1,probe-2,43ms,0.5"),
                          (6, "160,probe-1,probe-2,,1")]:
            trace.insert(row, line)
        self.check(json.dumps(results), "", trace, ["the sum over a third place"])

    def test_other_results_are_refused(self):
        self.refuses('[{"type": "dns", "prb_id": 1}]', "", ": result 1 is no ping")
        self.refuses('[{"type": "ping",\n "prb_id": }]', "", ":2: Expecting value")


class Texts(Case):
    def test_any_line_end_and_separator_gives_the_same(self):
        text = "ms,rtt,Köln,Ulm\nKöln,0.2,31.5\nUlm,31.5,0.2\n"
        semicolons = text.replace(",", ";").replace(".", ",")
        for same in [text.replace("\n", "\r\n"), text.replace("\n", "\r"), text.replace("\n", "\n\n"),
                     text.replace(",", "\t"), text.replace(",", "|"),
                     text.replace(",", "   ").replace("\n", " \n"), semicolons.replace(";", " "),
                     text.replace("ö", "o\u0308"), semicolons,
                     f"sep=;\n{semicolons}", f"Latencies,,,\n# of June\n{text}", f"```csv\n{text}```\n"]:
            with self.subTest(same):
                self.check(same, "", text.splitlines())


class Gzip(unittest.TestCase):
    def test_all_programs_read_packed_files_and_refuse_damaged_ones(self):
        rows = "".join(f"{ping},{ping}.00,{ping}.{ping % 97 + 3:02}\n" for ping in range(5000))
        for program, text in [("import-network", "from,to,delay\na,b,5ms\n"),
                              ("import-history", "0 :invoke :read nil\n0 :ok :read 3\n"),
                              ("import-recording", "seq,sent_s,arrived_s\n" + rows)]:
            packed = gzip.compress(text.encode())
            with self.subTest(program):
                done = run(program, packed)
                self.assertEqual(done, run(program, text))
                self.assertEqual(done.status, 0, done.said)
                for damaged in (packed[:-9], packed[:-8] + bytes(8), packed[:12] + b"\xff" * 9 + packed[21:]):
                    done = run(program, damaged)
                    if program == "import-recording" and damaged == packed[:-9]:
                        self.assertIn("as in a file that is still being written", done.said)
                        continue
                    self.assertEqual((done.status, done.said.count("\n")), (2, 1), done.said)
                    self.assertIn("FILE: the gzip data is damaged or cut off", done.said)


if __name__ == "__main__":
    unittest.main()
