"""Logs of ping: when each ping was sent, and the trace that they become."""

from argparse import Namespace
from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from decimal import Decimal
from itertools import chain, pairwise
from statistics import median
from typing import TextIO

from .. import measure_network
from .dates import Dates
from .losses import ALL, NONE
from .names import Spellings, source_in
from .ping_fping import is_fping, read_fping
from .ping_run import ANSWER, Run
from .ping_unix import is_unix, read_unix
from .ping_windows import is_windows, read_windows
from ..messages import Refusal, note
from .spool import Spool
from .trace import Sample, write_trace
from .values import median_of

Ping = tuple[float, float | None]  # when it was sent in s, and its round trip in ms if it has one
ROUNDING = 2  # s by which a time in whole seconds may differ from that of a regular ping


@dataclass
class Log:
    start: str  # which tells the program that wrote it
    lines: Iterator[str]

    def __iter__(self) -> Iterator[str]:
        return self.lines


def is_ping(start: str) -> bool:
    return is_unix(start) or is_windows(start) or is_fping(start)


def read_runs(log: Log, spool: Spool, options: Namespace) -> list[Run]:
    dates = Dates(options.date_order)
    if not is_unix(log.start) and is_windows(log.start):
        runs = read_windows(log, spool, dates, options.lost_status or ())
    elif options.lost_status:
        raise Refusal("a log with numbered pings, expected no --lost-status")
    else:
        runs = (read_unix if is_unix(log.start) else read_fping)(log, spool, dates)
    for run in runs:
        run.end()
    if not any(run.sent for run in runs):
        raise Refusal("no pings, expected a line for each answer")
    return [run for run in runs if run.sent]


def interval_of(run: Run, chosen: float | None) -> float:
    """Seconds between two pings, or 0 if neither the run nor the user tells them."""
    if run.has_fractions and run.gaps:
        return median_of(run.gaps)
    if run.duration and run.sent > 1 and not (chosen and run.is_of_ns3):
        return run.duration / (run.sent - 1)
    if chosen:
        return chosen
    if run.is_of_windows and run.sent > 1:
        gaps = {gap: count for gap, count in run.gaps.items() if gap < ROUNDING + 0.5}  # without timeouts
        return sum(round(gap) * count for gap, count in gaps.items()) / sum(gaps.values()) if gaps else 1
    first, last = run.first, run.last
    if first and last and first.at is not None and last.at is not None and last.number > first.number:
        return (last.at - first.at) / (last.number - first.number)
    return 0


def sendings(run: Run, interval: float, is_strict: bool = False) -> Iterator[tuple[int, float, float]]:
    """Yields number, time of sending and round trip of each answered ping. Whole seconds are too coarse for
    each ping, so they count only for the first, and where the pings were not regular."""
    anchor, since = 1, 0.0  # a ping and its time, from which on pings are regular
    for place, (number, at, rtt, line) in enumerate(run.answers()):
        sent = since + (number - anchor) * interval
        if at is None:
            pass
        elif run.has_fractions:
            sent = at - rtt / 1000
        elif not place or abs(sent + rtt / 1000 - at) > ROUNDING:
            if place and is_strict:
                raise Refusal("times in whole seconds, and no regular pings, expected times such as ping -D "
                              "writes", line)
            sent = at - rtt // 1000
            anchor, since = number, sent
        yield number, sent, rtt


class Pings:
    """Of one host that has answered. Its runs follow each other without the time between them."""

    def __init__(self, runs: list[Run], chosen: float | None, keeps_short_breaks: bool) -> None:
        self._keeps_short_breaks = keeps_short_breaks
        intervals = [interval_of(run, chosen) for run in runs]
        known = [_period(run, each) if runs[1:] else each for run, each in zip(runs, intervals) if each]
        if not known and sum(run.sent for run in runs) > 1:
            raise Refusal(f"the log does not tell the time between two pings to {runs[0].host}, expected "
                          "--interval=SECONDS, which is 1 unless ping had the option -i")
        self._usual = median(known or [0])
        self._runs = [(run, each or self._usual) for run, each in zip(runs, intervals)]
        silent = next(place for place, run in enumerate(runs) if run.first)
        run, interval = self._runs[silent]
        self.begin = 0.0  # when the first ping was sent
        if run.first and run.first.at is not None:
            before = sum((run.sent - 1) * each + self._usual for run, each in self._runs[:silent])
            self.begin = next(_pings_of(run, interval))[0] - before
        elif known:
            note("the log has no times, as ping -D writes them: a ping every {:g} s", interval)

    def __iter__(self) -> Iterator[Ping]:
        last, shift = None, 0.0
        for run, interval in self._runs:
            pings = _pings_of(run, interval)
            first = next(pings)
            is_timed = bool(run.first and run.first.at is not None)
            longest_break = 2 * interval + 1 if self._keeps_short_breaks else 0
            if last is None:
                shift = self.begin - first[0]
            elif not (is_timed and 0 < first[0] + shift - last <= longest_break):
                shift = last + self._usual - first[0]
                if is_timed:
                    note("the time between the runs of ping is left out")
            for sent, rtt in chain([first], pings):
                yield (last := sent + shift), rtt


def _pings_of(run: Run, interval: float) -> Iterator[Ping]:
    if not run.first:
        return ((number * interval, None) for number in range(run.sent))
    return measure_network.with_lost_pings(sendings(run, interval), run.sent, interval)


def _period(run: Run, interval: float) -> float:
    """The usual time between two pings, lost ones included."""
    times = (sent for sent, _ in measure_network.heartbeats(_pings_of(run, interval)))
    return median_of(Counter(after - before for before, after in pairwise(times)) or Counter([interval]))


@dataclass
class _Samples:
    pings: Pings

    def __iter__(self) -> Iterator[Sample]:
        for sent, rtt in measure_network.in_milliseconds(self.pings):
            time = Decimal(sent).scaleb(-3)
            yield Sample(time, None, ALL) if rtt is None else Sample(time, Decimal(str(rtt)), NONE)


class PingTrace:
    """A trace needs a time in which all paths were measured. Hosts may have been pinged one after the other,
    and one that never answered is unreachable at all times."""

    def __init__(self, log: Log, options: Namespace) -> None:
        runs: dict[str, list[Run]] = {}
        spellings = Spellings()
        for run in read_runs(log, Spool(ANSWER), options):
            runs.setdefault(spellings.first(run.host), []).append(run)
        source = source_in(options)
        pings = {host: Pings(own, options.interval, keeps_short_breaks=True) for host, own in runs.items()
                 if any(run.first for run in own)}
        silent = ", ".join(host for host in runs if host not in pings)
        if not pings:
            raise Refusal(f"no answer from {silent}, expected at least one")
        # A single ping stands for all times.
        series = [own for host, own in pings.items() if sum(run.sent for run in runs[host]) > 1]
        if series[1:] and max(own.begin for own in series) > min(max(at for at, _ in own) for own in series):
            note("the hosts were not pinged at the same time, so the times of each begin at 0 s")
            for own in series:
                own.begin = 0
        if silent:
            note(f"no answer from {silent}: all packets to and from there are lost")
        begin = min(next(iter(_Samples(own))).time for own in pings.values())
        lost: Iterable[Sample] = [Sample(begin, None, ALL)]
        self._paths = {(source, host): _Samples(pings[host]) if host in pings else lost
                       for host in runs}

    def write(self, out: TextIO) -> None:
        write_trace("rtt", self._paths, False, out)
