#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""Shows how far a long command is: scripts/progress.py LABEL COMMAND..."""

import runpy
import sys
from pathlib import Path

if sys.version_info < (3, 11):
    sys.exit("progress.py: needs Python 3.11 or later as python3 (doc/how-to/install.md)")

sys.path[0] = str(Path(__file__).resolve().parents[1] / "python")
runpy.run_module("neural_consensus.progress", run_name="__main__")
