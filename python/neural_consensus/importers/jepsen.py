"""Histories of Jepsen: what each process did, as EDN or in the lines of a log."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from .edn import read_forms
from ..messages import Refusal

LOGGED = re.compile(r"(?:^|\s)(?P<process>\d+)\s+(?P<type>:invoke|:ok|:fail|:info)\s+(?P<f>:\S+)(?P<rest>.*)")
READS = (":read", ":get", ":r")
WRITES = (":write", ":put", ":w")
ONLY_KEY = "register"  # in histories without keys
MILLISECOND = 10**6  # ns
MOST_BACK = 10**9  # ns by which an event may be earlier than the one before, as threads write them


@dataclass
class Event:
    line: int
    process: int
    type: str  # :invoke, :ok, :fail or :info
    function: str
    value: Any
    key: Any = None
    time: int | None = None  # ns


@dataclass
class Operation:
    client: int
    is_put: bool
    key: str
    value: str
    call: int  # ns
    ret: int | None = None  # ns; None where the outcome is unknown


def read_history(text: str) -> list[Operation]:
    """Returns the operations of clients in the order of their calls, without those that never took effect."""
    is_edn = text.lstrip()[:1] in ("{", "[", "(", ";", "#")
    events = list(_of_edn(text) if is_edn else _of_log(text))
    if not events:
        raise Refusal("no operations, expected a history of Jepsen: history.edn, history.txt or jepsen.log")
    operations = _operations(_with_keys(events))
    if not operations:
        raise Refusal("all operations failed, expected some that may have taken effect")
    return operations


def _of_edn(text: str) -> Iterator[Event]:
    for line, form in read_forms(text):
        if not isinstance(form, dict) or not {":process", ":type", ":f"} <= form.keys():
            raise Refusal("no operation, expected a map with :process, :type and :f", line)
        time = form.get(":time")
        if isinstance(form[":process"], int):  # others inject faults
            yield Event(line, form[":process"], str(form[":type"]), str(form[":f"]), form.get(":value"),
                        form.get(":key"), time if isinstance(time, int) else None)


def _of_log(text: str) -> Iterator[Event]:
    """Lines of other content are those of Jepsen's own log."""
    for number, line in enumerate(text.split("\n"), 1):
        found = LOGGED.search(line)
        if found:
            value = next((form for _, form in read_forms(f"({found['rest']})", number)), None)
            yield Event(number, int(found["process"]), found["type"], found["f"], value)


def _with_keys(events: list[Event]) -> list[Event]:
    """Splits the values [key value] that jepsen.independent makes. It does so for all operations or none."""
    calls = [event for event in events if event.type == ":invoke"]
    if all(event.key is None and isinstance(event.value, list) and len(event.value) == 2 for event in calls):
        for event in events:
            if isinstance(event.value, list) and len(event.value) == 2:
                event.key, event.value = event.value
    return events


def _operations(events: list[Event]) -> list[Operation]:
    """Joins calls with their outcomes. Their order counts, so each event is later than the one before."""
    operations: dict[int, Operation] = {}  # by the number of the call's event
    running: dict[int, int] = {}  # that number by process
    now = -1
    latest = 0
    for number, event in enumerate(events):
        now = (now // MILLISECOND + 1) * MILLISECOND if event.time is None else max(event.time, now + 1)
        if event.time is not None and event.time < latest - MOST_BACK:
            raise Refusal(f"time {event.time} after {latest}, expected one history in the order of time",
                          event.line)
        latest = max(latest, event.time or 0)
        if event.type == ":invoke":
            if event.process in running:
                raise Refusal(f":invoke of process {event.process}, whose operation in line "
                              f"{events[running[event.process]].line} has not ended, expected another "
                              "process for each client", event.line)
            operations[number] = _called(event, now)
            running[event.process] = number
            continue
        if event.process not in running:
            raise Refusal(f"{event.type} of process {event.process} without :invoke, expected one before",
                          event.line)
        call = running.pop(event.process)
        if event.type == ":fail":  # it never happened
            del operations[call]
        elif event.type == ":ok":
            operations[call].ret = now
            if not operations[call].is_put:
                operations[call].value = _text(event.value)
    return list(operations.values())


def _called(event: Event, now: int) -> Operation:
    if event.function not in READS + WRITES:
        raise Refusal(f"operation {event.function}, expected only reads and writes of registers: cas, append,"
                      " txn and others cannot be checked", event.line)
    is_put = event.function in WRITES
    if is_put and event.value in (None, ""):
        raise Refusal("a write of nil or an empty text, expected a value: both stand for a missing key",
                      event.line)
    key = ONLY_KEY if event.key is None else _text(event.key)
    return Operation(event.process + 1, is_put, key, _text(event.value) if is_put else "", now)


def _text(value: Any) -> str:
    if isinstance(value, list):
        return f"[{' '.join(map(_text, value))}]"
    return "" if value is None else str(value)
