# SPDX-License-Identifier: MIT
"""Reduces a run to diagnoses, false and all incidents, by detector and cause: count RUN PLACE"""

import sys
from pathlib import Path

import pandas as pd

from neural_consensus.compare.scoring.incidents import faults_in

run, place = map(Path, sys.argv[1:])
rows = pd.read_csv(run / "incident-spells.csv", dtype={"target": str, "faults": str})
rows.loc[(rows["class"] == "slow") & rows.target.str.contains("-"), "cause"] = "link"
counts = [(detector, cause, len(faults_in(own[own.outcome == "right"])), own.baseless.sum(), len(own))
          for (detector, cause), own in rows.groupby(["detector", "cause"])]
table = pd.DataFrame(counts, columns=["detector", "cause", "named", "baseless", "incidents"])
table.to_csv(place / "counts.csv", index=False)
