# SPDX-License-Identifier: MIT
"""Numbers and names, as tables and sentences show them."""

import math
import re
import textwrap
from collections.abc import Callable, Sequence
from pathlib import PurePath

from neural_consensus.compare.figures import LOWER, UPPER, Estimate, Figures
from neural_consensus.compare.scoring.diagnoses import ALL_INCIDENTS, FALSE_WHEN_HEALTHY
from neural_consensus.compare.settings import NO_CLASSIFIER

SIGNS = {LOWER: ">", UPPER: "<", "": ""}
PART = re.compile(r" *(?:[^:,/]{0,40}[:,/]|[^:,/]{1,40})")  # of a name; any one fits a terminal


def digits_of(value: float) -> int:
    if value >= 3:
        return 0 if value >= 9.95 else 1
    if 0 < value < 0.1:
        return 3 if value >= 0.001 else 4
    return 2


def number(value: float) -> str:
    return f"{value:.{digits_of(value)}f}"


def short_cell(estimate: Estimate | None) -> str:
    return SIGNS[estimate.bound] + number(estimate.value) if estimate else "-"


def beside_cell(figures: Figures, case: str, detector: str, figure: str,
                text_of: Callable[[Estimate | None], str] = short_cell) -> str:
    """False incidents have all incidents beside them, since an operator gets those, too."""
    text = text_of(figures.get(case, detector, figure))
    every = figures.get(case, detector, ALL_INCIDENTS) if figure == FALSE_WHEN_HEALTHY else None
    return f"{text} of {text_of(every)}" if every and every.value > 0 else text


def cell(estimate: Estimate | None) -> str:
    """With the longer side of the interval, or with its upper end where that side exceeds the value."""
    if not estimate or estimate.bound or math.isnan(estimate.high) or estimate.high == estimate.low:
        return short_cell(estimate)
    margin = max(estimate.high - estimate.value, estimate.value - estimate.low)
    if estimate.high == estimate.value:  # a share of 1
        return f"{short_cell(estimate)} (>{number(estimate.low)})"
    if margin > estimate.value:
        return f"{short_cell(estimate)} (<{number(estimate.high)})"
    return f"{short_cell(estimate)} ±{margin:.{digits_of(estimate.value)}f}"


def span(estimates: Sequence[Estimate]) -> str:
    """From the least to the greatest."""
    ordered = sorted(estimates, key=lambda estimate: estimate.value)
    return " to ".join(dict.fromkeys([short_cell(ordered[0]), short_cell(ordered[-1])]))


def listed(names: Sequence[str]) -> str:
    return f"{', '.join(names[:-1])} and {names[-1]}" if len(names) > 1 else "".join(names)


def lines_of(text: str, width: int, indent: str = "") -> list[str]:
    """A name that is longer than a line breaks only after a colon, comma or slash."""
    lines = []
    for line in textwrap.wrap(text, width, subsequent_indent=indent, break_long_words=False,
                              break_on_hyphens=False):
        first, *parts = PART.findall(line) if len(line) > width else [line]
        lines.append(first)
        for part in parts:
            if len(lines[-1] + part) > width:
                lines.append(indent)
            lines[-1] += part
    return lines


def in_sentence(detector: str) -> str:
    if detector == NO_CLASSIFIER:
        return f'"{detector}"'
    return f"the {detector}" if detector.startswith("best ") else detector


def short_names(cases: Sequence[str]) -> dict[str, str]:
    """Of the path of a file, only as much of the end as tells it from the others."""
    shortened = {case: case for case in cases}
    for case in cases:
        parts = PurePath(case).parts
        if not PurePath(case).suffix[1:].isalpha():
            continue
        for count in range(1, len(parts)):
            if not any(PurePath(other).parts[-count:] == parts[-count:] for other in cases if other != case):
                shortened[case] = "/".join(parts[-count:])
                break
    return shortened
