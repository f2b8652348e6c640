# SPDX-License-Identifier: MIT
"""A date gets its one reading, or is refused."""

import unittest

from importing import run


def table(*times):
    return "time,rtt_ms\n" + "".join(f"{time},20.5\n" for time in times)


def log(*times):
    return "".join(f"{time} 64 bytes from 192.0.2.1: icmp_seq={number} ttl=58 time=12 ms\n"
                   for number, time in enumerate(times, 1))


class Dates(unittest.TestCase):
    def steps(self, text, *options):
        """The seconds from each ping to the next, on which both tools agree."""
        found = []
        for tool, column in ("import-recording", "sent_s"), ("import-network", "time"):
            done = run(tool, text, *options)
            self.assertEqual(done.status, 0, done.said)
            header, *rows = (line.split(",") for line in done.lines if not line.startswith("#"))
            times = [float(row[header.index(column)]) for row in rows]
            found.append([round(later - earlier) for earlier, later in zip(times, times[1:])])
        self.assertEqual(*found)
        return found[0]

    def refused(self, text, cause):
        for tool in "import-recording", "import-network":
            done = run(tool, text)
            self.assertEqual((done.status, done.said.count("\n")), (2, 1), done.said)
            self.assertIn(cause, done.said)

    def test_a_change_of_the_time_zones_name_inserts_no_hour(self):
        for before, after in [("29/03/2026 00:59:59 GMT", "29/03/2026 02:00:00 BST"),
                              ("2025-10-26 02:59:59 CEST", "2025-10-26 02:00:00 CET"),
                              ("2025-03-09 01:59:59 CST", "2025-03-09 03:00:00 CDT"),
                              ("2025-03-09 01:59:59 IST", "2025-03-09 02:00:00 IST"),
                              ("2025-06-01 11:59:59 CEST", "2025-06-01 11:00:00 +01:00")]:
            with self.subTest(before):
                self.assertEqual(self.steps(table(before, after)), [1])

    def test_names_of_time_zones_without_one_distance_are_refused(self):
        self.refused(table("2025-03-09 01:59:59 UTC", "2025-03-09 07:30:00 CST"), "CST")
        self.refused(table("2025-03-09 01:59:59 UTC", "2025-03-09 02:00:00 XYZ"), "XYZ")

    def test_a_year_of_two_digits_may_come_first(self):
        text = table("25/05/30 23:59:59", "25/05/31 00:00:00")
        self.refused(text, "--date-order=ymd")
        self.assertEqual(self.steps(text, "--date-order=ymd"), [1])
        self.assertEqual(self.steps(table("05/30/25 23:59:59", "05/31/25 00:00:00")), [1])

    def test_a_date_in_another_language_is_refused(self):
        self.refused(log("mar 28 ene 2025 09:30:00", "mar 28 ene 2025 09:30:01"), "mar 28 ene")

    def test_a_log_without_years_has_a_leap_day_only_if_it_says_so(self):
        for days in ("Feb 28", "Feb 29"), ("Feb 29", "Mar  1"), ("Feb 28", "Mar  1"):
            self.assertEqual(self.steps(log(f"{days[0]} 23:59:59", f"{days[1]} 00:00:00")), [1], days)


class LastRows(unittest.TestCase):
    def test_a_whole_one_without_a_line_end_is_kept(self):
        head = "time,rtt_ms\n100,28.5\n101,31.25\n"
        for last, rows in ("27.5", 3), ("27", 3), ("2", 2):
            self.assertEqual(len(run("import-recording", f"{head}102,{last}").lines) - 1, rows, last)

    def test_a_negative_latency_is_refused_with_its_remedy(self):
        text = "time;rtt_ms\n100;40.1\n101;-3\n102;40.2\n"
        self.assertIn("--lost=-3", run("import-recording", text).said)
        self.assertEqual(run("import-recording", text, "--lost=-3").status, 0)
