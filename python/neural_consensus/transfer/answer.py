# SPDX-License-Identifier: MIT
"""The result of an experiment in words and as a table, for the terminal and for transfer.md."""

import itertools
import math
from collections.abc import Iterator, Sequence
from pathlib import Path

from neural_consensus.adapt.decisions import UNUSABLE_NOISE
from neural_consensus.compare.report.words import lines_of, number
from neural_consensus.compare.scoring.diagnoses import ALL_INCIDENTS, CONGESTED, DIAGNOSED, FALSE_WHEN_HEALTHY
from neural_consensus.compare.scoring.suspicions import FALSE_POSITIVES
from neural_consensus.texts import aligned, markdown, minutes_text, without_markup
from neural_consensus.transfer.experiment import PRETRAINED, SCRATCH, UNLABELLED, label_of
from neural_consensus.transfer.figures import OF_RULES, OF_TIMEOUT, SCRATCH_GAIN, TUNING_GAIN, Result, Value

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
    return (f" A model with * has over {UNUSABLE_NOISE} needless incidents an hour, and may owe "
            "diagnoses to chance.") * has_marks


def model_name(result: Result, source: str) -> str:
    """In tables and legends."""
    fixed = {SCRATCH: "from scratch", UNLABELLED: "pretrained, without labels"}
    return fixed.get(source) or result.experiment.short_names[source]


def in_words(result: Result, source: str) -> str:
    kind = "model" if result.is_of_classifier else "forecast"
    name = result.experiment.short_names[source]
    if source == PRETRAINED:
        return f"the pretrained {kind}"
    return name if isinstance(result.experiment.sources[source], Path) else f"the {kind} of {name}"


def signed(gain: Value, unit: str = "") -> str:
    value, low, high = (f"{round(100 * each):+d}".replace("+0", "0") if math.isfinite(each) else ""
                        for each in gain)
    return f"{value}{unit}" + f" ({low} to {high})" * bool(high)


def gain_in_words(result: Result, source: str, target: str, minutes: float, figure: str) -> str:
    unit = " points" if result.is_of_classifier else " % of the time"
    return signed(result.at(source, target, minutes, figure), unit)


def on_incidents(result: Result, source: str, target: str, minutes: float, prefix: str = "") -> str:
    return f"{result.at(source, target, minutes, prefix + FALSE_WHEN_HEALTHY).value:.0f} false incidents"


def on_unchanged(result: Result, source: str, target: str) -> str:
    own, model = result.at(source, target, 0), in_words(result, source)
    if not result.is_of_classifier:
        mark = mark_of(result, source, target, 0)
        return f"Unchanged, {model} detects a crash after {with_interval(result, own, ' s')}{mark}."
    return (f"Unchanged, {model} diagnoses {with_interval(result, own, ' %')} of the faults, with "
            f"{on_incidents(result, source, target, 0)} in a healthy hour.")


def on_tuning(result: Result, source: str, target: str) -> str:
    minutes = result.experiment.minutes[-1]
    gain = gain_in_words(result, source, target, minutes, TUNING_GAIN)
    if not result.is_of_classifier:
        return f"Fine-tuning on {minutes_text(minutes)} saves {gain}."
    data = minutes_text(minutes, "healthy " if source == UNLABELLED else "labelled ")
    return (f"Fine-tuning on {data}{' without labels' * (source == UNLABELLED)} adds {gain}, and leaves "
            f"{on_incidents(result, source, target, minutes)}.")


def on_scratch(result: Result, source: str, target: str) -> str:
    too_few, enough = result.need_of(source, target)
    shown = enough or too_few or result.experiment.minutes[-1]
    scratch = f"A {'model' if result.is_of_classifier else 'forecast'} from scratch"
    goal = f"to match {in_words(result, source)}"
    if enough:
        least = f"more than {too_few:g} and " if too_few else ""
        verdict = f"{scratch} needs {least}at most {minutes_text(enough)} {goal}"
    elif too_few:
        verdict = f"{scratch} needs more than {minutes_text(too_few)} {goal}"
    else:
        verdict = f"The test is too small to say what {scratch.lower()} needs {goal}"
    alarms = "incidents" if result.is_of_classifier else "false positives"
    return (f"{verdict}: with {shown:g}, it {'differs by' if result.is_of_classifier else 'saves'} "
            f"{gain_in_words(result, source, target, shown, SCRATCH_GAIN)}"
            f"{f', and has clearly more {alarms}' * result.is_noisier(source, target, shown)}.")


def on_baseline(result: Result, target: str) -> str:
    if not result.is_of_classifier:
        time_s = result.at(PRETRAINED, target, 0, OF_TIMEOUT).value
        return f"The best timeout takes {text_of(result, time_s)} s."
    share = with_interval(result, result.at(PRETRAINED, target, 0, OF_RULES + DIAGNOSED), " %")
    return f"Alert rules diagnose {share}, with {on_incidents(result, PRETRAINED, target, 0, OF_RULES)}."


def paragraphs_on(result: Result, target: str) -> Iterator[str]:
    """A model that reports all the time is no goal for one from scratch."""
    sources = result.experiment.sources
    for source in (each for each in sources if each != UNLABELLED):
        tuned = [source, UNLABELLED] if source == PRETRAINED and UNLABELLED in sources else [source]
        is_goal = not mark_of(result, source, target, 0)
        yield " ".join([on_unchanged(result, source, target),
                        *(on_tuning(result, each, target) for each in tuned),
                        *[on_scratch(result, source, target)] * is_goal])
    yield on_baseline(result, target)


def heads_of(result: Result, target: str) -> list[str]:
    if result.is_of_classifier:
        return ["diagnosed, %", "points added", "false incidents/h", "all incidents/h"]
    rate = number(result.at(PRETRAINED, target, 0, FALSE_POSITIVES).value)
    return [f"detection at {rate} false positives per pair-hour, s", "time saved, %"]


def table_of(result: Result, target: str) -> list[list[str]]:
    rows = [["model", "minutes", *heads_of(result, target)]]
    for source, models in itertools.groupby(result.experiment.models, key=lambda model: model[0]):
        sizes = [minutes for _, minutes in models if (source, minutes) != (UNLABELLED, 0)]
        for minutes in sizes:
            gain = result.get(source, target, minutes, TUNING_GAIN)
            rates = [result.get(source, target, minutes, each)
                     for each in (FALSE_WHEN_HEALTHY, ALL_INCIDENTS)]
            rows.append([model_name(result, source) * (minutes == sizes[0]),
                         f"{minutes:g}" if minutes else "unchanged",
                         with_interval(result, result.at(source, target, minutes))
                         + mark_of(result, source, target, minutes),
                         signed(gain) if gain else "", *(f"{rate.value:.0f}" for rate in rates if rate)])
    return rows


def on_seeds(result: Result) -> str:
    runs = result.experiment.runs
    if runs == 1:
        return f"There is one training seed, so the {INTERVALS} leave out the chance of the training."
    return f"The {INTERVALS} cover {runs} seeds, each with its own data, trainings and tests."


def on_size(result: Result) -> Iterator[str]:
    experiment, scores = result.experiment, result.scores
    targets = len(experiment.targets)
    minutes = [each.workshop.minutes for each in experiment.sources.values() if not isinstance(each, Path)]
    if minutes:
        yield f"The model of a network is trained from scratch, on {minutes[0]:g} of its minutes."
    if result.is_of_classifier:
        sums = scores[scores.detector == label_of(PRETRAINED, 0)].groupby("figure").whole.sum() / targets
        yield (f"A target tests each model on {'about ' * (targets > 1)}{sums[DIAGNOSED]:.0f} random faults "
               f"and {minutes_text(round(60 * sums[ALL_INCIDENTS]), 'healthy ')}.")
    yield on_seeds(result)


def notes_on(result: Result, on_pretraining: Sequence[str]) -> list[str]:
    return [" ".join(on_size(result)) + on_marks(result), " ".join(on_pretraining)]


def terminal_lines(result: Result, on_pretraining: Sequence[str]) -> list[str]:
    lines = []
    for target in result.experiment.targets:
        lines.append(f"On {result.experiment.short_names[target]}:")
        lines += [line for each in paragraphs_on(result, target)
                  for line in lines_of(f"- {each}", WIDTH, "  ")]
        lines += ["", *aligned(table_of(result, target)), ""]
    return lines + [line for note in notes_on(result, on_pretraining) for line in lines_of(note, WIDTH)]


def page_of(result: Result, on_pretraining: Sequence[str], command: str) -> str:
    lines = ["# Transfer"]
    for target in result.experiment.targets:
        rows = [list(map(without_markup, row)) for row in table_of(result, target)]
        lines += ["", f"## On {without_markup(result.experiment.short_names[target])}", "",
                  *(f"- {without_markup(each)}" for each in paragraphs_on(result, target)), "",
                  *markdown(rows, numbers_from=1)]
    for note in notes_on(result, on_pretraining):
        lines += ["", without_markup(note)]
    return "\n".join([*lines, "", f"    {command}", ""])
