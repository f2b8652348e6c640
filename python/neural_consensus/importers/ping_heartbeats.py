"""The recording of heartbeats that logs of ping become: each ping is one, which arrives with its answer."""

from argparse import Namespace
from itertools import count
from typing import TextIO

from .. import measure_network
from .names import Spellings
from .ping import Log, Pings, interval_of, read_runs, sendings
from .ping_run import ANSWER, Run
from ..messages import Refusal, note
from .spool import Spool

COLUMNS = ("sent", "arrived", "latency", "seq", "unit", "time_unit", "lost", "loss", "loss_unit")


class PingRecording:
    """Takes one log after the other."""

    def __init__(self, options: Namespace) -> None:
        for name in COLUMNS:
            if getattr(options, name):
                raise Refusal(f"a log of ping has no columns, expected no --{name.replace('_', '-')}")
        self._observer = _number(options, "observer") or 1
        self._target = _number(options, "target")
        if self._target == self._observer:
            raise Refusal(f"server {self._target} pings itself, expected another --target or --observer")
        self._options, self._spool, self._spellings = options, Spool(ANSWER), Spellings()
        self._runs: dict[str, list[Run]] = {}  # of each host

    def add(self, log: Log) -> None:
        runs = read_runs(log, self._spool, self._options)
        hosts = {run.host: self._spellings.first(run.host) for run in runs}
        if self._target and len(set(hosts.values())) > 1:
            raise Refusal(f"pings of {' and '.join(hosts)}, expected those of one host for --target="
                          f"{self._target}")
        for run in runs:
            _check_sending(run, interval_of(run, self._options.interval))
            self._runs.setdefault("" if self._target else hosts[run.host], []).append(run)

    def write(self, out: TextIO) -> None:
        answered = {host: Pings(runs, self._options.interval, keeps_short_breaks=False)
                    for host, runs in self._runs.items() if any(run.first for run in runs)}
        silent = [host for host in self._runs if host not in answered]
        if not answered:
            names = ", ".join(filter(None, silent)) or "the host"
            raise Refusal(f"no answer from {names}, expected at least one")
        if silent:
            note(f"no answer from {', '.join(silent)}: left out")
        if any(len(self._runs[host]) > 1 for host in answered):
            note("the time between the runs of ping is left out")
            for pings in answered.values():
                pings.begin = 0
        numbers = (number for number in count(1) if number != self._observer)
        targets = {host: self._target or next(numbers) for host in answered}
        if not self._target:
            names = ", ".join(f"{number} is {host}" for host, number in targets.items())
            note(f"servers have numbers: {names}")
        heartbeats = {targets[host]: measure_network.heartbeats(pings) for host, pings in answered.items()}
        measure_network.write_recording(self._observer, heartbeats, out)


def _number(options: Namespace, name: str) -> int | None:
    text = getattr(options, name)
    if text and not (text.isdecimal() and int(text)):
        raise Refusal(f"--{name}={text} for a log of ping, expected the number of a server, from 1 up")
    return int(text) if text else None


def _check_sending(run: Run, interval: float) -> None:
    """Detectors are judged by when answers came, so the times in the log have to tell that."""
    if not run.first or not run.gaps:
        return
    if not run.has_fractions:
        for _ in sendings(run, interval, is_strict=not run.is_of_windows):
            pass
    elif sum(count for gap, count in run.gaps.items() if gap < 0) > (run.gaps.total() + 1) / 4:
        raise Refusal("answers were printed several at a time, expected the time of each, as ping -D writes "
                      "it", run.first.line)
