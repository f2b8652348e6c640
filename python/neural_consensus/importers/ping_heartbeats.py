"""The recording of heartbeats that logs of ping become: each ping is one, which arrives with its answer."""

from argparse import Namespace
from decimal import Decimal
from itertools import count
from math import isnan
from statistics import median
from typing import TextIO

from .. import measure_network
from .names import Spellings
from .ping import check_stamps, pings_of, read_runs
from .ping_run import Run
from .program import Refusal, note

Heartbeat = tuple[float, float | None]  # when it was sent and when it arrived, in seconds
UNKNOWN = float("nan")
LONG_BREAK = 60  # seconds without a ping that the user should know of
COLUMNS = ("sent", "arrived", "latency", "seq", "unit", "time_unit", "lost", "lost_status")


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
        self._interval = options.interval
        self._spellings = Spellings()
        self._runs: dict[str, list[list[Heartbeat]]] = {}  # of each host

    def add(self, text: str) -> None:
        runs = [run for run in read_runs(text) if run.pings or run.sent]
        hosts = {run.host: self._spellings.first(run.host) for run in runs}
        if self._target and len(set(hosts.values())) > 1:
            raise Refusal(f"pings of {' and '.join(hosts)}, expected those of one host for --target="
                          f"{self._target}")
        for run in runs:
            run.count_from_1()
            if self._interval and (run.is_of_ns3 or not run.interval):
                run.interval = self._interval
            host = "" if self._target else hosts[run.host]
            self._runs.setdefault(host, []).append(self._heartbeats(run))
        if not runs:
            raise Refusal("no pings, expected a line for each answer")

    def _heartbeats(self, run: Run) -> list[Heartbeat]:
        if not run.answers():
            return [(number * (run.interval or UNKNOWN), None) for number in range(run.sent)]
        check_stamps(run)
        heartbeats: list[Heartbeat] = measure_network.heartbeats(pings_of(run, Decimal(0)))
        _check_sending(run, heartbeats)
        return heartbeats

    def write(self, out: TextIO) -> None:
        silent = [host for host, runs in self._runs.items()
                  if all(arrived is None for run in runs for _, arrived in run)]
        if len(silent) == len(self._runs):
            names = ", ".join(filter(None, silent)) or "the host"
            raise Refusal(f"no answer from {names}, expected at least one")
        if silent:
            note(f"no answer from {', '.join(silent)}: left out")
        answered = {host: runs for host, runs in self._runs.items() if host not in silent}
        if any(len(runs) > 1 for runs in answered.values()):
            note("the time between the runs of ping is left out, and the first begins at 0 s")
            answered = {host: [_joined(runs)] for host, runs in answered.items()}
        numbers = (number for number in count(1) if number != self._observer)
        targets = {host: self._target or next(numbers) for host in answered}
        if not self._target:
            names = ", ".join(f"{number} is {host}" for host, number in targets.items())
            note(f"servers have numbers: {names}")
        heartbeats = {targets[host]: runs[0] for host, runs in answered.items()}
        measure_network.write_recording(self._observer, heartbeats, out)


def _number(options: Namespace, name: str) -> int | None:
    text = getattr(options, name)
    if text and not (text.isdecimal() and int(text)):
        raise Refusal(f"--{name}={text} for a log of ping, expected the number of a server, from 1 up")
    return int(text) if text else None


def _joined(runs: list[list[Heartbeat]]) -> list[Heartbeat]:
    """Lets each run begin one usual period after the last ping of the one before."""
    periods = [_period(run) for run in runs if len(run) > 1 and not isnan(run[-1][0])]
    if not periods:
        raise Refusal("only runs of one ping, which do not tell the time between two, expected longer runs")
    usual = median(periods)
    joined: list[Heartbeat] = []
    for run in runs:
        if isnan(run[0][0]):
            run = [(number * usual, None) for number in range(len(run))]
        shift = (joined[-1][0] + usual if joined else 0) - run[0][0]
        joined += [(sent + shift, None if arrived is None else arrived + shift) for sent, arrived in run]
    return joined


def _period(run: list[Heartbeat]) -> float:
    return median(after - before for (before, _), (after, _) in zip(run, run[1:])) if len(run) > 1 else 0


def _check_sending(run: Run, heartbeats: list[Heartbeat]) -> None:
    """Compares when pings were sent with the times in the log."""
    first = {answer.number: answer for answer in reversed(run.answers()) if answer.at is not None}
    answers = [first[number] for number in sorted(first)]  # without repeated ones
    if not answers:
        return
    if all(answer.at == int(answer.at or 0) for answer in answers):
        for answer in answers:
            printed = heartbeats[answer.number - 1][1]
            if printed is not None and abs(printed - float(answer.at or 0)) > 2:
                raise Refusal("times in whole seconds, and no regular pings, expected times such as ping -D "
                              "writes", answer.line)
        return
    sent = [float(answer.at or 0) - (answer.rtt or 0) / 1000 for answer in answers]
    back = [answer.line for before, after, answer in zip(sent, sent[1:], answers[1:]) if after < before]
    if len(back) > len(sent) / 4:
        raise Refusal("answers were printed several at a time, expected the time of each, as ping -D writes "
                      "it", back[0])
    usual = _period(heartbeats)
    for (before, _), (after, _) in zip(heartbeats, heartbeats[1:]):
        if after - before > LONG_BREAK + 2 * usual:
            note("no ping was sent for {:.0f} s, as on a host that slept, which counts as silence; a clock "
                 "that was put forward looks the same", after - before)
