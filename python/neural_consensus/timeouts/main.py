# SPDX-License-Identifier: MIT
"""The tool recommend-timeouts: measurements in, settings for a system's configuration out."""

import argparse
import os
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import numpy as np

from neural_consensus.importers.output import replacing_result, set_aside, spare
from neural_consensus.messages import naming, note, prepare_output, refusing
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
from neural_consensus.usage.recommend_timeouts import parser

USUAL_WRITE = 0.0002  # s where no disk was measured, as ns3::NodeDisk has it


def arguments() -> argparse.Namespace:
    """The options, checked."""
    options = parser()
    given = options.parse_intermixed_args()
    given.file += given.recording
    if not given.file:
        options.error("expected a FILE with what was measured")
    if not given.a_month > 0:
        options.error("argument --a-month: expected a number above 0")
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


def recommend(given: argparse.Namespace) -> None:
    """From files to settings."""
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


def main() -> None:
    prepare_output()
    given = arguments()
    with naming(given.out):
        recommend(given)


if __name__ == "__main__":
    main()
