# SPDX-License-Identifier: MIT
"""What a column of losses means, alone or beside counts of packets such as sent and received."""

from collections.abc import Hashable
from decimal import Decimal
from functools import lru_cache

from ..messages import Refusal
from .table import Row
from .values import GROUPED, Numbers, is_missing, loss, loss_unit_in, plain, unit_of_epoch, words_of

SENT = {"tx", "sent", "transmitted"}
RECEIVED = {"rx", "received", "recv", "rcvd"}
LOST = {"lost", "dropped", "drops", "losses"}
NUMBER_OF = {"packets", "pkts", "count", "number", "num", "n", "total"}
NONE, ALL = Decimal(0), Decimal(1)
TRUTHS = {"true": ALL, "yes": ALL, "false": NONE, "no": NONE}


class Losses:
    """Reads row after row. The names of columns that have another use are empty, and the first `rows` tell
    counts from times. A reader that is `all_or_nothing` needs no unit for a partial loss."""

    def __init__(self, names: list[str], rows: list[Row], column: int | None, unit: str | None,
                 all_or_nothing: bool = False) -> None:
        self._names, self._column, self._all_or_nothing = names, column, all_or_nothing
        self._name = "" if column is None else names[column]
        self._unit, self._is_count = unit or loss_unit_in(self._name), _names_count(self._name)
        self._sent, self._received = _count_columns(names, rows)
        self.used = {column, self._sent, self._received} - {None}
        self._has_total = bool(self.used - {column})
        if column is not None or len(self.used) > 1:  # further counts of lost packets tell nothing new
            self.used |= {other for other, name in enumerate(names) if counts_packets(name, LOST)}
        self._last: dict[Hashable, Decimal] = {}  # the number of each path
        self._counting: set[Hashable] = set()  # paths whose number last rose in a row without a latency
        self._runs_on = self._falls = self._has_more_than_1 = False
        self._least_marked: Decimal | None = None  # of the latencies beside a bare 1
        self._greatest: Decimal | None = None  # of those beside a 0

    def of(self, cells: list[str], latency: Decimal | None, path: Hashable) -> tuple[Decimal, Decimal]:
        """Returns the lost share of a row, and the number of its packets."""
        if not self.used:
            return NONE, ALL
        cell, sent, received = (cell_in(cells, each) for each in (self._column, self._sent, self._received))
        if cell.lower() in TRUTHS:
            return TRUTHS[cell.lower()], ALL
        number = number_in(cell)
        if cell and (self._unit or number is None or number < 0):
            return loss(cell, self._name, self._unit), ALL
        if number is not None and self._is_count and (number >= 1 or not number) and self._has_total:
            return self._counted(cells)
        if sent and received:
            total, arrived = self._packets(cells, self._sent), self._packets(cells, self._received)
            return round(1 - arrived / total, 9) if arrived < total else NONE, total
        if number is None:
            return ALL if number_in(received) == 0 else NONE, ALL
        return self._bare(cell, number, latency, path), ALL

    def _counted(self, cells: list[str]) -> tuple[Decimal, Decimal]:
        lost = self._packets(cells, self._column)
        column = self._received if self._sent is None else self._sent
        if not lost:
            return NONE, number_in(cell_in(cells, column)) or NONE
        total = self._packets(cells, column) + (lost if self._sent is None else 0)
        if lost > total:
            raise Refusal(f"{plain(lost)} of {plain(total)} packets are lost, expected at most all")
        return round(lost / total, 9), total

    def _packets(self, cells: list[str], column: int | None) -> Decimal:
        number = number_in(cell := cell_in(cells, column))
        if number is None or number < 0 or GROUPED.fullmatch(cell):
            raise Refusal(f"{cell!r} in {self._names[column or 0]!r}, expected a number of packets without "
                          "marks between thousands")
        return number

    def _bare(self, cell: str, number: Decimal, latency: Decimal | None, path: Hashable) -> Decimal:
        """A number without a unit may also mark a lost row, or count the lost rows so far."""
        before = self._last.get(path, NONE)
        self._last[path] = number
        self._falls |= number < before
        self._has_more_than_1 |= number > 1
        if not number:
            self._greatest = max(self._greatest or NONE, latency or NONE)
            return NONE
        if not latency and number >= 1:
            if number > before:
                self._counting.add(path)
            return ALL
        if number == before and self._is_count and path in self._counting:
            self._runs_on = True
            return NONE
        self._counting.discard(path)
        if number == 1 and latency:
            self._least_marked = min(self._least_marked or latency, latency)
            return ALL if self._is_count else Decimal("0.01")
        if self._all_or_nothing:
            return ALL if number == 100 and not self._is_count else NONE
        refuse_count(self._name, cell)
        return loss(cell, self._name)

    def judge(self) -> None:
        """After the last row. A 1 beside a latency marks a loss only if that latency is a timeout, which
        exceeds all others. It is 1 % only if other rows have more."""
        if self._is_count:
            is_clear = not self._has_more_than_1 and self._greatest and (
                self._greatest < (self._least_marked or 0))
        else:
            is_clear = self._has_more_than_1
        if (self._least_marked and not is_clear) or (self._runs_on and self._falls):
            raise Refusal(f"a 1 in {self._name!r} beside a latency may be all packets, 1 % or a count, "
                          "expected --loss-unit=share, --loss-unit=percent, or a count named 'lost' "
                          "beside one named 'sent'")


def refuse_count(name: str, cell: str) -> None:
    """For a loss without a unit, where nothing says how many packets were sent."""
    if (number := number_in(cell)) and number == number.to_integral_value() and _names_count(name):
        raise Refusal(f"{name!r} is a count of packets, expected a share such as 0.2%, or a table with a "
                      "column 'sent' beside it")


def counts_packets(name: str, words: set[str] = SENT | RECEIVED) -> bool:
    """As tx and rxPackets do, but not txBytes or sent_s."""
    found = set(words_of(name))
    return bool(found & words) and found <= {*words, *NUMBER_OF, "packet", "of"}


def cell_in(cells: list[str], column: int | None) -> str:
    """Empty where a value is missing."""
    return "" if column is None or column >= len(cells) or is_missing(cells[column]) else cells[column]


@lru_cache(maxsize=4096)
def number_in(cell: str) -> Decimal | None:
    return Numbers(";").read(cell)


def _names_count(name: str) -> bool:
    words = set(words_of(name))
    return bool(words & {*LOST, *NUMBER_OF}) and "rate" not in words and not loss_unit_in(name)


def _count_columns(names: list[str], rows: list[Row]) -> tuple[int | None, int | None]:
    """Columns 'sent' and 'received' may also have times. Duplicates are rare, but a time of arrival is always
    the greater number."""
    def has_counts(column: int) -> bool:
        numbers = [number_in(cell) for _, cells in rows if (cell := cell_in(cells, column))]
        are_seconds = len(numbers) > 2 and numbers == list(range(len(numbers)))
        return not are_seconds and all(number is not None and not unit_of_epoch(number) for number in numbers)

    sent, received = (next((column for column, name in enumerate(names)
                            if counts_packets(name, words) and has_counts(column)), None)
                      for words in (SENT, RECEIVED))
    if sent is None or received is None:
        return sent, received
    are_later = [one < other for _, cells in rows if (one := number_in(cell_in(cells, sent))) is not None
                 and (other := number_in(cell_in(cells, received))) is not None]
    return (None, None) if sum(are_later) > len(are_later) / 2 else (sent, received)
