"""The commands with which new users begin work as pasted, in their order, and print what the page shows."""

import os
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).parents[3]
PROGRAMS = ROOT / os.environ.get("NC_PROGRAMS", "build/bin")
PAGES = ["README.md", "doc/getting-started.md", "doc/neural-detector.md", "doc/diagnosis.md",
         "doc/host-stalls.md"]
HAS_LIBTORCH = (PROGRAMS.parent / "lib/libneural-consensus-torch.so").exists()
OWN = {"my-detector": "a-detector-of-your-own"}  # a copy that a reader of getting-started has built by then


def commands_in(page):
    """Those that call a program or draw its run. Other scripts install, build and test: CI calls them."""
    text = (ROOT / page).read_text().replace("\\\n", " ")
    found = re.findall(r"^    ((?:build/bin/|grep |scripts/neural-consensus timeline )\S.*)$", text, re.M)
    commands = [re.sub(r" +", " ", command) for command in found]
    for copy, example in OWN.items():
        commands = [command.replace(f"build/bin/{copy} ", f"build/bin/{example} ") for command in commands]
    return commands


def output_in(page):
    """The indented lines that are no commands, which the page shows as what they print."""
    text = (ROOT / page).read_text().replace("\\\n", " ")
    return re.findall(r"^    (?!build/|scripts/|cp |cmp |grep )(\S.*)$", text, re.MULTILINE)


@unittest.skipUnless((PROGRAMS / "consensus-scenario").exists(), "the programs are not built")
class Commands(unittest.TestCase):
    def test_of_the_first_pages_run_as_pasted(self):
        for page in PAGES:
            with self.subTest(page=page), tempfile.TemporaryDirectory() as folder:
                if page == "README.md" and not HAS_LIBTORCH:
                    self.skipTest("needs LibTorch")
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
                    self.assertTrue(run.stdout, command)
                    printed += run.stdout
                for line in output_in(page):
                    self.assertIn(" ".join(line.split()), " ".join(printed.split()))


if __name__ == "__main__":
    unittest.main()
