# SPDX-License-Identifier: MIT
"""The tour of the detector's code names functions that exist, and shows what its command gives."""

import os
import re
import shlex
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).parents[3]
PROGRAMS = ROOT / os.environ.get("NC_PROGRAMS", "build/bin")
TOUR = ROOT / "doc/design/tour.md"


def functions_in(text):
    """Each `Function()` with the file that it links to. One without a link belongs to the last such file."""
    source = None
    for function, link in re.findall(r"`([\w:]+)\(\)`(?:\]\(([^)]+)\))?", text):
        source = link or source
        yield function, source


def is_in(function, code):
    """Whether the code has the function and its class, outside of comments."""
    code = re.sub(r"/\*.*?\*/|//[^\n]*", "", code, flags=re.DOTALL)
    *classes, name = function.split("::")
    patterns = [rf"\b{name}\(", *(rf"\b{each}\b" for each in classes)]
    return all(re.search(pattern, code) for pattern in patterns)


class Tour(unittest.TestCase):
    def test_each_function_is_in_the_file_that_it_links_to(self):
        functions = list(functions_in(TOUR.read_text()))
        self.assertGreater(len(functions), 12)
        missing = [f"{function} in {source}" for function, source in functions
                   if not is_in(function, (TOUR.parent / source).read_text())]
        self.assertEqual("\n".join(missing), "")

    def test_a_renamed_function_or_class_is_found(self):
        code = "// Core::Old()\nvoid Core::Decide() {}"
        self.assertTrue(is_in("Core::Decide", code))
        for function in ("Core::Old", "Rule::Decide", "Dec"):
            self.assertFalse(is_in(function, code), function)

    @unittest.skipUnless((PROGRAMS / "consensus-scenario").exists(), "the programs are not built")
    def test_the_command_gives_the_output_and_the_times_of_the_page(self):
        text = TOUR.read_text().replace("\\\n", " ")
        command, *shown = re.findall(r"^    (\S.*)$", text, re.MULTILINE)
        times = re.findall(r"^\| ([\d.]+) \|.*\| `(\S+\.csv)` \|$", text, re.MULTILINE)
        self.assertTrue(shown and times)
        with tempfile.TemporaryDirectory() as folder:
            printed = subprocess.run([PROGRAMS / "consensus-scenario", *shlex.split(command)[1:]], cwd=folder,
                                     capture_output=True, text=True, check=True).stdout
            for line in shown:
                self.assertIn(" ".join(line.split()), " ".join(printed.split()))
            for time, name in times:
                rows = (Path(folder) / "results/tour" / name).read_text().splitlines()[1:]
                first = next(row for row in rows if name != "verdicts.csv" or ",3,crashed," in row)
                self.assertAlmostEqual(float(first.split(",")[0]), float(time), delta=0.0005, msg=name)


if __name__ == "__main__":
    unittest.main()
