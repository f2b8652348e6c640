# SPDX-License-Identifier: MIT
"""A class has one name and one colour, in pictures and in reports."""

import re
import unittest
from pathlib import Path

from neural_consensus.plot_style import CLASS_COLOURS

SCRIPT = Path(__file__).parents[3] / "contrib/neural-consensus/programs/report/page/timeline.js"


class Colours(unittest.TestCase):
    def test_of_reports_are_those_of_pictures(self):
        in_report = re.findall(r'name: "([a-z-]+)", colour: "(#\w+)"', SCRIPT.read_text())
        self.assertEqual(in_report, list(CLASS_COLOURS.items()))


if __name__ == "__main__":
    unittest.main()
