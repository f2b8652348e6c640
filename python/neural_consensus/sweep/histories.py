# SPDX-License-Identifier: MIT
"""Has check-history judge a run's history, which is too large to keep, and reads the kept verdict."""

from pathlib import Path

VERDICT = "verdict.txt"
# Exit status 1 is a violation, and 2 a history without any answer.
CHECK = f'[ ! -e "$1/history.ndjson" ] || "$0" "$1/history.ndjson" >"$2/{VERDICT}" || [ $? -le 2 ]'


def check_with(checker: str) -> list[str]:
    """What a Job does after its run. `checker` is the path of check-history."""
    return ["sh", "-c", CHECK, checker]


def is_linearizable(place: Path) -> bool | None:
    """None if the run was not checked, or no client got an answer."""
    path = place / VERDICT
    first_line = path.read_text().partition("\n")[0] if path.exists() else ""
    return {"linearizable": True, "not linearizable": False}.get(first_line.rpartition(": ")[2])
