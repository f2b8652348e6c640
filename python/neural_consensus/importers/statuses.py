# SPDX-License-Identifier: MIT
"""Columns such as status or result, which may say that a probe failed."""

import re
from collections.abc import Collection

from .columns import listed
from .program import Refusal, note

# Parts of the name of such a column, and the letters of cells that say so.
STATUS = re.compile("status|state|result|outcome|response|reply|error", re.IGNORECASE)
FAILED = {"timeout", "timedout", "requesttimeout", "requesttimedout", "deadlineexceeded", "lost", "dropped",
          "noreply", "noresponse", "unreachable", "hostunreachable", "destinationhostunreachable", "fail",
          "failed", "failure", "error", "down"}
SUCCESS = re.compile("(probe.?)?(success|ok|alive|reachable)", re.IGNORECASE)  # a column of truth values
FALSE = {"false", "no", "0", "0.0"}
HELP = "value of a column such as status or error that marks a lost row; any number"


def is_failure(cell: str, chosen: Collection[str] | None) -> bool:
    """`chosen` has the values of --lost-status."""
    return re.sub("[^a-z0-9]", "", cell.lower()) in FAILED or cell in (chosen or ())


class Statuses:
    """Finds them among the columns that have no other use. The names of all others are empty."""

    def __init__(self, names: list[str], chosen: Collection[str] | None) -> None:
        self._names, self._chosen = names, set(chosen or ())
        self._answered: dict[int, set[str]] = {column: set() for column, name in enumerate(names)
                                               if STATUS.search(name) or SUCCESS.fullmatch(name)}
        self._used: set[int] = set()  # the columns that have marked a row as lost
        if chosen and not self._answered:
            raise Refusal("no column such as status, result or error, expected one for --lost-status")

    def _of(self, cells: list[str]) -> dict[int, str]:
        """The statuses of a row, by column."""
        return {column: cells[column] for column in self._answered if column < len(cells) and cells[column]}

    def has_failed(self, cells: list[str]) -> bool:
        for column, cell in self._of(cells).items():
            is_denied = SUCCESS.fullmatch(self._names[column]) and cell.lower() in FALSE
            if is_denied or is_failure(cell, self._chosen):
                note("rows with a {} such as {!r} count as lost", self._names[column], cell)
                self._used.add(column)
                return True
            self._answered[column].add(cell)
        return False

    def note_answered(self) -> None:
        """After the last row, since one of these values may mean a failure, too."""
        for column in sorted(self._used):
            if others := sorted(self._answered[column]):
                note(f"these values of {self._names[column]} count as answered: {listed(others)}")

    def left_out(self) -> list[str]:
        """The names of the columns that have had no use."""
        return [name for column, name in enumerate(self._names) if name and column not in self._used]
