# SPDX-License-Identifier: MIT
"""The logs of ns-3's own ping applications, and the file of its example matrix-topology."""

import unittest

from importing import run

# The first line, an answer, and the time in the summary.
OLD_V4PING = ("PING  {} 56(84) bytes of data.", "from {}: icmp_seq={} ttl=62 time={:g} ms", "{:.0f}ms")
V4PING = ("PING {} - 56 bytes of data - 84 bytes including ICMP and IPv4 headers.",
          "from {}: icmp_seq={} ttl=62 time={:+g}ms", "{:+.4g}ms")
PING = ("PING {} - 56 bytes of data; 84 bytes including ICMP and IPv4 headers.",
        "from {}: icmp_seq={} ttl=62 time={:g} ms", "{:.0f}ms")
PING_6 = ("PING {} - 56 bytes of data; 104 bytes including ICMP and IPv6 headers.",
          "from ({}): icmp_seq={} ttl=62 time={:g} ms", "{:.0f}ms")
CUT = ("", *V4PING[1:])


def log(form, rtts, milliseconds, host="10.1.4.2"):
    """`milliseconds` is for how long the application ran."""
    first, answer, duration = form
    answers = [f"64 bytes {answer.format(host, seq, rtt)}" for seq, rtt in enumerate(rtts) if rtt]
    return "\n".join([first.format(host), *answers, f"--- {host} ping statistics ---",
                      f"{len(rtts)} packets transmitted, {len(answers)} received, 25% packet loss, "
                      f"time {duration.format(milliseconds)}", "rtt min/avg/max/mdev = 14/16.33/21/4 ms\n"])


def recorded(text, *options):
    """When each ping was sent, and its round trip in ms."""
    rows = [line.split(",")[-2:] for line in run("import-recording", text, *options).lines[1:]]
    return [(float(sent), round(1000 * (float(back) - float(sent)), 2) if back else None)
            for sent, back in rows]


def traced(text):
    rows = [line.split(",") for line in run("import-network", text).lines[1:]]
    return [(float(row[0]), float(row[3].removesuffix("ms")) if row[3] else None) for row in rows]


class Pings(unittest.TestCase):
    def check(self, text, rtts, interval):
        for read in (recorded, traced):
            self.assertEqual(read(text), [(round(seq * interval, 3), rtt) for seq, rtt in enumerate(rtts)])

    def test_each_version_counts_from_0(self):
        for form, host in [(OLD_V4PING, "10.1.4.2"), (V4PING, "10.1.4.2"), (PING, "10.1.4.2"),
                           (PING_6, "2001:2::200:ff:fe00:4")]:
            for rtts in ([21.5, 14.25, None, 14.25], [None, 14.25, 14.5, 15], [21.5, 14, 14, None]):
                with self.subTest(form=form, rtts=rtts):
                    self.check(log(form, rtts, 4000, host), rtts, 1)

    def test_the_summary_has_the_time_until_the_application_stopped(self):
        for case, form, rtts, milliseconds, interval in [
                ("with an exponent", V4PING, [14] * 10, 10_000, 1),
                ("rounded", V4PING, [14] * 617, 123_400, 0.2),
                ("without a first line", CUT, [14] * 10, 10_000, 1),
                ("between two pings", V4PING, [14] * 4, 3500, 1),
                ("a quarter of a second", V4PING, [14] * 4, 1000, 0.25),
                ("at the last answer", PING, [28, 14, 14, 14, 14], 814, 0.2),
                ("after the wait for a lost one", PING, [28, 14, None, 14, 14], 856, 0.2)]:
            with self.subTest(case):
                self.check(log(form, rtts, milliseconds), rtts, interval)

    def test_the_user_knows_the_interval_best(self):
        self.assertEqual(recorded(log(V4PING, [14, 15], 1200), "--interval=0.7"), [(0, 14), (0.7, 15)])

    def test_runs_for_one_host_may_follow_each_other_but_not_overlap(self):
        text = log(V4PING, [14, 15], 2000)
        self.check(2 * text, [14, 15, 14, 15], 1)
        lines = text.splitlines(keepends=True)
        for program in ("import-recording", "import-network"):
            done = run(program, "".join([*(2 * line for line in lines[:3]), *lines[3:], *lines[3:]]))
            self.assertEqual((done.status, done.lines), (2, []))
            self.assertRegex(done.said, r"\A.*FILE:11: several applications ping 10.1.4.2 at a time.*\n\Z")


class AdjacencyMatrices(unittest.TestCase):
    def test_a_1_is_a_link(self):
        for text, links in [
                ("0\t1\t0\t1\n0\t0\t1\t0\n0\t0\t0\t1\n0\t0\t0\t0\n", ["01", "03", "12", "23"]),
                ("0 1 1\n0 0 0\n0 0 0", ["01", "02"]),  # is also a list of links with weights
                ("# both halves\r\n0,1,0\r\n1,0,1\r\n0,1,0\r\n\r\n", ["01", "12"]),
                ("0;0;0;\n1;0;0;\n0;1;0;\n;;;\n", ["10", "21"]),
                ("0.0e+00 1.0E+00 0e0\n0.0 0.0 1.0\n0. 0. 0.\n", ["01", "12"])]:
            with self.subTest(text):
                done = run("import-network", text, "--delay=2ms")
                self.assertEqual(done.lines[1:], [f"node-{one},node-{other},2ms,," for one, other in links])

    def test_what_is_missing_is_named(self):
        for text, options, expected in [
                ("0 1 1\n0 0 1\n0 0 0\n", [], "expected --delay=TIME"),
                ("0 1 0 1\n0 0 1 0\n0 0 0 1\n", ["--delay=2ms"], ":1: 4 cells.* adjacency matrix of 3 rows"),
                ("0,1,0,1\n0,0,2,0\n0,0,0,1\n0,0,0,0\n", ["--delay=2ms"], "names of places, or only 0 and 1"),
                ("0 1 0 1\n0 0 1\n0 0 0 1\n0 0 0 0\n", ["--delay=2ms"], ":2: 3 cells.* adjacency matrix")]:
            with self.subTest(text):
                done = run("import-network", text, *options)
                self.assertEqual((done.status, done.lines), (2, []))
                self.assertRegex(done.said, rf"\A.*{expected}.*\n\Z")


if __name__ == "__main__":
    unittest.main()
