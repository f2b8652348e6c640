# SPDX-License-Identifier: MIT
"""How many times as much data a model from scratch needs to match a fine-tuned one."""

import numpy as np
import pandas as pd

from neural_consensus.adapt.decisions import NAMES
from neural_consensus.adapt.recipes import ADAPTED, SCRATCH
from neural_consensus.compare.scoring.diagnoses import ALL_INCIDENTS, DIAGNOSED
from workflow.unseen_pauses.points import LONGER


def factor_of(minutes: float, errors: float, scratch: pd.Series) -> str:
    """`scratch` has errors by rising minutes. Between two points, they are linear in log minutes."""
    if scratch[minutes] <= errors:
        return "no saving"
    later = scratch[scratch.index >= minutes]
    if later.min() > errors:
        return f"over {later.index[-1] / minutes:.2g}" if len(later) > 1 else "not matched"
    first = int(np.argmax(later.to_numpy() <= errors))
    around = later.iloc[[first, first - 1]]
    return f"{np.exp(np.interp(errors, around, np.log(around.index))) / minutes:.2g}"


def rows_of(points: pd.DataFrame) -> list[list[str]]:
    """At each size, the better training from scratch counts."""
    sizes = sorted(set(points.minutes[points.model == ADAPTED]))
    rows = [["deployment", "figure", *(f"fine-tuned on {minutes:g} min" for minutes in sizes)]]
    for (deployment, figure), own in points.groupby(["recording", "figure"], sort=False):
        means = own.groupby(["model", "minutes"]).value.mean()
        errors = 1 - means if figure == DIAGNOSED else means
        scratch = errors.unstack().reindex([SCRATCH, LONGER]).min().loc[sizes]
        rows.append([deployment, "all incidents" if figure == ALL_INCIDENTS else NAMES[figure],
                     *(factor_of(minutes, errors[ADAPTED][minutes], scratch) for minutes in sizes)])
    return rows
