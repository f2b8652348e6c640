# SPDX-License-Identifier: MIT
"""Hashes of the two parts of a model file. A new classifier leaves the figures of the forecast valid."""

import hashlib
import json
import struct
from pathlib import Path

PREFIX = struct.Struct("<11sII")  # magic, version and length of the header, as in doc/design/models.md
WORD = 4  # bytes of a weight, and of the checksum at the end


def short_hash(content: bytes) -> str:
    return hashlib.sha256(content).hexdigest()[:16]


def hashes_of(model: bytes) -> dict[str, str]:
    """The classifier includes its scaling and its report rules."""
    *_, header_length = PREFIX.unpack_from(model)
    header_end = PREFIX.size + header_length
    header = json.loads(model[PREFIX.size:header_end])
    forecast = header["tensors"].pop()
    if forecast["name"] != "forecast":
        raise ValueError("expected a model file with a forecast")
    forecast_start = len(model) - WORD * (forecast["shape"][0] + 1)
    classifier = json.dumps(header, sort_keys=True).encode() + model[header_end:forecast_start]
    return {"forecast": short_hash(model[forecast_start:-WORD]), "classifier": short_hash(classifier)}


def shipped_hash(root: Path, part: str) -> str:
    """`part` names a file of models/ and one of its parts, as `vitals.forecast`."""
    model, _, name = part.partition(".")
    return hashes_of((root / "models" / f"{model}.ncm").read_bytes())[name]
