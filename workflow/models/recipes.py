# SPDX-License-Identifier: MIT
"""Reads the recipe of a model from the settings."""

import sys
from typing import Any

from workflow.shared.shard import sha256_of

Settings = dict[str, Any]


def corpora_of(settings: Settings, name: str) -> list[str]:
    corpora = list(settings["corpora"])
    return corpora if "frozen" in settings["shipped"][name] else corpora[-1:]


def training_of(settings: Settings, name: str) -> str:
    return settings.get(name) or f"--profile={name} {settings['training']}"


def training_with_forecast(settings: Settings, name: str) -> str:
    """Names the pinned forecast, unless the recipe has its own."""
    training = training_of(settings, name)
    if "--forecast=" in training:
        return training
    source = settings["forecast"]["model"]
    if sha256_of(f"models/{source}.ncm") != settings["shipped"][source]["sha256"]:
        print(f"workflow.sh: models/{source}.ncm is not the pinned file, so {name} may get another forecast "
              "than its card says", file=sys.stderr)
    return f"{training} --forecast=models/{source}.ncm"


def options_of(settings: Settings, name: str, chosen_rules: str) -> str:
    """Of train-detector. They name the file of the chosen report rules, unless the recipe has its own."""
    training = training_with_forecast(settings, name)
    return training if "--report-rules" in training else f"{training} --report-rules={chosen_rules}"
