# SPDX-License-Identifier: MIT
"""The tool transfer: how well does a model carry over to other networks, and with how little data?"""

import shlex
import sys
from collections.abc import Sequence
from pathlib import Path

from neural_consensus.importers.output import output, replacing_result, set_aside
from neural_consensus.messages import naming
from neural_consensus.sweep import job_options
from neural_consensus.transfer import answer, options
from neural_consensus.transfer.figures import Result


def write(result: Result, on_pretraining: Sequence[str], folder: Path, picture_format: str) -> None:
    from neural_consensus.transfer import pictures  # matplotlib takes half a second to load

    command = f"neural-consensus transfer {shlex.join(job_options.left_out_of(sys.argv[1:]))}"
    with replacing_result(folder / "transfer.csv") as path:
        result.to_table().to_csv(path, index=False, float_format="%.6g")
    with replacing_result(folder / "transfer.md") as path, output(str(path)) as page:
        page.write(answer.page_of(result, on_pretraining, command))
    for name, draw in (("curve.png", pictures.draw_curve), ("matrix.png", pictures.draw_matrix)):
        set_aside(folder / name, picture_format)
        draw(result, folder / name, picture_format)


def main() -> None:
    given = options.parse()
    with naming(given.out):
        experiment, on_pretraining = options.experiment_of(given)
        result = Result(experiment, experiment.scores())
        write(result, on_pretraining, given.out, given.format)
    with output() as out:
        print("", *answer.terminal_lines(result, on_pretraining), "",
              f"Tables:   {given.out}/transfer.md, transfer.csv",
              f"Pictures: {given.out}/curve.{given.format}, matrix.{given.format}", sep="\n", file=out)


if __name__ == "__main__":
    try:
        main()
    except KeyboardInterrupt:
        sys.exit(130)
