# SPDX-License-Identifier: MIT
"""The four pictures of the plan."""

from pathlib import Path
from typing import Any

import numpy as np

from neural_consensus.compare.report import summary_picture
from neural_consensus.plot_style import plt, save
from workflow.plan.measured import Measured, f1_of, sizes_of
from workflow.plan.settings import MODELS, NAMES
from workflow.plan.tables import interval, ways_of
from workflow.shared.confusion import draw_matrix

COLOURS = {"lstm": "#d55e00", "streaming": "#e69f00", "core": "#0072b2"}
TRAINING, VALIDATION = "#0072b2", "#d55e00"


def bars(axes: Any, found: list[Any], colours: list[str], form: str) -> None:
    """From top to bottom a bar for each value, with its interval and its figure."""
    values, lows, highs = np.array(found, dtype=float).T
    places = np.arange(len(found))
    axes.barh(places, values, color=colours, height=0.65)
    axes.hlines(places, lows, highs, color="#222222", linewidth=1)
    for place, value, end in zip(places, values, np.fmax(values, highs)):
        axes.annotate("never" if np.isnan(value) else f"{value:{form}}", (np.nan_to_num(end), place),
                      xytext=(4, 0), textcoords="offset points", va="center")
    axes.set_ylim(len(found) - 0.5, -0.5)
    axes.tick_params(axis="y", length=0)


def draw_history(measured: Measured, path: str) -> None:
    figure, grid = plt.subplots(len(MODELS), 3, figsize=(11, 5.8))
    for (model, history), (classes, errors, scores) in zip(measured.histories.items(), grid):
        for axes, part in ((classes, "classification"), (errors, "reconstruction")):
            axes.plot(history.epoch, history[f"train_{part}"], color=TRAINING, label="training")
            axes.plot(history.epoch, history[f"validation_{part}"], color=VALIDATION, label="validation")
            axes.set_ylim(bottom=0)
            axes.set_title(f"{NAMES[model]}: {part} loss")
        scores.plot(history.epoch, history.validation_accuracy, color="#009e73", label="accuracy")
        scores.plot(history.epoch, history.validation_macro_f1, color="#cc79a7",
                    label="macro-F1 of the raw output")
        scores.set_ylim(0, 1)
        scores.set_title(f"{NAMES[model]}: validation")
        for axes in (classes, errors, scores):
            axes.axvline(history.epoch[history.best == 1].iloc[0], color="#888888", linestyle=":",
                         label="kept")
            axes.set_xlabel("epoch")
            axes.xaxis.get_major_locator().set_params(integer=True)
            axes.legend(fontsize=8)
        errors.set_visible(model == "lstm")  # the other one has no decoder
    figure.suptitle(f"Training in {measured.settings['networks']['training']}: {sizes_of(measured.settings)}")
    figure.tight_layout()
    save(figure, path)


def draw_confusion(measured: Measured, path: str) -> None:
    figure, panels = plt.subplots(1, len(measured.scores), figsize=(13, 4.7))
    for axes, (model, scores) in zip(panels, measured.scores.items()):
        draw_matrix(axes, scores["home"]["all"]["window"]["confusion"], names_rows=axes is panels[0])
        axes.set_title(f"{NAMES[model]}\nmacro-F1 {interval(*f1_of(scores['home']))}")
    network = measured.settings["networks"]["training"]
    figure.suptitle(f"The raw output in held-out runs of {network}, all moments", y=1.05)
    figure.tight_layout()
    save(figure, path, f"Trained with {sizes_of(measured.settings)}.")


def draw_latency(measured: Measured, path: str) -> None:
    note = f"No model was adapted. Lines are 95 % intervals. {measured.deciders}"
    summary_picture.draw(measured.speed, list(NAMES.values()), Path(path), note)


def draw_transfer(measured: Measured, path: str) -> None:
    networks, ways = measured.settings["networks"], ways_of(measured)
    names = [f"in {networks['training']}, where it was trained",
             *(f"in {networks['other']}: {name}" for name in ways.values()),
             f"in {networks['other']}: {NAMES['core']}, which knows both networks"]
    shipped = f1_of(measured.scores["core"]["unchanged"])
    figure, panels = plt.subplots(1, len(MODELS), figsize=(11, 3.8), sharey=True)
    for axes, model in zip(panels, MODELS):
        found = [f1_of(measured.scores[model][way]) for way in ("home", *ways)]
        colours = ["#555555", *(COLOURS[model] if way != "scratch" else "#bbbbbb" for way in ways)]
        bars(axes, [*found, shipped], [*colours, COLOURS["core"]], ".2f")
        axes.set_xlim(0, 1.05)
        axes.set_xlabel("macro-F1 of the raw output")
        axes.set_title(NAMES[model], fontweight="bold")
    panels[0].set_yticks(range(len(names)), names)
    figure.tight_layout()
    save(figure, path, f"Lines are 95 % intervals. Trained with {sizes_of(measured.settings)}.")
