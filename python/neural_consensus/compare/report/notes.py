# SPDX-License-Identifier: MIT
"""What a reader has to know beside the figures: their size, cliffs, bounds, and what the runs have said."""

import functools
import re
from collections.abc import Iterator
from pathlib import Path

from neural_consensus.compare.baselines import BEST_PHI, BEST_SINGLE, BEST_TIMEOUT, SLOW_SIDE
from neural_consensus.compare.comparison import TARGET_OPTION, WITH_FEATURES
from neural_consensus.compare.engine import ALL_CASES, OPERATOR, Result
from neural_consensus.compare.report.answers import unequal_warnings
from neural_consensus.compare.report.fairness import allowed_in
from neural_consensus.compare.report.verdicts import ENOUGH_RUNS, UNDECIDED, runs_to_decide, verdict_on_shares
from neural_consensus.compare.report.words import listed, number, short_cell, short_names, span
from neural_consensus.compare.runs import DOWN_S, NO_ANOMALY_SCORES, Run
from neural_consensus.compare.scoring.score import label_of, summary_of
from neural_consensus.compare.settings import NO_CLASSIFIER, lists_in
from neural_consensus.sweep.figures import notes_of as notes_in_summaries
from neural_consensus.sweep.runner import warnings_of
from neural_consensus.sweep.trials import NO_EFFECT, TOO_LATE

# These notes are about figures that a comparison does not use or options that it uses itself, or repeat a
# warning.
NEEDLESS = ("Clients retry after", "Gaps between requests",
            "The run or its servers ended before", f"--{TARGET_OPTION} has no effect",
            f"{NO_ANOMALY_SCORES.partition('=')[0]} has no effect")


def size_of(result: Result) -> str:
    runs = len(result.comparison.seeds)
    if result.comparison.is_recorded:
        return ("Settings are tuned on the first half of a recording, and scored on the second half, with "
                f"assumed crashes. Intervals of 95 % are from {runs} stretches.")
    size = f"{runs} runs of each kind; intervals are of 95 %." if runs > 1 else "One run of each kind."
    return size if runs >= ENOUGH_RUNS else f"A quick look: a claim needs --runs={ENOUGH_RUNS}. {size}"


def of_recordings(result: Result) -> Iterator[str]:
    """Where the times are not those at the false-positive target, although the answer compares them."""
    if not result.comparison.is_recorded:
        return
    for case, name in short_names(list(result.tunings)).items():
        limit = result.tunings[case].limit
        rates = {baseline: rate for baseline in (BEST_TIMEOUT, BEST_PHI)
                 if (rate := result.figures.get(case, baseline, "false_positives"))}
        hours = max((rate.out_of for rate in rates.values()), default=0)
        if allowed_in(result.figures, case, result.comparison.reference) < 1:
            yield (f"{name} is too short for a claim: its second half has {hours:.2g} pair-hours, in which "
                   "the target allows less than one false positive.")
        if over := [f"the {baseline}" for baseline, rate in rates.items() if rate.low > limit]:
            yield f"In the second half of {name}, the target is clearly missed by {listed(over)}."


def of_untuned(result: Result) -> Iterator[str]:
    timeout_s = result.comparison.timeout_s
    if cases := [name for case, name in short_names(list(result.tunings)).items()
                 if timeout_s <= result.tunings[case].cluster.period_s]:
        yield (f"The timeout of {1000 * timeout_s:g} ms is left out on {listed(cases)}, since it would "
               "suspect a peer before each heartbeat: choose a longer --timeout.")


def side_of(result: Result, case: str, name: str) -> str:
    time = short_cell(result.figures.get(case, name, "detection_s"))
    rate = short_cell(result.figures.get(case, name, "false_positives"))
    return f"{time} s at {rate} false positives"


def of_baselines(result: Result) -> Iterator[str]:
    if not result.tunings:
        return
    how = "in the first half" if result.comparison.is_recorded else "in hindsight"
    yield (f"The best settings are the fastest, {how}, that keep to the false-positive target, or to "
           f"the rate of {result.comparison.reference} if that is higher. compare.csv has their keys.")
    names = short_names(list(result.tunings))
    for case, tuning in result.tunings.items():
        if result.figures.get(case, BEST_TIMEOUT + SLOW_SIDE, "detection_s"):
            fast, slow = side_of(result, case, BEST_TIMEOUT), side_of(result, case, BEST_TIMEOUT + SLOW_SIDE)
            yield f"{names[case]}: the best timeout sits on a cliff: {fast}, or {slow}. The first counts."
        if all(trial.false_positives > tuning.limit for trial in tuning.trials):
            yield (f"{names[case]}: no tried setting keeps to {number(tuning.limit)} false positives per "
                   "pair-hour, so the best ones are those with the fewest.")
    lineup = next(iter(result.baselines.values()))
    if BEST_SINGLE + SLOW_SIDE in lineup:
        yield (f"The best single setting sits on a cliff: {lineup[BEST_SINGLE]} counts, and "
               f"{lineup[BEST_SINGLE + SLOW_SIDE]} has fewer false positives.")
    if len(result.tunings) > 1 and BEST_SINGLE not in lineup:
        yield "The cases have no best single setting, since their heartbeats have different periods."


def of_lists(result: Result) -> Iterator[str]:
    """The setting that was chosen for each detector with a list."""
    names = short_names(list(result.tunings))
    for name, text in result.comparison.detectors.items():
        if lists_in(text):
            chosen = (f"{result.baselines[case][name]} on {short}" for case, short in names.items())
            yield f"The best setting of {name} is {listed(list(chosen))}."


def of_control(result: Result) -> Iterator[str]:
    if name := result.comparison.classifier:
        yield f'"{NO_CLASSIFIER}" has only the forecast and the fixed rules of {name}.'


def kilobytes_of(result: Result, detector: str, figure: str) -> str:
    rates = [rate.times(0.001) for rate in result.figures.by_case(detector, figure).values()]
    return f"{span(rates)}\N{NO-BREAK SPACE}kB/s" if rates else ""


def of_protocol(result: Result) -> Iterator[str]:
    if rate := kilobytes_of(result, result.comparison.reference, "protocol_bytes_per_s"):
        yield f"For the protocol, it sends {rate}, and the network's headers on top."


def of_traffic(result: Result) -> Iterator[str]:
    rates = [f"{kilobytes_of(result, name, 'bytes_per_s')} for {name}"
             for name in result.figures.detectors_with("bytes_per_s") if not name.endswith(SLOW_SIDE)]
    if rates:
        yield " ".join([f"A server sends {listed(rates)}.", *of_protocol(result)])


def of_rule(result: Result) -> str:
    if not any(label_of(text) in WITH_FEATURES and not lists_in(text)
               for text in result.comparison.detectors.values()):
        return f"The {OPERATOR} and the oracle are left out, since they need the runs of a neural detector."
    if OPERATOR not in result.figures.detectors_with("false_warnings"):
        return f"The {OPERATOR} is left out, since it needs the host metrics of --profile=vitals."
    where = "on the other seeds" if len(result.comparison.seeds) > 1 else "in hindsight, for lack of seeds"
    note = f"The {OPERATOR} is tuned for the precision of {result.comparison.reference} {where}."
    difference = result.warnings.get(ALL_CASES, OPERATOR, "neural_minus_this")
    if difference and (rule := result.warnings.get(ALL_CASES, OPERATOR, "warned")):
        verdict = functools.partial(verdict_on_shares, theirs=rule.value)
        runs = len(result.comparison.seeds)
        more = runs_to_decide(difference, runs, verdict, is_student=False)
        is_fair = not unequal_warnings(result.warnings, result.comparison.reference)
        if verdict(difference) == UNDECIDED and more and is_fair:
            note += f" About --runs={max(more, ENOUGH_RUNS)} would decide which warns of more."
    return note


def of_runs(made: list[tuple[Run, Path]]) -> Iterator[str]:
    """Each note once, with the cases that it concerns. Runs of one case may differ in its numbers."""
    names = short_names(list(dict.fromkeys(run.case.name for run, _ in made)))
    first_of_shape: dict[tuple[str, str], str] = {}
    in_all_runs: dict[str, set[str]] = {}
    for run, place in made:
        warnings = set(warnings_of(place))
        in_all_runs[run.case.name] = warnings & in_all_runs.get(run.case.name, warnings)
    for run, place in made:
        for note in [*warnings_of(place), *notes_in_summaries([summary_of(place)])]:
            if NO_EFFECT in note and TOO_LATE not in note and note not in in_all_runs[run.case.name]:
                continue  # only some runs have random faults or neural detectors
            note = note.removeprefix(f"{run.case.name}: ")  # a note on the network's file begins with it
            if not note.startswith(NEEDLESS):
                first_of_shape.setdefault((run.case.name, re.sub(r"[\d.]+", "", note)), note)
    cases_of_note: dict[str, list[str]] = {}
    for (case, _), note in first_of_shape.items():
        cases_of_note.setdefault(note, []).append(names[case])
    for note, cases in cases_of_note.items():
        yield f"{listed(cases)}: {note}"


def notes_of(result: Result, made: list[tuple[Run, Path]]) -> list[str]:
    """The first one is the size."""
    notes = [size_of(result), "In a table with intervals, (<x) is the upper end of one."]
    if len(result.comparison.cases) > 1:
        faults = "" if result.comparison.is_recorded else "Each case has its own faults. "
        notes[1] = f"{faults}compare.md has the intervals, where (<x) is an upper end."
    notes += [*of_recordings(result), *of_untuned(result), *of_baselines(result), *of_lists(result),
              *of_control(result), *of_traffic(result)]
    if result.comparison.asks("warnings"):
        notes.append(of_rule(result))
    if any(row.estimate.bound for row in result.figures.rows) and not result.comparison.is_recorded:
        notes.append(f"A value after > is a lower bound: a crashed server was back after {DOWN_S} s, before "
                     "it was detected or replaced. A ratio to it is an upper bound.")
    return [*notes, *of_runs(made)]
