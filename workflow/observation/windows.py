"""What the judge learns from and is asked: some windows of every run."""

import numpy as np
from joblib import Parallel, delayed

from workflow.shared.shard import CLASSES, NEVER, Shard
from workflow.shared.windows import FIRST_VITAL, NS, STRETCH_CAP_NS, columns_of, described, seen_by

KEY = ("time_ns", "observer", "target")
FLAGS = ("identifiable", "identifiable_core", "identifiable_vitals", "identifiable_v2", "predictable")
HEALTHY_SHARE = 0.4
BYZANTINE_NS = 5 * NS  # for so long after a lie the liar is byzantine
# Groups of features, by their first feature.
GROUPS = {
    "own past": "latency_vs_minute",
    "the observer itself": "own_lateness",
    "witnesses": "witnesses",
    "claims compared": "claim_term_gap",
    "sudden changes": "silence_vs_longest",
    "vitals": FIRST_VITAL,
}


class Windows:
    """Windows of many runs, as columns: `x` what the judge sees, the others what is true."""

    def __init__(self, shards, count):
        runs = Parallel()(delayed(sample)(shard, count) for shard in shards)
        self.names = runs[0][0]
        for column in runs[0][1]:
            setattr(self, column, np.concatenate([columns[column] for _, columns in runs]))
        # Crashes to come are asked about where a peer lives; that nobody could foresee is left out.
        self.soon = self.label == CLASSES.index("pre-failure")
        self.alive = np.isin(self.label, [CLASSES.index(name) for name in ("healthy", "slow", "pre-failure")])
        self.foreseeable = self.alive & ~(self.soon & ~self.predictable)

    def columns(self, profile, without=None):
        """Columns of `x` that a profile sees, without one group of features."""
        kept = set(seen_by(profile, self.names))
        if without:
            firsts = [self.names.index(first) for first in GROUPS.values()] + [len(self.names)]
            place = list(GROUPS).index(without)
            kept -= set(self.names[firsts[place] : firsts[place + 1]])
        return np.flatnonzero([name in kept for name in columns_of(self.names)])


def ages(pair, label, time_ns):
    """How long each row's label has stood; rows by pair and time."""
    begins = np.ones(len(label), dtype=bool)
    begins[1:] = (pair[1:] != pair[:-1]) | (label[1:] != label[:-1])
    first = np.maximum.accumulate(np.where(begins, np.arange(len(label)), 0))
    return time_ns - time_ns[first]


def while_somebody_lies(shard, time_ns):
    """Whether anybody in the run says what is not so, of himself and of others."""
    starts, ends = shard.column("faults/start_ns"), shard.column("faults/end_ns")
    lies = np.zeros(len(time_ns), dtype=bool)
    for kind, start, end in zip(shard.texts("faults/kind"), starts, ends):
        if kind == "byzantine-lying":
            lies |= (time_ns >= start) & ((time_ns <= end + BYZANTINE_NS) | (end == NEVER))
    return lies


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
    """The names of the features, and the columns of some windows of a run."""
    with Shard(path) as shard:
        attributes = shard.attributes
        time, label = shard.column("rows/time_ns"), shard.column("rows/label")
        pair = shard.column("rows/observer").astype(np.int64) << 16 | shard.column("rows/target")
        weight = shard.column("rows/weight").astype(np.float64)
        age = ages(pair, label, time)
        capped = np.isin(label, [CLASSES.index("crashed"), CLASSES.index("partitioned")]) & (age >= STRETCH_CAP_NS)
        weight[(shard.column("rows/grace") == 1) | capped | (label < 0)] = 0
        random = np.random.Generator(np.random.PCG64(int(attributes["seed"])))
        rows, stand_for = chosen(label, weight, count, random)
        columns = {
            **{name: shard.column(f"rows/{name}")[rows] for name in KEY},
            "x": described(shard.column("rows/features"), rows),
            "label": label[rows].astype(int),
            "weight": stand_for,
            "age_s": age[rows] / NS,
            "lies": while_somebody_lies(shard, time[rows]),
            "p_crash": np.nan_to_num(shard.column("rows/oracle_p_crash")[rows]).astype(float),
            "oracle": shard.column("rows/oracle_class")[rows].astype(int),
            "family": np.full(len(rows), attributes["family"]),
            "split": np.full(len(rows), attributes["split"]),
            "run": np.full(len(rows), f"{attributes['family']}-{attributes['seed']}"),
            **{flag: shard.column(f"rows/{flag}")[rows] == 1 for flag in FLAGS},
        }
        return shard.feature_names(), columns
