"""Recordings with other columns and units become a heartbeats.csv."""

import tempfile
import unittest

from importing import Importing, run

PLAIN = "seq,sent_s,arrived_s"
PAIRS = f"observer,target,{PLAIN}"


class Recordings(Importing):
    program = "import-recording"

    def refuses(self, text, options, expected):
        done = run("import-recording", text, *options.split())
        self.assertEqual(done.status, 2)
        self.assertRegex(done.said, rf"^import-recording: FILE{expected}.*\n$")

    def test_columns_are_found_by_name_or_named_by_the_user(self):
        rows = [PLAIN, "7,0.5,0.75", "8,1.5,"]
        self.check("sequence,sent (ms),received (ms)\n7,500,750\n8,1500,-\n", "",
                   [PLAIN, "7,0.500,0.750", "8,1.500,"])
        self.check("a,b,c\n.75,7,.5\nXXX,8,1.5\n", "--seq=b --sent=C --arrived=a --unit=s", rows)
        self.check("sent_s,arrived_s,size\n0.5,0.75,64\n1.5,,64\n", "", [PLAIN, "0,0.5,0.75", "1,1.5,"],
                   ["left out: size"])

    def test_a_status_may_say_that_a_row_is_lost(self):
        for column, cell, arrived, notes in [
                ("response_type", "Timeout", "", ["'Timeout' count as lost"]),
                ("Status", "Request timed out.", "", ["count as lost"]),
                ("status", "DEADLINE_EXCEEDED", "", ["count as lost"]),
                ("status", "ok (0 lost)", "3", ["left out: status"]),
                ("link_state", "failover", "3", ["left out: link_state"]),
                ("detector", "timeout", "3", ["left out: detector"])]:
            with self.subTest(cell):
                self.check(f"sent_s,arrived_s,{column}\n0,1,Success\n2,3,{cell}\n", "",
                           [PLAIN, "0,0,1", f"1,2,{arrived}"], notes)

    def test_times_keep_all_their_digits(self):
        self.check("tx,rx\n1700000000123456789,1700000000223456781\n", "--unit=ns",
                   [PLAIN, "0,1700000000.123456789,1700000000.223456781"])
        self.check("sent_s;arrived_s\n1700000000,123456789;1,7000000002E9\n", "",
                   [PLAIN, "0,1700000000.123456789,1700000000.2"])
        self.check("sent,arrived\n2020-09-13T12:26:40.000100001Z,2020-09-13 14:26:41+02:00\n", "",
                   [PLAIN, "0,1600000000.000100001,1600000001"])

    def test_blanks_may_separate_cells(self):
        self.check("seq sent_s arrived_s\n\n 7  0.5   0.75\n 8  1.5   -\n", "",
                   [PLAIN, "7,0.5,0.75", "8,1.5,"])

    def test_times_may_have_their_unit(self):
        self.check("sent,arrived\n10.5 s,10530 ms\n11.5s,\n", "", [PLAIN, "0,10.5,10.530", "1,11.5,"])
        self.refuses("sent,arrived\n10.5 km,11\n", "", ":2: sent '10.5 km', expected a time")

    def test_a_unit_is_told_by_times_since_1970_or_asked_for(self):
        rows = [PLAIN, "0,1700000000.000100,1700000000.088300"]
        self.check("tx,rx\n1700000000000100,1700000000088300\n", "", rows)
        self.refuses("tx,rx\n100,200\n", "", ":2: .*--unit=ms")

    def test_pairs_are_told_apart(self):
        self.check("observer,target,sent_s,arrived_s\n2,3,5,6\n3,2,4,6\n2,3,6,7\n", "",
                   [PAIRS, "2,3,0,5,6", "3,2,0,4,6", "2,3,1,6,7"])
        self.check("observer,target,sent_s,arrived_s\nOslo,Rome,5,6\nRome,Oslo,4,6\n", "",
                   [PAIRS, "1,2,0,5,6", "2,1,0,4,6"], ["1 is Oslo, 2 is Rome"])
        self.check("host,sent_s,arrived_s\na,5,6\nb,4,6\n", "--target=host --observer=1",
                   [PAIRS, "1,2,0,5,6", "1,3,0,4,6"], ["2 is a, 3 is b"])
        self.check("sent_s,arrived_s\n5,6\n6,7\n", "--target=3 --observer=1",
                   [PAIRS, "1,3,0,5,6", "1,3,1,6,7"])

    def test_hosts_are_not_taken_for_one(self):
        text = "time,host,seq,sent_s,arrived_s\n1,a,1,5,6\n2,{},1,6,7\n"
        self.check(text.format("a"), "", [PLAIN, "1,5,6", "1,6,7"], ["left out: time, host"])
        self.refuses(text.format("b"), "", ":3: host 'b' after 'a', expected --target=host --observer=1")
        self.check(text.format("b"), "--target=3 --observer=1", [PAIRS, "1,3,1,5,6", "1,3,1,6,7"],
                   ["left out: time, host"])

    def test_an_arrival_at_0_after_others_is_a_lost_heartbeat(self):
        for lost in ("0", "-1", "0.000"):
            text = f"sent_s,arrived_s\n5,5.1\n6,{lost}\n7,7.1\n"
            self.check(text, "", [PLAIN, "0,5,5.1", "1,6,", "2,7,7.1"], ["arrivals at 0 or -1 count as lost"])
            self.check(text, f"--lost={lost}", [PLAIN, "0,5,5.1", "1,6,", "2,7,7.1"])
        self.check("sent_s,arrived_s\n5,-0.5\n6,0.5\n", "", [PLAIN, "0,5,-0.5", "1,6,0.5"])

    def test_what_cannot_be_right_is_refused_with_its_line(self):
        head = "seq,sent_s,arrived_s\n"
        for text, options, expected in [
                (f"{head}1,2,3\n2,1,3\n", "", ":3: sent at 1 after 2, expected rows in the order of sending"),
                (f"{head}1,2,3\n2,lost,3\n", "", ":3: sent 'lost', expected a time"),
                (f"{head}1,2,about 3\n", "", ":2: arrived 'about 3', expected a time"),
                (f"{head}x,2,3\n", "", ":2: seq 'x', expected a whole number"),
                (f"{head}1,5000000000,\n", "", ":2: sent '5000000000' in s, .*--unit"),
                (f"{head}1,2\n", "", ":2: 2 cells, expected 3"),
                (head, "", ": no heartbeats"),
                ("observer,target,sent_s,arrived_s\n1,2,3,4\n1,b,4,5\n", "", ":3: target 'b', expected a"),
                ("target,sent_s,arrived_s\na,3,4\n", "", ":1: no column for observer among target"),
                ("a,b,c\n1,2,3\n", "", ":1: no column for sent among a, b, c, expected --sent=COLUMN"),
                ("tx,sent,rx\n1,2,3\n", "--sent=t", ":1: no column 't'")]:
            with self.subTest(text):
                self.refuses(text, options, expected)
        self.check(f"{head}1,1700000000,0\n", "--lost=0", [PLAIN, "1,1700000000,"])

    def test_a_byte_order_mark_and_any_line_end_give_the_same(self):
        text = "gesendet µs;rx\n1700000000000100;1700000000000200\n"
        rows = [PLAIN, "0,1700000000.000100,1700000000.000200"]
        for encoding in ("utf-8", "utf-8-sig"):
            for end in ("\n", "\r\n", "\r", "\n\n"):
                with self.subTest(encoding=encoding, end=end):
                    data = text.replace("\n", end).encode(encoding)
                    done = run("import-recording", data, "--sent=gesendet µs", "--unit=us")
                    self.assertEqual((done.lines, done.said), (rows, ""))


def log(host, *answers, sent, time=None, address="192.0.2.7"):
    """A log of iputils with a line for each answer: number, round trip in ms, and stamp."""
    lines = "".join(f"{stamp}64 bytes from {address}: icmp_seq={number} ttl=60 time={rtt} ms\n"
                    for number, rtt, stamp in answers)
    return (f"PING {host} ({address}) 56(84) bytes of data.\n{lines}\n--- {host} ping statistics ---\n"
            f"{sent} packets transmitted, {len(answers)} received, 9% packet loss"
            f"{'' if time is None else f', time {time}ms'}\n\n")


STAMPED = log("hill", (1, 50, "[100.05] "), (4, 100, "[100.7] "), (5, 40, "[100.84] "), sent=6, time=1000)
PLAIN_LOG = log("hill", (1, 50, ""), (3, 40, ""), sent=3, time=400)
SILENT = log("hill", sent=2)
NO_TIMES = "the log has no times"
LEFT_OUT = "time between the runs of ping is left out"
HILL = "2 is hill"


class Pings(Importing):
    """Each ping is a heartbeat, which arrives when its answer does."""

    program = "import-recording"

    def refuses(self, text, options, expected):
        done = run(self.program, text, *options.split())
        self.assertEqual((done.status, done.lines), (2, []))
        self.assertRegex(done.said.splitlines()[-1], rf"^import-recording: FILE{expected}")

    def test_answers_arrive_when_they_were_printed(self):
        rows = [PAIRS, "1,2,1,100.000000,100.050000", "1,2,2,100.200000,", "1,2,3,100.400000,",
                "1,2,4,100.600000,100.700000", "1,2,5,100.800000,100.840000", "1,2,6,101.000000,"]
        self.check(STAMPED, "", rows, [HILL])
        for stamp, second in ("[100.", "[1970-01-01 00:01:40."), ("[100.", "1970-01-01T00:01:40."):
            dated = STAMPED.replace(stamp, second)
            self.check(dated if "[" in second else dated.replace("] ", " "), "", rows, [HILL])
        self.check(STAMPED, "--target=7 --observer=2",
                   [PAIRS, *(row.replace("1,2,", "2,7,", 1) for row in rows[1:])])

    def test_pings_without_times_are_regular(self):
        rows = [PAIRS, "1,2,1,0.000000,0.050000", "1,2,2,0.200000,", "1,2,3,0.400000,0.440000"]
        self.check(PLAIN_LOG, "", rows, [f"{NO_TIMES}, as ping -D writes them: a ping every 0.2 s", HILL])
        untold = PLAIN_LOG.replace(", time 400ms", "")
        self.check(untold, "--interval=0.2", rows, ["a ping every 0.2 s", HILL])
        self.refuses(untold, "", ": the log does not tell the time between two pings to hill, .*--interval")

    def test_the_time_between_runs_is_left_out(self):
        later = STAMPED.replace("[100.", "[9100.")
        rows = ["1,2,1,0.000000,0.050000", "1,2,2,0.200000,", "1,2,3,0.400000,", "1,2,4,0.600000,0.700000",
                "1,2,5,0.800000,0.840000", "1,2,6,1.000000,"]
        again = ["1,2,7,1.200000,1.250000", "1,2,8,1.400000,", "1,2,9,1.600000,", "1,2,10,1.800000,1.900000",
                 "1,2,11,2.000000,2.040000", "1,2,12,2.200000,"]
        self.check(STAMPED + later, "", [PAIRS, *rows, *again], [LEFT_OUT, HILL])
        self.check(STAMPED + SILENT, "", [PAIRS, *rows, "1,2,7,1.200000,", "1,2,8,1.400000,"],
                   [LEFT_OUT, HILL])
        with tempfile.NamedTemporaryFile("w") as first:
            first.write(STAMPED)
            first.flush()
            self.check(later, first.name, [PAIRS, *rows, *again], [LEFT_OUT, HILL])
            done = run(self.program, later.replace("hill", "lake"), first.name)
            self.assertEqual(len(done.lines), 13)
            self.assertEqual(done.lines[7], "1,3,1,9100.000000,9100.050000")
            self.check(later.replace("hill", "lake"), f"--target=2 {first.name}", [PAIRS, *rows, *again],
                       [LEFT_OUT])
            for text, what in ("sent_s,arrived_s\n1,2\n", "no pings"), ("", "the file is empty"):
                self.refuses(text, first.name, f": {what}, expected")
        self.refuses("sent_s,arrived_s\n1,2\n", "--interval=1", ": a table, expected --interval only")

    def test_a_log_that_goes_on_in_another_file_has_no_lost_pings_between(self):
        answers = [f"[{100 + at}.5] 64 bytes from 192.0.2.7: icmp_seq={at % 65536} ttl=60 time=500 ms\n"
                   for at in range(65533, 65539)]
        summary = ("\n--- 192.0.2.7 ping statistics ---\n"
                   "65539 packets transmitted, 9 received, 9% packet loss\n")
        done = run(self.program, "".join(answers) + summary)
        self.assertEqual([line.split(",")[2] for line in done.lines[1:]], list("1234567"))
        self.assertEqual(done.lines[-1], "1,2,7,65639.000000,")
        with tempfile.NamedTemporaryFile("w") as first:
            first.write("".join(answers[:2]))
            first.flush()
            done = run(self.program, "".join(answers[2:]), first.name)
        self.assertEqual(done.lines[1:], [f"1,2,{number + 1},{number}.000000,{number}.500000"
                                          for number in range(6)])
        lines = [f"[{number}.5] hill : [{number}], 64 bytes, 500 ms (9 avg, 0% loss)\n" for number in (7, 8)]
        self.check("".join(lines), "", [PAIRS, "1,2,1,7.000000,7.500000", "1,2,2,8.000000,8.500000"], [HILL])

    def test_each_host_is_a_target(self):
        lake = log("lake", (1, 30, "[100.13] "), (2, 30, "[100.33] "), sent=2, address="192.0.2.8")
        silent = log("moor", sent=2, address="192.0.2.9")
        done = run(self.program, STAMPED + silent + lake)
        self.assertIn("no answer from moor: left out", done.said)
        self.assertIn("2 is hill, 3 is lake", done.said)
        self.assertEqual(done.lines[1:4], ["1,2,1,100.000000,100.050000", "1,3,1,100.100000,100.130000",
                                           "1,2,2,100.200000,"])
        self.refuses(STAMPED + lake, "--target=2", ": pings of hill and lake, expected those of one host")

    def test_what_would_be_misread_is_refused(self):
        batch = [(number, 50 + number % 2, "[100.5] ") for number in range(1, 9)]
        second = [(number, 50, f"[{at}.0] ") for number, at in enumerate((100, 101, 102, 900, 901), 1)]
        for text, options, expected in [
                (SILENT, "", ": no answer from hill, expected at least one"),
                (STAMPED.replace("[100.84] ", ""), "", ":4: times for some answers only"),
                (STAMPED.replace("100.84", "40.84"), "", ":4: printed at 40.84 after 100.7, expected rising"),
                (log("hill", *batch, sent=8), "", r":\d: answers were printed several at a time, expected"),
                (log("hill", *second, sent=5), "", r":\d: times in whole seconds, and no regular pings"),
                (2 * log("hill", (1, 50, "[100.05] "), sent=1), "", ": the log does not tell the time"),
                (STAMPED, "--sent=tx", ": a log of ping has no columns, expected no --sent"),
                (STAMPED, "--target=hill", ": --target=hill for a log of ping, expected the number"),
                (STAMPED, "--target=1", ": server 1 pings itself, expected another")]:
            with self.subTest(expected):
                self.refuses(text, options, expected)


if __name__ == "__main__":
    unittest.main()
