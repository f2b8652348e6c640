# SPDX-License-Identifier: MIT
"""The JSON at the beginning of a model file, whose format is in doc/design/models.md."""

import json
import struct
import zlib
from typing import Any

PREFIX = struct.Struct("<11sII")  # magic, version, and the length of the header
CHECKSUM = struct.Struct("<I")


def header_of(model: bytes) -> Any:
    *_, length = PREFIX.unpack_from(model)
    return json.loads(model[PREFIX.size:PREFIX.size + length])


def tensors_of(model: bytes) -> bytes:
    *_, length = PREFIX.unpack_from(model)
    return model[PREFIX.size + length:-CHECKSUM.size]


def with_header(model: bytes, header: Any) -> bytes:
    magic, version, _ = PREFIX.unpack_from(model)
    text = json.dumps(header, separators=(",", ":")).encode()
    checked = PREFIX.pack(magic, version, len(text)) + text + tensors_of(model)
    return checked + CHECKSUM.pack(zlib.crc32(checked))
