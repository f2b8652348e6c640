"""How the lockbox reads the scores of a model."""

import unittest

import h5py
import numpy as np

from workflow.lockbox.scored import names_of


class Scores(unittest.TestCase):
    def test_runs_have_their_names_as_an_enumeration_or_as_a_list(self):
        names = ["lan-7", "wan-12"]
        with h5py.File("scores", "w", driver="core", backing_store=False) as file:
            file.create_dataset("rows/family", data=[1, 0], dtype=h5py.enum_dtype({"wan-12": 1, "lan-7": 0}, basetype="i2"))
            file.create_dataset("rows/run", data=[1, 0], dtype="i4")
            file["names/run"] = np.array(names, dtype="S6")
            self.assertEqual([names_of(file, "family"), names_of(file, "run")], [names, names])


if __name__ == "__main__":
    unittest.main()
