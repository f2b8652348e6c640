# SPDX-License-Identifier: MIT
"""The tool timeline draws the faults of a run."""

import subprocess
import sys
import unittest

import numpy as np
from matplotlib.colors import to_rgb
from matplotlib.image import imread

from neural_consensus.plot_style import CLASS_COLOURS
from simulating import ROOT, Runs


class Timeline(Runs):
    def bar_of(self, name):
        """The row of pixels in which a class has its longest bar, and the length of that bar."""
        pixels = imread(self.place / "run/timeline.png")[..., :3]
        lengths = np.isclose(pixels, to_rgb(CLASS_COLOURS[name]), atol=0.01).all(axis=2).sum(axis=1)
        return lengths.argmax(), lengths.max()

    def test_each_fault_is_a_bar_of_its_length_in_the_panel_of_its_server(self):
        self.simulate("--nodes=3", "--duration=20s", "--fault=host-crash@2s+4s:node=1",
                      "--fault=slow-cpu@10s+8s:node=3")
        subprocess.run([sys.executable, ROOT / "scripts/neural-consensus", "timeline", "run"],
                       cwd=self.place, check=True, stdout=subprocess.DEVNULL)
        (crash_row, crash_length), (slow_row, slow_length) = self.bar_of("crashed"), self.bar_of("slow")
        self.assertLess(crash_row, slow_row)
        self.assertAlmostEqual(slow_length / crash_length, 2, delta=0.1)


if __name__ == "__main__":
    unittest.main()
