# SPDX-License-Identifier: MIT
"""Dates in any spelling that dateutil knows. They are in UTC unless they have an offset. The name
of a time zone counts relative to the first one of the file."""

import re
from collections.abc import Iterable
from datetime import datetime
from decimal import Decimal
from functools import lru_cache
from typing import NamedTuple

from dateutil import parser  # type: ignore[import]

from ..messages import Refusal
from .time_zones import distance

ORDERS = ("dmy", "mdy", "ymd")
CLOCK = re.compile(r"(?:(?<![\w:.])|(?<=\d[Tt]))(\d\d?):([0-5]\d)(?::([0-5]\d)(?:[.,](\d+))?)?(?!:?\d)")
DAY = re.compile(r"\d{4}([-/.])\d\d?\1\d\d?|\d\d?([-/.])\d\d?\2\d{4}")  # without a time
YEAR_LAST = re.compile(r"(?<![\d./-])(?P<one>\d\d?)([-/.])(?P<other>\d\d?)\2(?P<year>\d+)")
LONGEST = 100  # characters
NO_YEAR = 1972  # a leap year, for dates without one
LEAP_DAY = range(int(datetime.fromisoformat("1972-02-29T00:00+00:00").timestamp()),
                 int(datetime.fromisoformat("1972-03-01T00:00+00:00").timestamp()))


class Hour(NamedTuple):
    seconds: int  # since 1970
    year: int
    zone: str  # UTC for an offset, and empty without a zone


def is_date(text: str) -> bool:
    return _parts(text, False) is not None


class Dates:
    """Reads the dates of one file. The first one such as 31/05/2025 tells the order of all others. It may be
    among the cells that are known `ahead`."""

    def __init__(self, order: str | None = None, ahead: Iterable[str] = ()) -> None:
        self._order, self._ahead = order, ahead
        self._zone, self._has_leap_day = "", False

    def read(self, text: str, among_words: bool = False) -> Decimal | None:
        """Returns the seconds since 1970 with all their digits, and nothing for what is no date."""
        if not (parts := _parts(text, among_words)):
            return None
        hours, seconds = parts
        if not self._order and len(set(hours.values())) > 1:
            self._order = self._order_ahead(text, set(hours))
        if not self._order and len(hours) == 1:
            (self._order,) = hours
        if (hour := hours.get(self._order or next(iter(hours)))) is None:
            raise Refusal(f"{text!r} among dates in the order {self._order}, expected one order")
        return self._seconds_of(hour) + seconds

    def _seconds_of(self, hour: Hour) -> int:
        self._zone = self._zone or hour.zone
        seconds = hour.seconds
        if hour.year == NO_YEAR:
            self._has_leap_day = self._has_leap_day or seconds in LEAP_DAY
            seconds -= len(LEAP_DAY) * (2 * 365 + (seconds >= LEAP_DAY.stop and not self._has_leap_day))
        if hour.zone not in ("", self._zone):
            seconds -= distance(self._zone, hour.zone, hour.year)
        return seconds

    def _order_ahead(self, unclear: str, orders: set[str]) -> str:
        for text in self._ahead:
            if parts := _parts(text, False):
                orders = orders & parts[0].keys() or orders
                if len(orders) == 1:
                    return orders.pop()
        choices = " or ".join(f"--date-order={order}" for order in sorted(orders))
        raise Refusal(f"{unclear!r} may be several dates, expected {choices}")


def _parts(text: str, among_words: bool) -> tuple[dict[str, Hour], Decimal] | None:
    """The whole hour and the seconds since then. dateutil is slow, so it parses each hour only once."""
    if len(text) > LONGEST:
        return None
    if (clock := CLOCK.search(text)) and (among_words or clock.start()):  # a log may lack the day
        hours = _hours(f"{text[:clock.end(1)]}:00{text[clock.end():]}".lstrip("[( " if among_words else ""))
        seconds = 60 * int(clock[2]) + Decimal(f"{clock[3] or 0}.{clock[4] or ''}")
    else:
        hours, seconds = _hours(text) if DAY.fullmatch(text) else {}, Decimal(0)
    return (hours, seconds) if hours else None


@lru_cache(maxsize=1024)
def _hours(text: str) -> dict[str, Hour]:
    """The hour in each order that the date allows. With points, the day comes first."""
    readings = dict.fromkeys(ORDERS, "mdy")  # dateutil's own order, for a date that has only one reading
    if day := YEAR_LAST.search(text):
        if day[2] == "-" and len(day["year"]) < 4:  # the year may come first
            return {}
        months = {"dmy": day["other"], "mdy": day["one"], "ymd": day["other"]}
        readings = {order: "dmy" if day[2] == "." else order for order in ORDERS}
        readings = {order: reading for order, reading in readings.items() if int(months[reading]) < 13
                    and (reading != "ymd" or (len(day["one"]) == 2 and int(day["year"]) < 32))}
    text = re.sub(r"(?i)(GMT|UTC)(?=[+-])", "", text)  # or dateutil inverts the sign, as POSIX does
    return {order: hour for order, reading in readings.items() if (hour := _parse(text, reading))}


def _parse(text: str, order: str) -> Hour | None:
    zones = [""]

    def offset_of(name: str | None, offset: int | None) -> int:
        zones.append("UTC" if offset is not None else name or "")
        return offset or 0

    try:
        time = parser.parse(text, default=datetime(NO_YEAR, 1, 1), dayfirst=order == "dmy",
                            yearfirst=order == "ymd", tzinfos=offset_of)
        return Hour(int(time.timestamp()), time.year, zones[-1])
    except (ValueError, OverflowError):
        return None
