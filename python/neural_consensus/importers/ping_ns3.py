# SPDX-License-Identifier: MIT
"""Where the logs of ns-3's applications V4Ping and Ping differ from those of Linux."""

import re

from .ping_run import Run
from ..messages import Refusal

# The first line of a run. Older versions of V4Ping differ from Linux by a second blank.
BEGIN = re.compile(r"bytes including ICMP and IPv|PING  [\d.]+ 56\(84\) bytes")
DURATION = re.compile(r"\btime (?P<sign>\+?)(?P<ms>\d+(?:\.\d+)?(?:e\+\d+)?)ms")  # V4Ping: time +1e+04ms


def end_run(run: Run, sent: int, summary: str, place: int) -> None:
    """Takes the number of pings and their interval from the summary."""
    if run.sent:
        raise Refusal(f"several applications ping {run.host} at a time, and their lines look alike, expected "
                      "the output of one: switch Verbose off for the others", place)
    duration = DURATION.search(summary)
    run.sent, run.is_of_ns3, run.counts_from_0 = sent, True, True
    if duration and sent > 1:
        run.duration = (sent - 1) * _interval(run, float(duration["ms"]) / 1000)


def is_summary(line: str) -> bool:
    """Tells V4Ping also where the log lacks its first line."""
    duration = DURATION.search(line)
    return bool(duration and duration["sign"])


def _interval(run: Run, seconds: float) -> float:
    """The summary tells for how long the application ran. It stops when the user says so, or with a Count at
    the last answer, or twice the longest round trip after the last ping. Of the intervals that these give,
    the one with the fewest digits is the user's, unless the default of 1 s fits."""
    if run.sent - 1 < seconds <= run.sent:
        return 1
    waits = [(run.last.rtt if run.last else 0) / 1000, 2 * run.longest / 1000]
    guesses = [seconds / run.sent, *((seconds - wait) / (run.sent - 1) for wait in waits)]
    rounded = [float(f"{guess:.3g}") for guess in guesses if guess > 0]
    return min(rounded, key=lambda guess: len(f"{guess:g}".replace(".", "").strip("0")), default=0)
