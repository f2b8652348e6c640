# SPDX-License-Identifier: MIT
"""What counts as a line for the import tools. programs/input_limits_test.py tries all limits."""

import gzip
import json
import unittest

from importing import run

MIB = 1 << 20
TOOLS = ("import-network", "import-recording", "import-history", "import-pauses")


class Limits(unittest.TestCase):
    def refused(self, tool: str, content: bytes, message: str) -> None:
        with self.subTest(tool):
            done = run(tool, content)
            self.assertEqual((done.status, done.said.count("\n")), (2, 1), done.said[:200])
            self.assertIn(message, done.said[:200])

    def test_a_line_has_one_mebibyte_at_most(self) -> None:
        content = b"sent_s,arrived_s\r\n1,2\r\n" + b"1" * (MIB + 1) + b"\r\n"
        for tool in TOOLS:
            for form in (content, gzip.compress(content)):
                self.refused(tool, form, "FILE:3: this line is too long, expected 1 MiB at most")

    def test_a_whole_document_may_be_one_line(self) -> None:
        text = json.dumps([{"from": "a", "to": "b", "rtt_ms": 4}], separators=(", " + " " * MIB, ":"))
        for encoding in ("utf-8", "utf-8-sig"):
            self.assertEqual(run("import-network", text.encode(encoding)).lines[1], "a,,4")

    def test_old_line_ends_count(self) -> None:
        text = ("#" * 999 + "\r") * 2000 + "from,to,rtt_ms\ra,b,4\r"
        self.assertEqual(run("import-network", text).lines[1], "a,,4")


if __name__ == "__main__":
    unittest.main()
