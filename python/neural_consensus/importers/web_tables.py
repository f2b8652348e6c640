"""Tables from web pages: Markdown and HTML."""

import re
from collections.abc import Iterable

from .program import Refusal, note
from .table import Row

DASHES = r"[ \t]*:?-+:?[ \t]*"
RULE = re.compile(rf"^(?:[ \t]*\|)?{DASHES}(?:\|{DASHES})+(?:\|[ \t]*)?$", re.MULTILINE)


def is_markdown(text: str) -> bool:
    return RULE.search(text) is not None


def read_markdown(text: str) -> list[Row]:
    tables: list[list[Row]] = [[]]
    for number, line in enumerate(text.split("\n"), 1):
        if "|" not in line:
            tables.append([])
        elif not RULE.match(line):
            cells = re.split(r"(?<!\\)\|", re.sub(r"^\s*\||(?<!\\)\|\s*$", "", line))
            tables[-1].append((number, [_plain(cell) for cell in cells]))
    return _longest(tables)


def _plain(cell: str) -> str:
    """Without emphasis and links."""
    cell = re.sub(r"!?\[([^][]*)\]\([^)[]*\)", r"\1", cell.replace("\\|", "|"))
    return re.sub(r"\*\*|`|__", "", cell).strip()


def is_html(text: str) -> bool:
    return re.search(r"<table\b", text, re.IGNORECASE) is not None


def read_html(text: str) -> list[Row]:
    import lxml.html  # which takes long to load

    page = lxml.html.fromstring(text.encode(), parser=lxml.html.HTMLParser(encoding="utf-8"))
    return _longest([[(row.sourceline, [_text(cell.itertext()) for cell in row.xpath("th|td")])
                      for row in table.iter("tr")] for table in page.iter("table")])


def _text(parts: Iterable[str]) -> str:
    return " ".join(" ".join(parts).split())


def _joined(tables: list[list[Row]]) -> list[list[Row]]:
    """Puts tables side by side that have the same rows and other columns, as pages split a wide matrix."""
    joined: dict[tuple[str, ...], list[Row]] = {}
    rest = []
    for table in tables:
        width = len(table[0][1])
        table = [(line, (cells + [""] * width)[:max(width, len(cells))]) for line, cells in table]
        known = joined.setdefault(tuple(cells[0] for _, cells in table), table)
        if known is not table and set(known[0][1][1:]) & set(table[0][1][1:]):
            rest.append(table)
        elif known is not table:
            for (_, cells), (_, others) in zip(known, table):
                cells += others[1:]
    return [*joined.values(), *rest]


def _longest(tables: list[list[Row]]) -> list[Row]:
    tables = _joined([table for table in tables if len(table) > 1])
    if not tables:
        raise Refusal("no table with two rows, expected latencies between places")
    longest = max(tables, key=len)
    if rivals := [table for table in tables if table is not longest and len(table) == len(longest)]:
        raise Refusal(f"a table as long as that in line {longest[0][0]}, expected only one: remove the other",
                      rivals[0][0][0])
    if len(tables) > 1:
        note(f"took the longest of {len(tables)} tables")
    return longest
