# SPDX-License-Identifier: MIT
"""The brief form of a comparison: one table, and one sentence for each question."""

import math
from collections.abc import Callable, Iterable
from functools import partial
from pathlib import Path

from neural_consensus.compare.baselines import BEST_PHI, BEST_SINGLE, BEST_TIMEOUT
from neural_consensus.compare.engine import OPERATOR, Result, alone_in, untuned_name
from neural_consensus.compare.figures import Estimate, Figures
from neural_consensus.compare.report import notes
from neural_consensus.compare.report.answers import (against_classifiers, cases_by_verdict, outcomes_of,
                                                     percent_of, right_incidents, span_of, why_no_verdict)
from neural_consensus.compare.report.fairness import (allowed_in, has_more_false_positives, target_of,
                                                      unequal_speeds, verdict_on_speed)
from neural_consensus.compare.report.tables import Rows
from neural_consensus.compare.report.terminal import table_lines, wrapped
from neural_consensus.compare.report.verdicts import ENOUGH_RUNS, UNDECIDED, runs_to_decide, verdict_of
from neural_consensus.compare.report.words import (beside_cell, in_sentence, listed, number, short_cell,
                                                   short_names)
from neural_consensus.compare.runs import Run
from neural_consensus.compare.settings import NO_CLASSIFIER
from neural_consensus.texts import minutes_text

MOST_COLUMNS = 5
HEAD_WIDTH = 13
ROUNDING = 1.001
# The first figures that were measured make the table.
HEADS = {
    "detection_s": "crash detected after, s",
    "false_positives": "false positives per pair-hour",
    "faults_named": "faults diagnosed correctly, %",
    "healthy_baseless": "false of all incidents an hour",
    "crash_wait_s": "clients' wait after a crash, s",
    "warned": "crashes warned of, %",
    "precision": "true warnings, %",
    "bytes_per_s": "kB/s sent",
}
PRICE = "bytes_per_s"  # is shown beside them in any case
OF_BYZANTINE_FAULT = "committed entries may be lost"  # in the warning of a run


def cell_of(estimate: Estimate | None, figure: str) -> str:
    if estimate and HEADS[figure].endswith("%"):
        return f"{100 * estimate.value:.0f}"
    if estimate and figure == PRICE:
        return short_cell(estimate.times(0.001))
    return "0" if estimate and estimate.value == 0 else short_cell(estimate)


def columns_of(figures: Figures) -> list[str]:
    measured = [figure for figure in HEADS if figures.detectors_with(figure)]
    return [figure for place, figure in enumerate(measured) if place < MOST_COLUMNS or figure == PRICE]


def detectors_of(figures: Figures, own: Iterable[str]) -> list[str]:
    """`own` names the detectors under test."""
    untuned = [row.detector for row in figures.rows if row.detector.startswith("timeout ")]
    return [*own, NO_CLASSIFIER, *untuned[:1], BEST_SINGLE, BEST_TIMEOUT, BEST_PHI, OPERATOR,
            alone_in(figures)]


def table_of(result: Result) -> Rows:
    """With several cases, each has a row with its name above its detectors."""
    figures = result.figures
    columns, detectors = columns_of(figures), detectors_of(figures, result.comparison.detectors)
    rows = [["", *(HEADS[figure] for figure in columns)]]
    for case, name in short_names(figures.cases).items():
        if len(figures.cases) > 1:
            rows.append([f"On {name}:", *("" for _ in columns)])
        for detector in detectors:
            if any(figures.get(case, detector, figure) for figure in columns):
                cells = (beside_cell(figures, case, detector, each, partial(cell_of, figure=each))
                         for each in columns)
                rows.append([detector, *cells])
    return rows


def seconds_of(result: Result, detector: str, figure: str) -> str:
    """From the fastest case to the slowest. Empty if the figure was not measured."""
    span = span_of(result.figures, detector, figure)
    return span and f"{span}\N{NO-BREAK SPACE}s"


def runs_for(figures: Figures, case: str, reference: str, runs: int) -> int | None:
    """With which the interval decides, and the target allows a false positive."""
    ratio = figures.by_case(BEST_TIMEOUT, "neural_over_this")[case]
    for_interval = runs_to_decide(ratio, runs) if verdict_of(ratio) == UNDECIDED else runs
    allowed = allowed_in(figures, case, reference)
    return max(for_interval, math.ceil(runs / allowed)) if for_interval and allowed else None


def what_would_decide(result: Result) -> str:
    """A sentence to append, for the undecided cases that have an interval."""
    figures, reference, runs = result.figures, result.comparison.reference, len(result.comparison.seeds)
    names = short_names(figures.cases)
    needed = {names[case]: more for case in figures.by_case(BEST_TIMEOUT, "neural_over_this")
              if verdict_on_speed(figures, case, reference, BEST_TIMEOUT) == UNDECIDED
              and (more := runs_for(figures, case, reference, runs))}
    if not needed:
        return ""
    most, cases = max(needed.values()), listed(list(needed))
    if result.comparison.is_recorded:
        return f". A recording about {math.ceil(most / runs)} times as long would decide {cases}"
    return f". About --runs={max(most, ENOUGH_RUNS)} would decide {cases}"


def excess_of(result: Result) -> str:
    """A sentence to append, where the reference may buy its speed with false positives, but not clearly."""
    figures, reference = result.figures, result.comparison.reference
    ours, names = figures.by_case(reference, "false_positives"), short_names(figures.cases)
    cases = [names[case] for case, theirs in figures.by_case(BEST_TIMEOUT, "false_positives").items()
             if case in ours and not unequal_speeds(figures, case, reference, BEST_TIMEOUT)
             and ours[case].value > ROUNDING * max(theirs.value, target_of(figures, case, reference))]
    return (f". On {listed(cases)}, {reference} has more false positives than its target and the "
            f"{BEST_TIMEOUT}, but not clearly" if cases else "")


def time_of_untuned(result: Result) -> str:
    """With its rate, where it has bought its time with false positives."""
    figures, reference, name = result.figures, result.comparison.reference, untuned_name(result.comparison)
    if not (time := seconds_of(result, name, "detection_s")):
        return ""
    rates = [rate.value for case, rate in figures.by_case(name, "false_positives").items()
             if has_more_false_positives(figures, case, name, reference, target_of(figures, case, reference))]
    price = f", but with up to {number(max(rates))} false positives per pair-hour" if rates else ""
    return f", and a {name.replace(' ', ' of ', 1)} after {time}{price}"


def speed(result: Result) -> str:
    figures, reference = result.figures, result.comparison.reference
    if not (own := seconds_of(result, reference, "detection_s")):
        return "no crash was timed"
    outcomes = outcomes_of(cases_by_verdict(figures, reference))
    of_phi = outcomes_of(cases_by_verdict(figures, reference, BEST_PHI)) if reference != "neural" else ""
    second = of_phi and f". Against the {BEST_PHI}, it {of_phi}{why_no_verdict(figures, reference, BEST_PHI)}"
    subject = f"against the {BEST_TIMEOUT}, {reference} {outcomes}: it" if outcomes else reference
    untuned = time_of_untuned(result)
    return (f"{subject} detects a crash after {own}, {'' if untuned else 'and '}the {BEST_TIMEOUT} after "
            f"{seconds_of(result, BEST_TIMEOUT, 'detection_s')}{untuned}"
            f"{why_no_verdict(figures, reference)}{what_would_decide(result)}{second}{excess_of(result)}")


def total_of(figures: Figures, detector: str, figure: str) -> int:
    """Of a figure that is given for an hour, over the hours of all cases."""
    return round(sum(rate.value * rate.out_of for rate in figures.by_case(detector, figure).values()))


def classes(result: Result) -> str:
    figures, names = result.figures, [*result.comparison.detectors, NO_CLASSIFIER]
    own = [name for name in names  # classical ones have no healthy incidents
           if figures.by_case(name, "faults_named") and figures.by_case(name, "healthy_baseless")]
    scored = [name for name in names if figures.by_case(name, "faults_named")
              and (name in own or name == result.comparison.reference)]
    if not scored:
        return "no fault was scored"
    first, *others = scored
    shares = [f"{first} diagnoses {percent_of(figures, first, 'faults_named')} of the faults correctly",
              *(f"{in_sentence(name)} {percent_of(figures, name, 'faults_named')}" for name in others)]
    right = right_incidents(figures, scored)
    if not own:
        return ". ".join(filter(None, [listed(shares), right]))
    counts = [total_of(figures, name, "healthy_baseless") for name in own]
    minutes = 60 * sum(rate.out_of for rate in figures.by_case(own[0], "healthy_baseless").values())
    false = listed(list(map(str, counts))) if any(counts) else "no"
    incidents = "incident" if counts == [1] else "incidents"
    whose = "" if own == scored else f" of {listed(list(map(in_sentence, own)))}"
    every = [total_of(figures, name, "healthy_incidents") for name in own]
    found = f"{false} false {incidents}{whose}, of {listed(list(map(str, every)))} in all,"
    sentence = (f"{listed(shares)}, with {found if any(every) else f'no incident{whose}'} in "
                f"{minutes_text(round(minutes, 1), 'healthy ')}")
    seconds = [total_of(figures, name, "healthy_baseless_s") for name in own]
    if any(seconds):
        sentence += f". Incidents are false for {listed(list(map(str, seconds)))}\N{NO-BREAK SPACE}s"
    congested = [total_of(figures, name, "healthy_congested") for name in own]
    if any(congested):
        sentence += f". Congestion or natural slowness explains {listed(list(map(str, congested)))} incidents"
    against = against_classifiers(figures, result.comparison.reference)
    return ". ".join(filter(None, [sentence, right, against]))


def warnings(result: Result) -> str:
    figures, reference = result.figures, result.comparison.reference
    crashes = sum(estimate.out_of for estimate in figures.by_case(reference, "warned").values())
    if not crashes:
        return "no resource ran out, so there was no crash to warn of"
    sentence = (f"of the crashes after a resource ran out ({crashes:.0f} in all), {reference} warns of "
                f"{percent_of(figures, reference, 'warned')}")
    if figures.by_case(OPERATOR, "warned"):
        sentence += f", and a tuned rule on trends of {percent_of(figures, OPERATOR, 'warned')}"
    return sentence


def waits(result: Result) -> str:
    reference, alone = result.comparison.reference, alone_in(result.figures)
    names = {reference: reference, BEST_TIMEOUT: f"the {BEST_TIMEOUT}", alone: alone}
    parts = [f"{wait} with {name}" for detector, name in names.items()
             if (wait := seconds_of(result, detector, "crash_wait_s"))]
    return f"a request at the leader's crash waits {listed(parts)}" if parts else "no wait was measured"


SENTENCES: dict[str, Callable[[Result], str]] = {"speed": speed, "classes": classes, "warnings": warnings,
                                                 "waits": waits}


def conclusion_of(result: Result) -> list[str]:
    """Both forms end with these lines."""
    lines = []
    for question in result.comparison.questions:
        title = f"{question.capitalize()}:"
        lines += wrapped(f"{title:10}{SENTENCES[question](result)}.", indent=" " * 10)
    return lines


def lines_of(result: Result, made: list[tuple[Run, Path]]) -> list[str]:
    """Leaves out the warning that the comparison's own random faults provoke."""
    is_quick = len(result.comparison.seeds) < ENOUGH_RUNS
    remarks = [f"This is a quick look: a claim needs --runs={ENOUGH_RUNS}."] if is_quick else []
    if result.comparison.is_recorded:
        remarks = [notes.size_of(result), *notes.of_recordings(result)]
    elif result.tunings:
        remarks.append(f"The {BEST_TIMEOUT} is tuned in hindsight to each network"
                       + (f", and the {BEST_SINGLE} to all." if len(result.tunings) > 1 else "."))
    remarks += [*notes.of_untuned(result), *notes.of_lists(result), *notes.of_control(result)]
    if result.figures.detectors_with(PRICE):
        remarks += ["The last column is what a server sends for the detector.", *notes.of_protocol(result)]
    if any(row.estimate.bound for row in result.figures.rows):
        remarks.append("A time after > is a lower bound.")
    unprovoked = notes.of_runs([(run, place) for run, place in made if "--random-faults" not in run.options])
    is_real = any(OF_BYZANTINE_FAULT in note for note in unprovoked)
    of_runs = [note for note in notes.of_runs(made) if is_real or OF_BYZANTINE_FAULT not in note]
    lines = ["", *table_lines(table_of(result), HEAD_WIDTH), "", *wrapped(" ".join(remarks))]
    return lines + [line for note in of_runs for line in wrapped(f"- {note}", indent="  ")]
