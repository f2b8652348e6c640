# SPDX-License-Identifier: MIT
"""What both pictures share: a detector has the same colour and marker everywhere."""

import itertools
import textwrap
from collections.abc import Iterable
from typing import Any, NamedTuple

import numpy as np
from matplotlib.lines import Line2D
from matplotlib.ticker import LogLocator, NullLocator

from neural_consensus.compare.baselines import BEST_PHI, BEST_SINGLE, BEST_TIMEOUT
from neural_consensus.compare.engine import OPERATOR, RAFT, WITHOUT_CLASSES
from neural_consensus.compare.figures import Estimate
from neural_consensus.compare.scoring.score import ORACLE
from neural_consensus.plot_style import drawable, plain

OWN_COLOURS = ["#d55e00", "#e69f00", "#cc79a7", "#8c510a", "#b2182b", "#f4a582"]  # warm ones
BOUNDS = " Hollow marks and > are lower bounds."


class Look(NamedTuple):
    colour: str
    marker: str


BASELINES = {
    BEST_TIMEOUT: Look("#0072b2", "s"),
    BEST_PHI: Look("#56b4e9", "s"),
    BEST_SINGLE: Look("#7b3294", "D"),
    OPERATOR: Look("#808000", "^"),
    ORACLE: Look("#009e73", "P"),
    WITHOUT_CLASSES: Look("#a6761d", "<"),
    RAFT: Look("#999999", "X"),
}


def looks_of(own: Iterable[str]) -> dict[str, Look]:
    """Of the detectors under test, and of the baselines."""
    colours = zip(own, itertools.cycle(OWN_COLOURS))
    return {name: Look(colour, "o") for name, colour in colours} | BASELINES


def label_of(name: str, width: int = 22) -> str:
    return "\n".join(plain(line) for line in textwrap.wrap(drawable(name), width))


def error_bar(estimate: Estimate) -> np.ndarray:
    return np.nan_to_num([[estimate.value - estimate.low], [estimate.high - estimate.value]]).clip(min=0)


def style_of(look: Look, estimate: Estimate) -> dict[str, Any]:
    fill = "white" if estimate.bound else look.colour
    return {"color": look.colour, "marker": look.marker, "markerfacecolor": fill, "elinewidth": 0.8}


def plain_ticks(axis: Any) -> None:
    """For a logarithmic axis: 0.1 in place of a power of ten."""
    least, most = axis.get_view_interval()
    axis.set_major_locator(LogLocator(subs=(1,) if most / least > 300 else (1, 3)))
    axis.set_minor_locator(NullLocator())
    axis.set_major_formatter("{x:g}")


def add_legend(figure: Any, looks: dict[str, Look], drawn: Iterable[str], columns: int) -> None:
    names = set(drawn)
    handles = [Line2D([], [], color=look.colour, marker=look.marker, linestyle="", label=label_of(name, 40))
               for name, look in looks.items() if name in names]
    figure.legend(handles=handles, loc="lower center", bbox_to_anchor=(0.5, 1), ncol=columns, fontsize=10,
                  handletextpad=0.1, columnspacing=1)
