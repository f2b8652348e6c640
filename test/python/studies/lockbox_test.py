"""The door to the runs for tests."""

import os
import subprocess
import tempfile
import unittest
from pathlib import Path

from workflow.lockbox import open as lockbox


class Opening(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.addCleanup(os.chdir, os.getcwd())
        os.chdir(folder.name)
        Path("model").write_text("one")
        Path(".gitignore").write_text("results/\n")
        Path("results").mkdir()
        os.environ["OUT"] = "results"
        self.git("init", "--quiet")
        self.commit()

    def git(self, *arguments):
        who = ["-c", "user.name=a", "-c", "user.email=a@b"]
        subprocess.run(["git", *who, *arguments], check=True)

    def commit(self):
        self.git("add", ".")
        self.git("commit", "--quiet", "--message=more")

    def test_leaves_a_line_and_a_copy_beside_the_results(self):
        self.assertIsNone(lockbox.main("log.csv", "c0ffee", "trees", "echo 1 > results/score"))
        head, line = Path("log.csv").read_text().splitlines()
        self.assertEqual(head, "time,commit,corpus,evaluation,command")
        self.assertIn(lockbox.git("rev-parse", "HEAD"), line)
        self.assertTrue(line.endswith(",c0ffee,trees,echo 1 > results/score"))
        self.assertEqual(Path("results/opening.csv").read_text(), f"{head}\n{line}\n")

    def test_an_evaluation_that_fails_has_looked_as_well(self):
        with self.assertRaises(subprocess.CalledProcessError):
            lockbox.main("log.csv", "c0ffee", "trees", "false")
        self.assertEqual(len(Path("log.csv").read_text().splitlines()), 2)
        self.assertFalse(Path("results/opening.csv").exists())

    def test_stays_shut_while_something_is_not_committed(self):
        Path("model").write_text("another")
        self.assertIn("expected everything to be committed", lockbox.main("log.csv", "c0ffee", "trees", "true"))
        self.assertFalse(Path("log.csv").exists())
        self.commit()
        self.assertIsNone(lockbox.main("log.csv", "c0ffee", "trees", "true"))
        self.assertIsNone(lockbox.main("log.csv", "c0ffee", "again", "true"), "the log itself may differ")

    def test_a_log_that_git_ignores_asks_for_no_commit(self):
        Path("model").write_text("another")
        self.assertIsNone(lockbox.main("results/log.csv", "c0ffee", "trees", "true"))


if __name__ == "__main__":
    unittest.main()
