# SPDX-License-Identifier: MIT
"""The tool recommend-timeouts: measurements in, settings for a system's configuration out."""

from __future__ import annotations

import argparse
import os
import sys
import time
from collections.abc import Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import TypeVar

import numpy as np

from neural_consensus.importers.options import Options
from neural_consensus.importers.program import Refusal, note, prepare_output, refusing, stop
from neural_consensus.programs import program
from neural_consensus.progress import line_for
from neural_consensus.timeouts import answer, check, picture
from neural_consensus.timeouts.answer import Tried
from neural_consensus.timeouts.copy import round_trips, write_copy
from neural_consensus.timeouts.detector import with_detector
from neural_consensus.timeouts.files import read
from neural_consensus.timeouts.limits import limits
from neural_consensus.timeouts.measurement import Measurement
from neural_consensus.timeouts.pauses import pauses
from neural_consensus.timeouts.periods import covered, period_in, span_text
from neural_consensus.timeouts.systems import COCKROACHDB_EPOCHS, SYSTEMS, System, Values
from neural_consensus.timeouts.today import settings_today

Item = TypeVar("Item")

HELP = """\
Says which timeouts suit a cluster, from measurements of its network: short ones cost needless elections,
long ones cost time without writes after each crash.

A FILE is one of these, and at least one has to be of the network:
  a recording of watch-hosts      best all files of each server, with FILE.host beside each
  a trace of measure-network      or any other one that consensus-scenario --topology=FILE takes
  round-trips:FILE                a recording of pings from one host; a log of ping needs no prefix
  a page of etcd's metrics        tells how long its disk stood still; keep the date of the file
  a log of a JVM's collector      tells how long the server itself paused; or a table of import-pauses
  another network                 a matrix, an edge list, or a name as wan:frankfurt,dublin,virginia"""
AFTER = """\
The folder of --out gets the table (settings.csv), the picture (settings.png) and a copy of the network
(network.csv) for consensus-scenario --topology=FILE. Exit status: 0, or 2 where something has to be put
right."""


def arguments() -> argparse.Namespace:
    """The options, checked."""
    parser = Options(HELP, AFTER)
    add = parser.add_argument
    add("file", nargs="*", metavar="FILE", help="what was measured, as above")
    add("--recording", action="append", default=[], metavar="FILE", help="the same as FILE")
    add("--system", choices=SYSTEMS, default="etcd", metavar="NAME",
        help=f"{', '.join(SYSTEMS)} (default: etcd, from version 3.5 on)")
    add("--today", default="", metavar="NAME=VALUE,...",
        help="settings of the cluster now, as election-timeout=2s (default: the system's defaults)")
    add("--leave-out", action="append", default=[], metavar="FROM..TO",
        help="a period of the recordings that does not count, such as maintenance: dates, in UTC without a "
             "zone, or seconds; any number")
    add("--a-month", type=float, default=1, metavar="N",
        help="needless elections that are accepted (default: 1)")
    add("--check", action="store_true", help="try the answer with real servers on a copy of the network")
    add("--out", type=Path, default=Path("results/timeouts"), metavar="DIR",
        help="folder for table, picture and copy (default: results/timeouts)")
    given = parser.parse_intermixed_args()
    given.file += given.recording
    if not given.file:
        parser.error("expected a FILE with what was measured")
    if not given.a_month > 0:
        parser.error("argument --a-month: expected a number above 0")
    return given


def with_pauses(tried: list[Tried], system: System, today: Values, measured: Measurement,
                network: Path) -> list[Tried]:
    """The same settings, with how long clients wait after a crash."""
    trips = round_trips(measured.network)

    def crashed(each: Tried) -> Tried:
        seconds = pauses(system.behaviour(today | each.values), network, trips, measured.usual_write)
        if not len(seconds) or np.isinf(seconds).any():
            return each._replace(pause=np.inf, longest=np.inf)
        return each._replace(pause=float(np.median(seconds)), longest=float(np.percentile(seconds, 95)))

    with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        return list(shown("Crashing simulated leaders", pool.map(crashed, tried), len(tried)))


def shown(label: str, items: Iterable[Item], count: int) -> Iterator[Item]:
    """Yields them, and shows how far that is."""
    began = time.monotonic()
    for done, item in enumerate(items):
        show_progress(line_for(label, done, count, time.monotonic() - began))
        yield item
    show_progress("")


def show_progress(text: str) -> None:
    """On one line, where somebody sees it."""
    if sys.stderr.isatty():
        print(f"\033[K{text}\r", end="", file=sys.stderr, flush=True)


def write_table(rows: list[Tried], file: Path) -> None:
    """All settings, for a spreadsheet."""
    names = list(rows[0].values)
    lines = [",".join([*names, "pause_s", "pause_95_s", "needless_a_month", "low", "high"])]
    for row in rows:
        numbers = [*row.values.values(), row.pause, row.longest, *row.needless[:3]]
        lines.append(",".join(f"{number:.6g}" for number in numbers))
    file.write_text("\n".join(lines) + "\n")


def main() -> None:
    """From files to settings."""
    prepare_output()
    given = arguments()
    system = SYSTEMS[given.system]
    if given.system == "cockroachdb" and any(name in given.today for name in COCKROACHDB_EPOCHS.today):
        note("these settings decide only until CockroachDB 25.1, so this is --system=cockroachdb-25.1")
        system = COCKROACHDB_EPOCHS
    with refusing("argument --today"):
        today = settings_today(given.today, system)
    with refusing("argument --leave-out"):
        left_out = covered([period_in(text) for text in given.leave_out], 1)
    program("election-trials")  # before the long reading
    measured = read(given.file, left_out, shown("Reading", given.file, len(given.file)))
    given.out.mkdir(parents=True, exist_ok=True)
    network = given.out / "network.csv"
    write_copy(measured.network, network)
    with refusing(given.file[0]):
        tried = with_pauses(answer.settings_tried(system, today, measured), system, today, measured, network)
    floor, reason = answer.floor_of(system, today, measured)
    best = answer.recommended(tried, floor, given.a_month)
    now = next(each for each in tried if each.values.items() <= today.items())
    longest = float(np.nanmax(round_trips(measured.network)))
    rows = {"recommended": best} if best else {}
    rows |= {"now": now, "rule of thumb": answer.rule_of_thumb(tried, longest)}
    if system.takes_detectors:
        show_progress("Asking the neural detector")
        with refusing(given.file[0]):
            rows["neural detector"] = with_detector(network, measured.servers, now.values)
        show_progress("")
    source = "simulated" if measured.is_simulated else f"measured by {measured.hearers}"
    print(f"{measured.servers} servers, {source} for {span_text(measured.seconds)}; the longest round trip "
          f"takes {1000 * longest:.3g} ms.\n")
    print("\n".join([*answer.table(rows), "", *advice(given, system, today, measured, best), ""]))
    is_floored = best is not answer.recommended(tried, 0, given.a_month)
    behaviour = system.behaviour(today | (best or tried[-1]).values)
    print("\n".join(limits(measured, behaviour, reason if is_floored else "")))
    if given.check and best:
        print("\n" + checked(system, today, measured.servers, network, best))
    title = f"{measured.servers} servers with {system.title}"
    picture.draw(title, tried, rows, given.a_month, given.out / "settings.png")
    write_table(tried, given.out / "settings.csv")
    print(f"\nPicture: {given.out}/settings.png   All settings: {given.out}/settings.csv")


def advice(given: argparse.Namespace, system: System, today: Values, measured: Measurement,
           best: Tried | None) -> list[str]:
    """What to write into the configuration, or what would help."""
    if best:
        lines = [f"For {system.title}, the same on all servers:"]
        lines += [*(f"    {line}" for line in system.lines(best.values, today)), *system.notes]
    else:
        help_ = "pre-vote, as etcd has from 3.5 on; " if given.system == "etcd-3.4" else ""
        lines = [f"No setting keeps needless elections below {given.a_month:g} a month. What would help:",
                 f"{help_}mending what is named below; a detector that begins elections",
                 "(--system=etcd-raft); or a higher number for --a-month."]
    if system.behaviour(today).votes == "turn" and measured.servers < 4:
        lines += ["", "Three validators of equal power halt when one crashes, whatever their timeouts."]
    if not system.is_checked:
        lines += ["", f"This is an estimate, not checked against {system.title.split()[0]}."]
    if best and (not measured.is_enough or best.needless.bound > given.a_month):
        risk = f": up to {answer.count(best.needless.high)} needless elections a month are possible"
        lines += ["", f"This is a guess{risk if best.needless.high > given.a_month else ''}."]
    return lines


def checked(system: System, today: Values, servers: int, network: Path, best: Tried) -> str:
    """What real servers did."""
    if not system.adapter:
        return f"Not checked: there are no real servers of {system.title} to try it with."
    show_progress("Crashing real leaders")
    try:
        seconds = check.measured(system.adapter(best.values, today), servers, network, best)
    except Refusal as refusal:
        stop(f"--check: {refusal}")
    show_progress("")
    return (f"Checked with real servers on a copy of this network: {np.median(seconds):.1f} s "
            f"({seconds[0]:.1f} to {seconds[-1]:.1f} s) in {len(seconds)} crashes.")


if __name__ == "__main__":
    try:
        main()
    except OSError as error:  # the disk is full, or the folder is not the user's
        stop(f"{error.filename or 'results'}: {error.strerror or error}")
