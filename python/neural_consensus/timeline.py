# SPDX-License-Identifier: MIT
"""The tool timeline: checks its options, and has plot_timeline.py draw."""

import runpy
import sys
from pathlib import Path

from neural_consensus.importers.options import Options
from neural_consensus.importers.output import set_aside
from neural_consensus.messages import TOO_DEEP, stop

if __name__ == "__main__":
    parser = Options("Draws a run of consensus-scenario, server by server, as DIR/timeline.png.")
    parser.add_argument("folder", type=Path, metavar="DIR", help="folder that consensus-scenario wrote")
    parser.add_format()
    given = parser.parse_args()
    folder = given.folder
    if not (folder / "summary.json").exists():
        stop(f"{folder} has no summary.json, expected a folder that consensus-scenario wrote")
    sys.argv[1:] = [str(folder), given.format]
    try:
        set_aside(folder / "timeline.png", given.format)
        runpy.run_module("neural_consensus.plot_timeline")
    except (OSError, KeyError, ValueError) as error:  # a full disk, or files of something else
        stop(f"{folder}: {error}")
    except RecursionError:
        stop(f"{folder / 'summary.json'}: {TOO_DEEP}")
    print(folder / f"timeline.{given.format}")
