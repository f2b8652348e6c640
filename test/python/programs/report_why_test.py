# SPDX-License-Identifier: MIT
"""A click in a report shows why an incident was opened, and why a fault was missed."""

from browsing import Browsing, rows, simulate

FAULTS = ["--stack=direct", "--topology=wan", "--warm-up=30s", "--duration=70s", "--detector=neural",
          "--fault=slow-disk@5s+10s:node=2,factor=200", "--fault=slow-link@25s+8s:node=3,delay=20ms",
          "--fault=slow-disk@50s+8s:node=4,factor=1.2", "--fault=host-crash@62s+5s:node=5"]
HEIGHTS = "return [...document.querySelectorAll(arguments[0])].map((each) => each.getBBox().height)"


class Why(Browsing):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.folder = simulate(cls.place / "run", *FAULTS)

    def choose(self, fault):
        self.open(self.folder / "report.html", f"#choice=0.fault.{fault}")
        return self.text("#details .why")

    def test_an_incident_has_the_words_of_its_file_and_a_line_that_leaves_the_others(self):
        for fault, incident in (0, "1"), (1, "2"):
            said = self.choose(fault)
            for row in rows(self.folder / "explanations.csv"):
                self.assertEqual(row["text"] in said, row["incident"] == incident, row["text"])
            chart = "#details .why svg:first-of-type"
            (own,), others = (self.script(HEIGHTS, f"{chart} .{line}") for line in ("own", "other"))
            self.assertEqual(len(others), 4)
            self.assertGreater(own, 30 + max(others))
            self.assertRegex(said, r"score reached (1\.00|0\.9\d)\. An incident opens above 0\.85"
                                   r".* Confidence: \d+ %")

    def test_a_missed_fault_has_the_measurements_of_its_cause_and_its_score(self):
        said = self.choose(2)
        self.assertRegex(said, r"write time [\d.]+ ms, usually [\d.]+ ms")
        self.assertRegex(said, r"score (stayed below 0\.02|reached 0\.[0-7]).* did not react enough")
        self.assertNotIn("round trip", said)

    def test_a_crash_says_who_has_not_heard_the_server(self):
        self.assertIn("1, 2, 3, 4 did not hear 5 for", self.choose(3))
