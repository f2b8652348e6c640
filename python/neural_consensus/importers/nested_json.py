# SPDX-License-Identifier: MIT
"""Latencies as nested objects in JSON: {"FROM": {"TO": LATENCY}}, possibly below a key such as "data"."""

import json
from argparse import Namespace
from typing import Any

from .graph import Graph
from .latencies import Latencies
from .latency_tables import read_latencies
from ..messages import Refusal, note
from .records import DECODER
from .trace import Trace
from .values import kind_in, unit_in, words_of


def is_by_pair(value: Any) -> bool:
    """Whether it has an object for each place, and these name some of the same places."""
    if not isinstance(value, dict) or not all(isinstance(row, dict) for row in value.values()):
        return False
    return any(end in value for row in value.values() for end in row)


def tables_in(value: Any, path: str = "") -> dict[str, Any]:
    """By the keys that lead to them."""
    if is_by_pair(value):
        return {path: value}
    found: dict[str, Any] = {}
    if isinstance(value, dict):
        for key, inner in value.items():
            found |= tables_in(inner, f"{path}.{key}" if path else key)
    return found


def is_nested(text: str) -> bool:
    try:
        return text.lstrip().startswith("{") and bool(tables_in(DECODER.decode(text)))
    except json.JSONDecodeError:
        return False


def read_nested(text: str, options: Namespace) -> Graph | Latencies | Trace:
    """A pair has a latency, or an object whose keys are like the columns of a list."""
    whole = DECODER.decode(text)
    tables = tables_in(whole)
    if len(tables) > 1:
        raise Refusal(f"the tables {', '.join(tables)}, expected only one")
    ((path, table),) = tables.items()
    if path and len(whole) > 1:
        note(f"latencies are read from {path!r}, and all else is left out")
    # The keys may tell kind and unit, as the name of a column does.
    column = {"rtt": "rtt", "one-way": "delay", None: "latency"}[kind_in(path)]
    *_, measure, last = "", "", *words_of(path)  # us-east has no unit
    if (kind_in(measure) or measure == "latency") and (unit := unit_in(last)):
        column += f"_{unit}"
    pairs = []
    for start, row in table.items():
        for end, value in row.items():
            measures = value if isinstance(value, dict) else {} if value is None else {column: value}
            if any(isinstance(each, (dict, list, bool)) for each in measures.values()):
                raise Refusal(f"from {start} to {end}: expected a latency, or an object of numbers")
            pairs.append({**measures, "from": start, "to": end})
    header = list(dict.fromkeys(name for pair in pairs for name in pair))
    rows = [(1, [str(pair.get(name) or "") for name in header]) for pair in pairs]
    return read_latencies([(1, header), *rows], ",", options)
