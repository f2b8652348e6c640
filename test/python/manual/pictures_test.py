# SPDX-License-Identifier: MIT
"""Pictures of the manual that take seconds show what their commands draw today. With NC_UPDATE_PICTURES=1,
the tests replace them instead; report_test.py does the same for report.png."""

import html
import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import matplotlib
import pandas as pd
from matplotlib.image import imread

from commands_test import commands_in
from neural_consensus.compare.figures import Figures
from neural_consensus.compare.report import summary_picture

ROOT = Path(__file__).parents[3]
PROGRAMS = ROOT / os.environ.get("NC_PROGRAMS", "build/bin")
BY_ROUNDING = 0.0002  # of the pixels: another processor may move a class by a tick
OF_STUDIES = {"scenario-cloudflare.png": "results/scenarios/cloudflare-2020-11-02.png",
              "scenario-stalled-disk.png": "results/scenarios/hanging-disk.png",
              "tendermint.png": "results/tendermint/tendermint.png",
              "topologies.png": "results/topologies/topologies.png"}


@unittest.skipUnless(matplotlib.__version__.startswith("3.6."), "the pictures are drawn with matplotlib 3.6")
class Pictures(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        (self.folder / "build").mkdir()
        (self.folder / "build/bin").symlink_to(PROGRAMS)
        for name in ("configs", "examples", "models", "python", "scripts", "workflow"):
            (self.folder / name).symlink_to(ROOT / name)

    def call(self, *command):
        done = subprocess.run(command, cwd=self.folder, capture_output=True, text=True)
        self.assertEqual(done.returncode, 0, done.stderr)

    def assert_published(self, name, drawn, differing=0.0):
        if os.environ.get("NC_UPDATE_PICTURES"):
            shutil.copy(self.folder / drawn, ROOT / "doc/images" / name)
        today, published = imread(self.folder / drawn), imread(ROOT / "doc/images" / name)
        self.assertEqual(today.shape, published.shape, name)
        self.assertLessEqual((abs(today - published).max(axis=2) > 0.1).mean(), differing, name)

    def test_of_studies(self):
        self.call(sys.executable, "-m", "snakemake", "--snakefile=workflow/Snakefile", "--cores=1",
                  *OF_STUDIES.values())
        for name, drawn in OF_STUDIES.items():
            with self.subTest(name):
                self.assert_published(name, drawn)

    def test_of_the_standard_cases(self):
        speed, classes, waits = (pd.read_csv(ROOT / f"doc/tables/{name}.csv")
                                 for name in ("compare", "diagnosis", "standard-waits"))
        table = pd.concat([speed, classes[classes.network.isin(speed.network)], waits])
        note = ("20 runs for detection, 4 for classes, 6 for waits, each with its own tuning of "
                "the baselines. Intervals are of 95 %.")
        summary_picture.draw(Figures.from_table(table), ["neural", "lstm", "alert-rules"],
                             self.folder / "summary.png", note)
        self.assert_published("summary.png", "summary.png")

    @unittest.skipUnless((PROGRAMS / "a-detector-of-your-own").exists(), "the example is not built")
    def test_and_table_of_a_detector_of_ones_own(self):
        page = (ROOT / "doc/how-to/own-detector.md").read_text()
        (command,) = [block for block in page.split("\n\n") if "--recording=" in block]
        self.call("sh", "-c", f"{sys.executable} {command.strip()} > printed")
        self.assertIn(page.split("```")[1], (self.folder / "printed").read_text())
        self.assert_published("own-frontier.png", "results/compare/frontier.png")

    def test_of_the_guide(self):
        (run,) = (each for each in commands_in("doc/guide/faults.md") if "--out=results/kinds" in each)
        self.call("sh", "-c", run)
        self.call(sys.executable, "scripts/neural-consensus", "timeline", "results/kinds")
        self.assert_published("timeline.png", "results/kinds/timeline.png", differing=BY_ROUNDING)


class Drawing(unittest.TestCase):
    def test_has_the_words_of_its_source(self):
        """scripts/draw.sh makes it again. Its bytes depend on the version of Graphviz."""
        def words(texts):
            return sorted(word for text in texts for word in re.findall(r"\w+", html.unescape(text)))

        labels = re.findall(r"label=<(.*?)>[],]", (ROOT / "doc/detector.dot").read_text())
        drawn = re.findall(r">([^<]*)</text>", (ROOT / "doc/images/detector.svg").read_text())
        self.assertIn("LibTorch", words(drawn))
        self.assertEqual(words(drawn), words(re.sub(r"<.*?>", " ", label) for label in labels))


if __name__ == "__main__":
    unittest.main()
