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


def fitting_of(settings: Settings, name: str, out: str) -> str:
    """Options of evaluate-detector. Rules that the recipe names stay, and only validation runs fit any."""
    is_fitted = (name in settings["report_prices"] and settings["split"] == "validation"
                 and "--report-rules" not in training_of(settings, name))
    return f"--fit-rules={out} --report-price={settings['report_prices'][name]}" if is_fitted else ""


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
