# SPDX-License-Identifier: MIT
"""A colour has one meaning, in pictures and in reports."""

import re
import unittest
from pathlib import Path

from neural_consensus.compare.report.drawing import looks_of
from neural_consensus.plot_style import CLASS_COLOURS, RUN_COLOURS

SCRIPT = Path(__file__).parents[3] / "contrib/neural-consensus/programs/report/page/timeline.js"


class Colours(unittest.TestCase):
    def test_of_reports_are_those_of_pictures(self):
        in_report = re.findall(r'name: "([a-z-]+)", colour: "(#\w+)"', SCRIPT.read_text())
        self.assertEqual(in_report, list(CLASS_COLOURS.items()))
        others = dict(re.findall(r'^  (\w+): "(#\w+)",$', SCRIPT.read_text(), re.MULTILINE))
        self.assertEqual({name: others[name] for name in RUN_COLOURS}, RUN_COLOURS)

    def test_of_a_detector_does_not_depend_on_the_others(self):
        self.assertEqual(looks_of(["neural", "alert-rules"])["alert-rules"],
                         looks_of(["neural", "lstm", "mine", "alert-rules"])["alert-rules"])

    def test_of_detectors_classes_and_runs_all_differ(self):
        detectors = [look.colour for look in looks_of(["neural", "lstm", "alert-rules", "a", "b"]).values()]
        colours = [*detectors, *CLASS_COLOURS.values(), *RUN_COLOURS.values()]
        self.assertEqual(len(set(colours)), len(colours))


if __name__ == "__main__":
    unittest.main()
