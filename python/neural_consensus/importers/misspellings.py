# SPDX-License-Identifier: MIT
"""Names of places that may be misspelt. topology/misspelt-places.cc has the same rule for C++."""

from collections import Counter
from os.path import commonprefix

from .names import MOST_PLACES, key_of
from ..messages import Refusal


def refuse_misspelt(counts: Counter[str]) -> None:
    """Takes the number of rows of each place. One in a single row may be a slip away from another one."""
    usual = {key_of(name): name for name, count in counts.items() if count > 1}
    for name, count in counts.items() if len(counts) <= MOST_PLACES else ():
        for key, other in usual.items() if count == 1 else ():
            if _is_slip(key_of(name), key):
                raise Refusal(f"{name!r} is named in only one row, expected {other!r}, or a name that "
                              "differs more if it is a place of its own")


def _is_slip(one: str, other: str) -> bool:
    """One character more or another one, or two swapped. A number or a last letter tells places apart."""
    begin = len(commonprefix([one, other]))
    end = len(commonprefix([one[begin:][::-1], other[begin:][::-1]]))
    first, second = one[begin:len(one) - end], other[begin:len(other) - end]
    is_small = max(len(first), len(second)) == 1 or (len(first) == 2 and first == second[::-1])
    is_numbering = any(map(str.isdigit, first + second)) or (not end and len(first) == len(second) == 1)
    return is_small and begin + end >= 3 and not is_numbering
