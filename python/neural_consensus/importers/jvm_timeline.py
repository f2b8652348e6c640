# SPDX-License-Identifier: MIT
"""Puts the pauses of a JVM's log on one axis of time, across restarts and lines without a time."""

from collections.abc import Iterator
from typing import NamedTuple

from .jvm_pause import Pause, Time
from .jvm_rotation import OVERLAP
from ..messages import note

STEP = 1  # second before a pause that follows at an unknown time


class Row(NamedTuple):
    """Times are in seconds; shares of the heap are None where the log does not tell them."""

    start: float
    length: float
    young_before: float | None = None
    old_after: float | None = None

    @property
    def end(self) -> float:
        """Of the pause."""
        return self.start + self.length


def rows_of(pauses: list[Pause], prefers_dates: bool = False) -> list[Row]:
    """One for each pause, in the same order. At least one pause has to have a time."""
    timed = [pause for pause in pauses if pause.time.is_known]
    times = list(_completed([pause.time for pause in timed]))
    dates = [time.date for time in times if time.date is not None]
    by_date = len(dates) == len(times) and (prefers_dates or any(time.uptime is None for time in times))
    starts = iter(dates if by_date else _one_after_the_other(timed, times))
    rows: list[Row] = []
    waiting: list[float] = []  # lengths of pauses without a time
    for pause in pauses:
        if pause.time.is_known:
            row = Row(next(starts), pause.length, pause.young_before, pause.old_after)
            rows += [*_between(waiting, rows[-1] if rows else None, row), row]
            waiting = []
        else:
            waiting.append(pause.length)
    return rows + list(_between(waiting, rows[-1], None))


def merged(rows: list[Row]) -> list[Row]:
    """In the order of time. Pauses that overlap are one, such as a collection and its safepoint."""
    found: list[Row] = []
    for row in sorted(rows, key=lambda row: row.start):
        if found and row.start <= found[-1].end:
            first = found.pop()
            heap = row[2:] if first[2:] == (None, None) else first[2:]
            row = Row(first.start, max(first.length, row.start - first.start + row.length), *heap)
        found.append(row)
    return found


def _completed(times: list[Time]) -> Iterator[Time]:
    """A line with only a date or only an uptime gets the other by the last line with both."""
    uptime_then = date_then = None
    for uptime, date in times:
        if uptime is not None and date is not None:
            uptime_then, date_then = uptime, date
        elif uptime_then is not None and date_then is not None:
            if date is not None:
                uptime = uptime_then + date - date_then
            elif uptime is not None and uptime >= uptime_then - OVERLAP:
                date = date_then + uptime - uptime_then
            else:
                uptime_then = date_then = None  # the JVM has restarted
        yield Time(uptime, date)


def _one_after_the_other(pauses: list[Pause], times: list[Time]) -> Iterator[float]:
    """The starts, with each life of the JVM behind the one before."""
    shift, before, was_date = 0.0, None, False
    for pause, time in zip(pauses, times):
        is_date = time.uptime is None
        row = Row((time.date if is_date else time.uptime) or 0, pause.length)
        if before and (is_date != was_date or row.end < before.start - OVERLAP):
            if is_date != was_date:
                note("dates and uptimes take turns at {}, so the rest follows at once", pause.line.place)
            else:
                note("the time goes back from {:.3f} to {:.3f} s at {}, so the rest follows at once",
                     before.start, row.start, pause.line.place)
            shift += before.end + STEP - row.start
        before, was_date = row, is_date
        yield row.start + shift


def _between(lengths: list[float], before: Row | None, after: Row | None) -> Iterator[Row]:
    """Spreads pauses without a time evenly between their neighbours. The first one is the pause before it
    once more, if the two are about as long."""
    if before and lengths and before.length / 2 < lengths[0] < 2 * before.length:
        before, lengths = Row(before.start, lengths[0]), lengths[1:]
        yield before
    gaps = len(lengths) + 1
    step = max(after.start - before.end - sum(lengths), 0) / gaps if before and after else STEP
    end = before.end if before else (after.start if after else 0) - sum(lengths) - gaps * step
    for length in lengths:
        yield Row(end + step, length)
        end += step + length
