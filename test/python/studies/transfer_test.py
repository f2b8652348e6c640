import unittest

import pandas as pd

from workflow.transfer.table import promises_of, tables_of


class Transfer(unittest.TestCase):
    def test_families_stand_beside_their_mean_and_the_worst(self):
        table = pd.DataFrame(
            [
                ("witness", "lan+large", "never-seen", 0.9, 0.02, 0.8),
                ("witness", "lan+large", "all-families", 0.92, 0.01, 0.9),
                ("witness", "wan", "never-seen", 0.7, 0.3, 0.4),
                ("witness", "wan", "all-families", 0.9, 0.03, 0.8),
            ],
            columns=["profile", "left_out", "way", "five", "calibration", "brier_skill"],
        )
        tables = dict(tables_of(table))
        self.assertEqual(
            tables["transfer-witness"],
            [
                "| family | never seen | all families |",
                "| --- | ---: | ---: |",
                "| lan+large | 0.900 | 0.920 |",
                "| wan | 0.700 | 0.900 |",
                "| **mean** | 0.800 | 0.910 |",
                "| **worst** | 0.700 | 0.900 |",
            ],
        )
        self.assertIn("| **worst** | 0.300 | 0.030 |", tables["transfer-belief-witness"], "errors are worst where largest")

    def test_promises_are_rates_before_and_after(self):
        columns = ["condition", "profile", "adapted", "promised", "node_hours", "count"]
        found = pd.DataFrame([("lan", "core", 0, 1, 2.0, 9), ("lan", "core", 1, 1, 2.0, 3)], columns=columns)
        self.assertEqual(promises_of(found)[2], "| lan | `core` | 1 | 4.5 | 1.5 |")


if __name__ == "__main__":
    unittest.main()
