# SPDX-License-Identifier: MIT
"""Deprecated files of each network, for older scripts. Columns that adapt does not measure are empty."""

import pandas as pd

from neural_consensus.adapt.changes import AFTER, BEFORE, change_of, mean_f1, pooled
from neural_consensus.compare.scoring.forecasts import TIMEOUT
from neural_consensus.compare.scoring.truth import CLASSES
from workflow.silences.judge import CONSTANT, LEARNED, RAREST, time_at

MODELS = {BEFORE: "shipped", AFTER: "adapted"}
RATES = (3, 10, 30)  # false positives per pair-hour
COLUMNS = {
    "curves.csv": "detector parameters promised hours mistakes mistakes_per_hour detection_s with_partitions",
    "detection.csv": "model setting hours mistakes_per_hour detection_s constant_s rule_s over_constant "
                     "over_rule with_partitions_per_hour with_partitions_over_constant",
    "classes.csv": f"classifier five margin gain gain_margin all_moments {' '.join(CLASSES)} runs faults",
    "judged.csv": "detector parameters hours mistakes mistakes_per_hour t_d_mean_s",
}


def curves_of(scores: pd.DataFrame, target: float) -> pd.DataFrame:
    """A row for each setting of a lone observer."""
    figures, rows = pooled(scores), []
    for detector, name in {**MODELS, TIMEOUT: CONSTANT}.items():
        errors = scores[(scores.detector == detector) & scores.figure.str.startswith("lone_false_positives")]
        for figure, own in errors.groupby("figure", sort=False):
            _, colon, setting = figure.partition(":")
            key = f"cost={setting}" if setting else f"mistakes={target:g}"
            rows.append({"detector": name, "parameters": setting if detector == TIMEOUT else key,
                         "promised": None if setting else target, "hours": own.whole.sum(),
                         "mistakes": own.part.sum(), "mistakes_per_hour": figures[detector][figure],
                         "detection_s": figures[detector][f"lone_s{colon}{setting}"]})
    return pd.DataFrame(rows)


def detection_of(curves: pd.DataFrame) -> pd.DataFrame:
    """Each model with its default and tuned to each rate, beside the timeout that has the same rate."""
    tuned = dict(list(curves[curves.promised.isna()].groupby("detector")))
    rows = [(row.detector, "default", row.mistakes_per_hour, row.detection_s)
            for row in curves[curves.promised.notna()].itertuples()]
    rows += [(name, "tuned", rate, time_at(rate, tuned[name])) for rate in RATES for name in MODELS.values()]
    table = pd.DataFrame(rows, columns=["model", "setting", "mistakes_per_hour", "detection_s"])
    constant = [time_at(max(rate, RAREST), tuned[CONSTANT]) for rate in table.mistakes_per_hour]
    return table.assign(hours=curves.hours[0], constant_s=constant,
                        over_constant=table.detection_s / constant)


def judged_of(curves: pd.DataFrame) -> pd.DataFrame:
    """The same settings, as replay-detectors names them."""
    is_timeout = curves.detector == CONSTANT
    model = (",model=" + curves.detector).mask(is_timeout, "")
    return curves.assign(detector=curves.detector.where(is_timeout, LEARNED),
                         parameters=curves.parameters + model, t_d_mean_s=curves.detection_s)


def classes_of(scores: pd.DataFrame) -> pd.DataFrame:
    """`five` is the mean F1 without pre-failure."""
    without = scores.assign(part=scores.part.mask(scores.figure == "moments_pre-failure", 0))
    five, figures = change_of(without, mean_f1), pooled(scores)[list(MODELS)]
    faults = scores.whole[(scores.figure == "faults_named") & (scores.detector == BEFORE)].sum()
    return pd.DataFrame({"classifier": list(MODELS.values()), "five": [five.before, five.after],
                         "gain": [0, five.difference], "gain_margin": [0, five.margin],
                         **{name: list(figures.loc[f"f1_{name}"]) for name in CLASSES},
                         "runs": scores.seed.nunique(), "faults": faults})


def tables_of(classifier: pd.DataFrame, forecast: pd.DataFrame, target: float) -> dict[str, pd.DataFrame]:
    """By the name of the file, from the scores of each part before and after adapting."""
    curves = curves_of(forecast, target)
    tables = {"curves.csv": curves, "detection.csv": detection_of(curves),
              "classes.csv": classes_of(classifier), "judged.csv": judged_of(curves)}
    return {name: table.reindex(columns=COLUMNS[name].split()) for name, table in tables.items()}
