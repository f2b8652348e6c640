# SPDX-License-Identifier: MIT
"""The page of the plan: a table for each of its five experiments."""

import pandas as pd

from neural_consensus.compare.report.words import cell
from neural_consensus.compare.scoring.outages import of_kind
from neural_consensus.plot_style import CLASSES
from neural_consensus.texts import markdown
from workflow.false_positives.measure import TRUSTED_AGAIN
from workflow.plan.measured import Measured, f1_of, sizes_of
from workflow.plan.settings import MODELS, NAMES
from workflow.shared.presets import cases_by_detectors

Rows = list[list[str]]


def ways_of(measured: Measured) -> dict[str, str]:
    """By way of adapting, what tables and pictures call it."""
    plan = measured.settings
    few, healthy = (f"{round(plan['runs'][name] * plan['run_s'] / 60, 1):g}" for name in ("few", "healthy"))
    return {
        "unchanged": "no adaptation",
        "healthy": f"{healthy} healthy minutes, no labels",
        "frozen": f"{few} labelled minutes, encoder frozen",
        "fine-tuned": f"{few} labelled minutes, all weights",
        "scratch": f"{few} labelled minutes, from scratch",
    }


def interval(value: float, low: float, high: float, form: str = ".2f") -> str:
    if pd.isna(value):
        return "-"
    return f"{value:{form}}" + ("" if pd.isna(low) else f" ({low:{form}} to {high:{form}})")


def speed(measured: Measured) -> Rows:
    heads = {"detection_s": "crash, s", of_kind("detection_s", "partition"): "partition, s",
             "detected": "crashes detected", "false_positives": "false positives per pair-hour"}
    rows = [["network", "detector", *heads.values()]]
    for network, detector in dict.fromkeys((row.network, row.detector) for row in measured.speed.rows):
        cells = [cell(measured.speed.get(network, detector, figure)) for figure in heads]
        rows.append([network, detector, *cells])
    return rows


def false_positives(measured: Measured) -> Rows:
    figures = measured.false_positives
    head, *rows = cases_by_detectors(figures, "false_positives")
    blackouts = figures.cases[-1]
    trusted_again = [cell(figures.get(blackouts, detector, TRUSTED_AGAIN)) for detector in head[1:]]
    return [head, *rows, [blackouts, *trusted_again]]


def classification(measured: Measured) -> Rows:
    rows = [["model", "macro-F1 of the raw output", *CLASSES]]
    for model, scores in measured.scores.items():
        home = scores["home"]
        each = [home["all"]["window"]["classes"][name]["f1"] for name in CLASSES]
        cells = ["-" if f1 is None else f"{f1:.2f}" for f1 in each]
        rows.append([NAMES[model], interval(*f1_of(home)), *cells])
    return rows


def transfer(measured: Measured) -> Rows:
    networks = measured.settings["networks"]
    ways = {"home": f"`{networks['training']}`"} | {
        way: f"`{networks['other']}`, {name}" for way, name in ways_of(measured).items()}
    rows = [["tested in", *(NAMES[model] for model in measured.scores)]]
    for way, name in ways.items():
        rows.append([name, *(interval(*f1_of(own[way])) if way in own else "-"
                             for own in measured.scores.values())])
    won = []
    for model in MODELS:
        home, unchanged, adapted = (f1_of(measured.scores[model][way])[0]
                                    for way in ("home", "unchanged", "fine-tuned"))
        won.append(f"{100 * (adapted - unchanged) / (home - unchanged):.0f} %" if home > unchanged else "-")
    return [*rows, ["share of the loss that all weights win back", *won, "-"]]


def page_of(measured: Measured) -> str:
    """Markdown. The marks above the tables let workflow.shared.page put them into the manual."""
    plan, deciders = measured.settings, measured.deciders

    def table(name: str, rows: Rows, numbers_from: int = 1) -> str:
        return "\n".join([f"<!-- plan-{name} -->", *markdown(rows, numbers_from)])

    return "\n\n".join([
        "# Results of the five experiments",
        f"Both models were trained on {plan['runs']['train']} runs of {plan['run_s']} s in "
        f"`{plan['networks']['training']}`, with {sizes_of(plan)}. Intervals are of 95 %.",
        "![Loss and scores by epoch](training_history.png)",
        "## 1. Detection speed",
        "The mean time from a fault to its suspicion. The classical detectors are tuned for each network. "
        f"{deciders}",
        table("speed", speed(measured), 2),
        "![Detection time and false positives](detection_latency.png)",
        "## 2. False positives",
        "False positives per pair-hour. Like the trained models, the best settings come from the network of "
        f"the training. {deciders}",
        table("false", false_positives(measured)),
        "Wrong reports of a class in the same runs, per observer-hour. The target is one. A report counts "
        "once, even if it never ends.",
        table("wrong-classes", cases_by_detectors(measured.false_positives, "healthy_wrong_reports")),
        "## 3. Classification",
        f"The macro-F1 in {plan['runs']['test']} other runs of `{plan['networks']['training']}`. It is the "
        "mean F1 of the six classes over all moments, for the raw output of each classifier.",
        table("classes", classification(measured)),
        "![Confusion matrices](confusion_matrix.png)",
        "## 4. Transfer",
        "The same macro-F1. The pretrained model was trained on both kinds of networks.",
        table("transfer", transfer(measured)),
        "![The macro-F1 in the other network](transfer_performance.png)",
        "## 5. End to end",
        "The seconds that a request at the worst moment waits when the leader crashes. The classical "
        f"detectors are tuned for each network. {deciders}",
        table("end", cases_by_detectors(measured.waits, "crash_wait_s")),
        "The answers a second in a minute in which one leader crashes, and the next runs out of memory. "
        "Here, each client keeps four requests under way, and pauses for 50 ms after an answer.",
        table("throughput", cases_by_detectors(measured.waits, "answers_per_s")),
    ]) + "\n"
