# SPDX-License-Identifier: MIT
"""Names the command behind each result of the manual, and says which of those that depend on the models may
be outdated. With --measure, it repeats these, and puts their tables and pictures into doc/. Call it again
after an interruption."""

import argparse
import subprocess
import sys
from pathlib import Path

from workflow.published.catalogue import Measurement, Record, measurements_in, other_commands_in
from workflow.published.manual import publish
from workflow.published.reference_runs import digest_of
from workflow.shared.programs import PROGRAMS

EXIT_STATUS = ("Exit status: 0 if all figures are current, 1 if some may be outdated, 2 after an error, "
               "130 after an interruption.")


def time_of(measurements: list[Measurement]) -> str:
    simulated = sum(each.minutes for each in measurements if not each.in_real_time)
    real = sum(each.minutes for each in measurements if each.in_real_time)
    times = [(simulated, "processor minutes"), (real, "minutes of real time")]
    return " and ".join(f"{minutes} {unit}" for minutes, unit in times if minutes)


def measure(root: Path, due: list[Measurement], digests: dict[str, str]) -> None:
    for done, measurement in enumerate(due):
        print(f"\n{measurement.name} ({done + 1} of {len(due)}, about {time_of(due[done:])} left)\n"
              f"    {measurement.command}", flush=True)
        subprocess.run(measurement.command, shell=True, check=True, cwd=root)
        publish(root, measurement)
        Record(root).add(measurement, digests[measurement.reference])
    pages = sorted({f"doc/{each.page}" for each in due})
    print(f"\nThe tables and pictures are new. Now check the sentences of README.md, {', '.join(pages)}.")


def print_other_commands(root: Path) -> None:
    print("\n--measure leaves out these tables and pictures:")
    for command, files in other_commands_in(root).items():
        print(f"{', '.join(files)}\n    {command}")


def main(root: Path) -> int:
    known = measurements_in(root)
    parser = argparse.ArgumentParser("workflow/published.sh", description=__doc__, epilog=EXIT_STATUS)
    parser.add_argument("names", nargs="*", metavar="NAME", help=f"of {', '.join(known)} (default: all)")
    parser.add_argument("--measure", action="store_true", help="repeat those that may be outdated")
    parser.add_argument("--all", action="store_true",
                        help="with --measure, also the current ones; finished runs in results/ are kept")
    given = parser.parse_intermixed_args()
    if unknown := [name for name in given.names if name not in known]:
        raise ValueError(f"'{unknown[0]}' is not one of {', '.join(known)}")
    if given.all and not given.measure:
        raise ValueError("--all needs --measure")
    simulator = root / PROGRAMS / "consensus-scenario"
    if not simulator.exists():
        raise ValueError("the simulator is missing: run scripts/build.sh programs")

    chosen = [known[name] for name in dict.fromkeys(given.names or known)]
    print("Making the reference runs", file=sys.stderr)
    digests = {name: digest_of(name, simulator) for name in {each.reference for each in chosen}}
    record, due = Record(root), []
    for each in chosen:
        doubt = record.doubt_about(each, digests[each.reference])
        print(f"{each.name:17}doc/{each.page:30}{doubt or 'current'}")
        if not given.measure:
            print(f"    {each.command}")
        if doubt or given.all:
            due.append(each)
    if not given.names and not given.measure:
        print_other_commands(root)
    if due and not given.measure:
        print(f"\n--measure repeats {len(due)} of these, in about {time_of(due)}.")
        return 1
    if due:
        measure(root, due, digests)
    return 0


if __name__ == "__main__":
    try:
        sys.exit(main(Path.cwd()))
    except (OSError, ValueError, subprocess.CalledProcessError) as error:
        print(f"published.sh: {error}", file=sys.stderr)
        sys.exit(2)
    except KeyboardInterrupt:
        sys.exit(130)
