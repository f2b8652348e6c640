# SPDX-License-Identifier: MIT
"""Runs the tests of a file, and names those that were skipped: run_tests.py FILE"""

import gc
import sys
import unittest
from collections import Counter
from pathlib import Path

if __name__ == "__main__":
    gc.set_threshold(50_000)  # or it searches the objects of pandas and matplotlib many times while they load
    sys.path[:0] = [str(folder) for folder in Path(__file__).resolve().parent.glob("[a-z]*/")]
    name = Path(sys.argv[1]).stem
    result = unittest.main(name, argv=sys.argv[:1], exit=False).result
    for reason, count in Counter(reason for _, reason in result.skipped).items():
        print(f"Tests left out of {name} ({count}): {reason}")
    sys.exit(not result.wasSuccessful())
