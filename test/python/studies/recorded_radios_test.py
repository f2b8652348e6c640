# SPDX-License-Identifier: MIT
"""The recorded radios that the classifiers are trained and judged on."""

import unittest

import numpy as np
import pandas as pd

from workflow.recordings.radios import radios_of


class ScaledRadios(unittest.TestCase):
    def test_delays_are_scaled_while_stalls_and_losses_stay(self):
        sent = np.arange(5.0)
        recording = pd.DataFrame({"sent_s": sent, "arrived_s": sent + [0.1, 0.1, 0.1, np.nan, 3.4]})
        radios = radios_of([recording, recording], 0.5)
        self.assertEqual(list(radios.target), [2] * 5 + [3] * 5)
        np.testing.assert_allclose(radios.arrived_s - radios.sent_s, [0.05, 0.05, 0.05, np.nan, 3.2] * 2)


if __name__ == "__main__":
    unittest.main()
