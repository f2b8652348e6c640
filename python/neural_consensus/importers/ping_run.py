"""What a log says about one run of ping, and the times in front of its lines."""

import re
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, field
from decimal import Decimal
from itertools import count
from typing import NamedTuple

from .dates import CLOCK, Dates
from ..messages import Refusal
from .spool import Spool
from .values import MS_PER, unit_of_epoch

WRAP = 65536  # ping counts in 16 bits
MOST_BACK = 0.1  # seconds by which a clock may be put back
LONGEST_LINE = 500  # characters; ping writes none that is longer, and patterns would take long on it
SECONDS = re.compile(r"\[(\d+\.\d+)\]")  # as ping -D writes them
SINCE_1970 = re.compile(r"(?<![\w.:])\d{10,19}(?:[.,]\d+)?")  # as date +%s does
AFTER_CLOCK = re.compile(r"(?: ?[AP]M\b)?"
                         r"(?: ?(?!PING)(?:Z|[A-Z]{3,4}|[+-]\d\d(?::?\d\d)?)\b)?(?: 20\d\d\b)?")


def split_stamp(text: str, dates: Dates) -> tuple[float | None, str]:
    """Returns the seconds that stand in front of a line, if any, and the text behind them."""
    if found := SECONDS.search(text):
        return float(found[1]), text[found.end():]
    if clock := CLOCK.search(text):
        end = zone.end() if (zone := AFTER_CLOCK.match(text, clock.end())) else clock.end()
        if (moment := dates.read(text[:end], among_words=True)) is None:
            raise Refusal(f"time {text[:end]!r}, expected a date such as 2020-09-13 12:26:40")
        return float(moment), text[end:]
    if (found := SINCE_1970.search(text)) and (
            unit := unit_of_epoch(number := Decimal(found[0].replace(",", ".")))):
        return float(number * MS_PER[unit] / 1000), text[found.end():]
    return None, text


class Answer(NamedTuple):
    number: int
    at: float | None  # when it came, in seconds, if the log says it
    rtt: float  # ms
    line: int


ANSWER = len(Answer._fields) - 1  # values of a row in the spool, whose key is the number


@dataclass
class Run:
    """Its answers wait in a spool, and it keeps only what sums them up."""

    host: str
    spool: Spool
    counts_from_0: bool = False
    is_cut: bool = False  # whether the log may lack its first pings
    is_of_ns3: bool = False  # whose summary tells the interval only roughly
    is_of_windows: bool = False  # which has no option for the interval, and waits for a lost ping
    sent: int = 0  # number of pings
    duration: float = 0  # s from the first ping to the last, if the summary says it
    number: int | None = None  # of the last line
    lowest: int = 0  # of the numbers
    highest: int = 0
    first: Answer | None = None
    last: Answer | None = None
    longest: float = 0  # ms, of the round trips
    has_fractions: bool = False  # of seconds in its times
    gaps: Counter[float] = field(default_factory=Counter)  # s between two pings, by the times of answers
    _part: int = field(default_factory=count().__next__)  # of the spool
    _answered: int = 0  # the highest number of an answer
    _shift: int = 0  # from the numbers of the log to those from 1

    def add(self, number: int, rtt: float | None, at: float | None, line: int) -> None:
        """Takes the line of a ping. The numbers go on where ping begins again at 0."""
        if self.number is None:
            self.number = self.lowest = number
        self.number = number = number + WRAP * round((self.number - number) / WRAP)
        self.lowest, self.highest = min(self.lowest, number), max(self.highest, number)
        if rtt is None:
            return
        answer = Answer(number, at, rtt, line)
        if self.last:
            self._compare(self.last, answer)
        self.first, self.last = self.first or answer, answer
        self.longest, self._answered = max(self.longest, rtt), max(self._answered, number)
        self.has_fractions = self.has_fractions or bool(at and at % 1)
        self.spool.add(self._part, *answer)

    def _compare(self, before: Answer, after: Answer) -> None:
        if before.at is None or after.at is None:
            if before.at != after.at:
                raise Refusal("times for some answers only, expected them for all or none", after.line)
        elif before.at - after.at > MOST_BACK:
            raise Refusal(f"printed at {after.at} after {before.at}, expected rising times: where the clock "
                          "was put back, begin another log", after.line)
        elif after.number > before.number:
            gap = (after.at - after.rtt / 1000) - (before.at - before.rtt / 1000)
            self.gaps[gap / (after.number - before.number)] += 1

    def end(self) -> None:
        """After the last line: counts the pings from 1, also if there is no summary."""
        if self.number is None:
            return
        self._shift = int(self.counts_from_0 or self.lowest == 0)
        # Where several runs share a log, only answers tell their run.
        self.sent = max(self.sent, (self._answered if self.sent else self.highest) + self._shift)
        if self.is_cut:  # nobody knows whether the pings before its first line were answered
            sent = self.highest - self.lowest + 1 + (self.sent - self.highest - self._shift) % WRAP
            self.duration *= (sent - 1) / max(self.sent - 1, 1)
            self.sent, self._shift = sent, 1 - self.lowest

    def answers(self) -> Iterator[tuple[int, float | None, float, int]]:
        """As `Answer` has them, by their numbers from 1. A repeated answer is no second one."""
        before = None
        for number, at, rtt, line in self.spool.sorted(self._part):
            if number != before:
                yield number + self._shift, at, rtt, line
            before = number
