# SPDX-License-Identifier: MIT
"""Tells early how long all runs of a call will take, from the pace of its first ones."""

import re
import time
from collections.abc import Callable, Sequence

from neural_consensus.progress import spoken

LENGTH = re.compile(r"--(warm-up|duration)=([\d.]+)s")
LEAST_CHANGE_S = 60  # of the expected end, for which it is told again
LEAST_CHANGE = 0.25  # likewise, as a share of the time left


def simulated_s(options: Sequence[str]) -> float:
    """The length of a run with these options."""
    lengths = {found[1]: found[2] for found in map(LENGTH.fullmatch, options) if found}
    return sum(map(float, lengths.values()))


class Outlook:
    """Takes the time of a call to grow with the seconds that it simulates. `beside` names the work that comes
    after the first runs, and so is not in their pace."""

    def __init__(self, planned_s: float, beside: str = "",
                 clock: Callable[[], float] = time.monotonic) -> None:
        self._left_s, self._beside, self._clock = planned_s, beside, clock
        self._made_s = 0.0
        self._began: float | None = None
        self._told_end: float | None = None

    def watch(self, kept_s: float, jobs_s: Sequence[float], at_once: int) -> Callable[[int], str]:
        """Begins a step, of which `kept_s` needs no run. The result takes the number of jobs that are done,
        and returns a line to print, or an empty one."""
        self._left_s -= kept_s + sum(jobs_s)
        before_s, later_s = self._made_s, max(self._left_s, 0)
        self._made_s += sum(jobs_s)
        if self._began is None and jobs_s:
            self._began = self._clock()

        def line_after(done: int) -> str:
            # Until a whole round of jobs has ended, much of the work so far is unfinished.
            if self._began is None or done < min(at_once, len(jobs_s)) or not sum(jobs_s[:done]):
                return ""
            now = self._clock()
            pace = (now - self._began) / (before_s + sum(jobs_s[:done]))
            return self._line(now, pace * (sum(jobs_s[done:]) + later_s))

        return line_after

    def _line(self, now: float, left: float) -> str:
        is_first = self._told_end is None
        change = abs(now + left - (self._told_end or 0))
        if not left or not (is_first or change > max(LEAST_CHANGE_S, LEAST_CHANGE * left)):
            return ""
        self._told_end = now + left
        return f"At this pace, all will take about {spoken(left)} more{self._beside * is_first}."
