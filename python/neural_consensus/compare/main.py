# SPDX-License-Identifier: MIT
"""The tool compare: does a detector beat timeouts on a network?"""

import sys

from neural_consensus.compare import options, recorded_options
from neural_consensus.importers.output import output
from neural_consensus.messages import naming, stop
from neural_consensus.sweep.runner import Runner, has_other_results
from neural_consensus.usage.compare import parser


def main() -> None:
    given = options.parse(parser())
    comparison = (recorded_options if given.recording else options).comparison_of(given)
    if has_other_results(given.out):
        stop(f"{given.out} has other results: name another folder with --out")
    # These load SciPy and matplotlib, for which refusals need not wait.
    from neural_consensus.compare import recorded
    from neural_consensus.compare.engine import Engine
    from neural_consensus.compare.report import brief, files, terminal
    from neural_consensus.compare.report.notes import notes_of

    recordings = [recorded.heartbeats_in(case.name) for case in comparison.cases if case.is_recorded]
    engine = Engine(comparison, Runner(given.out, given.simulator, given))
    with naming(given.out), engine.runner.lock:
        result = recorded.compare(comparison, recordings, given.jobs) if recordings else engine.compare()
        notes = notes_of(result, engine.made)
        files.write(result, notes, given.out, given.format)
    is_brief = not given.verbose and (given.brief or sys.stdout.isatty())
    details = brief.lines_of(result, engine.made) if is_brief else terminal.lines_of(result, notes)
    frontier = [f"Frontier: {given.out}/frontier.{given.format}, frontier.csv"] if result.frontier else []
    with output() as out:
        print(*details, "", *brief.conclusion_of(result), "", *frontier,
              f"Tables:   {given.out}/compare.md, compare.csv",
              f"Pictures: {given.out}/summary.{given.format}, compare.{given.format}", sep="\n", file=out)


if __name__ == "__main__":
    main()
