"""How well classes were named and crashes foreseen, with intervals over the runs drawn anew."""

import numpy as np

from neural_consensus.compare.scoring.classes import f1_terms
from neural_consensus.intervals import draws_of
from workflow.shared.shard import CLASSES

REPLICATES = 500
FIVE = [name for name in CLASSES if name != "pre-failure"]


def confusions(truth, guess, weight, run):
    """A confusion matrix for each run."""
    runs, place = np.unique(run, return_inverse=True)
    size = len(CLASSES)
    cells = (place * size + truth) * size + guess
    return np.bincount(cells, weight, len(runs) * size * size).reshape(-1, size, size)


def f1_of(matrix):
    """By class; nothing for a class that does not occur. Any number of matrices."""
    with np.errstate(invalid="ignore", divide="ignore"):
        return np.where(matrix.sum(axis=-1) > 0, np.divide(*f1_terms(matrix)), np.nan)


def mean_f1(matrix, of):
    """Over those of some classes that occur; nothing where none does. Any number of matrices."""
    by_class = f1_of(matrix)[..., [CLASSES.index(name) for name in of]]
    with np.errstate(invalid="ignore"):
        return np.nansum(by_class, axis=-1) / (~np.isnan(by_class)).sum(axis=-1)


def drawn(matrices):
    """What the runs come to together, each time drawn anew; the same draws for as many runs."""
    return np.tensordot(draws_of(len(matrices), REPLICATES), matrices, axes=1)


def interval_of(values, runs):
    """Of what was drawn; a single run has none."""
    values = values[~np.isnan(values)]
    if runs < 2 or not len(values):
        return None, None
    return tuple(float(value) for value in np.percentile(values, [2.5, 97.5]))


def scores(truth, guess, weight, run, of=FIVE):
    """The mean F1 of some classes with its interval over runs, and the F1 of each class."""
    places = [CLASSES.index(name) for name in of]
    if not np.isin(truth, places).any():
        return {"mean": None, "low": None, "high": None, "classes": {}}
    matrices = confusions(truth, guess, weight, run)
    by_class = f1_of(matrices.sum(axis=0))
    low, high = interval_of(mean_f1(drawn(matrices), of), len(matrices))
    return {
        "mean": float(np.nanmean(by_class[places])),
        "low": low,
        "high": high,
        "classes": {name: None if np.isnan(value) else float(value) for name, value in zip(CLASSES, by_class)},
    }


def ahead(truth, guess, other, weight, run, of=FIVE):
    """By how much the mean F1 of one guess is above that of another, with its interval over runs."""
    ours, theirs = (confusions(truth, each, weight, run) for each in (guess, other))
    low, high = interval_of(mean_f1(drawn(ours), of) - mean_f1(drawn(theirs), of), len(ours))
    return {"mean": float(mean_f1(ours.sum(axis=0), of) - mean_f1(theirs.sum(axis=0), of)), "low": low, "high": high}


def area_of(soon, chance):
    """The area under precision-recall, as a function of the windows' weights: they are sorted once."""
    order = np.argsort(-chance, kind="stable")
    alike = np.append(np.diff(chance[order]) != 0, True)  # those of the same chance count together

    def area(weight):
        taken = np.cumsum(weight[order])[alike]
        hits = np.cumsum(weight[order] * soon[order])[alike]
        return float(np.diff(hits, prepend=0) @ (hits / np.maximum(taken, 1e-9)) / hits[-1])

    return area


def foreseen(windows, asked, chance):
    """Crashes within 5 s of a degradation among windows of live peers: area under precision-recall
    of these chances and of those that one would give who knows the hidden state, and their ratio."""
    soon, weight, chance, known = (column[asked] for column in (windows.soon, windows.weight, chance, windows.p_crash))
    report = dict.fromkeys(["judge", "oracle", "share", "low", "high"]) | {"crash_windows": int(soon.sum())}
    if len(np.unique(soon)) < 2:
        return report

    by_judge, by_oracle = (area_of(soon, each) for each in (chance, known))
    runs, place = np.unique(windows.run[asked], return_inverse=True)
    weights = (weight * times[place] for times in draws_of(len(runs), REPLICATES) if times[place][soon].any())
    shares = [by_judge(each) / by_oracle(each) for each in weights]
    judge, oracle = by_judge(weight), by_oracle(weight)
    low, high = (float(value) for value in np.percentile(shares, [2.5, 97.5]))
    return report | {"judge": judge, "oracle": oracle, "share": judge / oracle, "low": low, "high": high}
