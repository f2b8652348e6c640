# SPDX-License-Identifier: MIT
"""Sorts rows in a temporary database, so that they need not fit into the memory."""

import sqlite3
import weakref
from collections.abc import Iterator
from typing import Any

from ..messages import Refusal

BATCH = 1000  # rows


class Spool:
    """A row has the number of a part, a key by which that part is sorted, and `width` values."""

    def __init__(self, width: int) -> None:
        self._values = ", ".join(f"value_{column}" for column in range(width))
        self._insert = f"INSERT INTO rows VALUES (?, ?{', ?' * width})"
        self._waiting: list[tuple[Any, ...]] = []
        self._database = sqlite3.connect("", check_same_thread=False)  # any thread may close it
        weakref.finalize(self, self._database.close)
        self._database.executescript(f"CREATE TABLE rows (part, key, {self._values});"
                                     "CREATE INDEX sorted ON rows (part, key)")

    def add(self, *row: Any) -> None:
        self._waiting.append(row)
        if len(self._waiting) == BATCH:
            self._store()

    def sorted(self, part: int) -> Iterator[tuple[Any, ...]]:
        """Keys with their values. Rows with the same key keep their order."""
        self._store()
        return self._database.execute(
            f"SELECT key, {self._values} FROM rows WHERE part = ? ORDER BY key, rowid", [part])

    def _store(self) -> None:
        try:
            self._database.executemany(self._insert, self._waiting)
        except sqlite3.OperationalError as error:
            raise Refusal(f"{error}, expected room for a temporary file in $TMPDIR or /var/tmp") from None
        self._waiting.clear()
