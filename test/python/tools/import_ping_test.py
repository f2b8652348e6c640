"""Logs of ping, as each system writes them, become a trace."""

import unittest

from importing import Importing, run

HEAD = "time,from,to,rtt,loss"
IPUTILS = """PING hill (192.0.2.7) 56(84) bytes of data.
64 bytes from hill (192.0.2.7): icmp_seq=1 ttl=64 time=31.0 ms
64 bytes from hill (192.0.2.7): icmp_seq=3 ttl=64 time=29.5 ms

--- hill ping statistics ---
4 packets transmitted, 2 received, 50% packet loss, time 3000ms
rtt min/avg/max/mdev = 29.500/30.250/31.000/0.750 ms
"""
BSD = """PING hill (192.0.2.7): 56 data bytes
64 bytes from 192.0.2.7: icmp_seq=0 ttl=64 time=31.000 ms
{}64 bytes from 192.0.2.7: icmp_seq=2 ttl=64 time=29.500 ms
{}
--- hill ping statistics ---
4 packets transmitted, 2 packets received, 50.0% packet loss
round-trip min/avg/max/stddev = 29.500/30.250/31.000/0.750 ms
"""
WINDOWS = """
Pinging hill [192.0.2.7] with 32 bytes of data:
Reply from 192.0.2.7: bytes=32 time=31ms TTL=56
Request timed out.
Reply from 192.0.2.7: bytes=32 time=29ms TTL=56
Reply from 192.0.2.1: Destination host unreachable.

Ping statistics for 192.0.2.7:
    Packets: Sent = 4, Received = 3, Lost = 1 (25% loss),
Approximate round trip times in milli-seconds:
    Minimum = 29ms, Maximum = 31ms, Average = 30ms
"""
GERMAN = """
Ping wird ausgeführt für hill [192.0.2.7] mit 32 Bytes Daten:
Antwort von 192.0.2.7: Bytes=32 Zeit=31ms TTL=56
Zeitüberschreitung der Anforderung.
Antwort von 192.0.2.7: Bytes=32 Zeit=29ms TTL=56
Zeitüberschreitung der Anforderung.

Ping-Statistik für 192.0.2.7:
    Pakete: Gesendet = 4, Empfangen = 2, Verloren = 2
    (50% Verlust),
Ca. Zeitangaben in Millisek.:
    Minimum = 29ms, Maximum = 31ms, Mittelwert = 30ms
"""
FRENCH = """
Envoi d’une requête 'ping' sur hill [192.0.2.7] avec 32 octets de données :
Réponse de 192.0.2.7 : octets=32 temps=31 ms TTL=56
Délai d’attente de la demande dépassé.
Réponse de 192.0.2.7 : octets=32 temps=29 ms TTL=56
Délai d’attente de la demande dépassé.

Statistiques Ping pour 192.0.2.7:
    Paquets : envoyés = 4, reçus = 2, perdus = 2 (perte 50%),
"""
CHINESE = """
正在 Ping hill [192.0.2.7] 具有 32 字节的数据:
来自 192.0.2.7 的回复: 字节=32 时间=31ms TTL=56
请求超时。
来自 192.0.2.7 的回复: 字节=32 时间=29ms TTL=56
请求超时。

192.0.2.7 的 Ping 统计信息:
    数据包: 已发送 = 4，已接收 = 2，丢失 = 2 (50% 丢失)，
"""


def stamped(text, *stamps):
    """Puts a stamp before each line; the last one stays."""
    lines = text.splitlines()
    stamps = [*stamps, *[stamps[-1]] * len(lines)]
    return "".join(f"{stamp}{line}\n" for stamp, line in zip(stamps, lines))


def ping(host, address, *rtts):
    """A log of iputils; None stands for a ping without an answer."""
    answers = "".join(f"64 bytes from {address}: icmp_seq={number} ttl=60 time={rtt} ms\n"
                      for number, rtt in enumerate(rtts, 1) if rtt)
    return (f"PING {host} ({address}) 56(84) bytes of data.\n{answers}\n--- {host} ping statistics ---\n"
            f"{len(rtts)} packets transmitted, {len(rtts) - rtts.count(None)} received, 9% packet loss, "
            f"time {len(rtts) - 1}000ms\n\n")


NORTH = ping("north", "192.0.2.10", 12, 13)
SOUTH = ping("south", "192.0.2.20", 180, 181, 182)
BOTH = ["0,me,north,12ms,", "0,me,south,180ms,", "1,me,north,13ms,", "1,me,south,181ms,", "2,me,south,182ms,"]


class Pings(Importing):
    program = "import-network"

    def trace(self, text):
        """The rows of each host, without the paths between two of them, and what is on stderr."""
        done = run(self.program, text, "--source=me", "--interval=1")
        self.assertEqual((done.status, done.lines[0]), (0, HEAD), done.said)
        return [line for line in done.lines[1:] if ",me," in line], done.said

    def test_every_system_and_language(self):
        rows = ["0,me,hill,31ms,", "1,me,hill,,1", "2,me,hill,29.5ms,", "3,me,hill,,1"]
        whole = [row.replace("29.5", "29") for row in rows]
        for name, text, expected in [
                ("iputils", IPUTILS, rows),
                ("iputils before 2010", IPUTILS.replace("icmp_seq", "icmp_req"), rows),
                ("iputils -O", IPUTILS.replace("31.0 ms\n", "31.0 ms\nno answer yet for icmp_seq=2\n"), rows),
                ("iputils in Chinese", "PING hill (192.0.2.7) 56(84) 字节的数据。\n"
                 "64 字节，来自 192.0.2.7: icmp_seq=1 ttl=64 时间=31.0 毫秒\n"
                 "64 字节，来自 192.0.2.7: icmp_seq=3 ttl=64 时间=29.5 毫秒\n\n--- hill ping 统计 ---\n"
                 "已发送 4 个包， 已接收 2 个包, 50% 包丢失, 耗时 3000 毫秒\n", rows),
                ("macOS", BSD.format(*(f"Request timeout for icmp_seq {ping}\n" for ping in (1, 3))), rows),
                ("FreeBSD", BSD.format("", ""), rows),
                ("BusyBox", BSD.format("", "").replace("icmp_seq", "seq").replace("/stddev", ""), rows),
                ("BSD, IPv6", "PING6(56=40+8+8 bytes) 2001:db8::1 --> hill\n"
                 "16 bytes from 2001:db8::7, icmp_seq=0 hlim=64 time=31.000 ms\n"
                 "16 bytes from 2001:db8::7, icmp_seq=2 hlim=64 time=29.500 ms\n\n"
                 "--- hill ping6 statistics ---\n"
                 "4 packets transmitted, 2 packets received, 50.0% packet loss\n", rows),
                ("copied with blanks around", IPUTILS.replace("\n", "  \n  "), rows),
                ("Windows", WINDOWS, whole), ("Windows, German", GERMAN, whole),
                ("Windows, French", FRENCH, whole), ("Windows, Chinese", CHINESE, whole),
                ("Windows, German, as the command line writes it", GERMAN.encode("cp850"), whole),
                ("Windows, Chinese, as the command line writes it", CHINESE.encode("gbk"), whole),
                ("Windows, a line end too many", GERMAN.replace("\n", "\n\n"), whole),
                ("Windows, cut off", WINDOWS.split("\n\n")[0], whole)]:
            with self.subTest(name):
                found, said = self.trace(text)
                self.assertEqual(found, expected)
                self.assertEqual(said.count("\n"), 1)  # that the log has no times

    def test_first_answer_lost(self):
        text = "".join(line for line in BSD.format("", "").splitlines(keepends=True) if "seq=0" not in line)
        self.assertEqual(self.trace(text)[0],
                         ["0,me,hill,,1", "1,me,hill,,1", "2,me,hill,29.5ms,", "3,me,hill,,1"])

    def test_a_log_without_its_begin_has_no_lost_pings_before(self):
        answers = [f"[{at}.5] 64 bytes from 192.0.2.7: icmp_seq={at} ttl=64 time=500 ms\n" for at in (70, 71)]
        self.assertEqual(self.trace("".join(answers))[0],
                         ["70,me,192.0.2.7,500ms,", "71,me,192.0.2.7,500ms,"])

    def test_the_summary_tells_the_time_between_pings_where_only_one_was_answered(self):
        log = ping("hill", "192.0.2.7", 500, None, None).replace("64 bytes", "[100.5] 64 bytes")
        self.assertEqual(self.trace(log.replace("time 2000ms", "time 400ms"))[0],
                         ["100,me,hill,500ms,", "100.2,me,hill,,1", "100.4,me,hill,,1"])

    def test_several_hosts_in_one_log_stay_apart(self):
        lines = [line for pair in zip(NORTH.splitlines(), SOUTH.splitlines()) for line in pair]
        for name, text in [
                ("one after the other", NORTH + SOUTH),
                ("at the same time", "\n".join([*lines, *SOUTH.splitlines()[len(NORTH.splitlines()):]]))]:
            with self.subTest(name):
                self.assertEqual(self.trace(text)[0], BOTH)
        answers = "".join(line for line in (NORTH + SOUTH).splitlines(keepends=True) if "ttl" in line)
        rows = [row.replace("north", "192.0.2.10").replace("south", "192.0.2.20") for row in BOTH]
        self.assertEqual(self.trace(answers)[0], rows)

        answers = "".join(line for line in NORTH.splitlines(keepends=True) if "ttl" in line)
        again = self.trace(2 * answers)
        self.assertEqual([row.split("10,")[1] for row in again[0]], ["12ms,", "13ms,", "12ms,", "13ms,"])

    def test_times_before_the_lines(self):
        day = "2031-03-04 9:00:0"
        at = 1930381200
        rows = [f"{at + 1},me,north,12ms,", f"{at + 2},me,north,13ms,"]
        for name, stamps in [("blank", [f"{day}1 ", f"{day}1 ", f"{day}2 "]),
                             ("colon", [f"{day}1: ", f"{day}1: ", f"{day}2: "]),
                             ("brackets", [f"[{day}1Z] ", f"[{day}1Z] ", f"[{day}2Z] "])]:
            with self.subTest(name):
                found, said = self.trace(stamped(NORTH, *stamps))
                self.assertEqual((found, said), (rows, ""))
        found, said = self.trace(stamped(NORTH, f"{day}1 ", f"{day}1 ", f"{day}2 ")
                                 + stamped(SOUTH, f"{day}5 ", f"{day}5 ", f"{day}6 ", f"{day}7 "))
        self.assertEqual(found, BOTH)
        self.assertIn("not pinged at the same time", said)
        self.assertEqual(self.trace(stamped(NORTH, "", "[100.012] ", "[100.213] ", ""))[0],
                         ["100,me,north,12ms,", "100.2,me,north,13ms,"])

    def test_a_lost_ping_at_the_end_of_a_run_is_no_outage_until_the_next(self):
        head = "PING hill (192.0.2.7) 56(84) bytes of data.\n"
        answer = "[{}.5] 64 bytes from 192.0.2.7: icmp_seq={} ttl=60 time=500 ms\n"
        summary = "--- hill ping statistics ---\n3 packets transmitted, {} received, 0% loss, time 2000ms\n"
        first = head + answer.format(100, 1) + answer.format(101, 2) + summary.format(2)
        second = head + "".join(answer.format(699 + n, n) for n in (1, 2, 3))
        rows = [HEAD, "100,me,hill,500ms,", "101,me,hill,500ms,", "102,me,hill,,1",
                *(f"{at},me,hill,500ms," for at in (103, 104, 105))]
        left_out = ["the time between the runs of ping is left out"]
        self.check(first + second + summary.format(3), "--source=me", rows, left_out)
        runs = [head + answer.format(60 * minute, 1) + summary.format(1) for minute in range(1, 5)]
        runs[2] = head + summary.format(0)  # a lost ping counts as much as others
        text = "".join(runs).replace("3 packets", "1 packets").replace("2000ms", "0ms")
        self.check(text, "--source=me --interval=1",
                   [HEAD, "60,me,hill,500ms,", "61,me,hill,500ms,", "62,me,hill,,1", "63,me,hill,500ms,"],
                   left_out)

    def test_a_clock_that_was_put_back_mixes_no_pings(self):
        line = "2024-10-27 02:{}.5 64 bytes from hill: icmp_seq={} ttl=60 time=500 ms\n"
        times = ("59:57", "59:58", "59:59", "00:00", "00:01")
        long = "".join(line.format(time, number) for number, time in enumerate(times, 1))
        done = run(self.program, long, "--source=me")
        self.assertEqual((done.status, done.lines), (2, []), done.said)
        self.assertIn("FILE:4: printed at 1729994400.5 after 1729997999.5, expected rising times", done.said)
        run_of = "".join(line.format(f"10:0{number}", number) for number in range(1, 4))
        rows = [f"{1729995000 + second},me,hill,500ms," for second in range(1, 7)]
        self.check(2 * run_of, "--source=me", [HEAD, *rows], ["the time between the runs of ping is left"])

    def test_hosts_without_an_answer_are_kept_and_disturb_no_other(self):
        silent = ping("lake", "192.0.2.30", None, None)
        for text in (silent + NORTH + SOUTH, NORTH + silent + SOUTH, NORTH + SOUTH + silent):
            with self.subTest(text):
                found, said = self.trace(text)
                self.assertEqual(sorted(found), sorted(["0,me,lake,,1", *BOTH]))
                self.assertIn("no answer from lake: all packets", said)
        again = ping("north", "192.0.2.10", None, None)
        self.assertEqual(self.trace(again + NORTH)[0],
                         ["0,me,north,,1", "1,me,north,,1", "2,me,north,12ms,", "3,me,north,13ms,"])
        self.assertEqual(self.trace(NORTH + again)[0],
                         ["0,me,north,12ms,", "1,me,north,13ms,", "2,me,north,,1", "3,me,north,,1"])

    def test_hosts_that_ping_does_not_know_are_named(self):
        found, said = self.trace("ping: lake: Name or service not known\n" + NORTH + SOUTH)
        self.assertEqual(found, BOTH)
        self.assertIn("left out what ping could not reach: ping: lake: Name or", said)

    def test_what_cannot_become_a_trace_is_refused(self):
        for text, expected in [
                (ping("lake", "192.0.2.30", None), "FILE: no answer from lake, expected at least one"),
                ("".join(line for line in IPUTILS.splitlines(keepends=True) if "ttl" not in line),
                 "FILE: only a summary for hill, expected a line for each answer"),
                (NORTH.replace("64 bytes", "[100.5] 64 bytes", 1), "FILE:3: times for some answers")]:
            with self.subTest(text):
                done = run(self.program, text, "--source=me")
                self.assertEqual((done.status, done.lines), (2, []))
                self.assertIn(expected, done.said)


if __name__ == "__main__":
    unittest.main()
