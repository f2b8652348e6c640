"""Tables from web pages: Markdown and HTML."""

import re
from collections.abc import Iterable

from ..messages import Refusal
from .table import Row
from .values import LIKE_A_LATENCY

DASHES = r"[ \t]*:?-+:?[ \t]*"
RULE = re.compile(rf"^(?:[ \t]*\|)?{DASHES}(?:\|{DASHES})+(?:\|[ \t]*)?$", re.MULTILINE)


def is_markdown(text: str) -> bool:
    return RULE.search(text) is not None


def read_markdown(text: str, chosen: int | None) -> list[Row]:
    tables: list[list[Row]] = [[]]
    for number, line in enumerate(text.split("\n"), 1):
        if "|" not in line:
            tables.append([])
        elif not RULE.match(line):
            cells = re.split(r"(?<!\\)\|", re.sub(r"^\s*\||(?<!\\)\|\s*$", "", line))
            tables[-1].append((number, [_plain(cell) for cell in cells]))
    return _chosen(tables, chosen)


def _plain(cell: str) -> str:
    """Without emphasis and links."""
    cell = re.sub(r"!?\[([^][]*)\]\([^)[]*\)", r"\1", cell.replace("\\|", "|"))
    return re.sub(r"\*\*|`|__", "", cell).strip()


def is_html(text: str) -> bool:
    return re.search(r"<table\b", text, re.IGNORECASE) is not None


def read_html(text: str, chosen: int | None) -> list[Row]:
    import lxml.html  # which takes long to load

    page = lxml.html.fromstring(text.encode(), parser=lxml.html.HTMLParser(encoding="utf-8"))
    return _chosen([[(row.sourceline, [_text(cell.itertext()) for cell in row.xpath("th|td")])
                     for row in table.iter("tr")] for table in page.iter("table")], chosen)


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


def _chosen(tables: list[list[Row]], number: int | None) -> list[Row]:
    """A table without any latency, such as a legend, does not count beside one that has some."""
    tables = _joined([table for table in tables if len(table) > 1])
    if not tables:
        raise Refusal("no table with two rows, expected latencies between places")
    with_numbers = [table for table in tables
                    if any(LIKE_A_LATENCY.fullmatch(cell) for _, cells in table[1:] for cell in cells)]
    tables = sorted(with_numbers or tables[:1], key=lambda table: table[0][0])
    if number is None and len(tables) == 1:
        return tables[0]
    if number is None or not 1 <= number <= len(tables):
        lines = ", ".join(str(table[0][0]) for table in tables[:10])
        raise Refusal(f"tables with numbers begin in lines {lines}, expected --table=N with N from 1 to "
                      f"{len(tables)}")
    return tables[number - 1]
