# SPDX-License-Identifier: MIT
"""How far apart two names of time zones are, by the system's database of zones."""

from datetime import datetime
from functools import lru_cache
from zoneinfo import ZoneInfo, available_timezones

from ..messages import Refusal


@lru_cache
def distance(first: str, other: str, year: int) -> int:
    """The seconds by which clocks in the other zone are ahead. A name such as CST has several meanings, so
    the places that use both names decide, if there are any."""
    zones = _zones(year)
    found = {zone[other] - zone[first] for zone in zones if first in zone and other in zone} or {
        theirs[other] - ours[first] for ours in zones if first in ours for theirs in zones if other in theirs}
    if len(found) != 1:
        raise Refusal(f"the time zones {first} and {other} have no certain distance, expected offsets such "
                      "as +02:00")
    return found.pop()


@lru_cache
def _zones(year: int) -> list[dict[str, int]]:
    """For each place, the offsets of its names in winter and in summer."""
    seasons = ([datetime(year, month, 1, tzinfo=ZoneInfo(key)) for month in (1, 7)]
               for key in available_timezones())
    return [{time.tzname() or "": int(offset.total_seconds())
             for time in times if (offset := time.utcoffset()) is not None} for times in seasons]
