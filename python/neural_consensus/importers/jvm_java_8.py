# SPDX-License-Identifier: MIT
"""The collections in a log of Java 8 or older.

A collection is a bracket that ends with its length: `12.345: [GC ... [ParNew ..., 0.1 secs] ..., 0.2 secs]`.
It may take many lines, and concurrent threads print their own brackets into the middle of it."""

import re

from .jvm_pause import CHANGE, NUMBER, SIZE, YOUNG, Line, Pause, Time, last_stamp, number, share

START = re.compile(r"\[(?:Full GC|GC(?! concurrent-| Worker| ref-proc)|ParNew(?= \d))")
BRACKET = re.compile(r"\[(?! ?0x)|]")  # a range of addresses ends with a parenthesis
LENGTH = re.compile(r"(\d{1,10}[.,]\d{7,8}) secs]")  # G1 of Java 7 may write eight digits
REAL = re.compile(rf"\[Times: [^][]*real=({NUMBER}) secs]")
CONCURRENT = re.compile(r"\[(?:GC concurrent-|Preclean )[^][]*]")
G1_HEAP = re.compile(rf"Eden: {SIZE}\({SIZE}\)->.{{0,100}}Heap: {CHANGE}")
STAMPS = 100  # characters before a collection that may hold its time


class Java8:
    """Takes the lines in turn."""

    def __init__(self, pauses: list[Pause], unread: list[Line]) -> None:
        self._pauses, self._unread = pauses, unread
        self._open: Pause | None = None  # the collection whose end has not come yet
        self._parts: list[str] = []  # its text
        self._depth = 0  # of its brackets
        self._may_nest = False
        self._ended: Pause | None = None  # the collection before, until its `real=` has come
        self._previous = ""  # line

    def read(self, line: Line) -> None:
        """Adds a collection when it ends."""
        text = CONCURRENT.sub("", line.text)
        done = 0
        for start in START.finditer(text):
            self._take(line, text[done:start.start()])
            done = start.start()
            if not (self._open and self._depth == 1 and (self._may_nest or self._open.line is line)):
                self.finish()
                self._open, self._ended = Pause(line, self._time(text[max(done - STAMPS, 0):done]), 0), None
            self._may_nest = False
        self._take(line, text[done:])
        self._previous = line.text

    def finish(self) -> None:
        """Gives up a collection without an end. It took at least as long as its longest phase."""
        if self._open:
            self._unread.append(self._open.line)
            self._close()

    def _time(self, before: str) -> Time:
        """A concurrent thread may have ended the line between a collection and its time."""
        time = last_stamp(before)
        return time if time.is_known or "concurrent-" not in self._previous else last_stamp(self._previous)

    def _take(self, line: Line, text: str) -> None:
        if self._open:
            text = self._take_until_end(text)
        if "secs]" in text and (lengths := LENGTH.findall(text)):  # an end whose start is unknown
            self._unread.append(line)
            self._ended = None
            if re.search(CHANGE, text):  # so it is no concurrent phase
                self._pauses.append(Pause(line, Time(), max(map(number, lengths))))
        if not self._ended:
            return
        if "Eden: " in text and (heap := G1_HEAP.search(text)):
            self._ended.young_before, self._ended.old_after = share(heap[1], heap[2]), share(heap[4], heap[5])
        real = REAL.search(text) if "real=" in text else None
        if real and "CMS-concurrent" not in text[:real.start()]:
            self._ended.real = number(real[1])
        if real or "CMS-concurrent" in text:
            self._ended = None

    def _take_until_end(self, text: str) -> str:
        """Returns what follows the end of the open collection."""
        for bracket in BRACKET.finditer(text):
            self._depth += 1 if bracket[0] == "[" else -1
            if self._depth == 0:
                self._parts.append(text[:bracket.end()])
                if self._open and not (self._open.time.is_known and LENGTH.search(self._parts[-1][-30:])):
                    self._unread.append(self._open.line)
                self._close()
                return text[bracket.end():]
        self._parts.append(text)
        self._may_nest |= "[YG occupancy" in text  # CMS may collect the young heap within its remark
        return ""

    def _close(self) -> None:
        record = "\n".join(self._parts)
        lengths = LENGTH.findall(record)
        if self._open and self._open.time.is_known and lengths:
            self._open.length = max(map(number, lengths))
            self._open.young_before, self._open.old_after = _heap_in(record)
            self._pauses.append(self._open)
            self._ended = self._open
        self._open, self._parts, self._depth = None, [], 0


def _heap_in(record: str) -> tuple[float | None, float | None]:
    """How full the young heap was before the collection, and the old one after it."""
    name = re.search(YOUNG, record)
    young = re.search(rf": {CHANGE}", record[name.end():]) if name else None
    without_classes = re.sub(r"\[(?:\w{0,10}Perm|CMS Perm|Metaspace)[^][]*]", "", record)
    whole = re.search(rf"(?:[\])]|GC)\s+{CHANGE}", without_classes)
    if old := re.search(rf"(?:\[CMS|Tenured|OldGen|mode failure\)): {CHANGE}", record):
        return share(young[1], young[3]) if young else None, share(old[2], old[3])
    if young:
        return share(young[1], young[3]), share(whole[2], whole[3], (young[2], young[3])) if whole else None
    return None, share(whole[2], whole[3]) if whole else None
