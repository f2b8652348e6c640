"""What the audits take from each run: some windows in summary, with who and what they are of."""

from typing import NamedTuple

import numpy as np
import pandas as pd
from scipy.sparse import coo_array
from scipy.sparse.csgraph import connected_components

from neural_consensus.data.stretches import COUNTED_NS, ends_window
from workflow.audit.crashes import moments_of
from workflow.audit.run import START_NS, STEADY_NS, Run
from workflow.shared.shard import CLASSES, Shard
from workflow.shared.windows import NS, TICK_NS, WINDOW, described

PER_EPISODE = 2
MESSAGE_RATE = 4  # column of the features
OF_A_KIND = 60  # windows of a run for each kind of observer, and of slow peers
QUIET = 20  # windows of a run to know its network by


def window_hashes(features, last):
    """For each row: a hash of all numbers of the window that ends there, and whether the window is
    blank: all rows are the same, or nothing arrived during it, so that little but the observer's own
    slow clockwork is left and two of them may be the same by chance. Both are 0 at rows other than
    `last`."""
    hashes, blank = np.zeros(len(features), dtype=np.uint64), np.zeros(len(features), dtype=bool)
    of_row = pd.util.hash_pandas_object(pd.DataFrame(features), index=False).to_numpy()
    windows = of_row[last[:, None] + np.arange(-WINDOW + 1, 1)]
    hashes[last] = pd.util.hash_pandas_object(pd.DataFrame(windows), index=False)
    silent = (features[:, MESSAGE_RATE] == 0)[last[:, None] + np.arange(-WINDOW + 1, 1)].all(axis=1)
    blank[last] = silent | (windows == windows[:, :1]).all(axis=1)
    return hashes, blank


def underlying(episodes, hashes, blank):
    """The number of the episode that each window is of at the bottom: those of one name, and those
    that share a window that is not blank, are one, whatever runs and splits they are in."""
    _, own = np.unique(episodes, return_inverse=True)
    _, content = np.unique(hashes[~blank], return_inverse=True)
    own_count = own.max(initial=-1) + 1
    size = own_count + content.max(initial=-1) + 1
    edges = coo_array((np.ones(len(content)), (own[~blank], own_count + content)), shape=(size, size))
    return connected_components(edges, directed=False)[1][own]


class Labelled(NamedTuple):
    """Windows of all classes."""

    features: np.ndarray
    label: np.ndarray
    episode: np.ndarray
    hash: np.ndarray
    blank: np.ndarray
    learnt: np.ndarray  # whether of a run to learn from


def labelled_windows(run, hashes, blank):
    """A few windows of every episode, of those that are learnt from. Their hashes choose them, so
    that a copy gives the same ones."""
    usable = (run.weight > 0) & run.asked["witness"] & (run.grace == 0)
    found, classes, episodes = [np.empty(0, dtype=np.int64)], [], []
    for label in range(len(CLASSES)):
        for target in np.unique(run.target):
            mine = np.flatnonzero((run.label == label) & (run.target == target))
            mine = mine[np.argsort(run.time_ns[mine], kind="stable")]
            if len(mine) == 0:
                continue
            time = run.time_ns[mine]
            if CLASSES[label] == "healthy":
                stretch = time // (60 * NS)
            else:
                stretch = np.cumsum(np.diff(time, prepend=time[0]) > 5 * NS)
            for number in np.unique(stretch):
                rows = mine[stretch == number]
                if CLASSES[label] in ("crashed", "partitioned"):
                    rows = rows[run.time_ns[rows] < run.time_ns[rows[0]] + COUNTED_NS]
                rows = rows[usable[rows]]
                if len(rows):
                    chosen = rows[np.argsort(hashes[rows], kind="stable")[:PER_EPISODE]]
                    found.append(np.sort(chosen))
                    classes += [label] * len(chosen)
                    episodes += [f"{run.name} {target} {label} {number}"] * len(chosen)
    rows = np.concatenate(found)
    learnt = np.full(len(rows), run.learnt)
    return Labelled(
        described(run.features, rows), np.array(classes, int), np.array(episodes, str), hashes[rows], blank[rows], learnt
    )


def onsets(run):
    """Every drawn fault of one server with those that it could have hit as well: same time, same
    role just before, no fault of their own. Per candidate: onset, whether it was hit, id, role,
    tick, position. An onset is named by run, fault and kind."""
    rows = []
    for fault in run.drawn():
        hit = run.servers_of(fault)
        start = run.starts[fault]
        if len(hit) != 1 or start < START_NS:
            continue
        hit = next(iter(hit))
        role = run.role_at(hit, [start - 1])[0]  # at the start a crash has made it "down"
        busy = {
            server
            for other in range(len(run.starts))
            if run.starts[other] < start <= run.ends[other] + STEADY_NS
            for server in run.servers_of(other)
        }
        others = [
            server
            for server in range(1, run.servers + 1)
            if server not in busy and server != hit and run.role_at(server, [start - 1])[0] == role
        ]
        if others and hit not in busy:
            for server in [hit] + others:
                rows.append(
                    (
                        f"{run.name} {fault} {run.kinds[fault]}",
                        server == hit,
                        server,
                        server / run.servers,
                        run.servers,
                        role == "leader",
                        start // TICK_NS,
                        start % TICK_NS,
                        start / run.duration_ns,
                    )
                )
    return rows


class Observers(NamedTuple):
    """Windows of slow peers, and of healthy ones by how their observer is."""

    features: np.ndarray
    kind: np.ndarray  # slow, or of healthy peers: sound, weak, hidden (weak, but not so that the core shows it)
    asked: np.ndarray  # a column for each profile
    run: np.ndarray


def beside_slow_peers(run, random):
    """Healthy peers whose observer has a fault of its own look slow to it."""
    healthy = run.plain & (run.weight > 0)
    troubled = run.troubled(run.observer, WINDOW * TICK_NS)
    slow = (run.label == CLASSES.index("slow")) & (run.grace == 0) & (run.weight > 0)
    groups = {
        "slow": slow & np.logical_or.reduce(list(run.asked.values())),
        "sound": healthy & ~troubled,
        "weak": healthy & ~run.asked["core"],  # a healthy peer is asked about but for its observer
        "hidden": healthy & troubled & run.asked["core"],
    }
    chosen = [random.permutation(np.flatnonzero(rows))[:OF_A_KIND] for rows in groups.values()]
    rows = np.concatenate(chosen)
    asked = np.column_stack([flags[rows] for flags in run.asked.values()])
    kinds = np.repeat(list(groups), [len(each) for each in chosen])
    return Observers(described(run.features, rows), kinds, asked, np.full(len(rows), run.name))


class Quiet(NamedTuple):
    """Windows in which nobody has a fault, to know a network by."""

    features: np.ndarray
    family: np.ndarray
    run: np.ndarray


def quiet_windows(run, steady, random):
    quiet = steady & ~run.troubled(run.observer, STEADY_NS)
    rows = random.permutation(np.flatnonzero(quiet))[:QUIET]
    return Quiet(described(run.features, rows), np.full(len(rows), run.family), np.full(len(rows), run.name))


def random_of(*key):
    """Randomness of its own for each use, the same each time."""
    return np.random.Generator(np.random.PCG64(list(key)))


class Copies(NamedTuple):
    """What finds copies: hashes of windows that are not blank, and how many were."""

    hashes: np.ndarray
    blanks: int


def hashes_of_tests(path):
    """Of a run for tests nothing is looked at but the hashes of its windows."""
    with Shard(path) as shard:
        keys = (shard.column(f"rows/{name}") for name in ("observer", "target", "time_ns"))
        last = np.flatnonzero(ends_window(*keys, WINDOW, TICK_NS))
        hashes, blank = window_hashes(shard.column("rows/features"), last)
    return Copies(hashes[last][~blank[last]], np.count_nonzero(blank))


def taken_from(path):
    """All that the audits need of a run: much less than the run."""
    run = Run(path)
    last = np.flatnonzero(run.weight > 0)
    hashes, blank = window_hashes(run.features, last)
    steady = run.steady_windows()
    return {
        "copies": Copies(hashes[last][~blank[last]], np.count_nonzero(blank)),
        "labelled": labelled_windows(run, hashes, blank),
        "onsets": onsets(run),
        "sudden": moments_of(run, steady, random_of(2, run.seed), with_precursor=False),
        "announced": moments_of(run, steady, random_of(3, run.seed), with_precursor=True),
        "observers": beside_slow_peers(run, random_of(8, run.seed)),
        "quiet": quiet_windows(run, steady, random_of(9, run.seed)),
        "run": run.without_rows(),
    }
