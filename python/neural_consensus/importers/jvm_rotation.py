# SPDX-License-Identifier: MIT
"""Which files are one log of a JVM, and in which order.

Only times tell the order: the JVM uses its numbers in a circle, and logrotate gives the oldest file the
highest number."""

import re
from collections.abc import Iterable
from pathlib import Path
from typing import NamedTuple

from .jvm_pause import Pause, Time, time_in
from ..messages import note, refusing
from .text import read_rotated, unpacking

SHENANDOAH_8 = re.compile(r"\[Pause (?:Init|Final|Full|Degenerated)\b")
SIGNS = re.compile(r'GC\(\d+\) |\[(Full )?GC[ \[]|\[GC\d|\[gc[ ,\]]|Safepoint "|threads were stopped|'
                   + SHENANDOAH_8.pattern)
# gc.log.3, gc.log.3.current, gc.log-20260921, gc.log.2026-09-21-14 and gc-20260921.log, each also packed
ROTATED = re.compile(r"(\.\d{1,3}(\.current)?|[.-]\d{4}-?\d\d-?\d\d[-_\d]*)?(\.gz)?$|-\d{8,10}(?=\.log)")
LONGEST_GAP = 3600  # s between two files of one log
OVERLAP = 1  # second by which a line may be logged after a later one
START = 1 << 20  # bytes that tell what a file is


class Extent(NamedTuple):
    """The times of the first and the last line of a file."""

    first: Time
    last: Time


def logs_among(files: list[str]) -> list[list[str]]:
    """The files of each log: those that have the names of one rotation, or follow each other in one folder.
    A file that has no collection yet belongs to its rotation too."""
    rotations: dict[Path, list[str]] = {}
    for file in filter(lambda file: Path(file).is_file(), files):
        path = Path(file).absolute()
        rotations.setdefault(path.parent / ROTATED.sub("", path.name), []).append(file)
    found = []
    for path, parts in rotations.items():
        if any(map(_is_log, parts)):
            extents = sorted(filter(None, map(_extent_of_file, parts)), key=_order)
            whole = Extent(extents[0].first, extents[-1].last) if extents else Extent(Time(), Time())
            found.append((whole, path.parent, parts))
    logs: list[tuple[Extent, Path, list[str]]] = []
    for extent, folder, parts in sorted(found, key=lambda log: _order(log[0])):
        earlier = next((log for log in logs if log[1] == folder and _follows(log[0], extent)), None)
        if earlier:
            logs.remove(earlier)
            extent, parts = Extent(earlier[0].first, extent.last), earlier[2] + parts
        logs.append((extent, folder, parts))
    return [parts for _, _, parts in logs]


def oldest_first(texts: dict[str, str]) -> list[str]:
    """The names of the files, without copies of another one. They keep their order if only uptimes are
    known, and these do not fit one life of the JVM."""
    originals: dict[str, str] = {}
    for file, text in texts.items():
        if originals.setdefault(text, file) != file and text:
            note(f"{file} is left out, since it has the same lines as {originals[text]}")
    texts = {file: text for text, file in originals.items()}
    extents = {file: extent for file, text in texts.items() if (extent := _extent_of(text))}
    files = sorted(extents, key=lambda file: _order(extents[file]))
    are_dated = all(extent.first.date is not None for extent in extents.values())
    if are_dated or all(_follows(extents[one], extents[other]) for one, other in zip(files, files[1:])):
        return files + [file for file in texts if file not in extents]
    return list(texts)


def seconds_around(pauses: list[Pause], files: list[str]) -> tuple[float, float]:
    """For how long a log has lines before its first pause begins, and after its last one ends."""
    timed = [pause for pause in pauses if pause.time.is_known]
    texts = {file: read_rotated(file) for file in files}
    extents = [extent for file in oldest_first(texts) if (extent := _extent_of(texts[file]))]
    if not extents:
        return 0, 0
    before, after = _between(extents[0].first, timed[0].time), _between(timed[-1].time, extents[-1].last)
    return max(before or 0, 0), max((after or 0) - timed[-1].length, 0)


def _is_log(file: str) -> bool:
    with refusing(file), unpacking(file) as stream:
        while (data := stream.read(START)) and not data.strip(b"\0"):
            pass  # the hole that copytruncate leaves
        return bool(SIGNS.search(data.lstrip(b"\0").decode("utf-8-sig", errors="replace")))


def _extent_of_file(file: str) -> Extent | None:
    with refusing(file):
        return _extent_of(read_rotated(file))


def _extent_of(text: str) -> Extent | None:
    lines = text.split("\n")
    first = _first_time(lines)
    return Extent(first, _first_time(reversed(lines))) if first.is_known else None


def _first_time(lines: Iterable[str]) -> Time:
    return next((time for time in map(time_in, lines) if time.is_known), Time())


def _order(extent: Extent) -> float:
    return extent.first.date or extent.first.uptime or 0


def _between(earlier: Time, later: Time) -> float | None:
    for one, other in ((earlier.date, later.date), (earlier.uptime, later.uptime)):
        if one is not None and other is not None:
            return other - one
    return None


def _follows(earlier: Extent, later: Extent) -> bool:
    """Whether a file goes on where the other one ends, with a gap that is short beside them."""
    gap = _between(earlier.last, later.first)
    longer = max(_between(*extent) or 0 for extent in (earlier, later))
    return gap is not None and -min(OVERLAP, longer / 2) <= gap <= min(LONGEST_GAP, longer / 2)
