"""Tables from web pages: Markdown and HTML."""

import re

import lxml.html

from .program import Refusal, note
from .table import Row

RULE = re.compile(r"^\s*\|?\s*:?-+:?\s*(\|\s*:?-+:?\s*)+\|?\s*$", re.MULTILINE)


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
    cell = re.sub(r"!?\[([^]]*)\]\([^)]*\)", r"\1", cell.replace("\\|", "|"))
    return re.sub(r"\*\*|`|__", "", cell).strip()


def is_html(text: str) -> bool:
    return re.search(r"<table\b", text, re.IGNORECASE) is not None


def read_html(text: str) -> list[Row]:
    page = lxml.html.fromstring(text.encode(), parser=lxml.html.HTMLParser(encoding="utf-8"))
    return _longest([[(row.sourceline, [_text(cell) for cell in row.xpath("./th|./td")])
                      for row in table.iter("tr")] for table in page.iter("table")])


def _text(cell: lxml.html.HtmlElement) -> str:
    return " ".join(" ".join(cell.itertext()).split())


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
    if len(tables) > 1:
        note(f"took the longest of {len(tables)} tables")
    return max(tables, key=len)
