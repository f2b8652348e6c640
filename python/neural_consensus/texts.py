"""Texts in options and files of runs, and tables written as text."""

import re
import unicodedata

SECONDS = {"ns": 1e-9, "us": 1e-6, "ms": 1e-3, "s": 1.0, "min": 60.0, "h": 3600.0, "d": 86400.0}


def seconds(text):
    """A time as options have it: 100us, 1500ms, 32s, 2min, 1h, 1d, or bare seconds."""
    found = re.fullmatch(r"([0-9.eE+-]+)(ns|us|ms|s|min|h|d)?", text)
    if not found:
        raise ValueError(f"'{text}' is not a time")
    return float(found[1]) * SECONDS[found[2] or "s"]


def minutes_text(minutes: float, adjective: str = "") -> str:
    return f"{minutes:g} {adjective}minute{'s' * (minutes != 1)}"


def servers_in(target):
    """Who is hit by a fault: a server, or all that a cut is named by, as 1-2 or 1>2/1>3."""
    return {int(server) for server in re.findall(r"\d+", target)}


def labels_of(specifications):
    """What files of a run call a detector: by its name, or where that is taken by all of its text."""
    labels, names = {}, set()
    for text in specifications:
        name = text.split(":")[0]
        labels[text if name in names else name] = text
        names.add(name)
    return labels


def width_of(text: str) -> int:
    """In columns of a terminal."""
    return sum(2 if unicodedata.east_asian_width(letter) in "WF" else 1 for letter in text)


def aligned(rows):
    """Lines in which the cells of each column stand below each other."""
    rows = [[str(cell) for cell in row] for row in rows]
    widths = [max(map(width_of, column)) for column in zip(*rows)]
    return ["  ".join(cell + " " * (width - width_of(cell)) for cell, width in zip(row, widths)).rstrip()
            for row in rows]


def without_markup(text: str) -> str:
    """For Markdown to show it as it is, whatever a user has put into a name."""
    return re.sub(r"[\\`*_$~&\[\]]|<(?!\d)", r"\\\g<0>", text)


def code(text: str) -> str:
    """As a code span of Markdown, which no backtick in the text ends."""
    longest = max(map(len, re.findall("`+", text)), default=0)
    fence, gap = "`" * (longest + 1), " " if longest else ""
    return fence + gap + " ".join(text.splitlines()) + gap + fence


def cell(value: object) -> str:
    """As a table in Markdown holds it: on one line, and with each | of its own marked."""
    return " ".join(str(value).splitlines()).replace("|", r"\|")


def markdown(rows, numbers_from=1):
    """A table of a page; its first row is the head, columns from `numbers_from` on are numbers."""
    rule = ["---" if place < numbers_from else "---:" for place in range(len(rows[0]))]
    return ["| " + " | ".join(map(cell, row)) + " |" for row in [rows[0], rule, *rows[1:]]]
