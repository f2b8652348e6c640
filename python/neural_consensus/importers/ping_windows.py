"""Output of ping on Windows, in any language."""

import re

from .ping_run import Ping, Run
from .program import note

# The first line names the host and the size of a ping, and ends in a colon, whatever the language.
ADDRESS = r"(?:\d+(?:\.\d+){3}|[\da-fA-F]*:[\da-fA-F:.]+(?:%\d+)?)"
BEGIN = re.compile(rf"(?:.*?(?P<host>\S+) \[{ADDRESS}\]|(?:.*\s)?(?P<address>{ADDRESS})\s).*\s\d+ .*:\s*")
RTT = re.compile(r".*(?P<sign>[=<]) ?(?P<rtt>\d+) ?[^\s\d=<]+(?: TTL=\d+)?")
SUMMARY = re.compile(r"= ?(\d+) ?[,，、\ufffd].*= ?\d+ ?[,，、\ufffd].*= ?\d+")


def is_windows(text: str) -> bool:
    return any(line.rstrip().endswith(":") and BEGIN.fullmatch(line) for line in text.split("\n"))


def read_windows(text: str) -> list[Run]:
    """Each ping has a line, answered or not. The summary tells how many of the lines above are pings."""
    runs: list[Run] = []
    is_open = False
    for line in text.split("\n"):
        begin = BEGIN.fullmatch(line) if line.rstrip().endswith(":") else None
        summary, rtt = SUMMARY.search(line), RTT.fullmatch(line.strip())
        if begin:
            runs.append(Run(begin["host"] or begin["address"]))
            is_open = True
        elif summary and runs:
            runs[-1].sent = int(summary[1])
            del runs[-1].pings[runs[-1].sent:]
            is_open = False
        elif line.strip() and is_open:
            runs[-1].pings.append(Ping(len(runs[-1].pings) + 1, _milliseconds(rtt) if rtt else None))
    return runs


def _milliseconds(rtt: re.Match[str]) -> float:
    if rtt["sign"] == "=":
        return float(rtt["rtt"])
    note("round trips of less than 1 ms count as 0.5 ms")
    return 0.5
