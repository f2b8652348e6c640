# SPDX-License-Identifier: MIT
"""A hold drops short spells of slowness, and tells the others later."""

import subprocess
import unittest

from simulating import PROGRAMS, Runs

FAULTS = ("--warm-up=1min", "--duration=80s", "--brief", "--fault=slow-link@2s+3s:node=1,exact=1",
          "--fault=slow-link@24s+12s:node=1,exact=1", "--fault=slow-cpu@45s+4s:node=2,exact=1",
          "--fault=pause@60s+3s:node=3,exact=1", "--fault=host-crash@70s+3s:node=4,exact=1")
LINK, CPU, OTHERS = "1 slow: link", "2 slow: processor", ["3 paused", "4 crashed"]
BLAMES_ALL = """
class Model:
    features = ["memory_used"]
    holds_s = %s

    def score(self, rows):
        return [[0, 0, 0, 0, 0, 1] for _ in rows]
"""


class Hold(Runs):
    def spells(self, detector):
        self.summary = self.simulate(*FAULTS, f"--detector={detector}")
        return self.rows("run/incident-spells.csv")

    def test_keys_hold_their_causes_back(self):
        for keys, told in [("hold=0s", [LINK, f"{LINK}, 2 times", CPU, *OTHERS]),
                           ("link-hold=6s", [LINK, CPU, *OTHERS]),
                           ("hold=9s", [LINK, *OTHERS]),
                           ("processor-hold=0s,hold=20s", [CPU, *OTHERS]),
                           ("disk-hold=20s", [LINK, f"{LINK}, 2 times", CPU, *OTHERS])]:
            with self.subTest(keys):
                self.assertEqual([row["diagnosis"] for row in self.spells(f"neural:{keys}")], told)

    def test_short_breaks_do_not_start_a_hold_again(self):
        for starts, told in [((10, 13, 16), [LINK]), ((10, 16, 22), [])]:
            self.simulate("--warm-up=1min", "--duration=30s", "--detector=neural:hold=5s",
                          *(f"--fault=slow-link@{start}s+1s:node=1,exact=1" for start in starts))
            self.assertEqual([row["diagnosis"] for row in self.rows("run/incident-spells.csv")], told)

    def test_a_held_incident_keeps_its_start_and_is_opened_later(self):
        plain, held = self.spells("neural")[1], self.spells("neural:hold=6s")[0]
        for column in "start_s", "end_s", "closed_s", "outcome":
            self.assertEqual(held[column], plain[column], column)
        self.assertAlmostEqual(float(held["opened_s"]), float(held["start_s"]) + 6, delta=0.11)
        self.assertEqual((held["known_s"], held["incident"]), (held["opened_s"], "1"))
        self.assertEqual(self.rows("run/incidents.csv")[1]["start_s"], held["start_s"])

    def test_a_model_file_carries_its_holds_and_keys_override_them(self):
        subprocess.run([PROGRAMS / "adapt-detector", "--model=neural", "--hold=6s", "--hold=processor=0",
                        "--out=held.ncm"], cwd=self.place, check=True, capture_output=True)
        self.assertEqual(len(self.spells("neural:model=held.ncm")), 4)
        self.assertEqual(self.summary["detectors"]["neural"]["holds_s"],
                         {"other": 6, "processor": 0, "memory": 6, "disk": 6, "link": 6})
        self.assertIn("Holds of slowness: other 6.0 s, memory 6.0 s, disk 6.0 s, link 6.0 s.", self.printed)
        self.assertEqual(len(self.spells("neural:model=held.ncm,hold=0s")), 5)

    def test_a_model_in_python_has_holds(self):
        for holds, least_s in ("{}", 0), (dict.fromkeys(["other", "link"], 5), 5):
            (self.place / "model.py").write_text(BLAMES_ALL % holds)
            self.simulate("--duration=10s", "--detector=neural:model=model.py,suspect-by=forecast")
            first = self.rows("run/incident-spells.csv")[0]
            self.assertAlmostEqual(float(first["opened_s"]) - float(first["start_s"]), least_s + 1, delta=1.1)

    def test_a_wrong_hold_is_refused_in_one_line(self):
        (self.place / "model.py").write_text(BLAMES_ALL % {"cpu": 1})
        for keys, said in [("hold=soon", "'soon' is not a hold"), ("link-hold=-1s", "'-1s' is not a hold"),
                           ("cpu-hold=1s", "no key 'cpu-hold'"), ("model=model.py", "'cpu' has no hold")]:
            refused = self.call(f"--detector=neural:{keys}")
            self.assertEqual((refused.returncode, refused.stderr.count("\n")), (2, 1), refused.stderr)
            self.assertIn(said, refused.stderr)


if __name__ == "__main__":
    unittest.main()
