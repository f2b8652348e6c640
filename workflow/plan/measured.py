# SPDX-License-Identifier: MIT
"""What the experiments of the plan have measured, read from their files."""

import json
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pandas as pd

from neural_consensus.compare.figures import Figures
from workflow.plan.settings import MODELS, Settings
from workflow.shared.deciders import note_of


@dataclass
class Measured:
    settings: Settings
    histories: dict[str, pd.DataFrame]  # by model
    scores: dict[str, dict[str, Any]]  # evaluation.json by model, and by `home` or a way of adapting
    speed: Figures
    false_positives: Figures
    waits: Figures
    deciders: str  # a sentence


def f1_of(evaluation: dict[str, Any]) -> tuple[float, float, float]:
    """The mean F1 of the six classes over all moments, and the ends of its interval."""
    scoring = evaluation["all"]["window"]
    low, high = scoring["macro_f1_ci95"] or [float("nan")] * 2
    return scoring["macro_f1"], low, high


def sizes_of(settings: Settings) -> str:
    detector = settings["neural_detector"]
    layers = detector["classifier"]["hidden_sizes"]
    return (f"window {detector['window_size']}, hidden size {detector['encoder']['hidden_size']}, "
            f"latent size {detector['encoder']['latent_size']}, classifier {layers}")


def measure(snakemake: Any) -> Measured:
    files, params = snakemake.input, snakemake.params
    speed, false_positives, waits = (Figures.from_table(pd.read_csv(path)) for path in files.experiments)
    return Measured(
        settings=params.settings,
        histories=dict(zip(MODELS, map(pd.read_csv, files.histories))),
        scores={model: {way: json.loads(Path(path).read_text()) for way, path in paths.items()}
                for model, paths in params.scores.items()},
        speed=speed,
        false_positives=false_positives,
        waits=waits,
        deciders=note_of({f"the {row.detector}": row.setting for row in speed.rows}),
    )
