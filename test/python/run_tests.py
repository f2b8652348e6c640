# SPDX-License-Identifier: MIT
"""Runs the tests of a file, and names those that were skipped."""

import argparse
import gc
import sys
import unittest
from collections import Counter
from pathlib import Path


def cases_in(suite):
    for each in suite:
        yield from cases_in(each) if isinstance(each, unittest.TestSuite) else [each]


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("file", help="with or without its folder and .py")
    parser.add_argument("cases", nargs="*", metavar="CASE", help="CLASS or CLASS.METHOD (default: all)")
    parser.add_argument("--without", nargs="*", default=[], metavar="CASE", help="leaves these out")
    given = parser.parse_args()

    gc.set_threshold(50_000)  # or it searches the objects of pandas and matplotlib many times while they load
    sys.path[:0] = [str(folder) for folder in Path(__file__).resolve().parent.glob("[a-z]*/")]
    name = Path(given.file).stem
    names = [f"{name}.{case}" for case in given.cases] or [name]
    loaded = unittest.defaultTestLoader.loadTestsFromNames(names)
    left_out = tuple(f"{name}.{case}." for case in given.without)
    chosen = [case for case in cases_in(loaded) if not f"{case.id()}.".startswith(left_out)]
    result = unittest.TextTestRunner(warnings="default").run(unittest.TestSuite(chosen))
    for reason, count in Counter(reason for _, reason in result.skipped).items():
        print(f"Tests left out of {name} ({count}): {reason}")
    sys.exit(not result.wasSuccessful())
