# SPDX-License-Identifier: MIT
"""Dates in any spelling that dateutil knows. They are in UTC unless they have an offset."""

import re
from collections.abc import Iterable
from datetime import datetime
from decimal import Decimal
from functools import lru_cache

from dateutil import parser  # type: ignore[import]

from .program import Refusal

ORDERS = ("dmy", "mdy")
CLOCK = re.compile(r"(?:(?<![\w:.])|(?<=\d[Tt]))(\d\d?):([0-5]\d)(?::([0-5]\d)(?:[.,](\d+))?)?(?!:?\d)")
DAY = re.compile(r"\d{4}([-/.])\d\d?\1\d\d?|\d\d?([-/.])\d\d?\2\d{4}")  # without a time
YEAR_LAST = re.compile(r"(?<![\d./-])(?P<one>\d\d?)([-/.])(?P<other>\d\d?)\2(?P<year>\d+)")
LONGEST = 100  # characters


def is_date(text: str) -> bool:
    return _parts(text, False) is not None


class Dates:
    """Reads the dates of one file. The first one such as 31/05/2025 tells the order of all others. It may be
    among the cells that are known `ahead`."""

    def __init__(self, order: str | None = None, ahead: Iterable[str] = ()) -> None:
        self._order, self._ahead = order, ahead

    def read(self, text: str, among_words: bool = False) -> Decimal | None:
        """Returns the seconds since 1970 with all their digits, and nothing for what is no date."""
        if not (parts := _parts(text, among_words)):
            return None
        hours, seconds = parts
        if not self._order and len(set(hours.values())) > 1:
            self._order = self._order_ahead(text)
        if not self._order and len(hours) == 1:
            (self._order,) = hours
        if (hour := hours.get(self._order or "dmy")) is None:
            raise Refusal(f"{text!r} among dates in the order {self._order}, expected one order")
        return hour + seconds

    def _order_ahead(self, unclear: str) -> str:
        for text in self._ahead:
            if (parts := _parts(text, False)) and len(parts[0]) == 1:
                return next(iter(parts[0]))
        raise Refusal(f"{unclear!r} may begin with the day or with the month, expected --date-order=dmy or "
                      "--date-order=mdy")


def _parts(text: str, among_words: bool) -> tuple[dict[str, int], Decimal] | None:
    """The whole hour and the seconds since then. dateutil is slow, so it parses each hour only once."""
    if len(text) > LONGEST:
        return None
    if (clock := CLOCK.search(text)) and (among_words or clock.start()):  # a log may lack the day
        hours = _hours(f"{text[:clock.end(1)]}:00{text[clock.end():]}", among_words)
        seconds = 60 * int(clock[2]) + Decimal(f"{clock[3] or 0}.{clock[4] or ''}")
    else:
        hours, seconds = _hours(text, False) if DAY.fullmatch(text) else {}, Decimal(0)
    return (hours, seconds) if hours else None


@lru_cache(maxsize=1024)
def _hours(text: str, among_words: bool) -> dict[str, int]:
    """The seconds since 1970 in each order that the date allows. With points, the day comes first."""
    is_day_first = dict.fromkeys(ORDERS, False)
    if day := YEAR_LAST.search(text):
        if day[2] == "-" and len(day["year"]) < 4:  # the year may come first
            return {}
        months = {"dmy": day["other"], "mdy": day["other" if day[2] == "." else "one"]}
        is_day_first = {order: order == "dmy" or day[2] == "." for order in ORDERS if int(months[order]) < 13}
    text = re.sub(r"(?i)(GMT|UTC)(?=[+-])", "", text)  # or dateutil inverts the sign, as POSIX does
    try:
        return {order: int(parser.parse(text, default=datetime(1970, 1, 1), dayfirst=is_first,
                                        fuzzy=among_words, tzinfos=lambda _, offset: offset or 0).timestamp())
                for order, is_first in is_day_first.items()}
    except (ValueError, OverflowError):
        return {}
