# SPDX-License-Identifier: MIT
"""What the pictures share: a detector has the same colour and marker everywhere."""

import itertools
from collections.abc import Iterable
from typing import Any, NamedTuple

import numpy as np
from matplotlib.lines import Line2D
from matplotlib.ticker import LogLocator, NullLocator

from neural_consensus.compare.baselines import BEST_PHI, BEST_SINGLE, BEST_TIMEOUT
from neural_consensus.compare.engine import OPERATOR, RAFT, WITHOUT_CLASSES
from neural_consensus.compare.figures import Estimate
from neural_consensus.compare.report.words import lines_of
from neural_consensus.compare.scoring.score import ORACLE
from neural_consensus.compare.settings import NO_CLASSIFIER
from neural_consensus.plot_style import drawable, plain

# None of these colours is one of a run's timeline, where it would mean a class or a suspicion.
OWN_COLOURS = {"neural": "#b2182b", "lstm": "#7b3294", "alert-rules": "#a6761d"}
FURTHER_COLOURS = ["#e7298a", "#332288", "#f4a582", "#543005"]
BOUNDS = " Hollow marks and > are lower bounds."


class Look(NamedTuple):
    colour: str
    marker: str


BASELINES = {
    NO_CLASSIFIER: Look("#6d4c5b", ">"),
    BEST_TIMEOUT: Look("#2f5d62", "s"),
    BEST_PHI: Look("#8fb8b5", "s"),
    BEST_SINGLE: Look("#8da000", "D"),
    OPERATOR: Look("#5c5c00", "^"),
    ORACLE: Look("#9fa8da", "P"),
    WITHOUT_CLASSES: Look("#d6898f", "<"),
}
ALONE = Look("#999999", "X")  # of the protocol, without a detector that acts
UNTUNED = Look("#444444", "v")  # of the timeout whose name has its length


def looks_of(own: Iterable[str], alone: str = RAFT) -> dict[str, Look]:
    """Of the detectors under test, and of the baselines."""
    further = itertools.cycle(FURTHER_COLOURS)
    looks = {name: Look(OWN_COLOURS.get(name) or next(further), "o") for name in own}
    return looks | BASELINES | {alone: ALONE}


def label_of(name: str, width: int = 22) -> str:
    return "\n".join(plain(line) for line in lines_of(drawable(name), width))


def error_bar(estimate: Estimate) -> np.ndarray:
    return np.nan_to_num([[estimate.value - estimate.low], [estimate.high - estimate.value]]).clip(min=0)


def style_of(look: Look, estimate: Estimate) -> dict[str, Any]:
    fill = "white" if estimate.bound else look.colour
    return {"color": look.colour, "marker": look.marker, "markerfacecolor": fill, "elinewidth": 0.8}


def draw_all_incidents(axes: Any, false: Estimate, every: Estimate, height: float, look: Look) -> None:
    """A cross beside the mark of the false incidents."""
    axes.plot([false.value, every.value], [height, height], color=look.colour, linestyle=":", linewidth=0.8,
              marker="x", markevery=[1], markersize=8)


def plain_ticks(axis: Any) -> None:
    """For a logarithmic axis: 0.1 in place of a power of ten."""
    least, most = axis.get_view_interval()
    span = most / least
    axis.set_major_locator(LogLocator(subs=(1,) if span > 300 else (1, 3) if span > 30 else (1, 2, 3, 5)))
    axis.set_minor_locator(NullLocator())
    axis.set_major_formatter("{x:g}")


def add_legend(figure: Any, looks: dict[str, Look], drawn: Iterable[str], columns: int) -> None:
    names = set(drawn)
    handles = [Line2D([], [], color=look.colour, marker=look.marker, linestyle="", label=label_of(name, 40))
               for name, look in looks.items() if name in names]
    figure.legend(handles=handles, loc="lower center", bbox_to_anchor=(0.5, 1), ncol=columns, fontsize=10,
                  handletextpad=0.1, columnspacing=1)
