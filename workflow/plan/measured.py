# SPDX-License-Identifier: MIT
"""What the experiments of the plan have measured, read from their files."""

import json
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pandas as pd

from workflow.shared.deciders import note_of
from workflow.end_to_end.table import pauses_in, read
from workflow.plan.settings import MODELS, RIVALS, Settings

REPLICATES = 2000
# Models, detectors of the live experiments and what drives elections, as tables and pictures call them.
NAMES = {
    "lstm": "LSTM autoencoder", "streaming": "streaming network", "core": "shipped detector",
    "fixed-timeout": "fixed timeout", "phi-gaussian": "phi accrual", "etcd": "etcd's timeout alone",
}
DETECTORS = [*MODELS, "core", *RIVALS]


@dataclass
class Measured:
    settings: Settings
    histories: dict[str, pd.DataFrame]  # by model
    scores: dict[str, dict[str, Any]]  # evaluation.json by model, and by `home` or a way of adapting
    times: pd.DataFrame  # to suspicion, by family, kind of fault and detector
    mistakes: pd.DataFrame  # of the same settings, by family and detector
    false_positives: pd.DataFrame
    named: pd.DataFrame
    blackout: pd.DataFrame
    pauses: pd.DataFrame  # of clients, by family and policy
    deciders: str  # a sentence


def f1_of(evaluation: dict[str, Any], scope: str = "identifiable") -> tuple[float, float, float]:
    """The mean F1 of five classes, and the ends of its interval."""
    scoring = evaluation[scope]["window"]
    low, high = scoring["five_class_f1_ci95"] or [float("nan")] * 2
    return scoring["five_class_f1"], low, high


def sizes_of(settings: Settings) -> str:
    detector = settings["neural_detector"]
    layers = detector["classifier"]["hidden_sizes"]
    return (f"window {detector['window_size']}, hidden size {detector['encoder']['hidden_size']}, "
            f"latent size {detector['encoder']['latent_size']}, classifier {layers}")


def table_of(path: str) -> pd.DataFrame:
    """The rows of the plan's detectors, in their order."""
    table = pd.read_csv(path)
    table["detector"] = table.detector.str.removeprefix("neural ")
    return pd.concat([table[table.detector == name] for name in DETECTORS])


def tuned(table: pd.DataFrame) -> pd.DataFrame:
    """Of each classical detector the setting for this network, if one kept to the limits there."""
    keys = [name for name in ("family", "kind", "detector") if name in table]
    has_tuned = (table.tuning == "tuned").groupby([table[key] for key in keys]).transform("any")
    return table[(table.tuning == "tuned") | ~has_tuned]


def measure(snakemake: Any) -> Measured:
    files, params = snakemake.input, snakemake.params
    runs, crashes = read(params.crashes)
    pauses, _ = pauses_in(crashes, REPLICATES)
    keys = ["family", "policy"]
    pauses = pauses.merge(runs.groupby(keys)[["spurious", "seconds"]].sum().reset_index(), on=keys)
    times = tuned(table_of(files.times))
    return Measured(
        settings=params.settings,
        histories=dict(zip(MODELS, map(pd.read_csv, files.histories))),
        scores={model: {way: json.loads(Path(path).read_text()) for way, path in paths.items()}
                for model, paths in params.scores.items()},
        times=times,
        mistakes=tuned(table_of(files.mistakes)),
        false_positives=table_of(files.false_positives).fillna({"level": ""}),
        named=table_of(files.named).fillna({"level": ""}),
        blackout=table_of(files.blackout),
        pauses=pauses,
        deciders=note_of({f"the {NAMES[row.detector]}": row.text for row in times.itertuples()}),
    )
