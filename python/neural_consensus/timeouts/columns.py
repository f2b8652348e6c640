# SPDX-License-Identifier: MIT
"""Tables of numbers, in any form that the importers read."""

from collections.abc import Iterable

import numpy as np

from neural_consensus.messages import Refusal, at_line
from neural_consensus.importers.table import read_rows
from neural_consensus.importers.values import Numbers


def columns_of(lines: Iterable[str], names: list[str]) -> np.ndarray:
    """The rows, with the columns of these names alone."""
    separator, rows = read_rows(lines, names)
    line, header = next(rows)
    places = {name.lower(): place for place, name in enumerate(header)}
    if not set(names) <= set(places):
        raise Refusal(f"expected the columns {', '.join(names)}", line)
    numbers, found = Numbers(separator), []
    for line, cells in rows:
        if cells != header:  # of a further file behind the first
            with at_line(line):
                row = [numbers.read((cells + [""] * len(header))[places[name]]) for name in names]
            if None in row:
                raise Refusal(f"no {names[row.index(None)]}, expected a number", line)
            found.append(row)
    if not found:
        raise Refusal("a header without rows, expected measurements")
    return np.array(found, float)
