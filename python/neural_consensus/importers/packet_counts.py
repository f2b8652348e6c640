# SPDX-License-Identifier: MIT
"""Columns that count lost packets, as FlowMonitor does, where others have a share."""

from decimal import Decimal
from typing import NamedTuple

from .program import Refusal, at_line, note
from .table import Row
from .values import GROUPED, Numbers, is_missing, loss_unit_in, plain, unit_of_epoch, words_of

SENT = {"tx", "sent", "transmitted"}
RECEIVED = {"rx", "received", "recv", "rcvd"}
LOST = {"lost", "dropped", "drops", "losses"}
NUMBER_OF = {"packets", "pkts", "count", "number", "num", "n", "total"}


class Count(NamedTuple):
    lost: Decimal
    sent: Decimal

    def share(self) -> Decimal:
        return round(self.lost / self.sent, 9) if self.lost else Decimal(0)


def refuse_count(name: str, cell: str) -> None:
    """For a loss without a unit, where nothing says how many packets were sent."""
    number = _number(cell)
    if number and _is_whole(number) and _names_count(name):
        raise Refusal(f"{name!r} is a count of packets, expected a share such as 0.2%, or a table with a "
                      "column 'sent' beside it")


def read_counts(names: list[str], rows: list[Row], loss: int, answered: list[bool],
                are_samples: bool) -> dict[int, Count]:
    """Returns the count of each row by its place, and nothing if the column `loss` has shares. Rows that are
    `answered` have a latency. Those that `are_samples` may each be one ping."""
    name = names[loss]
    lost = [_number(cells[loss]) or Decimal(0) for _, cells in rows]
    # A 1 without a latency is right as a share: nothing arrived.
    doubtful = [row for row, number, has_latency in zip(rows, lost, answered)
                if number > 1 or (number and has_latency)]
    if not doubtful or loss_unit_in(name) or any(cells[loss].endswith("%") for _, cells in rows):
        return {}
    sent, received = (_column_of(words, names, rows) for words in (SENT, RECEIVED))
    total = received if sent is None else sent
    are_whole = all(map(_is_whole, lost))
    if total is None:
        if are_whole and (max(lost) > 1 or not are_samples):
            with at_line(doubtful[0][0]):
                refuse_count(name, doubtful[0][1][loss])
        elif are_whole and _names_count(name):
            note("a 1 in {!r} is taken for a row whose packets are all lost; a count needs a column 'sent' "
                 "beside it", name)
        return {}
    is_difference = sent is not None and received is not None and all(
        (_number(cells[sent]) or 0) - (_number(cells[received]) or 0) == number
        for (_, cells), number in zip(rows, lost))
    if not (is_difference or ((are_whole or max(lost) > 1) and _names_count(name))):
        if are_whole:
            raise Refusal(f"{doubtful[0][1][loss]} in {name!r} may be a count or a percentage, expected the "
                          "name 'lost' for a count, or --loss-unit", doubtful[0][0])
        return {}
    note(f"{name!r} is taken for a count, and divided by "
         f"{'its sum with ' if sent is None else ''}{names[total]!r}")
    counts = {}
    for place, (line, cells) in enumerate(rows):
        if not is_missing(cells[loss]):
            with at_line(line):
                missed, others = (_packets(names[column], cells[column]) for column in (loss, total))
            counts[place] = Count(missed, others + missed if sent is None else others)
            if missed > counts[place].sent:
                raise Refusal(f"{plain(missed)} of {plain(others)} packets are lost, expected at most all",
                              line)
    return counts


def read_differences(names: list[str], rows: list[Row]) -> dict[int, Count]:
    """As read_counts(), for a table that only says how many packets were sent and received."""
    sent, received = (_column_of(words, names, rows) for words in (SENT, RECEIVED))
    if sent is None or received is None:
        return {}
    known = {place: (line, cells) for place, (line, cells) in enumerate(rows)
             if not is_missing(cells[sent]) and not is_missing(cells[received])}
    # Duplicates are rare, but a time of arrival is always the greater number.
    more = sum((_number(cells[received]) or 0) > (_number(cells[sent]) or 0) for _, cells in known.values())
    if not known or more > len(known) / 2:
        return {}
    note(f"the loss is the share of {names[sent]!r} that {names[received]!r} lacks")
    counts = {}
    for place, (line, cells) in known.items():
        with at_line(line):
            total, arrived = (_packets(names[column], cells[column]) for column in (sent, received))
        counts[place] = Count(max(total - arrived, Decimal(0)), total)
    return counts


def counts_packets(name: str, words: set[str] = SENT | RECEIVED) -> bool:
    """As tx and rxPackets do, but not txBytes or sent_s."""
    found = set(words_of(name))
    return bool(found & words) and found <= {*words, *NUMBER_OF, "packet", "of"}


def _names_count(name: str) -> bool:
    words = set(words_of(name))
    return bool(words & {*LOST, *NUMBER_OF}) and "rate" not in words and not loss_unit_in(name)


def _column_of(words: set[str], names: list[str], rows: list[Row]) -> int | None:
    """A column 'sent' may also have times."""
    for column, name in enumerate(names):
        if counts_packets(name, words):
            numbers = [_number(cells[column]) for _, cells in rows if not is_missing(cells[column])]
            if all(number is not None and not unit_of_epoch(number) for number in numbers):
                return column
    return None


def _number(cell: str) -> Decimal | None:
    return Numbers(";").read(cell)


def _is_whole(number: Decimal) -> bool:
    return number == number.to_integral_value()


def _packets(name: str, cell: str) -> Decimal:
    number = _number(cell)
    if number is None or number < 0 or GROUPED.fullmatch(cell):
        raise Refusal(f"{cell!r} in {name!r}, expected a number of packets without marks between thousands")
    return number
