# SPDX-License-Identifier: MIT
"""Reduces the large files of one run to PLACE/scores.csv:

python3 -m neural_consensus.compare.scoring SCORER ARGUMENTS_AS_JSON RUN PLACE
"""

import csv
import importlib
import json
import sys
from pathlib import Path

from neural_consensus.compare.scoring.score import Score

name, arguments, run, place = sys.argv[1:]
# Only some scorers need pandas, which loads as long as a short run takes.
scorer = importlib.import_module(f"neural_consensus.compare.scoring.{name}")
scores = list(scorer.scores_of(Path(run), **json.loads(arguments)))
with Path(place, "scores.csv").open("w", newline="", encoding="utf-8") as file:
    csv.writer(file).writerows([Score._fields, *scores])
