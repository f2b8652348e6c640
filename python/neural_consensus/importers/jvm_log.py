# SPDX-License-Identifier: MIT
"""The pauses in a log of HotSpot, of any Java and in any number of files. Names the lines it cannot parse."""

import json
import re
from collections.abc import Iterator

from .jvm_java_8 import Java8
from .jvm_java_9 import Java9
from .jvm_pause import Line, Pause
from .jvm_rotation import SHENANDOAH_8, oldest_first
from .jvm_stops import read_stop
from ..messages import Refusal, note, refusing
from .text import read_rotated

EXPECTED = "a log of -Xlog:gc* (Java 9 on) or of -XX:+PrintGCDetails -XX:+PrintGCTimeStamps (Java 8)"
MESSAGE_KEYS = ("log", "message", "MESSAGE")  # in the JSON of Docker, Logstash and journalctl
LIKE_A_PAUSE = re.compile(r"Pause [A-Z].{0,200} \d{1,10}[.,]\d{3}ms")
NOTICEABLE = 0.1  # s; `real=` is rounded, and includes the writing of the log


def read_pauses(files: list[str]) -> list[Pause]:
    """Collections and other stops, in the order of the log. Ends the program where a file is no good."""
    texts = {}
    for file in files:
        with refusing(file):
            texts[file] = read_rotated(file)
    pauses: list[Pause] = []
    unread: list[Line] = []
    java_8, java_9 = Java8(pauses, unread), Java9(pauses, unread)
    for file in oldest_first(texts):
        for line in _lines_of(file, texts[file]):
            if java_9.read(line) or read_stop(line, pauses, unread):
                continue
            if LIKE_A_PAUSE.search(line.text):
                unread.append(line)
            else:
                java_8.read(line)
    java_8.finish()
    java_9.finish()
    if not any(pause.time.is_known for pause in pauses):
        _refuse(files[0], unread, any(map(SHENANDOAH_8.search, texts.values())))
    if unread:
        _name_unread(sorted(set(unread)))
    _check_with_wall_clock(pauses)
    return pauses


def name_longest(what: str, pauses: list[Pause]) -> None:
    """Tells the user how many pauses a remark concerns, and which is the longest."""
    if pauses:
        longest = max(pauses, key=lambda pause: pause.length)
        note(f"{what}: {len(pauses)}, the longest of {longest.length:.3g} s at {longest.line.place}")


def _lines_of(file: str, text: str) -> Iterator[Line]:
    for row, line in enumerate(text.split("\n"), 1):
        for part in _message_in(file, line).rstrip("\n").split("\n") if line.startswith('{"') else [line]:
            yield Line(file, row, part)


def _message_in(file: str, line: str) -> str:
    try:
        with refusing(file):
            entry = json.loads(line)
    except ValueError:
        return line
    return next((entry[key] for key in MESSAGE_KEYS if isinstance(entry.get(key), str)), line)


def _refuse(file: str, unread: list[Line], is_shenandoah: bool) -> None:
    with refusing(unread[0].file if unread else file):
        if is_shenandoah:
            raise Refusal("the pauses of Shenandoah on Java 8 are not read, expected a log with "
                          "-XX:+PrintGCApplicationStoppedTime -XX:+PrintGCTimeStamps")
        if unread:
            raise Refusal(f"a pause without a time or an end, expected {EXPECTED}", unread[0].row)
        raise Refusal(f"no collection with a time, expected {EXPECTED}")


def _name_unread(lines: list[Line]) -> None:
    places = [f"{lines[0].place} {lines[0].text.strip()[:100]!r}", *(line.place for line in lines[1:5])]
    note(f"lines that look like a pause, but lack a time, a start or an end: {len(lines)}, so pauses may be "
         f"missing or too short: {', '.join(places + ['...'] * (len(lines) > 5))}")


def _check_with_wall_clock(pauses: list[Pause]) -> None:
    """A JVM also stands still while it waits for the disk of its log, which only `real=` tells."""
    longer = [pause for pause in pauses if pause.real > pause.length + NOTICEABLE]
    for pause in longer:
        pause.length = pause.real
    name_longest("collections that count as long as their real= time, which exceeds their own", longer)
