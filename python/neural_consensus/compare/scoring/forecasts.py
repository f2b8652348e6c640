# SPDX-License-Identifier: MIT
"""Scores forecasts on healthy heartbeats, which are replayed to a lone observer from eager to cautious."""

import itertools
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Mapping
from pathlib import Path

import numpy as np
import pandas as pd

from neural_consensus.compare.scoring import replay
from neural_consensus.compare.scoring.score import Score
from neural_consensus.programs import program

COSTS = (30, 150, 750, 4000, 20_000, 100_000, 1_000_000)  # of a false positive, as the key `cost`
TIMEOUT = "best timeout"
TIMEOUTS_S = np.geomspace(0.02, 60, 160)


def of_setting(detector: str, suffix: str, pairs: pd.DataFrame) -> Iterator[Score]:
    yield Score(detector, f"lone_false_positives{suffix}", pairs.mistakes.sum(), pairs.hours.sum())
    yield Score(detector, f"lone_s{suffix}", (pairs.t_d_mean_s * pairs.detected).sum(), pairs.detected.sum())


def replayed(beats: pd.DataFrame, warm_up: int, models: Mapping[str, str], target: float) -> Iterator[Score]:
    """`models` has the file of each detector. The first `warm_up` heartbeats of a pair are not scored."""
    keys = {"": f"mistakes={target:g}", **{f":{cost}": f"cost={cost}" for cost in COSTS}}
    contents = {name: Path(file).read_bytes() for name, file in models.items()}
    files = {contents[name]: file for name, file in models.items()}  # a replay refuses one model twice
    with tempfile.TemporaryDirectory() as folder:
        beats.to_csv(f"{folder}/recording.csv", index=False, float_format="%.9f")
        command = [program("replay-detectors"), "--quiet", f"--recording={folder}/recording.csv",
                   f"--warmup={warm_up}", f"--qos={folder}/qos.csv"]
        command += [f"--detector=neural:{key},model={file}"
                    for file in files.values() for key in keys.values()]
        command.append("--detector=fixed-timeout:timeout=" + "/".join(f"{time:.4g}" for time in TIMEOUTS_S))
        if status := subprocess.run(command).returncode:
            sys.exit(status)  # it has said why
        pairs = pd.read_csv(f"{folder}/qos.csv")
    # By their order, since qos.csv shortens the path of a shipped model.
    settings = pairs[pairs.detector == "neural"].groupby("parameters", sort=False)
    rows = {setting: own for setting, (_, own) in zip(itertools.product(files, keys), settings, strict=True)}
    for name, suffix in itertools.product(models, keys):
        yield from of_setting(name, suffix, rows[contents[name], suffix])
    for key, own in pairs[pairs.detector == "fixed-timeout"].groupby("parameters"):
        yield from of_setting(TIMEOUT, f":{key}", own)


def scores_of(run: Path, detector: str, models: dict[str, str], target: float) -> Iterator[Score]:
    """The run's own `detector` has only made the traffic of the cluster."""
    beats, start_s = replay.healthy_heartbeats(run)
    yield from replayed(beats, replay.heartbeats_of_a_pair(beats[beats.sent_s < start_s]), models, target)
