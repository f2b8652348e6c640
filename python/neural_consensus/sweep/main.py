"""The tool sweep: makes the runs that are missing, then writes table and picture."""

import argparse
import json
import os
import re
import sys
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from neural_consensus.messages import naming, stop
from neural_consensus.importers.text import read_settings
from neural_consensus.programs import program, shipped, shipped_with
from neural_consensus.sweep import histories, job_options, plan
from neural_consensus.sweep.runner import (
    Job, Runner, has_other_results, own_program, warnings_of,
)
from neural_consensus.sweep.trials import Trials
from neural_consensus.texts import without_markup
from neural_consensus.usage.sweep import parser


def arguments() -> argparse.Namespace:
    options = parser()
    given = options.parse_args()
    job_options.check(options, given)
    return given


def simulator_of(sweep: plan.Sweep) -> str:
    """The path of the program that makes the runs."""
    if not sweep.program:
        return program("consensus-scenario")
    found = own_program(sweep.program.label)
    if not found:
        expected = f"expected '{os.path.expanduser(sweep.program.label)}' to be a program: build it first"
        raise plan.Mistake(f"{sweep.program.line}: program: {expected}")
    return found


def read(path: Path, shown: Path) -> plan.Sweep:
    """The sweep of a file, or the end with the line that is wrong."""
    if not re.fullmatch(r"[\w-][\w.-]*", path.stem, re.ASCII):
        stop(f"{shown}: expected a name of letters, digits, '.', '-' and '_', since the results get it")
    try:
        sweep = plan.read(read_settings(path))
        simulator = simulator_of(sweep)
        trials = Trials(simulator)
        plan.check(sweep, trials.complaint, shipped_with(simulator))
        plan.check_effects(sweep, trials, shipped_with(simulator))
    except OSError as error:
        stop(f"{shown}: {error.strerror}")
    except plan.Mistake as mistake:
        stop(f"{shown}:{mistake}")
    return sweep


def main() -> int:
    given = arguments()
    path = shipped(given.file).resolve()
    os.chdir(given.folder)
    sweep = read(path, given.file)
    simulator = simulator_of(sweep)

    folder = Path("results") / path.stem
    if has_other_results(folder):
        stop(f"{given.file}: {folder} has other results: give the file another name")
    given.program = sweep.program
    runner = Runner(folder, simulator, given)
    then = histories.check_with(program("check-history")) if sweep.is_of_protocols else []
    runs = [(run, runner.place_of(run.options, histories.CHECK if then else "")) for run in sweep.runs()]
    jobs = [Job("".join(f"{name}={label} " for name, label in run.labels.items()) + f"seed={run.seed}",
                run.options, place, then) for run, place in runs]
    with naming(folder):
        failed = runner.complete(path.stem, jobs)
        complete = [(run.labels, run.seed, place) for run, place in runs if (place / "summary.json").exists()]
        if complete:
            write(complete, sweep.plot, folder, given.format)
    return 1 if failed else 0


def write(runs: list[tuple[dict[str, str], int, Path]], wanted: plan.Plot, folder: Path,
          also: str = "png") -> None:
    # These load pandas and matplotlib, which takes longer than all that is above.
    from neural_consensus.deciders import note_of_runs
    from neural_consensus.sweep.figures import notes_of, safety_of, tidy, unfinished
    from neural_consensus.sweep.means import means_of, page_of, save
    from neural_consensus.sweep.plot import draw

    def summaries() -> Iterator[dict[str, Any]]:
        return (json.loads((place / "summary.json").read_text()) for _, _, place in runs)

    deciders, cut_off = note_of_runs(summaries()), unfinished(summaries())
    safety = safety_of(summaries())
    warnings = Counter(line for _, _, place in runs for line in warnings_of(place))
    notes = list(filter(None, [*notes_of(summaries()), cut_off]))
    ignored = [line for line in warnings if "has no effect" in line]
    large = [line for line in warnings if "watches all others" in line]  # one for each number of servers
    notes += [f"In {warnings[line]} of {len(runs)} runs, {line}" for line in ignored + large[:1]]
    table = tidy(runs)
    means = means_of(table)
    save(table, folder / "runs.csv")
    save(means, folder / "means.csv")
    paragraphs = ["\n".join(page_of(means)), *map(without_markup, [f"Safety: {safety}.", *notes, deciders])]
    (folder / "means.md").write_text("\n\n".join(paragraphs).rstrip() + "\n")
    seeds = table.seed.nunique()
    shown = f": means of {seeds} runs with 95 % intervals, and the runs" if seeds > 1 else ""
    remark = " ".join(filter(None, [f"{safety}." if "UNSAFE" in safety else "", cut_off, deciders]))
    draw(table, means, wanted, folder.name + shown, folder / "means.png", remark, also)
    for note in notes:
        print(f"Note:    {note}")
    print(f"Safety:  {safety}")
    print(f"Runs:    {folder}/runs.csv\nMeans:   {folder}/means.csv, means.md")
    print(f"Picture: {folder}/means.{also}")


if __name__ == "__main__":
    sys.exit(main())
