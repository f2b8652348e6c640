"""Files as text: packed by gzip or not, in UTF-8, with any line ends."""

import contextlib
import gzip
import io
import re
import unicodedata
import zlib
from collections.abc import Callable, Iterable, Iterator
from itertools import chain
from pathlib import Path
from typing import Any, BinaryIO

from .packed import MAGIC, check_growth, peeled, texts_of
from .ping import Log
from ..messages import NotUtf8, Refusal, refusing

PACKED = {
    b"PK\x03\x04": "a spreadsheet or zip archive, expected text: save the sheet as CSV",
    b"BZh": "compressed by bzip2, expected text or gzip: unpack it with bunzip2",
    b"\xfd7zXZ": "compressed by xz, expected text or gzip: unpack it with unxz",
    b"(\xb5/\xfd": "compressed by zstd, expected text or gzip: unpack it with unzstd",
    b"%PDF": "a PDF file, expected text",
    b"\x89HDF": "an HDF5 file, expected text",
}
START = 4096  # bytes that tell what kind of file it is
PIECE = 1 << 16  # bytes that are read at a time; a log of ping shows in the first of them
MIB = 1 << 20
LONGEST_LINE = MIB  # as in model/codec/text-lines.h
LONGEST_DOCUMENT = 200 * MIB  # a line of JSON, XML or EDN, which may be the whole file
DOCUMENT = re.compile(rb"[\s\xef\xbb\xbf]*[\[{<(]")


def _refuse_binary(start: bytes) -> None:
    for magic, what in PACKED.items():
        if start.startswith(magic):
            raise Refusal(what)
    if b"\0" in start[:START]:  # UTF-16 can be valid UTF-8, but with a NUL beside each ASCII letter
        raise NotUtf8


def preview_of(start: bytes) -> str:
    """The first bytes of a file as text, to tell its form. Refuses a file that is empty or binary."""
    if not start.strip():
        raise Refusal("the file is empty, expected a file with data")
    _refuse_binary(start)
    return start.decode("utf-8-sig", errors="replace")


@contextlib.contextmanager
def _reading() -> Iterator[None]:
    try:
        yield
    except (EOFError, gzip.BadGzipFile, zlib.error):
        raise Refusal("the gzip data is damaged or cut off, expected a whole file") from None
    except UnicodeDecodeError:
        raise NotUtf8 from None
    except OSError as error:
        raise Refusal(f"{error.strerror}, expected a file to read") from None


@contextlib.contextmanager
def unpacking(path: Path | str) -> Iterator[io.BufferedReader]:
    """A file that may still be written, or have a damaged part."""
    with _reading(), open(path, "rb") as file:
        if not file.peek(2).startswith(MAGIC[:2]):
            yield file
        else:
            packed = peeled(file if file.seekable() else io.BytesIO(file.read()))
            yield io.BufferedReader(_Pieces(texts_of(packed)))


class _Pieces(io.RawIOBase):
    def __init__(self, pieces: Iterator[bytes]) -> None:
        self._pieces, self._rest = filter(None, pieces), memoryview(b"")

    def readable(self) -> bool:
        return True

    def readinto(self, to: Any) -> int:
        self._rest = self._rest or memoryview(next(self._pieces, b""))
        size = min(len(to), len(self._rest))
        to[:size], self._rest = self._rest[:size], self._rest[size:]
        return size


def _too_long(limit: int, line: int) -> Refusal:
    return Refusal(f"this line is too long, expected {limit // MIB} MiB at most", line)


def _gathered(pieces: Iterable[bytes]) -> bytes:
    """Joins pieces that are no longer than a line may be, and stops at a line that is."""
    data, length = bytearray(), 0  # of the last line so far
    for piece in pieces:
        if not data:
            _refuse_binary(piece)
            limit = LONGEST_DOCUMENT if DOCUMENT.match(piece) else LONGEST_LINE
        ends = [end for end in map(piece.find, b"\r\n") if end >= 0]
        length += min(ends, default=len(piece))
        if length > limit:
            raise _too_long(limit, max(map(data.count, b"\r\n")) + 1)
        if ends:
            length = len(piece) - max(map(piece.rfind, b"\r\n")) - 1
        data += piece
    return bytes(data)


def _unpacked(file: BinaryIO) -> Iterator[bytes]:
    """Unlike texts_of(), for gzip data that has to be whole."""
    file = file if file.seekable() else io.BytesIO(file.read())
    packed = gzip.GzipFile(fileobj=file)
    while piece := packed.read(PIECE):
        check_growth(file.tell(), packed.tell())
        yield piece


def _whole(path: str) -> Iterator[bytes]:
    """The pieces of a file that has to be whole."""
    with _reading(), open(path, "rb") as file:
        is_packed = file.peek(2).startswith(MAGIC[:2])
        yield from _unpacked(file) if is_packed else iter(lambda: file.read(PIECE), b"")


def _growing(path: str) -> Iterator[bytes]:
    """The pieces of a file that may still be written."""
    with unpacking(path) as file:
        yield from iter(lambda: file.read(PIECE), b"")


def decoded(data: bytes) -> str:
    """Refuses what is not UTF-8."""
    with _reading():
        return data.decode("utf-8-sig")


def read_settings(path: Path | str) -> str:
    """Returns a YAML, INI or JSON file as it is written, or ends the program with the cause."""
    with refusing(str(path)):
        return decoded(_gathered(_whole(str(path))))


def _text_of(data: bytes) -> str:
    preview_of(data.lstrip()[:START])
    return _cleaned(decoded(data))


def read_text(path: str) -> str:
    """Returns a whole file with one kind of line end and of blank, and accents as parts of their letters."""
    return _text_of(_gathered(_whole(path)))


def read_rotated(path: str) -> str:
    """As read_text(), for a file that may be empty. It may also begin with a hole of zeros, which logrotate's
    copytruncate leaves where a program writes on at its old place."""
    pieces = _whole(path)
    first = next(pieces, b"")
    if first.startswith(b"\0\0"):
        first = next(filter(None, (piece.lstrip(b"\0") for piece in chain([first], pieces))), b"")
    data = _gathered(chain([first], pieces))
    return _text_of(data) if data.strip() else ""


def _cleaned(text: str) -> str:
    text = text.replace("\r\n", "\n").replace("\r", "\n").replace("\xa0", " ")
    return unicodedata.normalize("NFC", text)


def read_log_or_lines(path: str, is_log: Callable[[str], bool]) -> Log | Iterator[str]:
    """Returns a log of ping, or the lines of another file. Both may be long."""
    content = _log_or_pieces(_growing(path), is_log)
    return content if isinstance(content, Log) else _lines(content, "strict")


def read_log_or_text(path: str, is_log: Callable[[str], bool]) -> Log | str:
    """Returns a log of ping, or what read_text() does."""
    content = _log_or_pieces(_whole(path), is_log)
    return content if isinstance(content, Log) else _text_of(_gathered(content))


def _log_or_pieces(pieces: Iterator[bytes], is_log: Callable[[str], bool]) -> Log | Iterator[bytes]:
    """The start of a file tells what it is, as a pipe can be read only once."""
    first = next(pieces, b"")
    start, pieces = _cleaned(preview_of(first)), chain([first], pieces)
    if len(first) == PIECE:
        start = start.rpartition("\n")[0] or start
    # Windows writes what ping prints in one of many code pages. Only its ASCII letters matter.
    return Log(start, map(_cleaned, _lines(pieces, "replace"))) if is_log(start) else pieces


def _lines(pieces: Iterator[bytes], errors: str) -> Iterator[str]:
    with _reading(), io.TextIOWrapper(io.BufferedReader(_Pieces(pieces)), "utf-8-sig", errors) as lines:
        for number, line in enumerate(iter(lambda: lines.readline(LONGEST_LINE + 1), ""), 1):
            if len(line) > LONGEST_LINE and not line.endswith("\n"):
                raise _too_long(LONGEST_LINE, number)
            yield line
