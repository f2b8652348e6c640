# SPDX-License-Identifier: MIT
"""The tool timeline draws the faults of a run."""

import subprocess
import sys
import unittest

import numpy as np
from matplotlib.colors import to_rgb
from matplotlib.image import imread

from neural_consensus.plot_style import CLASS_COLOURS, RUN_COLOURS
from simulating import ROOT, Runs


class Timeline(Runs):
    def draw(self, *options):
        subprocess.run([sys.executable, ROOT / "scripts/neural-consensus", "timeline", "run", *options],
                       cwd=self.place, check=True, stdout=subprocess.DEVNULL)

    def pixels_in(self, colour):
        pixels = imread(self.place / "run/timeline.png")[..., :3]
        return np.isclose(pixels, to_rgb(colour), atol=0.01).all(axis=2)

    def bar_of(self, name):
        """The row of pixels in which a class has its longest bar, and the length of that bar."""
        lengths = self.pixels_in(CLASS_COLOURS[name]).sum(axis=1)
        return lengths.argmax(), lengths.max()

    def test_each_fault_is_a_bar_of_its_length_in_the_panel_of_its_server(self):
        self.simulate("--nodes=3", "--duration=20s", "--fault=host-crash@2s+4s:node=1",
                      "--fault=slow-cpu@10s+8s:node=3")
        self.draw()
        (crash_row, crash_length), (slow_row, slow_length) = self.bar_of("crashed"), self.bar_of("slow")
        self.assertLess(crash_row, slow_row)
        self.assertAlmostEqual(slow_length / crash_length, 2, delta=0.1)

    def test_the_class_of_most_observers_is_a_bar_until_it_changes_or_ends(self):
        self.simulate("--nodes=4", "--duration=20s", "--clients=0", "--detector=neural")
        rows = ["time_s,observer,target,class", "20,2,1,healthy"]
        for tick in [*range(20, 60), *range(100, 180)]:
            classes = ("healthy", "crashed", "crashed") if tick < 140 else ("crashed", "slow", "slow")
            rows += [f"{tick / 10},{observer},1,{name}" for observer, name in enumerate(classes, 2)]
        (self.place / "run/verdicts.csv").write_text("\n".join(rows))
        self.draw()
        (_, crash_length), (_, slow_length) = self.bar_of("crashed"), self.bar_of("slow")
        self.assertAlmostEqual(crash_length / slow_length, 2, delta=0.1)

    def test_incidents_are_drawn_with_their_words_also_where_the_class_is_healthy(self):
        self.simulate("--nodes=4", "--duration=20s", "--clients=0", "--detector=neural")
        self.draw()
        self.assertLess(self.bar_of("byzantine")[1], 50, "only in the legend")
        for name in ("incidents.csv", "incident-spells.csv"):
            with (self.place / "run" / name).open("a") as file:
                file.write("2,12,neural,byzantine,1,none,0,1 byzantine,right\n"
                           "5,7,neural,slow,3,disk,0,3 slow: disk,wrong,wrong: no fault,1\n")
        self.draw("--format=svg")
        self.assertGreater(self.bar_of("byzantine")[1], 500)
        for words in ("1 byzantine", "FALSE: 3 slow: disk", "wrong incident"):
            self.assertIn(words, (self.place / "run/timeline.svg").read_text())

    def test_leaders_are_left_out_without_a_protocol(self):
        for protocol, has_leaders in [("raft", True), ("none", False)]:
            self.simulate("--nodes=2", "--duration=3s", f"--protocol={protocol}")
            self.draw()
            self.assertEqual(self.pixels_in(RUN_COLOURS["leader"]).any(), has_leaders)

    def test_a_suspicion_is_drawn_however_short_it_is(self):
        self.simulate("--nodes=3", "--duration=300s", "--clients=0",
                      "--detector=fixed-timeout:timeout=150ms",
                      *(f"--fault=pause@{start}s+0.155s:node=1" for start in (50, 110, 170, 230)))
        self.draw()
        suspected = self.pixels_in(RUN_COLOURS["suspicion"])
        columns = suspected[:len(suspected) // 2].any(axis=0)  # the legend is in the lower half
        self.assertEqual((np.diff(columns.astype(int)) == 1).sum(), 4)

    def test_a_vector_picture_has_the_same_bytes_each_time_and_spares_a_file_of_the_user(self):
        self.simulate("--nodes=2", "--duration=1s", "--clients=0")
        picture = self.place / "run/timeline.pdf"
        picture.write_text("mine")
        self.draw("--format=pdf")
        first = picture.read_bytes()
        self.draw("--format=pdf")
        self.assertTrue(first.startswith(b"%PDF"))
        self.assertEqual(picture.read_bytes(), first)
        self.assertEqual([path.read_text() for path in self.place.glob("run/timeline-*")], ["mine"])


if __name__ == "__main__":
    unittest.main()
