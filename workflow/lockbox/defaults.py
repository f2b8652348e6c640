# SPDX-License-Identifier: MIT
"""Sets the two default classifiers beside boosted trees that are trained on a sample of the same runs.

python3 -m workflow.lockbox.defaults FOLDER SETTINGS SHARD...

FOLDER has the scores of both models on the test runs, as MODEL.h5, and gets the results. SETTINGS is the
table `boosting` of settings.yaml, in JSON.
"""

import json
import sys
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd

from neural_consensus.plot_style import plt, save
from workflow.lockbox.scored import Scored
from workflow.shared.confusion import draw_matrix
from workflow.shared.presets import write_page
from workflow.shared.sampled_windows import KEY, Windows
from workflow.shared.scores import ahead, confusions, scores
from workflow.shared.shard import CLASSES
from workflow.shared.trees import Judge

MODELS = {"neural": "vitals", "lstm": "lstm-vitals"}
TREES = "boosted trees"
NOTE = ("Each classifier gives its most probable class, without report rules. Grace periods do not count, "
        "nor does a crash or a cut after its first 5 s. Intervals are of 95 %.")


def outputs_of(folder: Path, windows: Any, settings: dict[str, Any]) -> pd.DataFrame:
    """A row for each sampled window of the test runs, with the most probable class of each classifier."""
    is_known, is_test = windows.split == "train", windows.split == "test"
    table = pd.DataFrame({name: getattr(windows, name) for name in ("run", *KEY, "label", "weight")})
    table[TREES] = Judge(windows, settings).answer(is_known, is_test, windows.label).astype(int)
    table = table[is_test]
    for name, model in MODELS.items():
        scored: Any = Scored(folder / f"{model}.h5")
        outputs = pd.DataFrame({key: getattr(scored, key) for key in KEY})
        outputs["run"] = pd.Categorical.from_codes(scored.run, scored.runs)
        outputs[name] = scored.probability.argmax(axis=1)
        table = table.merge(outputs, on=["run", *KEY], validate="one_to_one")
    print(f"All classifiers have scored {len(table)} of {is_test.sum()} sampled windows.")
    return table


def with_interval(score: dict[str, Any]) -> str:
    interval = "" if score["low"] is None else f" ({score['low']:.3f} to {score['high']:.3f})"
    return f"{score['mean']:.3f}{interval}"


def rows_of(table: pd.DataFrame) -> list[list[str]]:
    truth, trees, weight, run = (table[name].to_numpy() for name in ("label", TREES, "weight", "run"))
    rows = [["classifier", "macro-F1 of the raw output", "lead over the trees", *CLASSES]]
    for name in (*MODELS, TREES):
        output = table[name].to_numpy()
        score = scores(truth, output, weight, run, CLASSES)
        lead = "-" if name == TREES else with_interval(ahead(truth, output, trees, weight, run, CLASSES))
        by_class = ["-" if f1 is None else f"{f1:.2f}" for f1 in score["classes"].values()]
        rows.append([name, with_interval(score), lead, *by_class])
    return rows


def draw(table: pd.DataFrame, path: Path) -> None:
    figure, panels = plt.subplots(1, len(MODELS) + 1, figsize=(11.8, 4.2))
    for axes, name in zip(panels, (*MODELS, TREES)):
        (matrix,) = confusions(table.label, table[name], table.weight, np.zeros(len(table)))
        draw_matrix(axes, matrix, names_rows=axes is panels[0])
        axes.set(title=name, xlabel="most probable class")
    figure.tight_layout()
    save(figure, path, f"{table.run.nunique()} held-out test runs.")


def main(folder: Path, settings: dict[str, Any], shards: list[str]) -> None:
    table = outputs_of(folder, Windows(shards, settings["windows"]), settings)
    table.to_csv(folder / "outputs.csv", index=False)  # a new table then needs no further opening
    write_page(folder, {"lockbox": rows_of(table)}, [NOTE])
    draw(table, folder / "confusion_matrix.png")


if __name__ == "__main__":
    main(Path(sys.argv[1]), json.loads(sys.argv[2]), sys.argv[3:])
