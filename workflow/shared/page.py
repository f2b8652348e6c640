"""Puts the tables that a study wrote into a page, in place of those that are there:

python3 -m workflow.shared.page PAGE TABLES

TABLES has lines `<!-- NAME -->`, each followed by a table and any other paragraphs; in the page a table stands between
`<!-- NAME -->` and `<!-- /NAME -->`. One that the page only links to, as ../tables/NAME.csv, is written
there.
"""

import csv
import re
import sys
from pathlib import Path


def tables_in(text):
    """By name."""
    parts = re.split(r"^<!-- (\S+) -->\n", text, flags=re.MULTILINE)
    return {name: table.strip("\n").partition("\n\n")[0] for name, table in zip(parts[1::2], parts[2::2])}


def put_into(page, tables):
    """The page with those tables that it has a place for."""
    if not any(f"<!-- {name} -->" in page or f"tables/{name}.csv)" in page for name in tables):
        raise ValueError(f"page: expected a place for the table {' or '.join(tables)}")
    for name, table in tables.items():
        place = rf"(?<=<!-- {name} -->\n).*?(?=<!-- /{name} -->)"
        page = re.sub(place, lambda _: table + "\n", page, count=1, flags=re.DOTALL)
    return page


def rows_of(table):
    """The cells of a table in Markdown, without what makes them bold or code."""
    lines = [re.split(r"(?<!\\)\|", line)[1:-1] for line in table.splitlines()]
    return [[re.sub(r"\*\*|`|\\(?=\|)", "", cell).strip() for cell in line] for line in lines[:1] + lines[2:]]


def write_linked(page, tables, folder):
    """The tables that the page links to."""
    for name, table in tables.items():
        if f"tables/{name}.csv)" in page:
            with (folder / f"{name}.csv").open("w", newline="") as file:
                csv.writer(file, lineterminator="\n").writerows(rows_of(table))


if __name__ == "__main__":
    path, source = map(Path, sys.argv[1:])
    found = tables_in(source.read_text())
    text = put_into(path.read_text(), found)
    path.write_text(text)
    write_linked(text, found, path.parent / ("../tables" if "(../tables/" in text else "tables"))
