"""Tables as JSON: an object for each row, one a line or in a list."""

import json
from collections.abc import Iterable, Iterator
from typing import Any

from ..messages import Refusal

Row = tuple[int, list[str]]
DECODER = json.JSONDecoder(parse_float=str, parse_int=str)  # keeps all digits


def parsed(text: str, expected: str, first_line: int = 1) -> Any:
    """With numbers as texts."""
    try:
        return DECODER.decode(text)
    except json.JSONDecodeError as error:
        raise Refusal(f"{error.msg}, expected {expected}", first_line + error.lineno - 1) from None


def rows_of_lines(numbered: Iterable[tuple[int, str]]) -> Iterator[Row]:
    """Yields the header and the rows of a table that has an object a line."""
    header: list[str] = []
    for number, line in numbered:
        if line.strip():
            yield from _rows(number, parsed(line.rstrip(), "a JSON object in each line", number), header)


def rows_of_list(text: str) -> Iterator[Row]:
    """Yields the same of a list of objects."""
    header: list[str] = []
    for record in parsed(text, "a list of objects in JSON"):
        yield from _rows(1, record, header)


def _rows(number: int, record: Any, header: list[str]) -> Iterator[Row]:
    """The first record has the columns. Others may lack some of them."""
    if not record or not isinstance(record, dict) or any(
            isinstance(value, (dict, list)) for value in record.values()):
        raise Refusal("no known form of JSON, expected an object with texts and numbers for each row",
                      number)
    if not header:
        header += record
        yield number, list(header)
    if unknown := record.keys() - header:
        raise Refusal(f"{min(unknown)!r}, expected only the names of the first object: {', '.join(header)}",
                      number)
    yield number, ["" if record.get(name) is None else str(record[name]).strip() for name in header]
