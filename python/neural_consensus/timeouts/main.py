# SPDX-License-Identifier: MIT
"""The tool recommend-timeouts: measurements in, settings for a system's configuration out."""

from __future__ import annotations

import argparse
import os
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import numpy as np

from neural_consensus.importers.options import Options
from neural_consensus.importers.program import Refusal, prepare_output, refusing, stop
from neural_consensus.programs import program
from neural_consensus.progress import line_for
from neural_consensus.timeouts import answer, check, picture
from neural_consensus.timeouts.answer import Tried
from neural_consensus.timeouts.copy import hosts_of, round_trips, write_copy
from neural_consensus.timeouts.detector import with_detector
from neural_consensus.timeouts.limits import limits
from neural_consensus.timeouts.measurement import Measurement, read, usual_write
from neural_consensus.timeouts.needless import Leaders
from neural_consensus.timeouts.pauses import pauses
from neural_consensus.timeouts.systems import SYSTEMS, System, Values

HELP = """\
Says which timeouts suit a cluster, from measurements of its network: short ones cost needless elections,
long ones cost time without writes after each crash.

FILE is a recording of watch-hosts, best one from each server (with its FILE.host beside it), a trace of
measure-network or another network that consensus-scenario --topology=FILE takes, or the name
of such a topology as wan:frankfurt,dublin,virginia. round-trips:FILE is a recording of pings. Saved pages
of etcd's metrics tell how long its disks stand still."""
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
    add("--today", metavar="NAME=VALUE,...",
        help="settings of the cluster now (default: the system's defaults)")
    add("--a-month", type=float, default=1, metavar="N",
        help="needless elections that are accepted (default: 1)")
    add("--check", action="store_true", help="try the answer with real servers on a copy of the network")
    add("--out", type=Path, default=Path("results/timeouts"), metavar="DIR",
        help="folder for table, picture and copy (default: results/timeouts)")
    given = parser.parse_args()
    given.file += given.recording
    if not given.file:
        parser.error("expected a FILE with what was measured")
    if not given.a_month > 0:
        parser.error("argument --a-month: expected a number above 0")
    return given


def settings_today(text: str | None, system: System) -> Values:
    """The defaults, with what the user says."""
    values = dict(system.today)
    for pair in filter(None, (text or "").split(",")):
        name, _, value = pair.strip().removeprefix("--").partition("=")
        number = value.removesuffix("ms")
        if name not in values or not number.replace(".", "", 1).isdigit() or float(number) <= 0:
            stop(f"argument --today: {pair}, expected some of "
                 + ", ".join(f"{each}={default:g}" for each, default in values.items()))
        values[name] = float(number)
    return values


def tried(system: System, choices: list[Values], measured: Measurement, network: Path) -> list[Tried]:
    """What each setting would mean."""
    behaviours = [system.behaviour(values) for values in choices]
    trips = round_trips(measured.paths)
    disk = usual_write(measured.disks)
    stalls = {host: each.stalls for host, each in measured.disks.items()}
    leaders = Leaders(measured.paths, stalls, len(trips))
    rates = leaders.rates(behaviours)
    found: list[Tried] = []
    with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        times = pool.map(lambda behaviour: pauses(behaviour, network, trips, disk), behaviours)
        for place, seconds in enumerate(times):
            show_progress(line_for("Crashing simulated leaders", place + 1, len(choices), 0))
            found.append(Tried(choices[place], float(np.median(seconds)), float(np.percentile(seconds, 95)),
                               rates.expected[place], rates.low[place], rates.high[place]))
    show_progress("")
    return found


def show_progress(text: str) -> None:
    """On one line, where somebody sees it."""
    if sys.stderr.isatty():
        print(f"\r\033[K{text}", end="", file=sys.stderr, flush=True)


def write_table(rows: list[Tried], file: Path) -> None:
    """All settings, for a spreadsheet."""
    names = list(rows[0].values)
    lines = [",".join([*names, "pause_s", "pause_95_s", "needless_a_month", "low", "high"])]
    lines += [",".join(f"{number:.6g}" for number in [*row.values.values(), *row[1:]]) for row in rows]
    file.write_text("\n".join(lines) + "\n")


def main() -> None:
    """From files to settings."""
    prepare_output()
    given = arguments()
    system = SYSTEMS[given.system]
    today = settings_today(given.today, system)
    program("election-trials")  # before the long reading
    show_progress("Reading what was measured")
    measured = read(given.file)
    servers = len(hosts_of(measured.paths))
    given.out.mkdir(parents=True, exist_ok=True)
    network = given.out / "network.csv"
    write_copy(measured.paths, network)
    choices = system.choices()
    with refusing(given.file[0]):
        found = tried(system, [*choices, *([today] if today not in choices else [])], measured, network)
    longest = float(np.nanmax(round_trips(measured.paths)))
    now = found[[each.values for each in found].index(today)]
    best, is_sure = answer.recommended(found, now, given.a_month, answer.is_enough(measured.seconds))
    rows = {**({"recommended": best} if best else {}), "now": now}
    rows["rule of thumb"] = answer.rule_of_thumb(system, found[:len(choices)], longest)
    if system.takes_detectors:
        show_progress("Asking the neural detector")
        rows["neural detector"] = with_detector(network, servers, today)
        show_progress("")
    source = "simulated" if measured.is_simulated else f"measured by {len(measured.hearers)}"
    print(f"{servers} servers, {source} for {answer.span_text(measured.seconds)}; the longest round trip "
          f"takes {1000 * longest:.3g} ms.\n")
    print("\n".join(answer.table(rows)) + "\n")
    print("\n".join(advice(given, system, best, is_sure) + [""] + limits(system, measured, best or now)))
    if given.check and best:
        print("\n" + checked(system, servers, network, best))
    title = f"{servers} servers with {system.title}"
    picture.draw(title, found, rows, given.a_month, given.out / "settings.png")
    write_table(found, given.out / "settings.csv")
    print(f"\nPicture: {given.out}/settings.png   All settings: {given.out}/settings.csv")


def advice(given: argparse.Namespace, system: System, best: Tried | None, is_sure: bool) -> list[str]:
    """What to write into the configuration, or what would help."""
    if not best:
        help_ = "pre-vote, as etcd has from 3.5 on; " if given.system == "etcd-3.4" else ""
        return [f"No setting keeps needless elections below {given.a_month:g} a month. What would help:",
                f"{help_}another place for the server or path below; a detector that begins elections",
                "(--system=etcd-raft); or a higher number for --a-month."]
    lines = [f"For {system.title}, the same on all servers:"]
    lines += [f"    {line}" for line in system.lines(best.values)]
    if not is_sure:
        lines += ["", f"This is a guess: up to {answer.count(best.high)} needless elections a month are "
                      "possible. Measure for a day or longer.",
                  "The recording is too short to advise a shorter timeout than your present one."]
    return lines


def checked(system: System, servers: int, network: Path, best: Tried) -> str:
    """What real servers did."""
    if not system.adapter:
        return f"Not checked: there are no real servers of {system.title} to try it with."
    show_progress("Crashing real leaders")
    try:
        seconds = check.measured(system.adapter(best.values), servers, network, best)
    except Refusal as refusal:
        stop(f"--check: {refusal}")
    show_progress("")
    return (f"Checked with real servers on a copy of this network: {np.median(seconds):.1f} s "
            f"({seconds[0]:.1f} to {seconds[-1]:.1f} s) in {len(seconds)} crashes.")


if __name__ == "__main__":
    main()
