# SPDX-License-Identifier: MIT
"""A file with one sensible reading gets it. One with two is refused in one line, and nothing is written."""

import tempfile
import tracemalloc
import unittest
from pathlib import Path

from importing import run

NETWORK, RECORDING = "import-network", "import-recording"
BOTH = (NETWORK, RECORDING)
MAY_21 = 1747819800  # 2025-05-21 09:30:00
REPLY = "Reply from 192.0.2.1: bytes=32 time=3ms TTL=63\n"
HEADING = "Pinging 192.0.2.1 with 32 bytes of data:\n"


def table(names, *rows):
    """A ping every second."""
    return f"timestamp,{names}\n" + "".join(f"{MAY_21 + at},{row}\n" for at, row in enumerate(rows))


def answer(number):
    return f"64 bytes from 192.0.2.1: icmp_seq={number} ttl=58 time=12 ms\n"


class Case(unittest.TestCase):
    def pings(self, tool, text, *options):
        """For each row, its time and whether it is lost."""
        done = run(tool, text, *options)
        self.assertEqual(done.status, 0, done.said)
        rows = [line.split(",") for line in done.lines[1:]]
        if tool == NETWORK:
            return [(float(row[0]), row[4] == "1") for row in rows]
        return [(float(row[-2]), not row[-1]) for row in rows]

    def lost(self, text, options, expected):
        for tool in BOTH:
            with self.subTest(tool, text=text):
                found = [row for row, (_, is_lost) in enumerate(self.pings(tool, text, *options)) if is_lost]
                self.assertEqual(found, expected)

    def refused(self, text, options, remedy, tools=BOTH):
        for tool in tools:
            with self.subTest(tool, text=text):
                done = run(tool, text, *options)
                self.assertEqual((done.status, done.lines, done.said.count("\n")), (2, [], 1), done.said)
                self.assertIn(remedy, done.said)


class Tables(Case):
    def test_times_that_may_be_milliseconds_need_their_unit(self):
        text = "timestamp,rtt_ms\n0,20\n200,21\n400,22\n"
        self.refused(text, [], "--time-unit")
        for tool in BOTH:
            self.assertEqual([at for at, _ in self.pings(tool, text, "--time-unit=ms")], [0, 0.2, 0.4])

    def test_known_statuses_mark_lost_rows(self):
        for name, good, bad in [("status", "online", "offline"), ("timeout", "false", "true"),
                                ("TimedOut", "FALSE", "TRUE"), ("online", "1", "0")]:
            self.lost(table(f"rtt_ms,{name}", f"20,{good}", f"21,{bad}", f"22,{good}"), [], [1])

    def test_unknown_statuses_need_an_option(self):
        for name, good, bad in [("status", "0", "11010"), ("result", "good", "bad"), ("error", "", "refused"),
                                ("timeout", "0", "1")]:
            text = table(f"rtt_ms,{name}", f"20,{good}", f"21,{bad}", f"22,{good}")
            self.refused(text, [], "--lost-status")
            self.lost(text, [f"--lost-status={bad}"], [1])
            self.lost(text, ["--lost-status=nothing"], [])
            self.lost(text.replace(",21,", ",,"), [], [1])

    def test_truth_values_of_a_ping_mark_lost_rows(self):
        for name, good, bad in [("ping_success", "true", "false"), ("ping_ok", "1", "0"),
                                ("drop", "no", "yes"),
                                ("ping_failed", "false", "true"), ("connected", "1", "0"),
                                ("connection_status", "connected", "disconnected"), ("received", "1", "0")]:
            self.lost(table(f"rtt_ms,{name}", f"20,{good}", f"21,{bad}", f"22,{good}"), [], [1])
            beats = f"seq,sent_s,arrived_s,{name}\n0,1,1.5,{good}\n1,2,2.5,{bad}\n2,3,3.5,{good}\n"
            self.assertEqual(self.pings(RECORDING, beats), [(1, False), (2, True), (3, False)], name)

    def test_truth_values_that_may_be_about_something_else_need_an_option(self):
        text = table("rtt_ms,gateway_reachable", "20,1", "21,0", "22,1")
        self.refused(text, [], "--lost-status")
        self.lost(text, ["--lost-status=0"], [1])

    def test_a_status_may_mean_a_loss_in_only_one_column(self):
        text = table("rtt_ms,status,error", "20,1,0", "21,0,0", "22,1,0")
        self.refused(text, [], "--lost-status=status=TEXT")
        self.refused(text, ["--lost-status=0"], "--lost-status=status=0")
        self.lost(text, ["--lost-status=status=0"], [1])

    def test_columns_that_may_be_no_hosts_need_an_option(self):
        self.refused(table("download,upload", "93,38", "91,37"), ["--unit=ms", "--kind=rtt"],
                     "--host-columns", [NETWORK])

    def test_a_later_date_tells_the_order(self):
        text = "time,rtt_ms\n5/12/2025 00:00:00,20\n5/13/2025 00:00:00,20\n"
        for tool in BOTH:
            self.assertEqual(self.pings(tool, text), self.pings(tool, text, "--date-order=mdy"))

    def test_a_date_without_separators_is_shown_with_them(self):
        for name in ("time", "time_ms"):
            self.refused(f"{name},rtt_ms\n20250521093010,20\n20250521093011,20\n", [], "2025-05-21 09:30:10")

    def test_lost_with_a_text_that_is_only_a_status_is_refused(self):
        for first in ("0", "11010"):
            self.refused(f"sent_s,arrived_s,status\n1,1.5,{first}\n2,3,11010\n", ["--lost=11010"],
                         "--lost-status=11010", [RECORDING])

    def test_a_loss_of_1_need_not_be_all(self):
        self.lost(table("avg_rtt_ms,packets_sent,packets_received,packet_loss", "20,100,100,0", "21,100,99,1",
                        "22,100,100,0"), [], [])
        self.lost(table("rtt_ms,lost", "20,0", ",1", "22,1", "23,1", ",2", "24,2"), [], [1, 4])
        self.lost(table("rtt_ms,lost", "20,0", "2000,1", "22,0"), [], [1])
        for name in ("lost", "packet_loss"):
            text = table(f"rtt_ms,{name}", "20,0", "21,1", "22,0")
            self.refused(text, [], "--loss-unit")
            self.lost(text, ["--loss-unit=share"], [1])
            self.lost(text, ["--loss-unit=percent"], [])

    def test_a_partial_loss_needs_its_unit_only_in_a_network(self):
        text = table("rtt_ms,loss", "20,0", "21,0.4")
        self.refused(text, [], "--loss-unit", [NETWORK])
        self.assertEqual(self.pings(RECORDING, text), [(MAY_21, False), (MAY_21 + 1, False)])

    def test_a_matrix_needs_names_of_rows_whatever_its_diagonal(self):
        for rows in ("0.4,12.5,18.2\n12.7,0.3,24.5\n18.5,24.2,0.5\n", "1,12,18\n13,1,24\n18,24,2\n"):
            self.refused(f"Lyon,Turin,Ghent\n{rows}", ["--unit=ms", "--kind=rtt"], "without names of rows",
                         [NETWORK])

    def test_a_missing_header_is_named(self):
        text = "1747819800.000\t1\t41.5\n1747819800.200\t2\t42.5\n"
        self.refused(text, ["--unit=ms"], "add the missing header")
        self.refused("0.2,1,41.5\n0.4,2,42.5\n", [], "add the missing header", [RECORDING])

    def test_a_column_for_each_host(self):
        text = table("latitude,longitude,ping_a.example,ping_b.example",
                     "48.1,11.5,20,30", "48.2,11.6,21,lost")
        self.assertEqual(run(RECORDING, text, "--unit=ms").lines[1:],
                         [f"1,2,0,{MAY_21},{MAY_21}.02", f"1,3,0,{MAY_21},{MAY_21}.03",
                          f"1,2,1,{MAY_21 + 1},{MAY_21 + 1}.021", f"1,3,1,{MAY_21 + 1},"])
        rows = [line.split(",")[2:] for line in run(NETWORK, text, "--unit=ms", "--kind=rtt").lines
                if ",here," in line]
        self.assertEqual(rows, [["ping_a.example", "20ms", ""], ["ping_b.example", "30ms", ""],
                                ["ping_a.example", "21ms", ""], ["ping_b.example", "", "1"]])

    def test_dates_in_any_spelling(self):
        for form in ("21.05.2025 09:30:0{}", "21/05/2025 09:30:0{}", "5/21/25 9:30:0{} AM",
                     "21 May 2025 11:30:0{} +0200", '"May 21, 2025 09:30:0{}"', "2025-05-21t09:30:0{}z"):
            text = "time,rtt_ms\n" + "".join(f"{form.format(second)},20\n" for second in range(2))
            for tool in BOTH:
                with self.subTest(tool, form=form):
                    self.assertEqual(self.pings(tool, text), [(MAY_21, False), (MAY_21 + 1, False)])

    def test_a_date_that_may_begin_with_day_or_month_needs_an_option(self):
        text = "time,rtt_ms\n05/06/2025 00:00:00,20\n06/06/2025 00:00:00,20\n"
        self.refused(text, [], "--date-order")
        for order, days in (("dmy", 1), ("mdy", 31)):
            (first, _), (second, _) = self.pings(RECORDING, text, f"--date-order={order}")
            self.assertEqual(second - first, days * 86400)
        told = text.replace("05/06", "31/05").replace("06/06", "01/06")
        (first, _), (second, _) = self.pings(RECORDING, told)
        self.assertEqual(second - first, 86400)

    def test_a_refusal_in_the_last_row_leaves_no_rows_and_no_notes(self):
        text = table("rtt_ms,status", *["20,timeout"] * 3000, "soon,ok")
        self.refused(text, [], "FILE:3002: latency 'soon'")

    def test_a_title_may_have_separators(self):
        for title in ("Pings from Paris, May 2025\n", "Host:;hill\nDate:;2025-05-21\n\n", "My pings\n"):
            for separator in ",; ":
                text = table("rtt_ms", 20, 21).replace(",", separator)
                for tool in BOTH:
                    with self.subTest(tool, text=title + text):
                        self.assertEqual(self.pings(tool, title + text, "--unit=ms"), self.pings(tool, text))
        text = ",a,b\na,,2.5ms\nb,3ms,\n"
        self.assertEqual(run(NETWORK, f"Latencies, May 2025\n{text}", "--kind=rtt").lines,
                         ["ms,rtt,a,b", "a,,2.5", "b,3,"])

    def test_a_time_of_day_without_its_date_is_refused(self):
        self.refused("date,time,host,rtt_ms\n2025-05-21,23:59:59,a,20\n2025-05-22,00:00:00,a,21\n", [],
                     "time '23:59:59'", [RECORDING])

    def test_a_column_lost_beside_arrivals(self):
        text = "sent_s,arrived_s,lost\n1,1.5,{}\n2,3,{}\n"
        self.assertEqual(self.pings(RECORDING, text.format("false", "true")), [(1, False), (2, True)])
        self.refused(text.format(0, 1), [], "--lost-status", [RECORDING])


class Logs(Case):
    def test_remarks_in_a_log_of_windows_are_no_lost_pings(self):
        for remark in ("**********************\nPowerShell transcript end\nEnd time: 20250521093011\n",
                       "# I moved the laptop.\n", "PS C:\\Users\\ann> cd ..\n", "Control-C\n^C\n"):
            self.lost(HEADING + REPLY + "Request timed out.\n" + remark + REPLY + remark, [], [1])

    def test_an_unknown_sentence_needs_a_summary_or_an_option(self):
        text = HEADING + REPLY + "Richiesta scaduta.\n" + REPLY
        self.refused(text, [], "--lost-status")
        self.lost(text, ["--lost-status=scaduta"], [1])
        summary = "Pacchetti: Trasmessi = {}, Ricevuti = 2, Persi = 1\n"
        self.lost(text + summary.format(3), [], [1])
        self.refused(text + summary.format(2), [], "--lost-status")

    def test_the_sender_is_no_target(self):
        text = HEADING.replace(" with", " from 192.0.2.50 with") + 2 * REPLY
        done = run(RECORDING, text + text.replace("2.1", "2.2"))
        self.assertIn("2 is 192.0.2.1, 3 is 192.0.2.2", done.said)

    def test_a_log_of_windows_may_lack_its_first_line(self):
        self.lost(4 * REPLY + "Request timed out.\n" + 5 * REPLY, [], [4])
        self.lost("Request timed out.\n" + REPLY, [], [0])

    def test_dates_in_a_log_of_windows_tell_the_length_of_an_outage(self):
        lines = {0: HEADING, 1: REPLY, 2: REPLY, 7: "Request timed out.\n", 8: REPLY, 9: REPLY}
        text = "".join(f"2025-05-21 09:30:0{second} - {line}" for second, line in lines.items())
        for tool in BOTH:
            answered = [at - MAY_21 for at, is_lost in self.pings(tool, text) if not is_lost]
            self.assertEqual(answered, [1, 2, 8, 9])

    def test_times_before_the_lines_in_any_spelling(self):
        for form in ("21.05.2025 09:30:{:02} - ", "Wed May 21 09:30:{:02} UTC 2025 ", "May 21 09:30:{:02} ",
                     "Wed 21 May 2025 09:30:{:02} AM CEST: ", "09:30:{:02} ", "17478198{:02} ",
                     "17478198{:02}000: ", "May 21 09:30:{:02} hill ping[7]: "):
            text = "".join(form.format(5 * number) + answer(number) for number in range(1, 4))
            for tool in BOTH:
                with self.subTest(tool, form=form):
                    self.assertEqual([at % 60 for at, _ in self.pings(tool, text)], [5, 10, 15])

    def test_a_log_without_times_and_duration_needs_the_interval(self):
        text = "".join(map(answer, range(1, 4)))
        self.refused(text, [], "--interval")
        for tool in BOTH:
            self.assertEqual([at for at, _ in self.pings(tool, text, "--interval=0.2")], [0, 0.2, 0.4])


class Sizes(Case):
    def test_memory_does_not_grow_with_a_log(self):
        def peak(tool, pings):
            answers = "".join(f"[{MAY_21 + number}.5] {answer(number)}" for number in range(1, pings))
            log = f"PING 192.0.2.1 (192.0.2.1) 56(84) bytes of data.\n{answers}".encode()
            with tempfile.TemporaryDirectory() as folder:
                tracemalloc.start()
                done = run(tool, log, f"--out={folder}/out.csv")
                most = tracemalloc.get_traced_memory()[1]
                tracemalloc.stop()
                self.assertEqual((done.status, Path(folder, "out.csv").read_text().count("\n")), (0, pings))
            return most

        for tool in BOTH:
            with self.subTest(tool):
                self.assertLess(peak(tool, 12_000), peak(tool, 4000) + 300_000)

    def test_many_empty_lines_change_nothing(self):
        """In quadratic time, these would take minutes."""
        text = "from,to,rtt_ms\n{}a,b,4\n"
        for empty in ("\n", " \n"):
            self.assertEqual(run(NETWORK, text.format(empty * 200_000)), run(NETWORK, text.format("")))


if __name__ == "__main__":
    unittest.main()
