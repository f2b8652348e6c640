# SPDX-License-Identifier: MIT
"""Draws values from the lists and ranges of the generator."""

import random
import re
from collections.abc import Sequence

RANGE = re.compile(r"(\d+(?:\.\d+)?)\.\.(\d+(?:\.\d+)?)")


def draw_value(entries: Sequence[object], draws: random.Random) -> str:
    """One of the entries, with a log-uniform number of three digits in place of each LOW..HIGH."""
    def number_in(found: re.Match[str]) -> str:
        low, high = map(float, found.groups())
        return f"{float(f'{low * (high / low) ** draws.random():.3g}'):g}"

    return RANGE.sub(number_in, str(draws.choice(entries)))
