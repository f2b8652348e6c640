# SPDX-License-Identifier: MIT
"""The pauses in a log of HotSpot's garbage collectors, in the forms of Java 8 and of Java 9 on."""

import re
from collections.abc import Iterator
from datetime import datetime, timezone
from typing import NamedTuple

from .program import Refusal, note

NUMBER = r"\d+(?:[.,]\d+)?"
DATE = r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d[.,]\d+[+-]\d\d:?\d\d"
SIZE = rf"({NUMBER}[BKMG])"
CHANGE = rf"{SIZE}(?:\({NUMBER}[BKMG]\))?->{SIZE}\({SIZE}\)"  # before, after, and the capacity afterwards
YOUNG = r"(?:PSYoungGen|DefNew|ParNew)"


class Pause(NamedTuple):
    """Times are in seconds; shares of the heap are None where the log does not tell them."""

    start: float
    length: float
    young_before: float | None
    old_after: float | None
    is_uptime: bool = True  # otherwise the start is a date


def number(text: str) -> float:
    """A number with the decimal mark of any locale."""
    return float(text.replace(",", "."))


def _share(used: str, capacity: str, less: tuple[str, str] = ("0B", "0B")) -> float | None:
    sizes = [number(text[:-1]) * 1024 ** "BKMG".index(text[-1]) for text in (used, capacity, *less)]
    return min(max((sizes[0] - sizes[2]) / (sizes[1] - sizes[3]), 0), 1) if sizes[1] > sizes[3] else None


def _seconds(date: str) -> float:
    moment = datetime.strptime(date.replace(",", "."), "%Y-%m-%dT%H:%M:%S.%f%z")
    return moment.astimezone(timezone.utc).timestamp()


def _heap_of_java_8(record: str) -> tuple[float | None, float | None]:
    if g1 := re.search(rf"Eden: {SIZE}\({SIZE}\)->.*Heap: {CHANGE}", record):
        return _share(g1[1], g1[2]), _share(g1[4], g1[5])
    young = re.search(rf"{YOUNG}[^@]*?: {CHANGE}", record)
    without_classes = re.sub(r"\[(\w*Perm\w*|CMS Perm|Metaspace)[^]]*]", "", record)
    whole = re.search(rf"[\])] +{CHANGE}|GC +{CHANGE}", without_classes)
    heap = [size for size in whole.groups() if size] if whole else []
    if old := re.search(rf"(?:\[CMS|Tenured|OldGen|mode failure\)): {CHANGE}", record):
        return _share(young[1], young[3]) if young else None, _share(old[2], old[3])
    if young:
        return _share(young[1], young[3]), _share(heap[1], heap[2], (young[2], young[3])) if heap else None
    return None, _share(heap[1], heap[2]) if heap else None


def _pauses_of_java_8(text: str) -> Iterator[Pause]:
    """A record begins a line with its time, and may take many lines."""
    stamps = rf"(?:{DATE}: |\d+[.,]\d{{3}}: )+(?:#\d+: )?"
    # G1's concurrent threads print their lines into the middle of others.
    text = re.sub(rf"(?:{DATE}: )?(?:\d+[.,]\d{{3}}: )?\[GC concurrent-[^]\n]*]\n?", "", text)
    for record in re.split(rf"(?m)^(?={stamps}\[(?:GC|Full GC|CMS-))", text):
        start = re.match(rf"(?:({DATE}): )*(?:(\d+[.,]\d{{3}}): )*(?:#\d+: )?\[(?:GC|Full GC)", record)
        # Phases have their times too, and that of the whole pause is the longest.
        lengths = re.findall(r"(\d+[.,]\d{7}) secs]", record)
        if start and lengths and (start[1] or start[2]):
            moment = number(start[2]) if start[2] else _seconds(start[1])
            yield Pause(moment, max(map(number, lengths)), *_heap_of_java_8(record), bool(start[2]))
        elif start:
            note("a collection without an end is left out: {!r}", record[:60])


def _end_of(line: str) -> tuple[float, bool] | None:
    """The time among the decorations of a line, and whether it is the uptime."""
    for unit, scale in (("s", 1), ("ms", 1e-3), ("ns", 1e-9)):
        if found := re.search(rf"\[({NUMBER}){unit} *]", line):
            return number(found[1]) * scale, number(found[1]) * scale < 1e9
    date = re.search(rf"\[({DATE})]", line)
    return (_seconds(date[1]), False) if date else None


def _pauses_of_java_9(text: str) -> Iterator[Pause]:
    """Each line stands by itself, and the one that ends a pause comes after those on the heap."""
    young = old = None
    eden = 0  # regions that G1 plans to fill
    for row, line in enumerate(text.split("\n"), 1):
        said = line.partition(" GC(")[2] or line.partition("GC(")[2]
        if regions := re.search(r"Eden regions: (\d+)->\d+\((\d+)\)", said):
            young = min(int(regions[1]) / eden, 1) if eden else None
            eden = int(regions[2])
        elif space := re.search(rf"{YOUNG}: .*Eden: {SIZE}\({SIZE}\)", said):
            young = _share(space[1], space[2])
        elif space := re.search(rf"{YOUNG}: {CHANGE}", said):
            young = _share(space[1], space[3])
        elif space := re.search(rf"(?:ParOldGen|PSOldGen|Tenured|CMS): {CHANGE}", said):
            old = _share(space[2], space[3])
        elif pause := re.match(rf"\d+\) (?:\w: )?Pause .* ({NUMBER})ms\s*$", said):
            end = _end_of(line)
            if not end:
                raise Refusal("a pause without a time, expected the decoration uptime or time", row)
            if old is None and (whole := re.search(CHANGE, said)):
                old = _share(whole[2], whole[3])
            length = number(pause[1]) / 1000
            yield Pause(max(end[0] - length, 0), length, young, old, end[1])
            young = old = None


def pauses_of(text: str) -> list[Pause]:
    """In the order of the log."""
    pauses = list(_pauses_of_java_9(text) if re.search(r"GC\(\d+\) ", text) else _pauses_of_java_8(text))
    if not pauses:
        raise Refusal("no collection with a time, expected a log of -Xlog:gc* (Java 9 on) or of "
                      "-XX:+PrintGCDetails -XX:+PrintGCTimeStamps (Java 8)")
    return pauses


def readings_of(text: str) -> list[Pause]:
    """What `jstat -gcutil -t` prints, as pauses of no length."""
    lateness = 0.05  # its times are rounded to a tenth of a second, and no reading may come too soon
    names: list[str] = []
    readings: list[Pause] = []
    lines = text.split("\n")
    for row, cells in enumerate((line.split() for line in lines), 1):
        if {"Timestamp", "E", "O"} <= set(cells):
            names = cells
        elif len(cells) == len(names) and names:
            wanted = [cells[names.index(name)] for name in ("Timestamp", "E", "O")]
            if not all(re.fullmatch(NUMBER, cell) for cell in wanted):
                raise Refusal(f"{' '.join(wanted)}, expected numbers for Timestamp, E and O", row)
            time, young, old = map(number, wanted)
            readings.append(Pause(time + lateness, 0, young / 100, old / 100))
        elif cells and row < len(lines):  # the last line may be cut off
            raise Refusal("no header or row of jstat -gcutil -t, expected its output", row)
    if not readings:
        raise Refusal("no readings, expected the output of jstat -gcutil -t")
    return readings
