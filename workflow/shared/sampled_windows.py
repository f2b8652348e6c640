"""What the judge learns from and is asked: some windows of every run."""

import numpy as np
from joblib import Parallel, delayed

from neural_consensus.data.stretches import is_late
from workflow.shared.shard import CLASSES, Shard
from workflow.shared.windows import described

KEY = ("time_ns", "observer", "target")
FLAGS = ("identifiable_vitals", "predictable")
HEALTHY_SHARE = 0.4


class Windows:
    """Windows of many runs, as columns: `x` what the judge sees, the others what is true."""

    def __init__(self, shards, count):
        runs = Parallel()(delayed(sample)(shard, count) for shard in shards)
        for column in runs[0]:
            setattr(self, column, np.concatenate([columns[column] for columns in runs]))
        # Crashes to come are asked about where a peer lives; that nobody could foresee is left out.
        self.soon = self.label == CLASSES.index("pre-failure")
        self.alive = np.isin(self.label, [CLASSES.index(name) for name in ("healthy", "slow", "pre-failure")])
        self.foreseeable = self.alive & ~(self.soon & ~self.predictable)


def chosen(label, weight, count, random):
    """Rows, at random, and what each stands for: a part of `count` is healthy, the rest shared by the
    other classes. Healthy ones stand for many, so that few of them would make scores uncertain."""
    rows, stand_for = [np.empty(0, dtype=np.int64)], [np.empty(0)]
    classes = np.unique(label[weight > 0])
    for each in classes:
        share = HEALTHY_SHARE if each == 0 else (1 - HEALTHY_SHARE) / max(1, len(classes) - 1)
        mine = np.flatnonzero((label == each) & (weight > 0))
        taken = random.choice(mine, size=min(len(mine), max(1, int(count * share))), replace=False)
        rows.append(np.sort(taken))
        stand_for.append(weight[rows[-1]] * (weight[mine].sum() / weight[rows[-1]].sum()))
    return np.concatenate(rows), np.concatenate(stand_for)


def sample(path, count):
    """The columns of some windows of a run."""
    with Shard(path) as shard:
        attributes = shard.attributes
        time, label = shard.column("rows/time_ns"), shard.column("rows/label")
        weight = shard.column("rows/weight").astype(np.float64)
        capped = is_late(shard.column("rows/observer"), shard.column("rows/target"), time, label)
        weight[(shard.column("rows/grace") == 1) | capped | (label < 0)] = 0
        random = np.random.Generator(np.random.PCG64(int(attributes["seed"])))
        rows, stand_for = chosen(label, weight, count, random)
        return {
            **{name: shard.column(f"rows/{name}")[rows] for name in KEY},
            "x": described(shard.column("rows/features"), rows),
            "label": label[rows].astype(int),
            "weight": stand_for,
            "p_crash": np.nan_to_num(shard.column("rows/oracle_p_crash")[rows]).astype(float),
            "split": np.full(len(rows), attributes["split"]),
            "run": np.full(len(rows), f"{attributes['family']}-{attributes['seed']}"),
            **{flag: shard.column(f"rows/{flag}")[rows] == 1 for flag in FLAGS},
        }
