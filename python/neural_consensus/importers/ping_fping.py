"""Output of fping, in which the answers of several hosts are mixed."""

import re
from decimal import Decimal

from .ping_run import Ping, Run
from .program import Refusal

HOST = r"(?P<host>\S+)(?:\s+\([^)]*\))?"
PING = re.compile(rf"(?:\[(?P<at>\d+\.\d+)\]\s+)?{HOST}\s+: \[(?P<number>\d+)\], "
                  r"(?:.*?(?P<rtt>\d[\d.]*) ms \(|timed out).*")
LIST = re.compile(rf"{HOST}\s+:(?P<rtts>(?: (?:\d[\d.]*|-))+)")  # with -C
SUMMARY = re.compile(rf"{HOST}\s+: xmt/rcv/%loss = (?P<sent>\d+)/(?P<received>\d+)/.*")
STATUS = re.compile(rf"{HOST} is (?:alive \((?P<rtt>\d[\d.]*) ms\)|unreachable)")  # with -e


def is_fping(text: str) -> bool:
    lines = [line.strip() for line in text.split("\n") if line.strip()]
    return (any(form.fullmatch(line) for line in lines for form in (PING, SUMMARY, STATUS))
            or all(map(LIST.fullmatch, lines)))


def read_fping(text: str) -> list[Run]:
    """Numbers count from 0. A summary ends the run of its host."""
    runs: list[Run] = []
    current: dict[str, Run] = {}

    def run_of(host: str, first: bool = False) -> Run:
        if first or host not in current:
            current[host] = Run(host, counts_from_0=True)
            runs.append(current[host])
        return current[host]

    for number, line in enumerate(map(str.strip, text.split("\n")), 1):
        if ping := PING.fullmatch(line):
            at = Decimal(ping["at"]) if ping["at"] else None
            run = run_of(ping["host"], ping["number"] == "0")
            run.is_cut |= not run.pings and ping["number"] != "0"
            run.pings.append(Ping(int(ping["number"]), _milliseconds(ping["rtt"]), at, number))
        elif summary := SUMMARY.fullmatch(line):
            run = run_of(summary["host"])
            if int(summary["received"]) and not run.answers():
                raise Refusal(f"only a summary for {run.host}, expected a line for each answer, as fping "
                              "prints them without -q", number)
            run.sent = int(summary["sent"])
            del current[run.host]
        elif found := LIST.fullmatch(line) or STATUS.fullmatch(line):
            rtts = found["rtts"].split() if found.re is LIST else [found["rtt"]]
            run = run_of(found["host"])
            run.pings = run.pings or [Ping(place, _milliseconds(rtt)) for place, rtt in enumerate(rtts)]
            run.sent = len(rtts)
            del current[run.host]
    return runs


def _milliseconds(rtt: str | None) -> float | None:
    return None if rtt is None or rtt == "-" else float(rtt)
