"""What scripts/progress.py shows of a long command."""

import subprocess
import sys
import unittest
from pathlib import Path

SCRIPT = Path(__file__).parents[3] / "scripts/progress.py"


def shown(lines, status=0):
    """What somebody sees while a command says these lines and ends with this status."""
    said = "\n".join(lines)
    command = [sys.executable, "-c", f"print({said!r}); raise SystemExit({status})"]
    return subprocess.run([sys.executable, SCRIPT, "Building", *command], capture_output=True, text=True)


class Progress(unittest.TestCase):
    def test_steps_of_ninja_and_snakemake_become_one_line_a_tenth(self):
        for form in ("[{}/40] Building CXX object x.cc.o", "{} of 40 steps (1%) done"):
            run = shown([form.format(step) for step in range(1, 41)])
            lines = run.stdout.splitlines()
            self.assertEqual(run.returncode, 0)
            self.assertRegex(lines[0], r"^Building: 1 of 40 steps, about \d+ s left$")
            self.assertEqual(lines[-2], "Building: 40 of 40 steps")
            self.assertRegex(lines[-1], r"^Building: done after \d+ s$")
            self.assertEqual(len(lines), 12)

    def test_what_a_failed_command_said_is_shown_with_its_status(self):
        run = shown(["[1/2] Building", "x.cc:3: error: no such thing"], status=3)
        self.assertEqual(run.returncode, 3)
        self.assertIn("error: no such thing", run.stderr)
        self.assertIn("Building: failed", run.stdout)

    def test_without_a_command_it_says_what_it_expects(self):
        run = subprocess.run([sys.executable, SCRIPT, "Building"], capture_output=True, text=True)
        self.assertEqual(run.returncode, 2)
        self.assertIn("expected a label and a command", run.stderr)


if __name__ == "__main__":
    unittest.main()
