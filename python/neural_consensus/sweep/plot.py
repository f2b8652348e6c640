"""The picture of a sweep: a row for each figure, with the mean and its interval over the single runs."""

import math
import re
from pathlib import Path

import numpy as np
import pandas as pd

from neural_consensus.plot_style import COLOURS, plain, plt, save
from neural_consensus.sweep.figures import FIGURES, USUAL, USUAL_WITHOUT_DETECTOR, is_share
from neural_consensus.sweep.plan import Plot
from neural_consensus.texts import SECONDS

MARKERS = "osD^vPX*"
SPREAD = 0.5  # of the colours at one value of x, as a share of the least distance between two values
WIDEST_LINEAR = 20  # largest value of x over the least one above 0
NEAR_ONE = ("uptime", "availability")  # their axes reach down from 1, all others up from 0
MARGIN = 0.04  # share of an axis, so that a marker at its end is whole


def numbers_of(values: list[str]) -> list[float] | None:
    """What the values are as numbers, if they differ and are all times or all of one unit."""
    found = [re.fullmatch(r"((?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?)([a-zA-Z/]*)", value) for value in values]
    parts = [(float(each[1]), each[2]) for each in found if each]
    units = {unit for _, unit in parts}
    if len(parts) < len(values) or not (len(units) == 1 or units <= {"", *SECONDS}):
        return None
    numbers = [number * SECONDS.get(unit, 1) for number, unit in parts]
    return numbers if len(set(numbers)) == len(values) > 1 and math.isfinite(max(numbers)) else None


def places_of(values: list[str]) -> tuple[dict[str, float], str]:
    """Where each value stands, from 0 to their number less 1, and what the axis has to say of its scale.
    Numbers are to scale; anything else stands side by side in the order of the file."""
    numbers, remark = numbers_of(values), ""
    if numbers is None:
        return {value: place for place, value in enumerate(values)}, remark
    least = min(number for number in numbers if number > 0)
    if max(numbers) > WIDEST_LINEAR * least and len(numbers) > 2:
        remark = " (logarithmic, apart from 0)" if 0 in numbers else " (logarithmic)"
        numbers = [math.log10(number or least / 10) for number in numbers]
    first, step = min(numbers), (max(numbers) - min(numbers)) / (len(numbers) - 1)
    return {value: (number - first) / step for value, number in zip(values, numbers)}, remark


def limits_of(figure: str, least: float, top: float) -> tuple[float, float]:
    """Of the axis of a figure, from the least value that it shows and the top that matplotlib chose."""
    if figure in NEAR_ONE:
        span = 1 - least or 0.01
        return max(0, 1 - (1 + MARGIN) * span), 1 + MARGIN * span
    return 0, min(top, 1 + MARGIN) if is_share(figure) else top


def draw(table: pd.DataFrame, means: pd.DataFrame, wanted: Plot, title: str, path: Path,
         note: str = "", also: str = "png") -> None:
    vary = list(means.columns[: list(means.columns).index("figure")])
    x = wanted.x if wanted.x in vary else ""
    panel = wanted.panels if wanted.panels in vary else ""
    lines = [name for name in vary if name not in (x, panel) and not follows_from(table, name, x, panel)]
    measured = [name for name in FIGURES if name in table]
    usual = USUAL if {"detection_s", "mistakes_per_hour"} & set(measured) else USUAL_WITHOUT_DETECTOR
    figures = [name for name in wanted.y or usual if name in measured] or measured[:1]
    places, remark = places_of(list(dict.fromkeys(table[x])) if x else [""])
    gap = min(np.diff(sorted(places.values())), default=1)
    are_numbers = all(re.match(r"[0-9.]+([eE][+-]?\d+)?[a-zA-Z/]*$", value) for value in places)
    panels = list(dict.fromkeys(table[panel])) if panel else [""]
    names = list(dict.fromkeys(named(table, lines)))
    figure, axes = plt.subplots(
        len(figures),
        len(panels),
        figsize=(max(4.5, (1.2 + 0.16 * len(names)) * len(places)) * len(panels), 2.6 * len(figures)),
        sharex=True,
        sharey="row",
        squeeze=False,
    )
    for row, shown in enumerate(figures):
        of_figure = means[(means.figure == shown) & means["mean"].notna()]
        measured_runs = table[table[shown].notna()]
        for column, value in enumerate(panels):
            axis = axes[row, column]
            for number, name in enumerate(names):
                offset = SPREAD * gap * ((number + 0.5) / len(names) - 0.5)
                marker = MARKERS[number // len(COLOURS) % len(MARKERS)]
                style = {"color": COLOURS[number % len(COLOURS)], "marker": marker}
                runs = chosen(measured_runs, panel, value, lines, name)
                at = [places[key] + offset for key in (runs[x] if x else [""] * len(runs))]
                aside = [place + 0.03 * gap for place in at]
                small = {"linestyle": "", "markersize": 3.5, "alpha": 0.5, "markeredgewidth": 0}
                axis.plot(aside, runs[shown], **small, **style)
                found = chosen(of_figure, panel, value, lines, name)
                if x:  # a line goes from left to right, whatever the order of the file
                    found = found.iloc[np.argsort([places[key] for key in found[x]])]
                # A sloping line that is moved aside would seem lower or higher than the others.
                shift = 0 if are_numbers else offset
                at = [places[key] + shift for key in (found[x] if x else [""] * len(found))]
                reach = [(found["mean"] - found.low).fillna(0), (found.high - found["mean"]).fillna(0)]
                line = "-" if are_numbers else ""
                large = {"linestyle": line, "linewidth": 1, "capsize": 3.5, "markersize": 4}
                axis.errorbar(at, found["mean"], reach, label=plain(name), **large, **style)
            axis.set_xticks(list(places.values()), [plain(name) for name in places])
            axis.set_xlim(-0.5, len(places) - 0.5)
            if row == 0 and panel:
                axis.set_title(plain(f"{panel}: {value}"))
        # Of all panels, so they wait for what the last one shows.
        least = np.nanmin([*measured_runs[shown], *of_figure.low])
        axes[row, 0].set_ylim(limits_of(shown, least, axes[row, 0].get_ylim()[1]))
        axes[row, 0].set_ylabel(FIGURES[shown].replace(" (", "\n("))
    for axis in axes[-1]:
        axis.set_xlabel(x + remark)
    figure.suptitle(title, fontsize=10)
    figure.tight_layout()
    if lines:
        handles, labels = axes[0, 0].get_legend_handles_labels()
        place = {"loc": "center left", "bbox_to_anchor": (1, 0.5)}
        figure.legend(handles, labels, title=", ".join(lines), alignment="left", **place)
    save(figure, path, note, also)


def follows_from(table: pd.DataFrame, name: str, *others: str) -> bool:
    """Whether a column has a single value wherever the others agree, as the detector does with act-on. Such
    a column would give one line several colours."""
    columns = list(filter(None, others))
    return bool(columns) and table[name].nunique() > 1 and table.groupby(columns)[name].nunique().max() == 1


def named(table: pd.DataFrame, lines: list[str]) -> list[str]:
    """What the legend calls the line that each row belongs to."""
    if not lines:
        return [""] * len(table)
    return [", ".join(labels) for labels in zip(*(table[name] for name in lines))]


def chosen(table: pd.DataFrame, panel: str, value: str, lines: list[str], name: str) -> pd.DataFrame:
    """The rows of one line in one panel."""
    rows = table[table[panel] == value] if panel else table
    return rows[np.array([own == name for own in named(rows, lines)], bool)]
