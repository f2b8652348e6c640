# SPDX-License-Identifier: MIT
"""The parts of a model file, whose format is in doc/design/models.md."""

import json
import struct
import zlib
from typing import Any

MAGIC = b"NCMODEL"
PREFIX = struct.Struct("<11sII")  # magic, version, and the length of the header
CHECKSUM = struct.Struct("<I")


def header_of(model: bytes) -> Any:
    *_, length = PREFIX.unpack_from(model)
    return json.loads(model[PREFIX.size:PREFIX.size + length])


def tensors_of(model: bytes) -> bytes:
    *_, length = PREFIX.unpack_from(model)
    return model[PREFIX.size + length:-CHECKSUM.size]


def with_tensors(model: bytes, tensors: bytes) -> bytes:
    """The model with other values of the same tensors."""
    checked = model[:-CHECKSUM.size - len(tensors_of(model))] + tensors
    return checked + CHECKSUM.pack(zlib.crc32(checked))


def is_whole(model: bytes) -> bool:
    return model.startswith(MAGIC) and model.endswith(CHECKSUM.pack(zlib.crc32(model[:-CHECKSUM.size])))
