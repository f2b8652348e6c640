"""Output of fping, in which the answers of several hosts are mixed."""

import re
from collections import Counter
from collections.abc import Iterable

from .dates import Dates
from .ping_run import Run, split_stamp
from ..messages import Refusal, at_line
from .spool import Spool
from .values import median_of

HOST = r"(?P<host>\S+)(?:\s+\([^)]*\))?"
PING = re.compile(rf"(?P<stamp>.{{0,60}}?\S\s+)??{HOST}\s+: \[(?P<number>\d+)\], "
                  r"(?:.{0,60}?(?P<rtt>\d[\d.]*) ms \(|timed out).*")
LIST = re.compile(rf"{HOST}\s+:(?P<rtts>(?: (?:\d[\d.]*|-))+)")  # with -C
SUMMARY = re.compile(rf"{HOST}\s+: xmt/rcv/%loss = (?P<sent>\d+)/(?P<received>\d+)/.*")
STATUS = re.compile(rf"{HOST} is (?:alive \((?P<rtt>\d[\d.]*) ms\)|unreachable)")  # with -e


def is_fping(text: str) -> bool:
    lines = [line.strip() for line in text.split("\n") if line.strip()]
    return (any(form.fullmatch(line) for line in lines for form in (PING, SUMMARY, STATUS))
            or all(map(LIST.fullmatch, lines)))


def read_fping(lines: Iterable[str], spool: Spool, dates: Dates) -> list[Run]:
    """Numbers count from 0. A summary ends the run of its host."""
    runs: list[Run] = []
    current: dict[str, Run] = {}

    def run_of(host: str, first: bool = False) -> Run:
        if first or host not in current:
            current[host] = Run(host, spool, counts_from_0=True)
            runs.append(current[host])
        return current[host]

    for number, line in enumerate(map(str.strip, lines), 1):
        if ping := PING.fullmatch(line):
            with at_line(number):
                at, _ = split_stamp(ping["stamp"] or "", dates)
            run = run_of(ping["host"], ping["number"] == "0")
            run.is_cut |= run.number is None and ping["number"] != "0"
            run.add(int(ping["number"]), _milliseconds(ping["rtt"]), at, number)
        elif summary := SUMMARY.fullmatch(line):
            run = run_of(summary["host"])
            if int(summary["received"]) and not run.first:
                raise Refusal(f"only a summary for {run.host}, expected a line for each answer, as fping "
                              "prints them without -q", number)
            run.sent = int(summary["sent"])
            del current[run.host]
        elif found := LIST.fullmatch(line) or STATUS.fullmatch(line):
            rtts = found["rtts"].split() if found.re is LIST else [found["rtt"]]
            run = run_of(found["host"])
            for place, rtt in enumerate(rtts if run.number is None else []):
                run.add(place, _milliseconds(rtt), None, number)
            run.sent = len(rtts)
            del current[run.host]
    gaps = Counter(gap for run in runs for gap in run.gaps.elements())  # all hosts have the same interval
    usual = Counter([median_of(gaps)] if gaps else [])
    for run in runs:
        run.gaps = run.gaps or usual
    return runs


def _milliseconds(rtt: str | None) -> float | None:
    return None if rtt is None or rtt == "-" else float(rtt)
