# SPDX-License-Identifier: MIT
"""The tool recommend-timeouts: measurements in, settings for a system's configuration out."""

import argparse
import os
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import numpy as np

from neural_consensus.importers.options import Options
from neural_consensus.importers.output import replacing_result, set_aside, spare
from neural_consensus.importers.program import note, prepare_output, refusing, stop
from neural_consensus.programs import program
from neural_consensus.timeouts import trials
from neural_consensus.timeouts.answer import Answer, Tried
from neural_consensus.timeouts.copy import round_trips, write_copy
from neural_consensus.timeouts.files import read
from neural_consensus.timeouts.pauses import pauses
from neural_consensus.timeouts.periods import covered, period_in
from neural_consensus.timeouts.systems import COCKROACHDB_EPOCHS, SHOWN, SYSTEMS, Values
from neural_consensus.timeouts.today import settings_today
from neural_consensus.timeouts.words import text_of

USUAL_WRITE = 0.0002  # s where no disk was measured, as ns3::NodeDisk has it

HELP = """\
Says which timeouts suit a cluster, from measurements of its network: short ones cost needless elections,
long ones cost time without writes after each crash. The advice covers 1.5 times the longest measured silence
of a leader, and lowers nothing from less than 24 hours.

A FILE is one of these, and at least one has to be of the network:
  a recording of watch-hosts      best all files of each server, also rotated ones, with their .host
  a trace of measure-network      or any other one that consensus-scenario --topology=FILE takes
  round-trips:FILE                a recording of pings from one host; a log of ping needs no prefix
  a page of etcd's metrics        tells how long its disk stood still; keep the date of the file
  a log of a JVM's collector      tells how long the server itself paused; or a table of import-pauses
  another network                 a matrix, an edge list, or a name as wan:frankfurt,dublin,virginia"""
AFTER = """\
--out gets the table (settings.csv), the picture (settings.png) and a copy of the network (network.csv) for
consensus-scenario --topology=FILE. A file of yours with such a name is renamed, and so is a table that you
have edited. Exit status: 0, or 2 where something has to be put right."""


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
        help="needless elections that are accepted: so many silences a month need no cover (default: 1)")
    add("--check", action="store_true", help="try the answer with real servers on a copy of the network")
    add("--out", type=Path, default=Path("results/timeouts"), metavar="DIR",
        help="folder for table, picture and copy (default: results/timeouts)")
    given = parser.parse_intermixed_args()
    given.file += given.recording
    if not given.file:
        parser.error("expected a FILE with what was measured")
    if not given.a_month > 0:
        parser.error("argument --a-month: expected a number above 0")
    spare(given.file, f"{given.out}/network.csv", f"{given.out}/settings.csv")
    return given


def with_pauses(answer: Answer, network: Path) -> list[Tried]:
    """The settings that are shown, with how long clients wait after a crash."""
    settings, trips = answer.settings(SHOWN, answer.best), round_trips(answer.measured.network)
    write = max(float(np.median(answer.measured.writes or [USUAL_WRITE])), 1e-6)

    def crashed(values: Values) -> Tried:
        show_progress(f"Crashing simulated leaders: setting {settings.index(values) + 1} of {len(settings)}")
        seconds = pauses(answer.behaviour(values), network, trips, write)
        pause, longest = np.percentile(seconds, [50, 95]) if len(seconds) else (np.inf, np.inf)
        return answer.tried(values)._replace(pause=pause, longest=longest)

    with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        return list(pool.map(crashed, settings))


def show_progress(text: str) -> None:
    """On one line, where a user sees it."""
    if sys.stderr.isatty():
        print(f"\033[K{text}\r", end="", file=sys.stderr, flush=True)


def write_table(rows: list[Tried], file: Path) -> None:
    """All settings, for a spreadsheet."""
    header = ",".join(rows[0].values) + ",pause_s,pause_95_s,needless_a_month,low,high,needless_in_recording"
    numbers = [[*row.values.values(), row.pause, row.longest, *row.a_month, row.recorded] for row in rows]
    np.savetxt(file, numbers, "%.6g", ",", header=header, comments="")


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
    measured = read(given.file, left_out, show_progress)
    given.out.mkdir(parents=True, exist_ok=True)
    set_aside(given.out / "settings.png")
    with replacing_result(given.out / "network.csv") as network:
        write_copy(measured.network, network)
    answer = Answer(system, today, measured, given.a_month)
    with refusing(given.file[0]):
        tried = with_pauses(answer, network)
        rows = answer.rows(tried)
        if system.takes_detectors:
            show_progress("Asking the neural detector")
            rows["neural detector"] = trials.with_detector(answer, network)
    show_progress("")
    print(text_of(answer, rows))
    if given.check and answer.best:
        with refusing("--check"):
            show_progress("Crashing real leaders")
            said = trials.checked(answer, network, rows["recommended"])
        show_progress("")
        print(f"\n{said}")
    from neural_consensus.timeouts import picture  # matplotlib takes half a second to load

    picture.draw(answer, tried, rows, given.out / "settings.png")
    with replacing_result(given.out / "settings.csv") as table:
        write_table(tried, table)
    print(f"\nPicture: {given.out}/settings.png   All settings: {given.out}/settings.csv")


if __name__ == "__main__":
    try:
        main()
    except OSError as error:  # the disk is full, or the folder is not the user's
        stop(f"{error.filename or 'results'}: {error.strerror or error}")
