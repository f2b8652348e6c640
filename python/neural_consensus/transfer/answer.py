# SPDX-License-Identifier: MIT
"""The result of an experiment in words and as a table, for the terminal and for transfer.md."""

import itertools
import math
from collections.abc import Iterator, Sequence
from pathlib import Path

from neural_consensus.adapt.decisions import UNUSABLE_NOISE
from neural_consensus.compare.report.words import lines_of, number
from neural_consensus.compare.scoring.diagnoses import (ALL_INCIDENTS, CONGESTED, DIAGNOSED,
                                                        FALSE_WHEN_HEALTHY,
                                                        INCIDENTS_RIGHT)
from neural_consensus.compare.scoring.suspicions import FALSE_POSITIVES
from neural_consensus.texts import aligned, markdown, without_markup
from neural_consensus.transfer.experiment import PRETRAINED, SCRATCH, label_of
from neural_consensus.transfer.figures import GAIN, OF_RULES, OF_TIMEOUT, Result, Value

WIDTH = 100  # of the terminal's sentences
INTERVALS = "95\N{NO-BREAK SPACE}% intervals"


def text_of(result: Result, value: float) -> str:
    """Of the main figure, without its unit."""
    return f"{100 * value:.0f}" if result.is_of_classifier else f"{value:.3g}"


def interval_of(result: Result, value: Value) -> str:
    return f"{text_of(result, value.low)} to {text_of(result, value.high)}" * math.isfinite(value.high)


def with_interval(result: Result, value: Value, unit: str = "") -> str:
    interval = interval_of(result, value)
    return text_of(result, value.value) + unit + (f" ({interval})" if interval else "")


def mark_of(result: Result, source: str, target: str, minutes: float) -> str:
    """Of a classifier that adapt would call unusable, and of a forecast that is too eager."""
    if not result.is_of_classifier:
        return "*" * result.is_eager(source, target, minutes)
    needless = sum(result.at(source, target, minutes, each).value for each in (FALSE_WHEN_HEALTHY, CONGESTED))
    return "*" * (round(needless) > UNUSABLE_NOISE)


def on_marks(result: Result) -> str:
    """A sentence to append."""
    has_marks = any(mark_of(result, *key[:3]) for key in result.values)
    if not result.is_of_classifier:
        return " A forecast with * cannot be that quiet, so its time is for more false positives." * has_marks
    return (f" A model with * has over {UNUSABLE_NOISE} incidents an hour that are false or of natural "
            "slowness, and may owe diagnoses to chance.") * has_marks


def minutes_needed(result: Result, source: str, target: str) -> str:
    tried, minutes = result.experiment.minutes, result.minutes_to_match(source, target)
    if minutes is None:
        return f"more than {tried[-1]:g}"
    return f"{'at most ' * (minutes == tried[0])}{minutes:g}"


def sentence_on(result: Result, target: str) -> str:
    name, own = result.experiment.short_names[target], result.at(PRETRAINED, target, 0)
    needed = minutes_needed(result, PRETRAINED, target)
    unit = "minute" if needed.endswith(" 1") else "minutes"
    if not result.is_of_classifier:
        timeout = text_of(result, result.at(PRETRAINED, target, 0, OF_TIMEOUT).value)
        return (f"On {name}, the unchanged pretrained forecast detects a crash after "
                f"{with_interval(result, own, ' s')}, where the best timeout takes {timeout} s, and a "
                f"forecast from scratch needs {needed} {unit} to match it.")
    incidents = result.at(PRETRAINED, target, 0, ALL_INCIDENTS)
    sentence = (f"On {name}, the unchanged pretrained model diagnoses {with_interval(result, own, ' %')} of "
                f"the faults, with {incidents.value:.0f} incidents ({incidents.low:.0f} to "
                f"{incidents.high:.0f}) in a healthy hour, and a model from scratch needs {needed} labelled "
                f"{unit} to match it.")
    reached = result.minutes_to_reach(PRETRAINED, target)
    if reached and reached[0] != result.minutes_to_match(PRETRAINED, target):
        sentence += f" With {reached[0]:g}, it diagnoses as many, but opens clearly more incidents."
    most = result.experiment.minutes[-1]
    if not reached and result.at(SCRATCH, target, most, GAIN).high >= 0:
        share = text_of(result, result.at(SCRATCH, target, most).value)
        sentence += f" With {most:g}, it diagnoses {share} %, which may be fewer by chance."
    rules = [result.at(PRETRAINED, target, 0, OF_RULES + figure) for figure in (DIAGNOSED, ALL_INCIDENTS)]
    sentence += (f" Alert rules diagnose {with_interval(result, rules[0], ' %')}, with "
                 f"{rules[1].value:.0f} incidents.")
    right = result.at(PRETRAINED, target, 0, INCIDENTS_RIGHT)
    if math.isfinite(right.value):
        sentence += (f" Among faults, {with_interval(result, right, ' %')} of the unchanged model's "
                     "incidents are right.")
    return sentence


def cell_of(result: Result, source: str, target: str, minutes: float, has_interval: bool) -> str:
    if not (value := result.get(source, target, minutes)):
        return "-"
    text = with_interval(result, value) if has_interval else text_of(result, value.value)
    text += mark_of(result, source, target, minutes)
    if not result.is_of_classifier:
        return text
    false, every = (result.at(source, target, minutes, figure).value
                    for figure in (FALSE_WHEN_HEALTHY, ALL_INCIDENTS))
    return f"{text}; {false:.0f} of {every:.0f}"


def table_of(result: Result, has_intervals: bool) -> list[list[str]]:
    experiment, names = result.experiment, result.experiment.short_names
    sizes = [f"{minutes:g} min" for minutes in experiment.minutes]
    rows = [["target", "source", "unchanged", *sizes, "scratch needs"]]
    for target, source in itertools.product(experiment.targets, (*experiment.sources, SCRATCH)):
        cells = [cell_of(result, source, target, each, has_intervals) for each in (0, *experiment.minutes)]
        is_no_goal = source == SCRATCH or mark_of(result, source, target, 0)
        needed = "-" if is_no_goal else f"{minutes_needed(result, source, target)} min"
        rows.append([names[target] * (source == PRETRAINED), names[source], *cells, needed])
    return rows


def legend_of(result: Result) -> str:
    """Of the table."""
    if result.is_of_classifier:
        cells = "the percentage of faults diagnosed, and then the false of all incidents in a healthy hour"
    else:
        names = result.experiment.short_names
        rates = (f"{number(result.at(PRETRAINED, target, 0, FALSE_POSITIVES).value)} on {names[target]}"
                 for target in result.experiment.targets)
        cells = ("the seconds in which a lone observer detects a crash, at equal false positives per "
                 f"pair-hour (about {', '.join(rates)})")
    return (f"A cell has {cells}. The last column has the minutes with which the model from scratch matches "
            f"the unchanged source.{on_marks(result)}")


def on_seeds(result: Result) -> str:
    runs = result.experiment.runs
    if runs == 1:
        return f"There is one training seed, so the {INTERVALS} leave out the chance of the training."
    return f"The {INTERVALS} cover {runs} seeds, each with its own data, trainings and tests."


def on_size(result: Result) -> Iterator[str]:
    experiment, scores = result.experiment, result.scores
    sources, targets = len(experiment.sources) - 1, len(experiment.targets)
    yield (f"The experiment has {targets} target{'s' * (targets > 1)}, and {sources or 'no'} "
           f"source{'s' * (sources > 1)} beside the pretrained model and the one from scratch.")
    minutes = [each.workshop.minutes for each in experiment.sources.values() if not isinstance(each, Path)]
    if minutes:
        yield f"The model of a network is trained from scratch, on {minutes[0]:g} of its minutes."
    if result.is_of_classifier:
        sums = scores[scores.detector == label_of(PRETRAINED, 0)].groupby("figure").whole.sum() / targets
        yield (f"A target tests each model on {'about ' * (targets > 1)}{sums[DIAGNOSED]:.0f} random faults "
               f"and {60 * sums[ALL_INCIDENTS]:.0f} healthy minutes.")
    yield on_seeds(result)


def terminal_lines(result: Result, on_pretraining: Sequence[str]) -> list[str]:
    targets = result.experiment.targets
    lines = [line for target in targets for line in lines_of(sentence_on(result, target), WIDTH, "  ")]
    lines += ["", *aligned(table_of(result, has_intervals=not result.is_of_classifier))]
    for paragraph in ([legend_of(result), *on_size(result)], on_pretraining):
        lines += ["", *lines_of(" ".join(paragraph), WIDTH)]
    return lines


def page_of(result: Result, on_pretraining: Sequence[str], command: str) -> str:
    targets = result.experiment.targets
    lines = ["# Transfer", "", *(f"- {without_markup(sentence_on(result, target))}" for target in targets)]
    rows = [list(map(without_markup, row)) for row in table_of(result, has_intervals=True)]
    lines += ["", "<!-- transfer-by-minutes -->", *markdown(rows, numbers_from=2)]
    for paragraph in ([legend_of(result), *on_size(result)], on_pretraining):
        lines += ["", without_markup(" ".join(paragraph))]
    return "\n".join([*lines, "", f"    {command}", ""])
