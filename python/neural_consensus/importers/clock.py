"""Times of a recording, in any unit or as dates."""

import re
from decimal import Decimal

from .dates import Dates
from ..messages import Refusal
from .values import UNITS, Numbers, unit_of_epoch

WITH_UNIT = re.compile(r"(.*\d[.]?)\s*([^\W\d_]+)")
SHIFTS = {"s": 0, "ms": -3, "us": -6, "ns": -9}
LATEST = 3_000_000_000  # seconds from 0 that a heartbeats.csv may have


class Clock:
    """Reads times in seconds with all their digits."""

    def __init__(self, units: dict[str, str | None], separator: str, dates: Dates) -> None:
        self._units = units  # of each column, as far as they are known
        self._numbers, self._dates = Numbers(separator), dates

    def read(self, column: str, text: str) -> Decimal:
        number, unit = self._numbers.read(text), self._units[column]
        if number is None:
            moment = self._dates.read(text)
            if moment is not None:
                return moment
            found = WITH_UNIT.fullmatch(text)
            unit = UNITS.get(found[2].replace("µ", "μ").lower()) if found else None
            number = self._numbers.read(found[1]) if found and unit in SHIFTS else None
            if number is None:
                raise Refusal(f"{column} {text!r}, expected a time")
        unit = unit or self._told_by(number)
        seconds = number.scaleb(SHIFTS[unit])
        if abs(seconds) > LATEST:
            raise Refusal(f"{column} {text!r} in {unit}, expected at most {LATEST} s; --unit sets the unit")
        return seconds

    def _told_by(self, number: Decimal) -> str:
        """Times since 1970 tell their unit: in any other they would be in another century."""
        unit = unit_of_epoch(number)
        if not unit:
            raise Refusal(f"the file does not say the unit of time {number}, expected an option such as "
                          "--unit=ms")
        self._units = {column: known or unit for column, known in self._units.items()}
        return unit
