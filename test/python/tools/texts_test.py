"""Texts in options and files of runs, and tables written as text."""

import tempfile
import unittest
from pathlib import Path

from neural_consensus.texts import aligned, markdown, seconds, servers_in
from workflow.shared.page import put_into, tables_in, write_linked


class Texts(unittest.TestCase):
    def test_times_are_read_with_their_units(self):
        for text, expected in (
            ("0.1", 0.1), ("100ms", 0.1), ("250us", 0.00025), ("5e7ns", 0.05), ("+32s", 32), ("2min", 120), ("1h", 3600),
            ("1.5E3us", 0.0015), ("1d", 86400),
        ):
            self.assertAlmostEqual(seconds(text), expected, places=12, msg=text)

    def test_a_cut_hits_all_that_it_is_named_by(self):
        for target, servers in (("3", {3}), ("1-2", {1, 2}), ("2>1/1>12", {1, 2, 12}), ("", set())):
            self.assertEqual(servers_in(target), servers)

    def test_cells_of_a_column_stand_below_each_other(self):
        self.assertEqual(aligned([["a", "", "b"], ["long", 1.5, ""]]), ["a          b", "long  1.5"])

    def test_no_name_breaks_a_table(self):
        self.assertEqual(markdown([["a|b", "s"], ["two\nlines", 1]])[::2], [r"| a\|b | s |", "| two lines | 1 |"])

    def test_a_page_gets_new_tables_in_place_of_the_old_ones(self):
        table = markdown([["who", "s"], ["a", 1]])
        self.assertEqual(table, ["| who | s |", "| --- | ---: |", "| a | 1 |"])
        tables = tables_in("\n".join(["<!-- one -->", *table, "", "<!-- two -->", "| x |", ""]))
        self.assertEqual(tables["one"], "\n".join(table))
        page = "text\n<!-- two -->\nold\n<!-- /two -->\nmore\n"
        self.assertEqual(put_into(page, {"two": tables["two"]}), "text\n<!-- two -->\n| x |\n<!-- /two -->\nmore\n")
        empty = page.replace("old\n", "")
        self.assertEqual(put_into(empty, {"two": tables["two"]}), put_into(page, {"two": tables["two"]}))
        self.assertEqual(put_into(page, tables), put_into(page, {"two": tables["two"]}))
        with self.assertRaisesRegex(ValueError, "one"):
            put_into(page, {"one": tables["one"]})

    def test_a_table_that_a_page_links_to_is_a_file(self):
        tables = {"long": "\n".join(markdown([["who", "s"], ["`a`", "**1**, 2"], ["a|b\nc|", ""]]))}
        page = "[all](tables/long.csv)\n"
        self.assertEqual(put_into(page, tables), page)
        with tempfile.TemporaryDirectory() as folder:
            write_linked(page, tables, Path(folder))
            self.assertEqual((Path(folder) / "long.csv").read_text(), 'who,s\na,"1, 2"\na|b c|,\n')


if __name__ == "__main__":
    unittest.main()
