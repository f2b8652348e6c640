# SPDX-License-Identifier: MIT
"""Which network decides on the suspicions of a neural detector. train-detector copies the shipped forecast
into each model, so a study would otherwise give that forecast's results under the name of a user's
classifier."""

import functools
import json
import subprocess
import tempfile
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any

from workflow.shared.programs import PROGRAMS
from neural_consensus.deciders import sentence_of
from workflow.shared.keys import Refusal

SHIPPED_MODELS = {f"models/{profile}.ncm" for profile in ("core", "witness", "vitals")}
THRESHOLD = 0.5  # at which a classifier decides, unless a study is told otherwise


def keys_of(text: str) -> dict[str, str]:
    """The keys of NAME[:key=value,...]."""
    parts = text.partition(":")[2].split(",")
    return {key: value for key, _, value in (part.partition("=") for part in parts if part)}


@functools.cache
def record_of(text: str) -> Mapping[str, Any]:
    """The fields of a neural detector in summary.json."""
    with tempfile.TemporaryDirectory() as folder:
        asked = subprocess.run(
            [f"{PROGRAMS}/consensus-scenario", "--quiet", "--duration=1s", "--profile=vitals",
             f"--detector={text}",
             f"--out={folder}"], capture_output=True, text=True)
        if asked.returncode != 0:
            raise Refusal(asked.stderr.strip().removeprefix("consensus-scenario: "))
        summary = json.loads((Path(folder) / "summary.json").read_text())
    return summary["detectors"]["neural"]


def decider_of(text: str) -> str:
    """In words, for a table or a picture."""
    return str(record_of(text)["decided_by"])


def needs_threshold(text: str) -> bool:
    """Whether a user's model would not decide by itself. The keys threshold and forecast say who is to."""
    keys = keys_of(text)
    model = keys.get("model", "models/core.ncm")
    if text.partition(":")[0] != "neural" or model in SHIPPED_MODELS or {"threshold", "forecast"} & set(keys):
        return False
    return record_of(f"neural:model={model}")["forecast_origin"] != "own"


def by_own_decisions(setting: Mapping[str, Any], keys: str) -> dict[str, Any]:
    """A study's setting of a neural detector with these further keys. Its `key` and `values` let the
    classifier decide where the model has no forecast of its own, unless the setting has `decides:
    forecast`."""
    if setting.get("decides", "forecast") != "forecast":
        raise Refusal(f"decides is {setting['decides']}: expected forecast, or no such key")
    if "decides" in setting or setting["key"] == "threshold" or not needs_threshold(f"neural:{keys}"):
        return dict(setting)
    return {**setting, "key": "threshold", "values": [THRESHOLD]}


def neural_detectors(settings: Mapping[str, Any]) -> dict[str, str]:
    """By name the text of each, from a study's table of models. What is null is left out, and a user's model
    never gets the name of a shipped one."""
    detectors = {}
    for name, given in settings.items():
        if not given:
            continue
        model, shipped = given["model"], f"models/{name}.ncm"
        shown = model if shipped in SHIPPED_MODELS and model != shipped else name
        own = by_own_decisions(given, f"model={model}")
        for place, value in enumerate(own["values"]):
            key = f"{own['key']}={value}"
            label = f"neural {shown}, {key}" if place else f"neural {shown}"
            detectors[label] = f"neural:model={model},{key}"
    return detectors


def models_in(texts: Iterable[str]) -> list[str]:
    """The files that these detectors name."""
    keys = [keys_of(text) for text in texts]
    return sorted({own[key] for own in keys for key in ("model", "forecast") if key in own})


def note_of(texts: Mapping[str, str]) -> str:
    """The same from the text of each detector, neural or not."""
    neural = {name: text for name, text in texts.items() if text.partition(":")[0] == "neural"}
    return sentence_of({name: decider_of(text) for name, text in neural.items()})


def note_of_models(models: Iterable[str]) -> str:
    """The same for studies of the forecast, which no classifier takes part in."""
    return note_of({model: f"neural:model={model}" for model in models})
