"""Opens the runs for tests to one evaluation, after saying so in a log.

python3 -m workflow.lockbox.open LOG CORPUS EVALUATION COMMAND

CORPUS is the digest of the corpus's configuration. The folder $OUT gets what COMMAND writes and, when
that is complete, the line of the log. A log that git keeps asks for a commit that has all that is run.
"""

import csv
import os
import subprocess
import sys
from datetime import datetime, timezone
from pathlib import Path

FIELDS = ["time", "commit", "corpus", "evaluation", "command"]


def git(*arguments):
    return subprocess.run(["git", *arguments], check=True, capture_output=True, text=True).stdout.strip()


def uncommitted(log):
    """Files that differ from the commit, but for the log and the manual, which take results."""
    return git("status", "--porcelain", "--", ".", f":(exclude){log}", ":(exclude)doc")


def append(path, entry):
    """A line more; the head comes first."""
    is_new = not Path(path).exists()
    with open(path, "a", newline="") as file:
        writer = csv.DictWriter(file, FIELDS, lineterminator="\n")
        if is_new:
            writer.writeheader()
        writer.writerow(entry)


def main(log, corpus, evaluation, command):
    is_lasting = subprocess.run(["git", "check-ignore", "--quiet", log]).returncode != 0
    if is_lasting and uncommitted(log):
        return f"lockbox: {evaluation}: expected everything to be committed, so that the log can name what was run"
    entry = {
        "time": datetime.now(timezone.utc).isoformat(timespec="seconds"),
        "commit": git("rev-parse", "HEAD"),
        "corpus": corpus,
        "evaluation": evaluation,
        "command": command,
    }
    append(log, entry)  # first: what was looked at was looked at, whatever comes of it
    subprocess.run(command, shell=True, check=True)
    append(Path(os.environ["OUT"]) / "opening.csv", entry)
    return None


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
