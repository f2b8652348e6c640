"""Columns such as status or result, which may say that a probe failed."""

import re
from collections.abc import Collection
from functools import lru_cache

from .columns import listed
from .names import key_of
from ..messages import Refusal, note
from .values import is_missing, words_of

# Parts of the name of such a column, and the letters of cells that say so.
STATUS = re.compile("status|state|result|outcome|response|reply|error", re.IGNORECASE)
FAILED = {"timeout", "timedout", "requesttimeout", "requesttimedout", "deadlineexceeded", "lost", "dropped",
          "noreply", "noresponse", "unreachable", "hostunreachable", "destinationhostunreachable", "fail",
          "failed", "failure", "error", "down", "offline", "disconnected", "notconnected"}
ANSWERED = re.compile(r"(ok|success\w*|up|online|alive|reachable|reply|received|answered|connected|"
                      r"no.?error)\b")
# With these further words, a column is the status of the probe itself, unlike link_state or reply_bytes.
OF_PROBE = {"code", "type", "message", "msg", "ping", "probe", "icmp", "http", "exit", "connection"}
# Names of columns of truth values. model/codec/recording-table.cc leaves tables with them to the importer.
SUBJECT = "((probe|ping|icmp|packets?|heartbeat|is|was|has).?)*"
SUCCESS = re.compile(SUBJECT + "(success(ful)?|ok|alive|reachable|online|up|answer(ed)?|replied|replies|"
                     "connected|received|rcvd|recv|rx)", re.IGNORECASE)
FAILURE = re.compile(SUBJECT + "(timed?.?out|fail(ed|ure)?|lost|loss|plr|drop(ped|s)?|error|down|offline|"
                     "unreachable|disconnected)", re.IGNORECASE)
FALSE, TRUE = {"false", "no", "0", "0.0"}, {"true", "yes"}  # a timeout of 1 may be a setting
MOST_VALUES = 100  # of a column, which are kept


def is_status(name: str) -> bool:
    return bool(STATUS.search(name)) or names_truth(name)


def names_truth(name: str) -> bool:
    return bool(SUCCESS.fullmatch(name) or FAILURE.fullmatch(name))


def is_failure(cell: str) -> bool:
    return _letters(cell) in FAILED


@lru_cache(maxsize=1024)
def _letters(cell: str) -> str:
    return re.sub(r"[\W_]", "", key_of(cell))


class Statuses:
    """Finds them among the columns that have no other use. The names of all others are empty."""

    def __init__(self, names: list[str], chosen: Collection[str] | None) -> None:
        self._names, self._chosen = names, set(chosen or ())
        self._failures = {
            column: FALSE if SUCCESS.fullmatch(name) else TRUE if FAILURE.fullmatch(name) else set()
            for column, name in enumerate(names) if is_status(name) or _has_word_of_truth(name)}
        self._answered: dict[int, set[str]] = {column: set() for column in self._failures}
        self._used: set[int] = set()  # the columns that have marked a row as lost
        self._matches: dict[str, list[int]] = {}  # for a chosen value, the columns that first had it
        if chosen and not self._answered:
            raise Refusal("no column such as status, result or error, expected one for --lost-status")

    def has_failed(self, cells: list[str]) -> bool:
        if self._chosen and len(self._failures) > 1:
            self._check_chosen(cells)
        for column, failures in self._failures.items():
            name, cell = self._names[column], cells[column] if column < len(cells) else ""
            is_chosen = self._chosen and not self._chosen.isdisjoint((cell, f"{name}={cell}"))
            if is_chosen or cell.lower() in failures or is_failure(cell):
                note("rows with a {} such as {!r} count as lost", name, cell)
                self._used.add(column)
                return True
        return False

    def _check_chosen(self, cells: list[str]) -> None:
        """A value such as 0 may mean a failure in one column, and success in another."""
        for value in sorted(self._chosen):
            columns = [column for column in self._failures if cells[column:column + 1] == [value]]
            if columns and columns != (first := self._matches.setdefault(value, columns)):
                names = [self._names[column] for column in sorted({*first, *columns})]
                options = " or ".join(f"--lost-status={name}={value}" for name in names)
                raise Refusal(f"{value!r} is a value of {' and '.join(names)}, expected {options}")

    def add_answered(self, cells: list[str]) -> None:
        for column, values in self._answered.items():
            if len(values) < MOST_VALUES:
                values.add(cells[column] if column < len(cells) else "")

    def judge(self, no_arrival: str | None = None) -> None:
        """After the last row: where answered rows differ in their status, one of these may mean a failure.
        So may the text of --lost, if it was `no_arrival`."""
        for column, values in self._answered.items():
            name, shown = self._names[column], listed(sorted(values)[:5])
            if self._chosen:
                if column in self._used and shown:
                    note(f"these values of {name} count as answered: {shown}")
            elif no_arrival in values and not is_missing(no_arrival or ""):
                raise Refusal(f"--lost={no_arrival} is no arrival, but a value of {name!r}, expected "
                              f"--lost-status={no_arrival} if it marks a lost row")
            elif _may_tell_losses(name, values):
                option = f"{name}=TEXT" if len(self._answered) > 1 else "TEXT"
                raise Refusal(f"rows with an answer differ in {name!r} ({shown}), expected "
                              f"--lost-status={option} for each value that marks a lost row, or "
                              "--lost-status=nothing")

    def left_out(self) -> list[str]:
        """The names of the columns that have had no use."""
        return [name for column, name in enumerate(self._names) if name and column not in self._used]


def _may_tell_losses(name: str, values: set[str]) -> bool:
    """Of a column and its values in the rows that count as answered."""
    are_truths = {value.lower() for value in values} <= {*FALSE, *TRUE, "1", "1.0", ""}
    is_relevant = _is_of_probe(name) or (are_truths and _has_word_of_truth(name))
    return is_relevant and len(set(map(_letters, values))) > 1 and not all(
        is_missing(value) or ANSWERED.match(value.lower()) for value in values)


def _has_word_of_truth(name: str) -> bool:
    """As gateway_reachable has, which may or may not be about the probe."""
    words = words_of(name)
    return "bytes" not in words and any(map(names_truth, words))


def _is_of_probe(name: str) -> bool:
    return names_truth(name) or all(STATUS.fullmatch(word) or word in OF_PROBE for word in words_of(name))
