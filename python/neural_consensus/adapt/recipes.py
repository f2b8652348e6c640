# SPDX-License-Identifier: MIT
"""How each part of a model is trained: further from given weights, or from scratch."""

import math
import subprocess
import sys
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import ClassVar

from neural_consensus.adapt.device import Device
from neural_consensus.programs import program
from neural_consensus.sweep.runner import Job

PROFILE = "vitals"  # of the pretrained classifier
# The options of train-detector for a network like that of the pretrained classifier. With this cap, a fault
# weighs about ten times as much as health.
NETWORK = ("--type=streaming", f"--profile={PROFILE}", "--causes=1", "--window=10", "--dropout=0",
           "--all-windows=1", "--least-scale=1", "--observers=100", "--max-class-weight=2.5")


def call(*command: str, environment: Mapping[str, str] | None = None) -> None:
    if status := subprocess.run(command, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL,
                                env=environment).returncode:
        sys.exit(status)  # it has said why


@dataclass(frozen=True)
class Recipe:
    """Makes a new model of the file `start`, with these options of its trainer."""

    start: Path
    options: tuple[str, ...] = ()
    device: Device = Device()
    rehearsed: Sequence[Job] = ()  # runs that the options name
    suffix: ClassVar[str] = ".ncm"
    start_option: ClassVar[str] = "--model"

    @property
    def trainer(self) -> str:
        return program("adapt-detector")

    def train(self, model: Path, data: Sequence[str], more: Sequence[str],
              environment: Mapping[str, str]) -> None:
        """`data` has the options that name the data, and `more` the seed and any --quiet."""
        call(*self.device.launcher, self.trainer, f"{self.start_option}={self.start}", *self.options,
             f"--device={self.device.name}", *data, *more, f"--out={model}", environment=environment)

    def move(self, model: Path, file: Path) -> None:
        model.rename(file)


class NewClassifier(Recipe):
    """It takes only the forecast from `start`. Its scaling, weights and report rules come from the data."""

    start_option = "--forecast"

    @property
    def trainer(self) -> str:
        return program("train-detector")


def tuned_classifier(start: Path, known: str, rehearsed: Sequence[Job], device: Device) -> Recipe:
    """adapt-detector has the recipe, and its own runs to rehearse unless it gets others."""
    return Recipe(start, (f"--known={known}", *(f"--rehearse={job.place}" for job in rehearsed)), device,
                  rehearsed)


def new_classifier(with_forecast: Path, minutes: float, device: Device) -> Recipe:
    """A few minutes have too few faults to hold any out. Less data gets more epochs, so that the steps do not
    become too few."""
    epochs = 4 * max(round(6 * math.sqrt(30 / minutes)), 1)
    return NewClassifier(with_forecast, (*NETWORK, "--validation-share=0", "--input-noise=0.2",
                                         "--learning-rate=0.003", f"--epochs={epochs}"), device)


def new_forecast(with_classifier: Path) -> Recipe:
    return Recipe(with_classifier, ("--from-scratch", "--learning-rate=0.004"))
