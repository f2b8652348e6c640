"""The commands with which new users begin work as pasted, in their order, and print what the page shows."""

import os
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).parents[3]
PROGRAMS = ROOT / os.environ.get("NC_PROGRAMS", "build/bin")
PAGES = ["doc/guide/first-run.md", "doc/guide/faults.md", "doc/guide/captures.md", "doc/guide/own-program.md",
         "doc/guide/adapt.md", "doc/reference/diagnosis.md", "doc/results/host-stalls.md"]
HAS_LIBTORCH = (PROGRAMS.parent / "lib/libneural-consensus-torch.so").exists()
# These need what an earlier command of the guide has built or trained, which takes minutes.
LEFT_OUT = ("build/bin/my-program", "model=results/")


def commands_in(page):
    """Those that call a program or draw its run. Other scripts install, build and test: CI calls them."""
    text = (ROOT / page).read_text().replace("\\\n", " ")
    starts = r"(?:NS_LOG=\S+ )?build/bin/|grep |scripts/neural-consensus timeline "
    found = re.findall(rf"^    ((?:{starts})\S.*)$", text, re.MULTILINE)
    commands = [re.sub(r" +", " ", command) for command in found]
    return [command for command in commands if not any(words in command for words in LEFT_OUT)]


def output_in(page):
    """The indented lines that are no commands, which the page shows as what they print. figures_test.py
    checks those of tshark."""
    text = re.sub(r"^```.*?^```", "", (ROOT / page).read_text(), flags=re.DOTALL | re.MULTILINE)
    others = r"build/|scripts/|NS_LOG|git |grep |sed |tshark |KIND@|[\d.]+\t"
    return re.findall(rf"^    (?!{others})(.*\S)$", text.replace("\\\n", " "), re.MULTILINE)


@unittest.skipUnless((PROGRAMS / "consensus-scenario").exists(), "the programs are not built")
class Commands(unittest.TestCase):
    def test_of_the_first_pages_run_as_pasted(self):
        for page in PAGES:
            with self.subTest(page=page), tempfile.TemporaryDirectory() as folder:
                (Path(folder) / "build").mkdir()
                (Path(folder) / "build/bin").symlink_to(PROGRAMS)
                for name in ("configs", "examples", "models", "scripts", "workflow"):
                    (Path(folder) / name).symlink_to(ROOT / name)
                commands = commands_in(page)
                self.assertTrue(commands)
                printed = ""
                for command in commands:
                    run = subprocess.run(command, shell=True, cwd=folder, capture_output=True, text=True)
                    self.assertEqual(run.returncode, 0, f"{command}\n{run.stderr}")
                    self.assertTrue(run.stdout + run.stderr, command)
                    printed += run.stdout + run.stderr
                for line in output_in(page):
                    self.assertIn(" ".join(line.split()), " ".join(printed.split()))

    def test_the_readme_shows_the_whole_output_in_16_lines_of_100_columns(self):
        if not HAS_LIBTORCH:
            self.skipTest("needs LibTorch")
        (command,) = commands_in("README.md")
        with tempfile.TemporaryDirectory() as folder:
            printed = subprocess.check_output(command.replace("build/bin", str(PROGRAMS)), shell=True,
                                              cwd=folder, text=True)
        lines = [line for line in printed.splitlines() if line]
        self.assertEqual(lines, output_in("README.md"))
        self.assertLessEqual(len(lines), 16)
        self.assertLessEqual(max(map(len, lines)), 100)


if __name__ == "__main__":
    unittest.main()
