# SPDX-License-Identifier: MIT
"""Hashes of the two parts of a model file. A new classifier leaves the figures of the forecast valid."""

import hashlib
import json
from pathlib import Path

from neural_consensus.model_file import header_of, tensors_of

WORD = 4  # bytes of a weight


def short_hash(content: bytes) -> str:
    return hashlib.sha256(content).hexdigest()[:16]


def hashes_of(model: bytes) -> dict[str, str]:
    """The classifier includes its scaling, its report rules and the cluster network."""
    header, tensors = header_of(model), tensors_of(model)
    forecast = header["tensors"].pop()
    if forecast["name"] != "forecast":
        raise ValueError("expected a model file with a forecast")
    forecast_start = len(tensors) - WORD * forecast["shape"][0]
    classifier = json.dumps(header, sort_keys=True).encode() + tensors[:forecast_start]
    return {"forecast": short_hash(tensors[forecast_start:]), "classifier": short_hash(classifier)}


def shipped_hash(root: Path, part: str) -> str:
    """`part` names a file of models/ and one of its parts, as `vitals.forecast`."""
    model, _, name = part.partition(".")
    return hashes_of((root / "models" / f"{model}.ncm").read_bytes())[name]
