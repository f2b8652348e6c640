# SPDX-License-Identifier: MIT
"""The times of a table of latencies: in the unit that the user or the header says, or a guessed one."""

from decimal import Decimal

from .columns import chosen_unit
from .program import Refusal, note
from .values import TIME_UNITS, YEAR, Numbers, date, moment_of, plain, unit_in, unit_of_epoch

YEAR_2000, YEAR_2100 = 36526, 73051  # days since 1900


def refuse_days(times: list[Decimal]) -> None:
    """Spreadsheets may save a date as the days since 1900, which would be seconds here."""
    first, last = min(times), max(times)
    if YEAR_2000 < first < last < first + 1 and last < YEAR_2100:
        raise Refusal(f"times from {first} to {last}, which look like the days of a spreadsheet, expected "
                      "seconds or dates")


class Times:
    """Reads the cells of one column. The project's own header means seconds, or any unit since 1970."""

    def __init__(self, name: str, chosen: str | None, numbers: Numbers, is_own: bool,
                 tool: str = "import-network") -> None:
        self._remedy = f"--time-unit of {tool} sets the unit"
        self._name, self._is_chosen, self._numbers, self._is_own = name, bool(chosen), numbers, is_own
        self._unit = chosen_unit(name, unit_in(name, TIME_UNITS), chosen)
        self._least, self._most = Decimal("Infinity"), Decimal(0)
        self._epochs: set[str | None] = set()  # the units in which the numbers are times since 1970

    def read(self, text: str) -> Decimal:
        """Returns seconds."""
        number = self._numbers.read(text) if date(text) is None else None
        if number is not None:
            self._least, self._most = min(self._least, number), max(self._most, number)
            self._epochs.add(unit_of_epoch(number))
        return moment_of(text, self._unit, self._numbers)

    def judge(self) -> None:
        """After the last row: names a guess, and refuses one that does not fit all rows."""
        since_1970 = " and ".join(sorted(filter(None, self._epochs)))
        if self._unit:
            if since_1970 and not self._is_chosen and not self._epochs & {None, self._unit}:
                note(f"times count in {self._unit} as {self._name!r} says, but would be dates in "
                     f"{since_1970}; {self._remedy}")
        elif self._is_own and self._epochs <= {None, "s"}:
            return
        elif None in self._epochs and (since_1970 not in ("", "s") or self._most - self._least > 10 * YEAR):
            raise Refusal(f"times from {plain(self._least)} to {plain(self._most)} would span "
                          f"{(self._most - self._least) / YEAR:.0f} years as seconds, expected no stray "
                          f"time; {self._remedy}")
        elif self._epochs:
            guess = "seconds" if None in self._epochs else f"{since_1970} since 1970"
            note(f"times are taken for {guess}, as their column names no unit; {self._remedy}")
