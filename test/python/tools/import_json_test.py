"""Tables and graphs in JSON."""

import json
import unittest

from importing import Importing, run

PAIRS = [{"from": "hill", "to": "lake", "rtt_ms": 5.25}, {"from": "hill", "to": "pond", "rtt_ms": 7},
         {"to": "pond", "from": "lake", "rtt_ms": 9.0}]
MATRIX = ["ms,rtt,hill,lake,pond", "hill,,5.25,7", "lake,,,9", "pond,,,"]


class Network(Importing):
    program = "import-network"

    def refuses(self, text, expected):
        done = run(self.program, text)
        self.assertEqual((done.status, done.lines), (2, []), done.said)
        self.assertIn(expected, done.said)

    def test_lists_of_pairs(self):
        for text in ("\n".join(map(json.dumps, PAIRS)), json.dumps(PAIRS), json.dumps(PAIRS, indent=2)):
            with self.subTest(text):
                self.check(text, "", MATRIX)

    def test_nested_objects(self):
        plain = {"hill": {"lake": 5.25, "pond": 7}, "lake": {"pond": 9, "hill": None}}
        named = {start: {end: {"rtt_ms": time} for end, time in row.items()} for start, row in plain.items()}
        self.check(json.dumps({"data": plain}, indent=1), "--unit=ms --kind=rtt", MATRIX)
        self.check(json.dumps({"v": 2, "data": named}), "", MATRIX, ["read from 'data'"])
        self.refuses(json.dumps({"p50": plain, "p99": plain}), "the tables p50, p99, expected only one")

    def test_the_key_above_nested_objects_may_tell_kind_and_unit(self):
        for key, value, kind in [("oneway-delay", "5ms", "one-way"), ("rtt_us", 5000, "rtt")]:
            text = json.dumps({key: {"hill": {"lake": value}, "lake": {"hill": value}}})
            self.check(text, "", [f"ms,{kind},hill,lake", "hill,,5", "lake,5,"])

    def test_a_region_above_nested_objects_is_no_unit(self):
        for key in ("us-east", "rtt_us_east", "rtt_last_60_s"):
            self.refuses(json.dumps({key: {"hill": {"lake": 12}, "lake": {"hill": 12}}}), "--unit")

    def test_forms_of_other_simulators_are_pointed_to_the_edge_list(self):
        for name, text in [("HPCC", "3 1 2\n2\n0 2 10Gbps 0.002ms 0\n1 2 10Gbps 0.002ms 0\n"),
                           ("Mini-NDN", "[nodes]\na: _\nb: _\n[links]\na:b delay=12ms\n")]:
            self.refuses(text, f"a topology of {name}, expected its links as an edge list")

    def test_no_column_is_left_out_in_silence(self):
        text = json.dumps([{**pair, "bitrate_bps": 2000000} for pair in PAIRS])
        self.check(text, "", MATRIX, ["left out: bitrate_bps"])
        done = run(self.program, text, "--rate=bitrate_bps")
        self.assertEqual((done.lines[1], done.said), ("hill,lake,2.625ms,2Mbps,", ""))

    def test_what_is_no_table_is_refused(self):
        self.refuses('{"from": "hill", "to": "lake", "rtt_ms": 5}\n{"from": "hill", "rtt": 5}\n',
                     "FILE:2: 'rtt', expected only the names of the first object: from, to, rtt_ms")
        self.refuses('{"hill": {"lake": 5}}\n', "FILE:1: no known form of JSON")
        self.refuses('{"from": "hill", "to": "lake", "rtt_ms": 5}\n{"from": \n', "FILE:2: ")

    def test_graphs_name_nodes_by_id_or_place(self):
        links = ["from,to,delay,rate,loss", "hill,lake,5ms,10Mbps,"]
        link = {"source": "h", "target": "l", "delay": "5ms", "bandwidth": "10Mbps", "key": 0}
        nodes = [{"id": "h", "label": "hill"}, {"id": "l", "label": "lake"}]
        for name in ("links", "edges"):
            self.check(json.dumps({"directed": False, "nodes": nodes, name: [link]}), "", links)
        self.check(json.dumps({"nodes": [{"name": "hill"}, {"name": "lake"}],
                               "links": [{**link, "source": 0, "target": 1}]}), "", links)
        self.refuses(json.dumps({"nodes": nodes, "links": [{**link, "target": "x"}]}), "from 'h' to 'x'")
        self.refuses(json.dumps({"nodes": nodes, "links": [{"nodes": ["h", "l"]}]}), "in another form")


class Recording(Importing):
    program = "import-recording"

    def test_a_heartbeat_a_line(self):
        self.check('{"seqno": 3, "sent": 1717156800.000000001, "receive": 1717156800.1}\n'
                   '{"seqno": 5, "sent": 1717156801.000000001, "receive": null}\n', "--unit=s",
                   ["seq,sent_s,arrived_s", "3,1717156800.000000001,1717156800.1",
                    "5,1717156801.000000001,"])


if __name__ == "__main__":
    unittest.main()
