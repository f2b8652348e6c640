# SPDX-License-Identifier: MIT
"""What the tests of sweeps share."""

import os
import tempfile
import unittest
from pathlib import Path

from neural_consensus.sweep import inputs

LONG_JOB = [*[["true", "x" * 200]] * 999, ["touch", "last"]]  # Linux takes arguments of 128 KiB


class InFolder(unittest.TestCase):
    """Works in an empty folder."""

    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.addCleanup(os.chdir, os.getcwd())
        os.chdir(folder.name)

    def write(self, name: str, content: str | bytes) -> None:
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_bytes(content.encode() if isinstance(content, str) else content)
        inputs.options_in.cache_clear()
