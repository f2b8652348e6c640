# SPDX-License-Identifier: MIT
"""Keeps of a run what a model is trained on, with the features of at most so many pairs:

python3 -m neural_consensus.adapt.keep PAIRS RUN PLACE
"""

import shutil
import sys
from pathlib import Path

LABELLED = ("observations.csv", "labels.csv", "oracle.csv")

Pair = tuple[str, ...]  # observer and target


def pair_in(line: str) -> Pair:
    return tuple(line.split(",", 3)[1:3])


def chosen(pairs: set[Pair], most: int) -> set[Pair]:
    """All servers lose observers alike, since these see much the same. Each keeps at least one."""
    targets = sorted({target for _, target in pairs})
    kept: set[Pair] = set()
    for target in targets:
        own = sorted((pair for pair in pairs if pair[1] == target), key=lambda pair: (pair[0] < target, pair))
        kept.update(own[:max(most // len(targets), 1)])
    return kept


def keep_labelled(run: Path, place: Path, most: int) -> None:
    with (run / "labels.csv").open() as labels:
        labels.readline()
        pairs = set(map(pair_in, labels))
    kept = chosen(pairs, most)
    for name in ("faults.csv", "states.csv"):
        shutil.move(run / name, place / name)
    for name in LABELLED:
        if len(pairs) <= most:
            shutil.move(run / name, place / name)
            continue
        with (run / name).open() as whole, (place / name).open("w") as thinned:
            thinned.write(whole.readline())
            thinned.writelines(line for line in whole if pair_in(line) in kept)


def main(most: int, run: Path, place: Path) -> None:
    if (run / "observations.csv").exists():
        keep_labelled(run, place, most)
    if (run / "heartbeats.csv").exists():
        from neural_consensus.compare.scoring.replay import healthy_heartbeats  # pandas takes long to load

        beats, _ = healthy_heartbeats(run)
        beats.to_csv(place / "heartbeats.csv", index=False, float_format="%.9f")


if __name__ == "__main__":
    main(int(sys.argv[1]), *map(Path, sys.argv[2:]))
