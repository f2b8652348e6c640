"""Columns and attributes under the names that people give them."""

import unittest

from importing import Importing, run

EDGES = "from,to,delay,rate,loss"
TRACE = "time,from,to,rtt,loss"
GRAPH = """graph [
  node [ id 0 label "east" ]
  node [ id 1 label "west" ]
  edge [ source 0 target 1 {} ]
]"""
GRAPHML = """<graphml><key id="d0" for="edge" attr.name="{}" attr.type="string"/>
<graph edgedefault="undirected"><node id="east"/><node id="west"/>
<edge source="east" target="west"><data key="d0">{}</data></edge></graph></graphml>"""


class Columns(Importing):
    program = "import-network"

    def test_attributes_of_links(self):
        for attributes, expected in [
                ('delay "4ms" bw "20Mbps"', "4ms,20Mbps,"),
                ("delay_ms 4 bandwidth_mbps 20", "4ms,20Mbps,"),
                ('linkDelay "4 ms" dataRate "20 Mbit/s" loss_share 0.01', "4ms,20Mbps,0.01"),
                ("latencyMs 4 speedMbps 20 packetLossPercent 1", "4ms,20Mbps,0.01"),
                ('rtt_ms 8 throughput "20M"', "4ms,,"),
                ('delay "4ms" max_delay "9ms" LinkSpeedRaw 20000000.0 LinkSpeed 20', "4ms,20Mbps,")]:
            with self.subTest(attributes):
                self.check(GRAPH.format(attributes), "", [EDGES, f"east,west,{expected}"])
        self.check('GRAPH [ Node [ ID 0 Label "Node 7" ] Node [ ID 1 Label "west" ]\n'
                   'Edge [ Source 0 Target 1 Delay "4ms" ] ]', "", [EDGES, "Node 7,west,4ms,,"])
        self.check(GRAPHML.format("prop_delay", "4ms"), "", [EDGES, "east,west,4ms,,"])
        self.check(GRAPH.format('t "4ms" v "20M"'), "--latency=t --rate=v", [EDGES, "east,west,4ms,20Mbps,"])
        done = run(self.program, GRAPH.format('delay "4ms"'), "--latency=late")
        self.assertEqual((done.status, done.lines), (2, []))
        self.assertIn("FILE: no link has 'late', expected --latency to name one of delay", done.said)

    def test_rates_have_the_unit_of_their_column(self):
        for name, rate in [("rate_mbps", "20Mbps"), ("bw (Mbit/s)", "20Mbps"), ("bandwidthGbps", "20Gbps"),
                           ("speed MB/s", "160Mbps")]:
            with self.subTest(name):
                self.check(f"from,to,delay,{name}\neast,west,4ms,20\n", "", [EDGES, f"east,west,4ms,{rate},"])

    def test_a_rate_may_have_an_exponent(self):
        self.check("from,to,delay,rate_Mbps\neast,west,4ms,4.0e-01\n", "", [EDGES, "east,west,4ms,400kbps,"])

    def test_a_list_of_pings_from_one_host(self):
        text = "host,sent_s,rtt_ms\nhill,0,20\nhill,1,21\n"
        trace = [TRACE, "0,me,hill,20ms,", "1,me,hill,21ms,"]
        self.check(text, "--source=me --to=host --latency=rtt_ms --time=sent_s --kind=rtt", trace)
        self.check(text, "--source=me --time=sent_s", trace)
        self.check("host,rtt\nhill,20 ms\n", "--source=me", ["ms,rtt,me,hill", "me,,20", "hill,,"])
        for options in ([], ["--unit=ms", "--kind=rtt"]):  # no matrix of the places sent_s and rtt_ms
            done = run(self.program, text.replace("hill,1,21\n", ""), *options)
            self.assertEqual((done.status, done.lines), (2, []))
            self.assertIn("FILE:1: columns host, sent_s, rtt_ms, expected latencies", done.said)

    def test_a_source_changes_no_matrix(self):
        self.check(",hill,lake\nhill,,9\nlake,8,\n", "--source=me --unit=ms --kind=rtt",
                   ["ms,rtt,hill,lake", "hill,,9", "lake,8,"])

    def test_a_matrix_with_averages(self):
        self.check("RTT (ms),hill,lake,Average\nhill,0.5,9,5\nlake,8,0.5,4\nSum,8.5,9.5,9\n", "",
                   ["ms,rtt,hill,lake", "hill,0.5,9", "lake,8,0.5"], ["sums or averages are left out"])

    def test_a_matrix_with_averages_in_other_languages(self):
        self.check("RTT (ms),hill,lake,Mittelwert\nhill,0.5,9,5\nlake,8,0.5,4\nMoyenne,4,5,5\n", "",
                   ["ms,rtt,hill,lake", "hill,0.5,9", "lake,8,0.5"], ["sums or averages are left out"])

    def test_thousands_are_no_decimals(self):
        text = ";hill;lake;pond\nhill;{};1.300;50\nlake;1.300;;80\npond;50;80;\n"
        done = run(self.program, text.format(""), "--unit=ms", "--kind=rtt")
        self.assertEqual((done.status, done.lines), (2, []))
        self.assertIn("FILE:3: '1.300' in a column with '50' may be 1.3 or 1300, expected", done.said)
        self.check(text.format("0,5"), "--unit=ms --kind=rtt",
                   ["ms,rtt,hill,lake,pond", "hill,0.5,1300,50", "lake,1300,,80", "pond,50,80,"])

    def test_a_matrix_with_one_way_latencies_above_round_trips(self):
        text = "ms,rtt,hill,lake,pond\nhill,0,15,25\nlake,30,0,{}\npond,50,80,0\n"
        done = run(self.program, text.format(40))
        self.assertEqual((done.status, done.lines), (2, []))
        self.assertIn("FILE:2: all latencies below the diagonal are twice those above it", done.said)
        self.assertEqual(run(self.program, text.format(41)).status, 0)

    def test_a_row_for_each_time_and_a_column_for_each_host(self):
        self.check('"Time","hill"\n2024-05-31 12:00:00,12.3 ms\n2024-05-31 12:01:00,\n'
                   '2024-05-31 12:02:00,12.5 ms\n', "--source=me --kind=rtt",
                   ["time,from,to,rtt,loss", "1717156800,me,hill,12.3ms,", "1717156920,me,hill,12.5ms,"])

    def test_times_of_any_form_are_no_places(self):
        text = "Time,hill,lake\n{},12 ms,9 ms\n{},13 ms,8 ms\n"
        done = run(self.program, text.format(1717156800000, 1717156860000), "--source=me", "--kind=rtt")
        self.assertEqual(done.lines[1:3], ["1717156800,me,hill,12ms,", "1717156800,me,lake,9ms,"])
        dated = text.format("05/31/2024 12:00:00", "05/31/2024 12:01:00")
        self.assertEqual(run(self.program, dated, "--source=me", "--kind=rtt").lines, done.lines)

    def test_pings_of_one_path_may_share_a_second(self):
        options = "--source=me --to=isp --kind=rtt --unit=ms".split()
        for text in ("date,latency\n0,46\n10,49\n10,44\n",
                     "date,icmp_seq,latency,ttl,loss\n0,1,46,60,0\n10,2,49,60,0\n10,3,44,60,0\n",
                     "date,latency,status\n0,46,OK\n10,49,ok\n10,44,OK.\n"):
            with self.subTest(text):
                self.assertEqual(run(self.program, text, *options).lines,
                                 [TRACE, "0,me,isp,46ms,", "10,me,isp,49ms,", "10.001,me,isp,44ms,"])
        for rows in ("0,7,46\n0,8,49\n", "0,hill,46\n10,lake,49\n"):
            with self.subTest(rows):
                done = run(self.program, f"date,probe,latency\n{rows}", *options)
                self.assertEqual((done.status, done.lines), (2, []))
                self.assertRegex(done.said, r"\A.*no column 'isp'.* --to=probe.* --latency=COLUMN.*\n\Z")

    def test_exports_of_influxdb(self):
        self.check("name,time,host,url,average_response_ms\nping,1717156800000000000,east,hill,9\n"
                   "ping,1717156860000000000,east,hill,8\n", "--source=me --kind=rtt",
                   ["time,from,to,rtt,loss", "1717156800,me,hill,9ms,", "1717156860,me,hill,8ms,"],
                   ["left out: name, host"])
        done = run(self.program, "_time,_value,_field,host,url\n1717156800,9,average_response_ms,east,hill\n"
                   "1717156800,64,ttl,east,hill\n", "--from=host", "--to=url", "--latency=_value",
                   "--unit=ms", "--kind=rtt")
        self.assertEqual((done.status, done.lines), (2, []))
        self.assertIn("FILE:3: _field 'ttl' after 'average_response_ms', expected the rows of one", done.said)

    def test_links_of_one_and_of_both_directions_are_not_mixed(self):
        text = "Source,Target,Type,delay_ms\nhill,lake,Undirected,5\nlake,pond,{},9\n"
        for options in ([], ["--kind=one-way"]):
            done = run(self.program, text.format("Directed"), *options)
            self.assertEqual((done.status, done.lines), (2, []))
            self.assertIn("FILE:3: Type 'Directed' after 'Undirected', expected", done.said)
        self.assertEqual(run(self.program, text.format("undirected")).status, 0)

    def test_lists_without_a_header_are_refused(self):
        for latencies in (("12.3", "9.3", "3.1"), ("12", "9", "3"), ("12ms", "9ms", "3ms")):
            with self.subTest(latencies):
                done = run(self.program, "hill,{}\nlake,{}\npond,{}\n".format(*latencies), "--unit=ms",
                           "--kind=rtt", "--source=me")
                self.assertEqual((done.status, done.lines), (2, []), done.said)
                self.assertIn(f"FILE:1: columns hill, {latencies[0]}, expected latencies", done.said)

    def test_a_matrix_whose_columns_stand_in_several_tables(self):
        parts = ("## West\n\n| ms | hill | lake |\n|---|---|---|\n"
                 "| hill | | 9 |\n| lake | 8 |\n| pond | 5 | 6 |\n"
                 "\n## East\n\n| ms | pond |\n|---|---|\n| hill | 4 |\n| lake | 3 |\n| pond | |\n")
        matrix = ["ms,rtt,hill,lake,pond", "hill,,9,4", "lake,8,,3", "pond,5,6,"]
        self.check(parts, "--kind=rtt", matrix)
        self.check(parts + "\n| a | b |\n|---|---|\n| c | d |\n", "--kind=rtt", matrix)
        done = run(self.program, parts + parts.replace("9", "7"), "--kind=rtt")
        self.assertEqual((done.status, done.lines), (2, []))
        self.assertIn("--table=N", done.said)

    def test_one_of_several_tables_with_numbers_has_to_be_chosen(self):
        page = ("| from | to | rtt_ms |\n|---|---|---|\n| a | b | 9 |\n\n"
                "| from | to | rtt_ms |\n|---|---|---|\n| a | b | 70 |\n| b | a | 80 |\n")
        for options in ([], ["--table=0"], ["--table=3"]):
            done = run(self.program, page, *options)
            self.assertEqual((done.status, done.lines), (2, []))
            self.assertIn("lines 1, 5, expected --table=N", done.said)
        self.check(page, "--table=1", ["ms,rtt,a,b", "a,,9", "b,,"])
        self.check(page, "--table=2", ["ms,rtt,a,b", "a,,70", "b,80,"])

    def test_places_that_never_answered_disturb_no_others(self):
        left_out = "left out places without a latency to any other: lake"
        matrix = ["ms,rtt,hill,east,west", "hill,,9,8", "east,,,5", "west,,,"]
        self.check("from,to,rtt\nlake,hill,\nhill,east,9ms\nhill,west,8ms\neast,west,5ms\n", "", matrix,
                   [left_out])
        self.check("RTT (ms),lake,hill,east\nlake,,,\nhill,,,9\neast,,9,\n", "",
                   ["ms,rtt,hill,east", "hill,,9", "east,9,"], [left_out])
        self.check("from,to,rtt,loss\nlake,hill,,1\nhill,east,9ms,0\nlake,east,,100%\n", "",
                   [TRACE, "0,hill,east,9ms,", "0,lake,hill,,1", "0,lake,east,,1"])

    def test_rows_that_are_longer_than_the_header_are_refused(self):
        for program, text in [("import-recording", "seq,sent_s,arrived_s\n1,0,10.00,10.03\n"),
                              ("import-network", "from,to,rtt_ms\n1,hill,lake,20\n")]:
            with self.subTest(program):
                done = run(program, text)
                self.assertEqual(done.status, 2)
                self.assertIn("FILE:2: 4 cells, expected 3 as in the header", done.said)


if __name__ == "__main__":
    unittest.main()
