"""Output of ping on Linux (iputils, BusyBox), macOS and BSD, in any language, and of irtt and ns-3."""

import re
from collections.abc import Iterable
from functools import lru_cache

from . import ping_ns3
from .dates import Dates
from .ping_run import LONGEST_LINE, Run, split_stamp
from ..messages import Refusal, note
from .spool import Spool

BEGIN = re.compile(r"(?:^|\s)PING(?:6?\s+(?P<host>[^\s(]+).*|6\(.* --> (?P<host6>\S+))"
                   r"|^\[Connecting\] connecting to (?P<irtt>\S+)")
COLON = re.compile(r"PING6\(|\S: \d+ ")  # macOS, BSD and BusyBox, which count from 0
# icmp_seq=1, seq=1 or icmp_req=1. A pattern that begins with letters is found much sooner.
NUMBERED = re.compile(r"eq[= ](?:(?<=\b[sr]eq.)|(?<=\bicmp_[sr]eq.))(\d{1,10})")
# Name, number and unit.
TIME = re.compile(r"(\w*) ?[=<] ?\+?(\d+(?:[.,]\d+)?(?:e[+-]\d+)?) ?([^\W\d]+)\b(?! ?[=<])")
MS_PER = {"s": 1000, "µs": 1e-3, "μs": 1e-3, "us": 1e-3, "ns": 1e-6}  # any other word is for milliseconds
ADDRESS = re.compile(r"\d+(?:\.\d+){3}"
                     r"|(?:[\da-fA-F:]*::[\da-fA-F:.]*[\da-fA-F]|(?:[\da-fA-F]+:){7}[\da-fA-F]+)(?:%\w+)?")
SUMMARY = re.compile(r"(?:^|\s)(?P<sent>\d+) [^\d,，、]+[,，、].*%(?:.*\b(?P<duration>\d+) ?[^\W\d]+$|)")
AVERAGE = re.compile(r"= ?[\d.]+/[\d.]+/")


def is_unix(start: str) -> bool:
    return any(re.search(r"^PING |\sPING .*\(|\b(icmp_)?[sr]eq=\d+ .*=\+?[\d.,]+ ?[^\W\d]", line)
               for line in map(str.strip, start.split("\n")) if len(line) <= LONGEST_LINE)


def read_unix(lines: Iterable[str], spool: Spool, dates: Dates) -> list[Run]:
    log = _Log(spool, dates)
    errors: dict[str, None] = {}
    for place, line in enumerate(map(str.strip, lines), 1):
        if len(line) > LONGEST_LINE:
            continue
        if ("PING" in line or "[Connecting]" in line) and (begin := BEGIN.search(line)):
            log.begin_run(begin)
        elif numbered := NUMBERED.search(line):
            try:
                log.add_ping(line, numbered, place)
            except Refusal as refusal:
                raise Refusal(str(refusal), place) from None
        elif re.match(r"ping6?: (?!sock)", line):  # ping -v begins with its sockets
            errors[line] = None
        elif "--- " in line:
            log.find_run(line)
        elif summary := SUMMARY.search(line):
            log.end_run(summary, place)
        elif AVERAGE.search(line) and not log.latest.first:
            raise Refusal(f"only a summary for {log.latest.host}, expected a line for each answer, "
                          "as ping prints them without -q")
    if errors:
        note(f"left out what ping could not reach: {'; '.join(errors)}")
    return log.runs


class _Log:
    """Several pings may write to one log at a time, so names and addresses tell which run a line is of."""

    def __init__(self, spool: Spool, dates: Dates) -> None:
        self._spool, self._dates = spool, dates
        self.runs: list[Run] = []
        self.latest = Run("", spool)
        self._named: dict[str, Run] = {}  # the latest run of each name and address
        self._bare: dict[str, set[int]] = {}  # the answers of runs that lack their first line
        self._is_open = False  # between the first line of a run and its summary

    def begin_run(self, line: re.Match[str]) -> None:
        is_of_ns3 = bool(ping_ns3.BEGIN.search(line[0]))
        self.latest = Run(line["host"] or line["host6"] or line["irtt"], self._spool, is_of_ns3=is_of_ns3,
                          counts_from_0=is_of_ns3 or bool(COLON.search(line[0])))
        self.runs.append(self.latest)
        self._named |= dict.fromkeys([self.latest.host, *ADDRESS.findall(line[0])], self.latest)
        self._bare.clear()
        self._is_open = True

    def add_ping(self, line: str, numbered: re.Match[str], place: int) -> None:
        number, milliseconds = int(numbered[1]), _round_trip(line[numbered.end():])
        if milliseconds is None:
            self.latest.add(number, None, None, place)
            return
        at, before = split_stamp(line[:numbered.start() - 1], self._dates)
        name = _sender(before)
        is_again = number in self._bare.get(name, ()) and "DUP" not in line
        if is_again or (name not in self._named and not self._is_open):
            self._named[name], self._bare[name] = Run(name, self._spool, is_cut=True), set()
            self.runs.append(self._named[name])
        self._bare.get(name, set()).add(number)
        self.latest = self._named.get(name, self.latest)
        self.latest.add(number, milliseconds, at, place)

    def find_run(self, line: str) -> None:
        """Reads the line above a summary, which names the host."""
        self.latest = next((self._named[word] for word in line.split() if word in self._named), self.latest)

    def end_run(self, summary: re.Match[str], place: int) -> None:
        run, sent = self.latest, int(summary["sent"])
        if run.is_of_ns3 or ping_ns3.is_summary(summary.string):
            ping_ns3.end_run(run, sent, summary.string, place)
        else:
            run.sent, run.duration = sent, int(summary["duration"] or 0) / 1000
        self._is_open = False


@lru_cache(maxsize=4096)
def _round_trip(rest: str) -> float | None:
    """The only time behind the number of an answer, or the one that is called so; in ms."""
    times = TIME.findall(rest)
    named = times if len(times) < 2 else [each for each in times if each[0].lower() in ("rtt", "time")]
    if times and len(named) != 1:
        raise Refusal(f"{len(times)} times in a line, expected the output of ping, fping or irtt, or one "
                      "time that is called rtt")
    return round(float(named[0][1].replace(",", ".")) * MS_PER.get(named[0][2], 1), 6) if named else None


@lru_cache(maxsize=4096)
def _sender(before: str) -> str:
    """The address in what stands before the number of an answer, or else the last word."""
    words = [word.strip("(),:") for word in before.removesuffix("icmp_").split()]
    return (ADDRESS.findall(before) or list(filter(None, words)) or ["host"])[-1]
