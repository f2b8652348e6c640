# SPDX-License-Identifier: MIT
"""Recordings that gzip packed part by part: they may still be written, or have a damaged part."""

import contextlib
import io
import re
import zlib
from collections.abc import Iterator
from pathlib import Path
from typing import BinaryIO

from ..messages import Refusal, note

MAGIC = b"\x1f\x8b\x08"  # how each part begins
BLOCK = 1 << 14  # bytes that are unpacked at a time
HELD = 1 << 24  # bytes of a part that wait for its checksum; a longer part cannot be skipped
MOST_GROWTH = 200  # by unpacking; recordings grow to five or ten times their size
COMMENT = rb"\x1f\x8b\x08\x10.{6}%b ([^\0]*)\0"  # of a part, after its first word


def check_growth(packed: int, unpacked: int) -> None:
    """Refuses a file that would fill the memory."""
    if unpacked > max(MOST_GROWTH * packed, HELD):
        raise Refusal(f"gzip data that grows to over {MOST_GROWTH} times its size, expected less, or the "
                      "unpacked file")


def peeled(file: BinaryIO) -> BinaryIO:
    """The file as it was before logrotate compressed it a second time."""
    start = b""
    with contextlib.suppress(zlib.error):
        start = zlib.decompressobj(16 + zlib.MAX_WBITS).decompress(file.read(BLOCK), len(MAGIC))
    return io.BytesIO(b"".join(texts_of(file))) if start == MAGIC else file


def texts_of(file: BinaryIO) -> Iterator[bytes]:
    """Yields the content piece by piece. model/codec/gzip-parts.h reads by the same rules."""
    begin, size, ends_line = 0, 0, False
    while file.seek(begin) is not None and file.read(1):
        held: list[bytes] = []
        before, may_skip = size, ends_line
        try:
            file.seek(begin)
            for piece in _part(file):
                size += len(piece)
                check_growth(file.tell(), size)
                held.append(piece)
                if size - before > HELD:
                    yield from held
                    held, may_skip = [], False
                ends_line = piece.endswith(b"\n") if piece else ends_line
            begin = file.tell()
        except (EOFError, zlib.error) as error:
            following = _next_part(file, begin + 1) if may_skip else None
            if isinstance(error, EOFError) and following is None:
                note("the gzip data is cut off, as in a file that is still being written: it is read up to "
                     "there")
            elif may_skip:
                note("a damaged part of the gzip data is left out")
                held, ends_line = [], True
            else:
                raise
            begin = following or file.seek(0, 2)
        yield from held


def _part(file: BinaryIO) -> Iterator[bytes]:
    """Unpacks the part that begins here, and leaves the file at its end."""
    unpacker = zlib.decompressobj(16 + zlib.MAX_WBITS)
    while not unpacker.eof:
        block = file.read(BLOCK)
        if not block:
            raise EOFError
        yield unpacker.decompress(block)
    file.seek(-len(unpacker.unused_data), 1)


def _next_part(file: BinaryIO, begin: int) -> int | None:
    while file.seek(begin) and len(block := file.read(BLOCK)) >= len(MAGIC):
        if MAGIC in block:
            return begin + block.index(MAGIC)
        begin += len(block) - len(MAGIC) + 1
    return None


def comment_in(path: Path, word: str) -> str:
    """What follows this word in the last comment that begins with it. watch-hosts gives each part one."""
    with path.open("rb") as outer:
        file = peeled(outer)
        file.seek(max(file.seek(0, 2) - (1 << 21), 0))
        comments = re.findall(COMMENT % word.encode(), file.read(), re.DOTALL)
    return comments[-1].decode(errors="replace") if comments else ""


def names_in(path: Path) -> dict[int, str]:
    """The hosts of a recording by their numbers."""
    return {int(number): name for number, name in re.findall(r"(\d+)=(\S+)", comment_in(path, "hosts"))}
