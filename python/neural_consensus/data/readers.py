# SPDX-License-Identifier: MIT
"""Reads the labelled rows of a run's folder, or of a shard of the corpus."""

from __future__ import annotations

import array
import csv
import itertools
import math
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np

from neural_consensus.model_host import CLASSES

NO_LABEL = -1  # the observer is down or paused
KEYS = ["time_s", "observer", "target"]
LATER_FLAGS = ("natural_silence", "misleading")  # columns of labels.csv that older runs lack
LINES_AT_ONCE = 2000


class Truth(NamedTuple):
    """Each array has a value for each row of a run."""

    time_ns: np.ndarray
    observer: np.ndarray
    target: np.ndarray
    label: np.ndarray
    grace: np.ndarray
    identifiable: np.ndarray
    natural_silence: np.ndarray
    weight: np.ndarray

    def by_pair(self) -> tuple[Truth, np.ndarray]:
        """Ordered by pair and time, and with the place at which each row has been."""
        order = np.lexsort((self.time_ns, self.target, self.observer))
        return Truth._make(column[order] for column in self), order


class Fault(NamedTuple):
    start_s: float
    end_s: float  # infinite if it never ends
    kind: str
    target: str
    detail: str


class Rows:
    """The features of all runs, in one array that grows in place. Joining pieces would hold them twice."""

    def __init__(self, features: Sequence[str]) -> None:
        self.features = list(features)
        self.values = np.empty((0, len(features)), np.float32)

    def add(self, count: int) -> np.ndarray:
        """Returns the new rows, which must not be used after the next call."""
        first = len(self.values)
        self.values.resize((first + count, len(self.features)), refcheck=False)
        return self.values[first:]


def columns_of(features: Sequence[str], names: list[str], path: Path) -> list[int]:
    for name in features:
        if name not in names:
            raise ValueError(f"{path} has no feature {name!r}: expected columns of observations.csv, of "
                             "which --profile=vitals records all")
    return [names.index(name) for name in features]


def identifiable_column(features: Sequence[str], names: list[str]) -> str:
    """That of the smallest profile with these features. Each profile adds its own after the smaller one's."""
    last = max(map(names.index, features))
    if "write_time" in names[:last + 1]:
        return "identifiable_vitals"
    return "identifiable" if "health_score" in names[:last] else "identifiable_core"


class RunFolder:
    split = ""

    def __init__(self, path: Path) -> None:
        self.path = path
        with (path / "observations.csv").open() as file:
            self.names = file.readline().strip().split(",")[len(KEYS):]

    def faults(self) -> list[Fault]:
        if not (self.path / "faults.csv").is_file():
            raise ValueError(f"{self.path}: expected the faults.csv of this run")
        with (self.path / "faults.csv").open() as file:
            return [Fault(float(row["start_s"]), float(row["end_s"] or math.inf), row["kind"], row["target"],
                          row["detail"]) for row in csv.DictReader(file)]

    def read(self, rows: Rows) -> Truth:
        columns = [len(KEYS) + column for column in columns_of(rows.features, self.names, self.path)]
        flags = ["grace", identifiable_column(rows.features, self.names), *LATER_FLAGS]
        truth = array.array("q")
        with (self.path / "observations.csv").open() as seen, (self.path / "labels.csv").open() as labelled:
            seen.readline()
            labels = labels_in(labelled, flags)
            try:
                while lines := list(itertools.islice(seen, LINES_AT_ONCE)):
                    rows.add(len(lines))[:] = np.loadtxt(lines, np.float32, delimiter=",", usecols=columns,
                                                         ndmin=2)
                    for line in lines:
                        truth.extend(truth_at(line.split(",", len(KEYS))[:-1], labels))
            except (ValueError, IndexError) as error:
                raise ValueError(f"{self.path}: expected observations.csv and labels.csv of one whole run: "
                                 f"{error}") from None
        *known, misleading = np.array(truth).reshape(-1, len(Truth._fields)).T
        return Truth._make([*known, (1 - misleading).astype(np.float32)])


def labels_in(lines: Iterator[str], flags: Sequence[str]) -> Iterator[list[str]]:
    """The keys, the label and the flags of each line."""
    names = next(lines, "").strip()
    if "misleading" not in names:  # `congested` then marks the rows to leave out
        names = names.replace("congested", "misleading")
    header = [*names.split(","), *LATER_FLAGS]
    columns = [header.index(name) for name in (*KEYS, "label", *flags)]
    for line in lines:
        cells = [*line.strip().split(","), *["0"] * len(LATER_FLAGS)]
        yield [cells[column] for column in columns]


def truth_at(key: list[str], labels: Iterable[list[str]]) -> list[int]:
    """Both files have one order, but only the labels have rows for an observer that is down."""
    for time_s, observer, target, label, *flags in labels:
        if [time_s, observer, target] == key:
            return [round(1e9 * float(time_s)), int(observer), int(target),
                    CLASSES.index(label) if label else NO_LABEL, *(flag == "1" for flag in flags)]
    raise ValueError(f"no label for the row {','.join(key)}")


class Shard:
    def __init__(self, path: Path) -> None:
        self.path = path
        with self._opened() as file:
            if (file.attrs.get("format"), file.attrs.get("version")) != ("neural-consensus-corpus", 2):
                raise ValueError(f"{path}: expected a shard of the corpus, version 2")
            self.split = file.attrs.get("split", "")
            names = file["rows/features"].attrs["names"] if "rows" in file else []
            self.names = [name.decode() for name in names]

    def _opened(self) -> Any:
        import h5py  # which runs do without

        try:
            return h5py.File(self.path, "r")
        except OSError as error:
            raise ValueError(f"{self.path}: expected a shard of the corpus: {error}") from None

    def faults(self) -> list[Fault]:
        import h5py

        with self._opened() as file:
            table = file["faults"]
            kinds = {code: name for name, code in (h5py.check_enum_dtype(table["kind"].dtype) or {}).items()}
            columns = (table[name][()] for name in ("start_ns", "end_ns", "kind", "target", "detail"))
            return [Fault(start / 1e9, math.inf if end < 0 else end / 1e9, kinds[kind], target.decode(),
                          detail.decode()) for start, end, kind, target, detail in zip(*columns)]

    def read(self, rows: Rows) -> Truth:
        columns = columns_of(rows.features, self.names, self.path)
        with self._opened() as file:
            table = file["rows"]
            count = len(table["time_ns"])
            added = rows.add(count)
            for place, column in enumerate(columns):
                added[:, place] = table["features"][:, column]
            values = {name: table[name][()] for name in Truth._fields if name in table}
            values["identifiable"] = table[identifiable_column(rows.features, self.names)][()]
            values.setdefault("natural_silence", np.zeros(count))  # which older shards lack
            return Truth(**values)


def sources_in(path: Path, splits: Sequence[str]) -> Sequence[RunFolder | Shard]:
    """A path is a run, a folder of runs, a shard, or a folder with shards at any depth."""
    if (path / "observations.csv").is_file():
        return [RunFolder(path)]
    if files := [path] if path.is_file() else sorted(path.rglob("*.h5")):
        shards = [shard for shard in map(Shard, files) if shard.names and shard.split in splits]
        if not shards:
            raise ValueError(f"no run in {path}: expected a shard with rows, of the split "
                             + " or ".join(splits))
        return shards
    runs = [RunFolder(file.parent) for file in sorted(path.glob("*/observations.csv"))]
    if not runs:
        raise ValueError(f"no run in {path}: expected shards, or the observations.csv of --observations in "
                         "it or in its folders")
    return runs
