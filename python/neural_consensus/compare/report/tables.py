# SPDX-License-Identifier: MIT
"""A small table for each question, and one with the main figures of all."""

from collections.abc import Callable
from dataclasses import dataclass

from neural_consensus.compare.baselines import BEST_PHI, BEST_SINGLE, BEST_TIMEOUT, SLOW_SIDE
from neural_consensus.compare.engine import OPERATOR, RAFT, WITHOUT_CLASSES, alone_in
from neural_consensus.compare.figures import Figures
from neural_consensus.compare.report import answers
from neural_consensus.compare.report.words import beside_cell, cell, short_cell, short_names
from neural_consensus.compare.scoring.score import ORACLE
from neural_consensus.compare.settings import NO_CLASSIFIER

Rows = list[list[str]]  # the first is the head

HEADS = {
    "detection_s": "detection time, s",
    "neural_over_this": "time of neural / this time",
    "false_positives": "false positives per pair-hour",
    "mean_f1": "macro-F1 of the classes",
    "faults_named": "faults diagnosed correctly",
    "wrong_reports": "wrong reports per observer-hour",
    "healthy_called_faulty": "healthy time called faulty",
    "incidents_right": "incidents right",
    "healthy_incidents": "all incidents in a healthy hour",
    "healthy_baseless": "false incidents in a healthy hour",
    "healthy_baseless_s": "seconds of false incidents in a healthy hour",
    "healthy_congested": "incidents of congestion or natural slowness in a healthy hour",
    "healthy_slow": "incidents of slowness in a healthy hour",
    "warned": "resource crashes warned of",
    "precision": "precision",
    "lead_s": "their lead time, s",
    "false_warnings": "false warnings per server-hour",
    "crash_wait_s": "wait after a crash, s",
    "memory_wait_s": "wait when out of memory, s",
    "left_in_time": "leaders that left before their crash",
    "lost_s": "time lost per fault, s",
    "crash_lost_s": "with a crash",
    "recovery_lost_s": "with a recovery",
}
OF_FULL_TABLE = ("detection_s", "neural_over_this", "false_positives", "mean_f1", "warned", "lead_s",
                 "false_warnings", "crash_wait_s", "memory_wait_s")


@dataclass(frozen=True)
class Question:
    title: str
    gain: str  # the main figure
    beside: str  # the figure that must be read with it
    further: tuple[str, ...]  # for which only a single case leaves room
    baselines: tuple[str, ...] | None  # that are worth showing; None for all
    answer: Callable[[Figures, str], str]


QUESTIONS = {
    "speed": Question("How soon is a crash detected?", "detection_s", "false_positives",
                      ("neural_over_this",), None, answers.speed),
    "classes": Question("Is the class right?", "mean_f1", "wrong_reports",
                        ("healthy_called_faulty",), (NO_CLASSIFIER, BEST_TIMEOUT, ORACLE), answers.classes),
    "incidents": Question("Is the cluster's diagnosis right?", "faults_named", "healthy_baseless",
                          ("healthy_incidents", "incidents_right", "healthy_baseless_s", "healthy_congested",
                           "healthy_slow"), (NO_CLASSIFIER, BEST_TIMEOUT, ORACLE), answers.incidents),
    "warnings": Question("Is a crash announced?", "warned", "precision", ("lead_s", "false_warnings"),
                         (BEST_TIMEOUT, OPERATOR, ORACLE), answers.warnings),
    "waits": Question("How long do clients wait?", "crash_wait_s", "memory_wait_s", (),
                      (BEST_TIMEOUT, BEST_SINGLE, RAFT), answers.waits),
    "foresight": Question("Does a failing leader leave in time?", "left_in_time", "lost_s",
                          ("crash_lost_s", "recovery_lost_s"), (BEST_TIMEOUT, WITHOUT_CLASSES),
                          answers.foresight),
}


@dataclass(frozen=True)
class Section:
    question: str
    title: str
    legend: str  # what the cells hold, if the head does not say it
    rows: Rows
    answer: str


def head_of(figure: str, reference: str) -> str:
    return HEADS[figure] if reference == "neural" else HEADS[figure].replace("neural", "the reference")


def of_one_case(figures: Figures, detectors: list[str], columns: list[str], reference: str) -> Rows:
    (case,) = figures.cases
    rows = [["detector", *(head_of(figure, reference) for figure in columns)]]
    for detector in detectors:
        rows.append([detector, *(cell(figures.get(case, detector, figure)) for figure in columns)])
    return rows


def of_several_cases(figures: Figures, detectors: list[str], question: Question) -> Rows:
    shown = [name for name in detectors if name != BEST_PHI and not name.endswith(SLOW_SIDE)]
    rows = [["case", *shown]]
    for case, name in short_names(figures.cases).items():
        row = [name]
        for detector in shown:
            gain = short_cell(figures.get(case, detector, question.gain))
            row.append(f"{gain} ({beside_cell(figures, case, detector, question.beside)})")
        rows.append(row)
    return rows


def lstm_repeats_neural(figures: Figures, question: Question) -> bool:
    """With the default profile, one forecast decides on the suspicions of both."""
    return all(cell(figures.get(case, "lstm", figure)) == cell(figures.get(case, "neural", figure))
               for case in figures.cases for figure in (question.gain, question.beside))


def of_all_cases(warnings: Figures, reference: str) -> Section:
    question = QUESTIONS["warnings"]
    columns = [question.gain, question.beside, *question.further]
    rows = of_one_case(warnings, warnings.detectors_with(*columns), columns, reference)
    return Section("all-warnings", "The warnings of all cases together", "", rows,
                   answers.against_rule(warnings, reference))


def sections_of(figures: Figures, own: list[str], warnings: Figures = Figures([])) -> list[Section]:
    """For each question that has figures. `own` names the detectors under test, the reference first.
    `warnings` are those of all cases together."""
    sections = []
    for name, question in QUESTIONS.items():
        columns = [question.gain, question.beside, *question.further]
        detectors = figures.detectors_with(*columns)
        if question.baselines is not None:
            baselines = [alone_in(figures) if each == RAFT else each for each in question.baselines]
            detectors = [detector for detector in detectors if detector in (*own, *baselines)]
        if not detectors:
            continue
        answer = question.answer(figures, own[0])
        if name == "speed" and "lstm" in detectors[1:] and lstm_repeats_neural(figures, question):
            detectors.remove("lstm")
            answer += " The figures of neural are also those of lstm."
        if name == "warnings" and len(figures.cases) == 1:
            answer = f"{answer} {answers.against_rule(warnings, own[0])}".strip()
        if len(figures.cases) == 1:
            legend = ""
            rows = of_one_case(figures, detectors, columns, own[0])
        else:
            of_all = ", of all incidents" * (question.beside == "healthy_baseless")
            legend = f"{HEADS[question.gain]} ({HEADS[question.beside]}{of_all})"
            rows = of_several_cases(figures, detectors, question)
        sections.append(Section(name, question.title, legend, rows, answer))
        if name == "warnings" and len(figures.cases) > 1 and warnings.rows:
            sections.append(of_all_cases(warnings, own[0]))
    return sections


def full_table(figures: Figures, reference: str) -> Rows:
    rows = [["network", "detector", *(head_of(figure, reference) for figure in OF_FULL_TABLE)]]
    for case in figures.cases:
        detectors = dict.fromkeys(row.detector for row in figures.rows if row.network == case)
        for place, detector in enumerate(detectors):
            cells = [cell(figures.get(case, detector, figure)) for figure in OF_FULL_TABLE]
            rows.append(["" if place else case, detector, *cells])
    return rows
