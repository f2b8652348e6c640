# SPDX-License-Identifier: MIT
"""The files that repeat the version agree with version.cmake."""

import re
import unittest
from pathlib import Path

ROOT = Path(__file__).parents[3]


def version_in(path, pattern):
    """What the first line that fits the pattern says."""
    return re.search(pattern, (ROOT / path).read_text(), re.MULTILINE)[1]


class Version(unittest.TestCase):
    def test_is_the_same_everywhere(self):
        version = version_in("contrib/neural-consensus/version.cmake", r"^set\(nc_version (\S+)\)$")
        self.assertEqual(version_in("CITATION.cff", r"^version: (\S+)$"), version)
        self.assertEqual(version_in("python/neural_consensus/__init__.py", r'^__version__ = "(.*)"'), version)
        self.assertEqual(version_in("CHANGES.md", r"^## (\d\S*)"), version)


if __name__ == "__main__":
    unittest.main()
