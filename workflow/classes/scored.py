"""What a model said of the windows of many runs, beside what is true."""

import h5py
import numpy as np

from workflow.shared.shard import CLASSES
from workflow.shared.windows import PROFILES

HEALTHY = CLASSES.index("healthy")
TICK_S, MERGE_S, HEALTHY_S = 0.1, 5, 60  # as episodes are formed in doc/results/method.md


class Scored:
    """The columns of a file of evaluate-detector --scores, ordered by run, observer, target and time."""

    def __init__(self, path):
        with h5py.File(path) as file:
            for name, column in file["rows"].items():
                setattr(self, name, column[()])
            self.runs, self.families, self.subtypes = (
                names_of(file, name) for name in ("run", "family", "subtype")
            )
        self.time_s = self.time_ns / 1e9

    def in_family(self, name):
        return self.family == self.families.index(name)


def scores_in(folder):
    """The file of each profile that was scored."""
    files = {profile: folder / f"{profile}.h5" for profile in PROFILES}
    found = {profile: path for profile, path in files.items() if path.exists()}
    if not found:
        raise ValueError(f"{folder}: expected scores, as {' or '.join(path.name for path in files.values())}")
    return found


def names_of(file, name):
    """The names in a column, by their code: those of its enumeration, or a list where they are too many."""
    codes = h5py.check_enum_dtype(file[f"rows/{name}"].dtype)
    return sorted(codes, key=codes.get) if codes else [text.decode() for text in file[f"names/{name}"]]


def episodes_of(scored):
    """A number for each window: the fault at a target that it belongs to, or a healthy minute of it."""
    order = np.lexsort((scored.time_s, scored.label, scored.target, scored.run))
    time, weight = scored.time_s[order], scored.weight[order]
    healthy = scored.label[order] == HEALTHY
    pause = np.where(~healthy, MERGE_S, np.where(weight > 1, HEALTHY_S, 1.5 * TICK_S))
    begins = np.ones(len(order), dtype=bool)
    begins[1:] = np.diff(time) > pause[1:]
    for column in (scored.label, scored.target, scored.run):
        begins[1:] |= np.diff(column[order].astype(int)) != 0
    since = time - time[np.maximum.accumulate(np.where(begins, np.arange(len(order)), 0))]
    minute = np.where(healthy, since // HEALTHY_S, 0)
    begins[1:] |= np.diff(minute) != 0
    episodes = np.empty(len(order), dtype=int)
    episodes[order] = np.cumsum(begins) - 1
    return episodes


def by_episode(episode, truth, guess, weight, run):
    """Truth, guess, weight and run of each episode: it is given the class that most of its windows got."""
    _, first, place = np.unique(episode, return_index=True, return_inverse=True)
    votes = np.bincount(place * len(CLASSES) + guess, weight, len(first) * len(CLASSES))
    return truth[first], votes.reshape(len(first), -1).argmax(axis=1), np.ones(len(first)), run[first]
