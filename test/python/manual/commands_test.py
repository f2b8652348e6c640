# SPDX-License-Identifier: MIT
"""The commands of the guide and the how-to pages work in their order, and print what the page shows.

A block that is indented by four spaces has commands, or else their output. Commands that take minutes run at
a small size."""

import importlib.util
import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from small_slurm import SmallSlurm

ROOT = Path(__file__).parents[3]
PROGRAMS = ROOT / os.environ.get("NC_PROGRAMS", "build/bin")
# scripts/test-matrix.sh and the tests install.* follow the page on installing.
PAGES = [page for folder in ("guide", "how-to") for page in sorted(ROOT.glob(f"doc/{folder}/*.md"))
         if page.name not in ("install.md", "your-network.md")]
PAGES += [ROOT / "doc/reference/diagnosis.md"]
HAS_LIBTORCH = (PROGRAMS.parent / "lib/libneural-consensus-torch.so").exists()
COMMAND = re.compile(r"(?:NS_LOG=\S+ )?(?:build/bin|scripts)/|(?:/usr/bin/)?python3 |"
                     r"(?:cat|cp|for|git|grep|mkdir|ping|printf|sed|tshark) ")
NO_OUTPUT = re.compile(r"KIND@|[\d.]+\t")  # the syntax of a fault; figures_test.py checks the lines of tshark
TINY = "--runs=2 --warm-up=5s --duration=20s"
# By pattern, what takes its place. A later option of the tools overrides an earlier one.
SMALLER = {
    r"^(scripts/neural-consensus compare (?!.*--recording).*)": rf"\1 {TINY} --runs=1",
    r"--cases=standard": "--topology=lan",
    r"^(scripts/neural-consensus adapt (?!--quick|--recording).*)": rf"\1 {TINY} --minutes=1",
    r"--from=lan,wan,lte --topology=lan,wan,lte": "--from=lan --topology=wan",
    r"^(scripts/neural-consensus transfer .*)": rf"\1 {TINY} --runs=1 --minutes=1 --warm-up=15s",
    r"^(build/bin/train-forecast .*)": r"\1 --steps=10 --random-networks=5",
    r"--duration=300s": "--duration=60s",
    r"--duration=1800s": "--duration=200s",
    r"--epochs=8": "--epochs=1",
    r"--minutes=1 localhost": "--minutes=0.02 localhost",
    # The tests' own build has made all examples.
    r"^scripts/build.sh (?!my-program)(.*)": r"(cd build/bin && ls \1)",
    # .ci/run and .ci/full run the demo and the studies at a small size. A new example needs a new build.
    r"^(scripts/demo.sh|scripts/workflow.sh|scripts/build.sh my-program|build/bin/my-program).*": ":",
}


def blocks_in(page):
    """The lines of each indented block. A command that goes on after a backslash is one line."""
    text = re.sub(r"^```.*?^```", "", (ROOT / page).read_text(), flags=re.DOTALL | re.MULTILINE)
    blocks = re.findall(r"(?:^    .*\n)+", re.sub(r" *\\\n +", " ", text), re.MULTILINE)
    return [[line[4:] for line in block.splitlines()] for block in blocks]


def commands_in(page):
    return [line for block in blocks_in(page) if COMMAND.match(block[0]) for line in block]


def output_in(page):
    return [line for block in blocks_in(page) if not COMMAND.match(block[0]) and not NO_OUTPUT.match(block[0])
            for line in block]


def script_of(page):
    script = "\n".join(each for each in commands_in(page)
                       if shutil.which("tshark") or not each.startswith("tshark"))
    for pattern, replacement in SMALLER.items():
        script = re.sub(pattern, replacement, script, flags=re.MULTILINE)
    return script


def lay_clone(folder):
    """Commands write into examples/, and sweeps get one seed."""
    (folder / "build").mkdir()
    (folder / "build/bin").symlink_to(PROGRAMS)
    for name in ("models", "scripts", "wireshark"):
        (folder / name).symlink_to(ROOT / name)
    for name in ("configs", "examples"):
        shutil.copytree(ROOT / name, folder / name)
    for sweep in folder.glob("configs/sweeps/*.yaml"):
        sweep.write_text(re.sub(r"^seeds: .*", "seeds: 1", sweep.read_text(), flags=re.MULTILINE))


@unittest.skipUnless(HAS_LIBTORCH and importlib.util.find_spec("torch"), "needs LibTorch and PyTorch")
class Commands(unittest.TestCase):
    def test_of_each_page_run_in_their_order(self):
        for page in PAGES:
            with self.subTest(page=str(page.relative_to(ROOT))), tempfile.TemporaryDirectory() as folder:
                lay_clone(Path(folder))
                path = f"{Path(sys.executable).parent}:{SmallSlurm(f'{folder}/slurm').install()}"
                own = {"HOME": folder, "PATH": f"{folder}/slurm:{path}", "NC_PROGRAMS": str(PROGRAMS)}
                script = script_of(page)
                self.assertTrue(script)
                done = subprocess.run(["bash", "-exc", script], cwd=folder, env=os.environ | own, text=True,
                                      stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
                self.assertEqual(done.returncode, 0, done.stdout[-1500:])
                for line in output_in(page):
                    self.assertIn(" ".join(line.split()), " ".join(done.stdout.split()))

    def test_the_readme_shows_the_whole_output_in_16_lines_of_100_columns(self):
        (command,) = [each for each in commands_in("README.md") if each.startswith("build/bin")]
        with tempfile.TemporaryDirectory() as folder:
            printed = subprocess.check_output(command.replace("build/bin", str(PROGRAMS)), shell=True,
                                              cwd=folder, text=True)
        lines = [line for line in printed.splitlines() if line]
        self.assertEqual(lines, output_in("README.md"))
        self.assertLessEqual(len(lines), 16)
        self.assertLessEqual(max(map(len, lines)), 100)


if __name__ == "__main__":
    unittest.main()
