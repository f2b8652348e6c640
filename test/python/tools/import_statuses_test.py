# SPDX-License-Identifier: MIT
"""Columns such as status, which may say that a probe was lost."""

import unittest

from importing import run

PINGS = "--source=home --to=isp --kind=rtt"


class Statuses(unittest.TestCase):
    def test_lost_is_for_arrivals_and_lost_status_for_statuses(self):
        for column, good, bad, arrival, options, lost, said in [
                ("exit_status", "0", "1", "0", "--lost=0", [1], "left out"),
                ("error", "none", "refused", "none", "--lost=none", [1], "left out"),
                ("error", "false", "true", "false", "--lost=false", [1], "left out"),
                ("error_code", "-1", "7", "-1", "--lost=-1", [1], "left out"),
                ("status", "1", "0", "3", "--lost-status=0", [1], "'0' count as lost"),
                ("status", "0", "11010", "3", "--lost-status=11010 --lost-status=11003", [1], "as lost")]:
            with self.subTest(column=column, options=options):
                text = f"sent_s,arrived_s,{column}\n1,1.5,{good}\n2,{arrival},{bad}\n4,4.5,{good}\n"
                done = run("import-recording", text, *options.split())
                found = [row for row, line in enumerate(done.lines[1:]) if line.endswith(",")]
                self.assertEqual((done.status, found), (0, lost), done.said)
                self.assertIn(said, done.said)

    def test_a_text_for_lost_arrivals_that_is_also_the_status_of_success(self):
        for rows, options, lost in [("1,<NA>,x 2,2.5,<NA>", [], [0]),
                                    ("1,1.5,<NA> 2,<NA>,x 3,3.5,<NA>", [], [1]),
                                    ("1,1.5,<NA> 2,2.5,<NA>", [], []),
                                    ("1,1.5,<NA> 2,<NA>,x 3,3.5,<NA>", ["--lost-status=x"], [1])]:
            with self.subTest(rows=rows, options=options):
                text = "\n".join(["sent_s,arrived_s,error", *rows.split(), ""])
                done = run("import-recording", text, "--lost=<NA>", *options)
                found = [row for row, line in enumerate(done.lines[1:]) if line.endswith(",")]
                self.assertEqual((done.status, found), (0, lost), done.said)

    def test_a_failed_ping_is_lost_whatever_its_latency(self):
        for column, good, bad, latency, options in [
                ("Status", "OK", "Timeout", "2000", PINGS),
                ("Result", "Success", "Request timed out.", "2000", PINGS),
                ("Result", "Success", "Failed", "-1", "--kind=rtt"),
                ("error", "", "Destination host unreachable", "0", PINGS),
                ("status", "0", "11010", "2000", f"{PINGS} --lost-status=11010"),
                ("status", "up", "down", "2000", f"{PINGS} --lost-status=down")]:
            with self.subTest(bad):
                text = f"Time,Latency (ms),{column}\n0,20,{good}\n1,{latency},{bad}\n2,22,{good}\n"
                done = run("import-network", text, *options.split())
                self.assertEqual([line.split(",")[3:] for line in done.lines[1:]],
                                 [["20ms", ""], ["", "1"], ["22ms", ""]], done.said)
                self.assertIn(f"{bad!r} count as lost", done.said)
                self.assertNotIn("left out", done.said)

    def test_lists_of_pairs_have_statuses_too(self):
        for text, expected in [
                ("time,from,to,rtt_ms,status\n0,a,b,20,ok\n1,a,b,2000,lost\n", ["0,a,b,20ms,", "1,a,b,,1"]),
                ("from,to,rtt_ms,status\na,b,20,ok\na,b,2000,lost\n", ["0,a,b,20ms,0.5"]),
                ("time,from,to,rtt_ms,note\n0,a,b,20,ok\n1,a,b,30,lost\n", ["0,a,b,20ms,", "1,a,b,30ms,"])]:
            with self.subTest(text):
                self.assertEqual(run("import-network", text).lines[1:], expected)

    def test_lost_status_needs_such_a_column(self):
        for program, text in [("import-recording", "sent_s,arrived_s,code\n1,2,7\n"),
                              ("import-recording", "64 bytes from 192.0.2.7: icmp_seq=1 ttl=64 time=3 ms\n"),
                              ("import-network", "from,to,rtt_ms,code\na,b,2,7\n")]:
            with self.subTest(text):
                done = run(program, text, "--lost-status=7")
                self.assertEqual(done.status, 2)
                self.assertRegex(done.said, r"\A.*FILE.*--lost-status.*\n\Z")


if __name__ == "__main__":
    unittest.main()
