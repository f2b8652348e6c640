# SPDX-License-Identifier: MIT
"""The page of the plan: a table for each of its five experiments."""

import pandas as pd

from neural_consensus.intervals import rate_interval
from neural_consensus.plot_style import CLASSES
from neural_consensus.texts import markdown
from workflow.false_positives.table import rate_text
from workflow.plan.measured import DETECTORS, NAMES, Measured, f1_of, sizes_of
from workflow.plan.settings import MODELS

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


def rate(count: int, hours: float) -> str:
    low, high = rate_interval(count, hours)
    return interval(count / hours, low, high, ".1f" if high < 100 else ".0f")


def speed(measured: Measured) -> Rows:
    rows = [["network", "detector", "crash, s", "partition, s", "crashes noticed",
             "false positives per pair-hour"]]
    times = measured.times.set_index(["family", "detector", "kind"]).sort_index()
    wrong = measured.mistakes.set_index(["family", "detector"])
    for network in measured.settings["networks"].values():
        for detector in DETECTORS:
            own, quiet = times.loc[network, detector], wrong.loc[network, detector]
            means = own.reindex(columns=["t_d_s_mean", "t_d_s_mean_low", "t_d_s_mean_high"])
            rows.append([
                f"`{network}`", NAMES[detector],
                *(interval(*means.loc[kind]) for kind in ("crash", "partition")),
                f"{100 * own.noticed_share['crash']:.0f} %", rate(quiet.mistakes, quiet.pair_hours),
            ])
    return rows


def false_positives(measured: Measured) -> Rows:
    rows = [["network", *(NAMES[detector] for detector in DETECTORS)]]
    table, home = measured.false_positives, measured.settings["networks"]["training"]
    for (network, level), own in table.groupby(["topology", "level"], sort=False):
        cells = [rate(row.count, row.node_hours) for row in own.itertuples()]
        rows.append([f"`{network}`" + (f", jitter {level}" if level else ""), *cells])
    again = measured.blackout.reindex(columns=["trust_s_mean", "trust_s_mean_low", "trust_s_mean_high"])
    return [*rows,
            [f"`{home}`: trust again after a blackout, s", *(interval(*row) for row in again.to_numpy())]]


def wrong_classes(measured: Measured) -> Rows:
    rows = [["network", *(NAMES[model] for model in measured.named.detector.unique())]]
    for (network, level), own in measured.named.groupby(["topology", "level"], sort=False):
        cells = [rate_text(row) for row in own.to_dict("records")]
        rows.append([f"`{network}`" + (f", jitter {level}" if level else ""), *cells])
    return rows


def classification(measured: Measured) -> Rows:
    rows = [["model", "five classes, all moments", "five classes", *CLASSES]]
    for model, scores in measured.scores.items():
        home = scores["home"]
        each = [home["identifiable"]["window"]["classes"][name]["f1"] for name in CLASSES]
        cells = ["-" if f1 is None else f"{f1:.2f}" for f1 in each]
        rows.append([NAMES[model], interval(*f1_of(home, "all")), interval(*f1_of(home)), *cells])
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


def end_to_end(measured: Measured) -> Rows:
    networks = list(measured.settings["networks"].values())
    rows = [["elections by", *(f"`{name}`, s" for name in networks), "needless elections"]]
    for policy, own in measured.pauses.groupby("policy", sort=False):
        cells = [interval(row.pause_s, row.pause_low_s, row.pause_high_s) for row in own.itertuples()]
        rows.append([NAMES[policy], *cells, f"{own.spurious.sum()} in {own.seconds.sum():.0f} s"])
    return rows


def page_of(measured: Measured) -> str:
    """Markdown. The marks above the tables let workflow.shared.page put them into the manual."""
    plan, deciders = measured.settings, measured.deciders

    def table(name: str, rows: Rows, numbers_from: int = 1) -> str:
        return "\n".join([f"<!-- plan-{name} -->", *markdown(rows, numbers_from)])

    return "\n\n".join([
        "# Results of the research plan",
        f"Both networks learned from {plan['runs']['train']} runs of {plan['run_s']} s in "
        f"`{plan['networks']['training']}`, with {sizes_of(plan)}. Brackets hold 95 % intervals. Those of "
        "times "
        "and of F1 are drawn over runs, and those of rates take events as independent.",
        "![Loss and scores by epoch](training_history.png)",
        "## 1. Detection speed",
        "The mean time from a fault to its suspicion. The classical detectors are tuned for each network. "
        f"{deciders}",
        table("speed", speed(measured), 2),
        "![Detection time and false positives](detection_latency.png)",
        "## 2. False positives",
        "False positives an hour of a server, which watches all others. Each detector has one setting for "
        "both "
        f"networks, and is judged from its first minute on, while the shipped one still learns. {deciders}",
        table("false", false_positives(measured)),
        "Wrong reports of a class in the same runs, an hour of a server. One is promised. A report counts "
        "once, "
        "even if it never ends.",
        table("wrong-classes", wrong_classes(measured)),
        "## 3. Classification",
        f"F1 in {plan['runs']['test']} other runs of `{plan['networks']['training']}`. All columns but the "
        "first leave out the moments at which the inputs cannot tell the class. "
        "The mean of five classes leaves out pre-failure. Each model's classifier decides.",
        table("classes", classification(measured)),
        "![Confusion matrices](confusion_matrix.png)",
        "## 4. Transfer",
        "The mean F1 of five classes. The shipped detector has learned from both kinds of networks.",
        table("transfer", transfer(measured)),
        "![F1 in the other network](transfer_performance.png)",
        "## 5. End to end",
        "The median time in which a client gets no answer after its leader has crashed. The classical "
        "detectors "
        f"are tuned for each network. {deciders}",
        table("end", end_to_end(measured)),
    ]) + "\n"
