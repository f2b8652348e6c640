# SPDX-License-Identifier: MIT
"""The times of a table of latencies, in the unit that the user, the header or the numbers tell."""

from argparse import Namespace
from collections.abc import Iterable
from decimal import Decimal

from .columns import chosen_unit
from .dates import Dates, is_date
from ..messages import Refusal
from .table import Row
from .values import TIME_UNITS, YEAR, Numbers, moment_of, plain, seconds_of, unit_in, unit_of_epoch

YEAR_2000, YEAR_2100 = 36526, 73051  # days since 1900
LEAST_MS = 10  # between two pings; a smaller step is one of seconds


def refuse_days(times: list[Decimal]) -> None:
    """Spreadsheets may save a date as the days since 1900, which would be seconds here."""
    first, last = min(times), max(times)
    if YEAR_2000 < first < last < first + 1 and last < YEAR_2100:
        raise Refusal(f"times from {first} to {last}, which look like the days of a spreadsheet, expected "
                      "seconds or dates")


def refuse_times_in_header(header: Row) -> None:
    """Options that name such columns would make the first ping a header."""
    line, names = header
    numbers = [Numbers(";").read(name) for name in names]
    if is_date(names[0]) or any(number and unit_of_epoch(number) for number in numbers):
        raise Refusal("a time in the first row, expected names of columns: add the missing header, with "
                      "names such as time, seq and rtt_ms", line)


class Times:
    """Reads the cells of one column. The project's own header means seconds, or any unit since 1970."""

    def __init__(self, name: str, options: Namespace, numbers: Numbers, ahead: Iterable[str],
                 is_own: bool = False) -> None:
        self._name, self._is_chosen, self._numbers, self._is_own = name, options.time_unit, numbers, is_own
        self._unit = chosen_unit(name, unit_in(name, TIME_UNITS), options.time_unit)
        self._dates = Dates(options.date_order, ahead)
        self._least, self._most = Decimal("Infinity"), Decimal(0)
        self._epochs: set[str | None] = set()  # the units in which the numbers are times since 1970

    def read(self, text: str) -> Decimal:
        """Returns seconds."""
        number = self._numbers.read(text)
        if number is None or number < 0:
            return moment_of(text, self._unit, self._numbers, self._dates)
        if number < self._least:
            self._least = number
        if number > self._most:
            self._most = number
        self._epochs.add(epoch := unit_of_epoch(number))
        return seconds_of(number, self._unit or epoch or "s")

    def judge(self, rows: int) -> None:
        """After the last row: refuses times that may have another unit. The longest path has so many rows."""
        since_1970 = " and ".join(sorted(filter(None, self._epochs)))
        span = self._most - self._least
        times = f"times from {plain(self._least)} to {plain(self._most)}"
        if self._unit:
            if since_1970 and not self._is_chosen and not self._epochs & {None, self._unit}:
                raise Refusal(f"{times} are {self._unit} by the name {self._name!r}, but dates in "
                              f"{since_1970}, expected --time-unit")
        elif None not in self._epochs or (self._is_own and self._epochs <= {None, "s"}):
            return
        elif since_1970 not in ("", "s") or span > 10 * YEAR:
            raise Refusal(f"{times} would span {span / YEAR:.0f} years as seconds, expected no stray time, "
                          "or --time-unit")
        elif rows > 1 and span / (rows - 1) >= LEAST_MS:
            raise Refusal(f"{times} in {self._name!r} may be seconds or a smaller unit, expected "
                          "--time-unit=s, --time-unit=ms or another")
