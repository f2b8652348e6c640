# SPDX-License-Identifier: MIT
"""Names of places that may be misspelt. topology/misspelt-places.cc has the same rules for C++."""

from collections import Counter
from os.path import commonprefix

from .names import MOST_PLACES, key_of
from .program import note

REPEATED = 3  # rows of a path, from which on a place in a single row stands out


def name_misspelt(rows: dict[tuple[str, str], int], has_times: bool) -> None:
    """Takes the number of rows of each pair. Names the places that are in one row of a trace, or in one row
    of a list and a slip away from a more frequent name."""
    counts: Counter[str] = Counter()
    for pair, count in rows.items():
        counts.update(dict.fromkeys(pair, count))
    if len(counts) > MOST_PLACES:
        return
    is_trace = has_times and max(rows.values(), default=0) >= REPEATED
    usual = [key_of(name) for name, count in counts.items() if count > 1]
    rare = [name for name, count in counts.items() if count == 1
            and (is_trace or any(_is_slip(key_of(name), other) for other in usual))]
    if rare:
        more = f", as are {len(rare) - 1} more" if rare[1:] else ""
        note(f"{rare[0]!r} is named in only one row{more}: if it is misspelt, correct it, or it becomes a "
             "place of its own")


def _is_slip(one: str, other: str) -> bool:
    """One character more or another one, or two swapped. A number or a last letter tells places apart."""
    begin = len(commonprefix([one, other]))
    end = len(commonprefix([one[begin:][::-1], other[begin:][::-1]]))
    first, second = one[begin:len(one) - end], other[begin:len(other) - end]
    is_small = max(len(first), len(second)) == 1 or (len(first) == 2 and first == second[::-1])
    is_numbering = any(map(str.isdigit, first + second)) or (not end and len(first) == len(second) == 1)
    return is_small and begin + end >= 3 and not is_numbering
