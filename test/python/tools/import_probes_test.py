"""Logs of fping and reports of mtr become a trace."""

import json
import unittest

from importing import Importing, run

HEAD = "time,from,to,rtt,loss"
FPING = """{0}hill : [0], 64 bytes, 12.3 ms (12.3 avg, 0% loss)
{0}lake : [0], 64 bytes, 30.1 ms (30.1 avg, 0% loss)
{1}hill : [1], 64 bytes, 12.5 ms (12.4 avg, 0% loss)
{1}lake : [1], timed out (30.1 avg, 50% loss)
"""
TRACE = [HEAD, "0,me,hill,12.3ms,", "0,me,lake,30.1ms,", "0,hill,lake,42.4ms,",
         "1,me,hill,12.5ms,", "1,me,lake,,1", "1,hill,lake,,1"]
MTR = """Start: 2024-05-31T12:00:00+0000
HOST: office                      Loss%   Snt   Last   Avg  Best  Wrst StDev
  1.|-- gate                       0.0%    10    0.4   0.5   0.3   0.9   0.2
  2.|-- ???                       100.0    10    0.0   0.0   0.0   0.0   0.0
  3.|-- {}                      10.0%    10   12.4  12.5  12.3  12.9   0.2
"""
MTR_CSV = """Mtr_Version,Start_Time,Status,Host,Hop,Ip,Loss%,Snt, ,Last,Avg,Best,Wrst,StDev,
MTR.0.95,1717156800,OK,hill,1,gate,0.00,10,0,0.40,0.50,0.30,0.90,0.20
MTR.0.95,1717156800,OK,hill,2,???,100.00,10,10,0.00,0.00,0.00,0.00,0.00
MTR.0.95,1717156800,OK,hill,3,192.0.2.7,10.00,10,1,12.40,12.50,12.30,12.90,0.20
"""
REPORT = [HEAD, "1717156800,office,hill,12.5ms,0.1"]


class Probes(Importing):
    program = "import-network"

    def refuses(self, text, expected):
        done = run(self.program, text, "--source=me")
        self.assertEqual((done.status, done.lines), (2, []), done.said)
        self.assertIn(expected, done.said)

    def test_fping_with_lines_for_all_answers(self):
        options, notes = "--source=me --interval=1", ["the log has no times", "not measured"]
        text = FPING.format("", "")
        self.check(text, options, TRACE, notes)
        summary = "\nhill : xmt/rcv/%loss = 2/2/0%, min/avg/max = 12.3/12.4/12.5\n"
        self.check(text + summary + "lake : xmt/rcv/%loss = 2/1/50%, min/avg/max = 30.1/30.1/30.1\n",
                   options, TRACE, notes)
        self.check("hill : 12.3 12.5\nlake : 30.1 -\n", options, TRACE, notes)
        self.check(text + "\nhill : 12.3 12.5\nlake : 30.1 -\n", options, TRACE, notes)

    def test_fping_with_times(self):
        dated = [line.replace("0,", "1700000000,", 1) if line.startswith("0") else
                 line.replace("1,", "1700000001,", 1) for line in TRACE[1:]]
        self.check(FPING.format("[1700000000.04000] ", "[1700000001.04000] ").replace("12.3 ms", "40 ms")
                   .replace("12.5 ms", "40 ms").replace("30.1 ms", "40 ms"), "--source=me",
                   [HEAD, *(line.replace("12.3ms", "40ms").replace("12.5ms", "40ms").replace("30.1ms", "40ms")
                            .replace("42.4ms", "80ms") for line in dated)], ["not measured"])

    def test_fping_that_says_only_who_answers(self):
        self.check("hill is alive (12.3 ms)\nlake is unreachable\n", "--source=me",
                   [HEAD, "0,me,hill,12.3ms,", "0,me,lake,,1", "0,hill,lake,,1"],
                   ["no answer from lake", "not measured"])

    def test_fping_without_the_answers_is_refused(self):
        self.refuses("hill : xmt/rcv/%loss = 2/2/0%, min/avg/max = 12.3/12.4/12.5\n",
                     "FILE:1: only a summary for hill, expected a line for each answer")

    def test_mtr_tells_the_latency_of_the_last_hop_only(self):
        self.refuses(MTR.format("hill"), "expected --last-hop-is-target")
        self.check(MTR.format("hill"), "--last-hop-is-target", REPORT)
        self.check(MTR_CSV, "--source=office", REPORT)
        report = {"report": {"mtr": {"src": "office", "dst": "hill"},
                             "hubs": [{"host": "gate", "Loss%": 0.0, "Avg": 0.5},
                                      {"host": "192.0.2.7", "Loss%": 10.0, "Avg": 12.5}]}}
        self.check(json.dumps(report, indent=4), "", [HEAD, "0,office,hill,12.5ms,0.1"])

    def test_reports_of_mtr_one_behind_the_other(self):
        later = MTR.format("hill").replace("12:00:00", "12:01:00")
        self.check(MTR.format("hill") + later + MTR.format("???"), "--last-hop-is-target",
                   [*REPORT, "1717156860,office,hill,12.5ms,0.1"],
                   ["last hop never answered"])
        self.check(MTR_CSV + MTR_CSV.replace("1717156800", "1717156860"), "--source=office",
                   [*REPORT, "1717156860,office,hill,12.5ms,0.1"])

    def test_a_report_of_mtr_without_its_columns_is_refused(self):
        self.refuses(MTR_CSV.replace("Avg", "Mean"), "no column Avg")
        self.refuses('{"report": {"mtr": {"dst": "hill"}, "hubs": []}}', "a report without hops")


if __name__ == "__main__":
    unittest.main()
