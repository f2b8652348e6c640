"""Output of ping on Linux (iputils, BusyBox), macOS and BSD, in any language, and of irtt and ns-3."""

import re
from decimal import Decimal

from . import ping_ns3
from .ping_run import Ping, Run
from .program import Refusal, note
from .values import DATE, date

BEGIN = re.compile(r"(?:^|\s)PING(?:6?\s+(?P<host>[^\s(]+).*|6\(.* --> (?P<host6>\S+))"
                   r"|^\[Connecting\] connecting to (?P<irtt>\S+)")
COLON = re.compile(r"PING6\(|\S: \d+ ")  # macOS, BSD and BusyBox, which count from 0
NUMBERED = re.compile(r"\b(?:icmp_)?[sr]eq[= ](\d+)")
# Name, number and unit.
TIME = re.compile(r"(\w*) ?[=<] ?\+?(\d+(?:[.,]\d+)?(?:e[+-]\d+)?) ?([^\W\d]+)\b(?! ?[=<])")
MS_PER = {"s": 1000, "µs": 1e-3, "μs": 1e-3, "us": 1e-3, "ns": 1e-6}  # any other word is for milliseconds
SECONDS = re.compile(r"\[(\d+\.\d+)\]")  # as ping -D writes them
ADDRESS = re.compile(r"\d+(?:\.\d+){3}"
                     r"|(?:[\da-fA-F:]*::[\da-fA-F:.]*[\da-fA-F]|(?:[\da-fA-F]+:){7}[\da-fA-F]+)(?:%\w+)?")
SUMMARY = re.compile(r"(?:^|\s)(?P<sent>\d+) [^\d,，、]+[,，、].*%(?:.*\b(?P<duration>\d+) ?[^\W\d]+$|)")
AVERAGE = re.compile(r"= ?[\d.]+/[\d.]+/")


def is_unix(text: str) -> bool:
    return re.search(r"^\s*PING |\sPING .*\(|\b(icmp_)?[sr]eq=\d+ .*=\+?[\d.,]+ ?[^\W\d]", text,
                     re.MULTILINE) is not None


def read_unix(text: str) -> list[Run]:
    log = _Log()
    errors = []
    for place, line in enumerate(map(str.strip, text.split("\n")), 1):
        begin, numbered, summary = BEGIN.search(line), NUMBERED.search(line), SUMMARY.search(line)
        if begin:
            log.begin_run(begin)
        elif numbered:
            log.add_ping(line, numbered, place)
        elif re.match(r"ping6?: (?!sock)", line):  # ping -v begins with its sockets
            errors.append(line)
        elif "--- " in line:
            log.find_run(line)
        elif summary:
            log.end_run(summary, place)
        elif AVERAGE.search(line) and not log.latest.answers():
            raise Refusal(f"only a summary for {log.latest.host}, expected a line for each answer, "
                          "as ping prints them without -q")
    if errors:
        note(f"left out what ping could not reach: {'; '.join(dict.fromkeys(errors))}")
    return log.runs


class _Log:
    """Several pings may write to one log at a time, so names and addresses tell which run a line is of."""

    def __init__(self) -> None:
        self.runs: list[Run] = []
        self.latest = Run("")
        self._named: dict[str, Run] = {}  # the latest run of each name and address
        self._bare: dict[str, set[int]] = {}  # the answers of runs that lack their first line
        self._is_open = False  # between the first line of a run and its summary

    def begin_run(self, line: re.Match[str]) -> None:
        is_of_ns3 = bool(ping_ns3.BEGIN.search(line[0]))
        self.latest = Run(line["host"] or line["host6"] or line["irtt"], is_of_ns3=is_of_ns3,
                          counts_from_0=is_of_ns3 or bool(COLON.search(line[0])))
        self.runs.append(self.latest)
        self._named |= dict.fromkeys([self.latest.host, *ADDRESS.findall(line[0])], self.latest)
        self._bare.clear()
        self._is_open = True

    def add_ping(self, line: str, numbered: re.Match[str], place: int) -> None:
        number, before = int(numbered[1]), line[:numbered.start()]
        milliseconds = _round_trip(line[numbered.end():], place)
        if milliseconds is None:
            self.latest.pings.append(Ping(number, None, _stamp(before), place))
            return
        name = _sender(before)
        is_again = number in self._bare.get(name, ()) and "DUP" not in line
        if is_again or (name not in self._named and not self._is_open):
            self._named[name], self._bare[name] = Run(name, is_cut=True), set()
            self.runs.append(self._named[name])
        self._bare.get(name, set()).add(number)
        self.latest = self._named.get(name, self.latest)
        self.latest.pings.append(Ping(number, milliseconds, _stamp(before), place))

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


def _round_trip(rest: str, place: int) -> float | None:
    """The only time behind the number of an answer, or the one that is called so; in ms."""
    times = TIME.findall(rest)
    named = times if len(times) < 2 else [each for each in times if each[0].lower() in ("rtt", "time")]
    if times and len(named) != 1:
        raise Refusal(f"{len(times)} times in a line, expected the output of ping, fping or irtt, or one "
                      "time that is called rtt", place)
    return round(float(named[0][1].replace(",", ".")) * MS_PER.get(named[0][2], 1), 6) if named else None


def _sender(before: str) -> str:
    """The address in what stands before the number of an answer, or else the last word."""
    words = [word.strip("(),:") for word in before.split()]
    return (ADDRESS.findall(before) or list(filter(None, words)) or ["host"])[-1]


def _stamp(before: str) -> Decimal | None:
    seconds, day = SECONDS.search(before), DATE.search(before)
    return Decimal(seconds[1]) if seconds else date(day[0]) if day else None
