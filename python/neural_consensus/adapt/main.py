# SPDX-License-Identifier: MIT
"""The tool adapt: transfer learning in one command."""

import sys

from neural_consensus.adapt import files, options, report
from neural_consensus.adapt.adaptation import Outcome, adapt
from neural_consensus.adapt.parts import Part
from neural_consensus.importers.output import output
from neural_consensus.messages import naming


def main() -> None:
    given = options.parse()
    with naming(given.work):
        workshop, planned = options.plan_of(given)
        given.out.parent.mkdir(parents=True, exist_ok=True)
        model, tried = adapt(workshop, [part for part in planned if isinstance(part, Part)])
    outcomes = [*tried, *(outcome for outcome in planned if isinstance(outcome, Outcome))]
    with naming(given.out):
        written = files.write(model, given.out, workshop, outcomes, given.format)
    with output() as out:
        print("", *report.terminal_lines(outcomes, workshop.target), *written, sep="\n", file=out)


if __name__ == "__main__":
    try:
        main()
    except KeyboardInterrupt:
        sys.exit(130)
