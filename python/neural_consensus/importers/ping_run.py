"""What a log says about one run of ping."""

from dataclasses import dataclass, field
from decimal import Decimal

WRAP = 65536  # ping counts in 16 bits


@dataclass
class Ping:
    number: int
    rtt: float | None = None  # ms; None if no answer came
    at: Decimal | None = None  # when the answer came, in seconds, if the log says it
    line: int | None = None  # of the log


@dataclass
class Run:
    host: str
    pings: list[Ping] = field(default_factory=list)  # those that have a line
    sent: int = 0  # number of pings
    duration: float = 0  # s from the first ping to the last, if the summary says it
    interval: float = 0  # s, the same
    counts_from_0: bool = False
    is_of_ns3: bool = False  # whose summary tells the interval only roughly
    is_cut: bool = False  # whether the log may lack its first pings

    def answers(self) -> list[Ping]:
        return [ping for ping in self.pings if ping.rtt is not None]

    def count_from_1(self) -> None:
        """Lets the numbers go on where ping begins again at 0, and adds a summary if there is none."""
        rounds = 0
        before = self.pings[0].number if self.is_cut and self.pings else 0
        for ping in self.pings:
            rounds += round((before - ping.number) / WRAP)
            before = ping.number
            ping.number += rounds * WRAP
        if self.counts_from_0 or (self.pings and self.pings[0].number == 0):
            for ping in self.pings:
                ping.number += 1
        # Where several runs share a log, only answers tell their run.
        counted = self.answers() if self.sent else self.pings
        self.sent = max([self.sent, *(ping.number for ping in counted)])
        self.interval = self.duration / max(1, self.sent - 1)
        if self.is_cut and self.pings:
            self._begin_with_first_line()

    def _begin_with_first_line(self) -> None:
        """Nobody knows whether pings before the first line of a log that was cut were answered."""
        last = max(ping.number for ping in self.pings)
        skipped = min(ping.number for ping in self.pings) - 1
        self.sent = last + (self.sent - last) % WRAP - skipped
        for ping in self.pings:
            ping.number -= skipped

    def begin_with(self, earlier: "Run") -> None:
        """Adds an earlier run without answers, whose times nobody knows, as lost pings."""
        for ping in self.pings:
            ping.number += earlier.sent
        self.sent += earlier.sent
