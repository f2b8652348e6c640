# SPDX-License-Identifier: MIT
"""Keeps of a run what a model is trained on:

python3 -m neural_consensus.adapt.keep RUN PLACE
"""

import shutil
import sys
from pathlib import Path

run, place = map(Path, sys.argv[1:])
if (run / "observations.csv").exists():
    for name in ("observations.csv", "labels.csv", "oracle.csv"):
        shutil.move(run / name, place / name)
if (run / "heartbeats.csv").exists():
    from neural_consensus.compare.scoring.replay import healthy_heartbeats  # pandas takes long to load

    beats, _ = healthy_heartbeats(run)
    beats.to_csv(place / "heartbeats.csv", index=False, float_format="%.9f")
