# SPDX-License-Identifier: MIT
"""ns-3's test.py runs every example that can run inside an ns-3 tree."""
import runpy
import unittest
from pathlib import Path

MODULE = Path(__file__).parents[3] / "contrib" / "neural-consensus"
NEED_MORE = {"a-model-in-libtorch", "reading-a-corpus"}  # LibTorch's headers; a corpus


class ExamplesToRun(unittest.TestCase):
    def test_all_examples_are_listed(self) -> None:
        listed = runpy.run_path(str(MODULE / "test" / "examples-to-run.py"))["cpp_examples"]
        self.assertEqual({command.split()[0] for command, *_ in listed},
                         {source.stem for source in (MODULE / "examples").glob("*.cc")} - NEED_MORE)
