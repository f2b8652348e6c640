# SPDX-License-Identifier: MIT
"""How each part of a model is trained: further from given weights, or from scratch."""

import math
import subprocess
import sys
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from neural_consensus.model_header import header_of, with_header
from neural_consensus.programs import program

OF_CLASSIFIER = ("--known=labels", "--weights-only", "--all-windows", "--input-noise=0.2")
LONGER_FROM_SCRATCH = 4  # times the epochs of fine-tuning
PROFILE = "vitals"  # of the pretrained classifier
# The options of train-detector for a network like that of the pretrained classifier.
NETWORK = ("--type=streaming", f"--profile={PROFILE}", "--causes=1", "--window=10", "--dropout=0",
           "--all-windows=1", "--least-scale=1")
WEIGHT_OF_FAULTS = 10  # against health, in a training from scratch; the pretrained classifier has 7 to 20


def call(name: str, *options: str, environment: Mapping[str, str] | None = None) -> None:
    command = [program(name), *options]
    if status := subprocess.run(command, stdout=subprocess.DEVNULL, env=environment).returncode:
        sys.exit(status)  # it has said why


def weigh_faults_alike(model: Path) -> None:
    """Further training weighs each class by its offset. train-detector fits the offsets to its validation,
    and a class that a short run lacks would outweigh all others."""
    content = model.read_bytes()
    header = header_of(content)
    header["class_offsets"] = [0] + [-math.log(WEIGHT_OF_FAULTS)] * (len(header["classes"]) - 1)
    model.write_bytes(with_header(content, header))


@dataclass(frozen=True)
class Recipe:
    """Makes a new model of the file `start`, with these options of adapt-detector."""

    start: Path
    options: tuple[str, ...] = ()

    @property
    def trainer(self) -> str:
        return program("adapt-detector")

    @property
    def suffix(self) -> str:
        return ".ncm"

    def train(self, model: Path, data: Sequence[str], more: Sequence[str],
              environment: Mapping[str, str]) -> None:
        """`data` has the options that name the data, and `more` the seed and any --quiet."""
        call("adapt-detector", f"--model={self.start}", *self.options, *data, *more, f"--out={model}",
             environment=environment)

    def move(self, model: Path, file: Path) -> None:
        model.rename(file)


class NewClassifier(Recipe):
    """It takes only the forecast from `start`. Its scaling, weights and report rules all come from the data.
    A few minutes have too few faults to hold any out, so the rules are fitted to the runs of the training."""

    def train(self, model: Path, data: Sequence[str], more: Sequence[str],
              environment: Mapping[str, str]) -> None:
        scaled, trained = model.with_stem("scaled"), model.with_stem("trained")
        call("train-detector", *NETWORK, "--epochs=1", "--validation-share=0.01", *data, *more,
             f"--forecast={self.start}", f"--out={scaled}", environment=environment)
        weigh_faults_alike(scaled)
        Recipe(scaled, self.options).train(trained, data, more, environment)
        call("evaluate-detector", f"--model={trained}", *data, "--replicates=0", f"--out={model.parent}",
             f"--fit-rules={model}", environment=environment)
        scaled.unlink()
        trained.unlink()


def epochs_of(minutes: float) -> int:
    """Less data gets more epochs, so that the steps do not become too few."""
    return max(round(6 * math.sqrt(30 / minutes)), 1)


def tuned_classifier(start: Path, minutes: float) -> Recipe:
    """The report rules stay, since a fit to few runs trades false incidents for diagnoses."""
    windows = round(50_000 * min(minutes / 60, 4))
    return Recipe(start, ("--all-layers", *OF_CLASSIFIER, f"--epochs={epochs_of(minutes)}",
                          f"--windows-per-epoch={windows}", "--learning-rate=0.002"))


def new_classifier(with_forecast: Path, minutes: float) -> Recipe:
    return NewClassifier(with_forecast, ("--from-scratch", *OF_CLASSIFIER, "--learning-rate=0.003",
                                         f"--epochs={LONGER_FROM_SCRATCH * epochs_of(minutes)}"))


def new_forecast(with_classifier: Path) -> Recipe:
    return Recipe(with_classifier, ("--from-scratch", "--learning-rate=0.004"))


def halfway_back(tuned: Path, original: Path) -> Path:
    """The model whose classifier has the mean of the fine-tuned and the original weights."""
    model = tuned.with_stem(f"{tuned.stem}-halfway")
    call("adapt-detector", f"--model={tuned}", f"--average-with={original}", f"--out={model}")
    return model
