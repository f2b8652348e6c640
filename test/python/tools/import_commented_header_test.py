# SPDX-License-Identifier: MIT
"""Headers behind a #, as numpy.savetxt() writes them, and comments that are no headers."""

import unittest

from importing import run

NETWORK, RECORDING = "import-network", "import-recording"
MATRIX = "--unit=ms --kind=rtt"


def result(program, text, options):
    return run(program, text, *options.split())


class CommentedHeader(unittest.TestCase):
    def test_a_table_is_the_same_with_its_header_behind_a_hash(self):
        for program, header, rows, options in [
                (NETWORK, "from,to,rate,delay", "4,5,100Mbps,2ms\n5,6,100Mbps,3ms\n", ""),
                (NETWORK, "a,b,rate,delay", "4,5,100Mbps,2ms\n5,6,100Mbps,3ms\n", "--from=a --to=b"),
                (NETWORK, "one,two,took", "hill,lake,5\n", f"--from=one --to=two --latency=took {MATRIX}"),
                (NETWORK, "from,to,rtt_ms", "1,2,3\n2,3,7\n3,1,9\n", ""),  # no matrix of the places 2 and 3
                (NETWORK, "from,to,rtt_ms", "core,1,5.5\n1,2,7\n2,core,9\n", ""),
                (NETWORK, "from,to,rtt_ms", "core,hill,5\nhill,lake,7\nhill,pond,9\n", ""),
                (NETWORK, "from,to,rtt_ms", "us,eu,80\neu,asia,120\n", ""),
                (NETWORK, "from,to,rtt_ms", "10.0.0.1,10.0.0.2,5\n10.0.0.2,10.0.0.3,7\n", ""),
                (NETWORK, "src dst avgDelay_ms", "s1 s2 5.5\ns2 s3 7\n", ""),
                (NETWORK, "From;To;RTT (ms);Loss", "hill;lake;5,5;\nlake;pond;7;1%\n", ""),
                (NETWORK, "time\thost\trtt_ms", "0\thill\t5\n1\thill\t6\n", "--source=me"),
                (NETWORK, "time,rtt_ms,loss", "2024-05-31 12:00,5,0\n2024-05-31 12:01,6,0\n", ""),
                (NETWORK, "ms,rtt,hill,lake", "hill,,5\nlake,6,\n", ""),
                (NETWORK, ",1,2", "1,0,5\n2,6,0\n", MATRIX),
                (RECORDING, "seq,sent_s,arrived_s", "0,1.5,\n1,2.5,2.6\n", ""),
                (RECORDING, "seq sent_s arrived_s", "0.0 1.5e+00 1.6e+00\n1.0 2.5e+00 2.6e+00\n", "")]:
            clean = result(program, f"{header}\n{rows}", options)
            self.assertEqual(clean.status, 0, clean.said)
            for form in ("# {}\n", "#{}\n", "## {}\n\n", "# made in May, by Ann, at home\n# {}\n# ----\n"):
                with self.subTest(form.format(header)):
                    self.assertEqual(result(program, form.format(header) + rows, options), clean)

    def test_a_header_may_have_another_separator_than_the_rows(self):
        for text in ("# from,to,rtt_ms\n1 2 5.5\n2 3 7\n", "# from to rtt_ms\n1,2,5.5\n2,3,7\n"):
            with self.subTest(text):
                self.assertEqual(result(NETWORK, text, ""),
                                 result(NETWORK, "from,to,rtt_ms\n1,2,5.5\n2,3,7\n", ""))

    def test_numpy_writes_the_numbers_of_places_with_an_exponent(self):
        self.assertEqual(result(NETWORK, "# from to rtt_ms\n0.000e+00 1.200e+01 5.500e+00\n", ""),
                         result(NETWORK, "from,to,rtt_ms\n0,12,5.5\n", ""))

    def test_the_hash_may_be_a_cell(self):
        for text, clean, options in [
                ("#,from,to,rtt_ms\n1,hill,lake,5\n", "from,to,rtt_ms\nhill,lake,5\n", ""),
                ("# hill lake\nhill 0 5\nlake 6 0\n", ",hill,lake\nhill,0,5\nlake,6,0\n", MATRIX)]:
            with self.subTest(text):
                self.assertEqual(result(NETWORK, text, options), result(NETWORK, clean, options))

    def test_a_comment_above_a_header_changes_nothing(self):
        hosts = f"--source=me --host-columns {MATRIX}"
        for program, table, options in [
                (NETWORK, "src,dst,rtt_ms\nhill,lake,5\n", ""),
                (NETWORK, "from,to,rtt_ms,2024\nhill,lake,5,6\n", ""),
                (NETWORK, ",1,2\n1,0,5\n2,6,0\n", MATRIX),
                (NETWORK, "place,1,2\n1,0,5\n2,6,0\n", MATRIX),
                (NETWORK, "site,192.168.100.200,10.0.0.1\nhill,4,5\nlake,6,7\n", MATRIX),
                (NETWORK, "site,e1,e2\nhill,4,5\nlake,6,7\n", MATRIX),
                (NETWORK, ",4G,5G\nhill,4,5\nlake,6,7\n", MATRIX),
                (NETWORK, "ms,rtt,1,2\n1,0,5\n2,6,0\n", ""),
                (NETWORK, "RTT (ms),101,102\nhill,4,5\nlake,6,7\n", ""),
                (NETWORK, "Time,1,2\n2024-05-31 12:00,4,5\n2024-05-31 12:01,6,7\n", hosts),
                (NETWORK, "Datum,1,2\n2024-05-31 12:00,4,5\n2024-05-31 12:01,6,7\n", hosts),
                (RECORDING, "seq,arrived_s,sent_s\n0,1.6,1.5\n", "")]:
            clean = result(program, table, options)
            self.assertEqual(clean.status, 0, clean.said)
            for comment in ("measured in May, by Ann, at home", "latency in ms", "to,from,delay",
                            "to,from,delay,loss", "seq,sent_s,arrived_s", "1,2,5", "", 'a 3" disk, b, c'):
                with self.subTest(comment=comment, table=table):
                    self.assertEqual(result(program, f"# {comment}\n{table}", options), clean)

    def test_a_comment_that_may_be_the_header_is_named(self):
        for comments, rows, line in [
                ("# measured in May, by Ann, at home\n", "1,2,5.5\n2,3,7\n", 1),
                ("# latency in ms\n", "1 2 5\n2 3 7\n", 1),
                ("# ping from Paris\n", "1 2 5\n2 3 7\n", 1),
                ("# Time,hill,lake\n", "2024-05-31 12:00,4,5\n2024-05-31 12:01,6,7\n", 1),
                ("# links\n# from,to,delay,rate\n", "hill,lake,5ms\n", 2),
                ("# to,from,rtt\n# from,to,rtt\n", "hill,lake,5ms\n", 2)]:
            with self.subTest(comments):
                done = result(NETWORK, comments + rows, MATRIX)
                self.assertEqual((done.status, done.lines), (2, []))
                self.assertRegex(done.said, rf"\A.*FILE:{line + 1}: .* remove the # in line {line} .*\n\Z")

    def test_a_row_of_numbers_is_the_header_unless_a_comment_names_columns(self):
        table = "site,101,102\nhill,4,5\nlake,6,7\n"
        self.assertEqual(result(NETWORK, f"# Paris, May, Ann\n{table}", MATRIX),
                         result(NETWORK, table, MATRIX))
        table = "from,to,rtt_ms\ncore,1,5\ncore,2,7\n"
        self.assertEqual(result(NETWORK, f"# {table}", ""), result(NETWORK, table, ""))

    def test_a_table_that_is_a_matrix_or_a_list_is_refused(self):
        done = result(NETWORK, "# from, to, delay\n0,1,2\n1,0,5\n2,6,0\n", MATRIX)
        self.assertEqual((done.status, done.lines), (2, []))
        self.assertIn("remove the # in line 1", done.said)

    def test_a_matrix_needs_names_for_its_rows(self):
        for mark in ("", "# "):
            with self.subTest(mark):
                done = result(NETWORK, f"{mark}a,b,c\n0,5.5,6\n5.6,0,7\n6,7,0\n", MATRIX)
                self.assertEqual((done.status, done.lines), (2, []))
                self.assertIn("FILE:2: a matrix without names of rows", done.said)


if __name__ == "__main__":
    unittest.main()
