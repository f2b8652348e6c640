# SPDX-License-Identifier: MIT
"""Whether explanations are faithful, and whether the confidence is the share of incidents that are right."""

from collections.abc import Sequence
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
from scipy import optimize, special

from neural_consensus.compare.runs import NO_ANOMALY_SCORES
from neural_consensus.compare.scoring.diagnoses import RIGHT
from neural_consensus.compare.scoring.incidents import spells_of
from workflow.acceptance.trials import long_trials
from workflow.shared import presets
from workflow.trust.runs import places_of

DETECTOR = "neural"
THRESHOLD = special.expit(1.75)  # of the default wrong-reports
HIGHEST_ODDS = 6  # that count for the confidence
SHRINKAGE = 0.5  # of each kind's weight towards the common one, so that rare kinds stay near it


def spells_in(places: Sequence[Path]) -> pd.DataFrame:
    """Each with the scores of its explanations."""
    def of_run(place: Path) -> pd.DataFrame:
        first = pd.read_csv(place / "spell-explanations.csv").query("rank == 1")
        return spells_of(place, DETECTOR).merge(first.rename(columns={"time_s": "known_s"}), how="left",
                                                on=["detector", "incident", "known_s"])

    spells = pd.concat(map(of_run, places), ignore_index=True)
    return spells.assign(is_right=spells.outcome.isin(RIGHT))


def fitted_weights(spells: pd.DataFrame) -> dict[str, float]:
    """Those of incident-confidence.cc."""
    kinds = pd.get_dummies(spells.kind).astype(float)
    odds = special.logit(spells.score).clip(0, HIGHEST_ODDS).fillna(0)
    shared = pd.DataFrame({"a rare kind": 1.0, "overlaps": np.log1p(spells.overlaps), "odds": odds})
    inputs = np.hstack([shared, kinds])

    def loss(weights: np.ndarray) -> float:
        logits = inputs @ weights
        return float((np.logaddexp(0, logits) - logits * spells.is_right).sum()
                     + SHRINKAGE * (weights[shared.shape[1]:] ** 2).sum() / 2)

    weights = optimize.minimize(loss, np.zeros(inputs.shape[1])).x
    weights[shared.shape[1]:] += weights[0]
    return dict(zip([*shared, *kinds], weights))


def percent(shares: pd.Series) -> str:
    return f"{100 * shares.mean():.0f}"


def faithfulness_of(spells: pd.DataFrame) -> list[list[str]]:
    """An incident whose explanation has no score counts as one that stays."""
    is_slowness = spells.kind.str.match("slow|pre-failure")
    return [["incidents", "number", "below the threshold without the named measurements, %",
             "without three others, %"],
            *([name, str(len(own)), percent(own.score_without < THRESHOLD),
               percent(own.score_without_others < THRESHOLD)]
              for name, own in (("slowness", spells[is_slowness]),
                                ("lies without a proof", spells[spells.kind == "byzantine"])) if len(own))]


def calibration_of(spells: pd.DataFrame) -> list[list[str]]:
    thirds = spells.groupby(pd.qcut(spells.confidence.rank(method="first"), 3, labels=False))
    return [["third by confidence", "incidents", "mean confidence, %", "right, %"],
            *([name, str(len(own)), percent(own.confidence), percent(own.is_right)]
              for name, (_, own) in zip(("lowest", "middle", "highest"), thirds))]


def write(folder: Path, fitted: pd.DataFrame, tested: pd.DataFrame) -> None:
    weights = [["input", "weight"], *([name, f"{each:.2f}"] for name, each in fitted_weights(fitted).items())]
    brier, of_constant = ((tested.confidence - tested.is_right) ** 2).mean(), tested.is_right.var(ddof=0)
    presets.write_page(
        folder,
        {"faithfulness": faithfulness_of(tested), "confidence": calibration_of(tested), "weights": weights},
        [f"The Brier score is {brier:.3f}, and that of the best constant {of_constant:.3f}.",
         "The weights are fitted to other seeds. After a new model, put them into incident-confidence.cc."])


def main(snakemake: Any) -> None:
    settings, folder = snakemake.params.settings, Path(snakemake.output.tables).parent
    runner = presets.runner_of(folder, snakemake.threads)
    options = [f"--detector={DETECTOR}", NO_ANOMALY_SCORES]
    fitted, tested = (spells_in(places_of(f"The runs to {step}", runner,
                                          long_trials(settings | settings[step], "random"), options))
                      for step in ("fit", "test"))
    write(folder, fitted, tested)


if __name__ == "__main__":
    main(snakemake)
