# SPDX-License-Identifier: MIT
"""The table of the study likeness, on recordings in which everything is known."""

import unittest

import pandas as pd

from neural_consensus.silences.measures import silences_of_pair, table_of
from recorded_silences_test import recording
from workflow.shared.page import rows_of
from workflow.likeness import table as likeness


class Page(unittest.TestCase):
    def test_has_no_share_of_long_silences_where_there_was_none(self):
        measures = pd.DataFrame({
            "recorded": table_of(silences_of_pair(recording(stalls=[(100, 101.5), (105, 106.4)]))),
            "simulated lan": table_of(silences_of_pair(recording())),
        })
        head, counts, _, _, followed, *_ = rows_of("\n".join(likeness.table_of([measures])[1:]))
        self.assertEqual(head, ["", "recorded", "lan"])
        self.assertEqual(counts[1:], ["2.0, 2.0, 2.0, 0.0", "0.0, 0.0, 0.0, 0.0"])
        self.assertEqual(followed[1:], ["50 %", ""])


if __name__ == "__main__":
    unittest.main()
