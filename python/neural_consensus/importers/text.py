"""Files as text: packed by gzip or not, in UTF-8, UTF-16 or Windows-1252, with any line ends."""

import codecs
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
from .program import Refusal, note

MARKS = {codecs.BOM_UTF8: "utf-8-sig", codecs.BOM_UTF16_LE: "utf-16", codecs.BOM_UTF16_BE: "utf-16"}
PACKED = {
    b"PK\x03\x04": "a spreadsheet or zip archive, expected text: save the sheet as CSV",
    b"BZh": "compressed by bzip2, expected text or gzip: unpack it with bunzip2",
    b"\xfd7zXZ": "compressed by xz, expected text or gzip: unpack it with unxz",
    b"(\xb5/\xfd": "compressed by zstd, expected text or gzip: unpack it with unzstd",
    b"%PDF": "a PDF file, expected text",
    b"\x89HDF": "an HDF5 file, expected text",
}
START = 4096  # bytes that tell an encoding
MIB = 1 << 20
LONGEST_LINE = MIB  # as in model/codec/text-lines.h
LONGEST_DOCUMENT = 200 * MIB  # a line of JSON, XML or EDN, which may be the whole file
DOCUMENT = re.compile(rb"[\s\0\xef\xbb\xbf\xfe\xff]*[\[{<(]")


def _refuse_packed(start: bytes) -> None:
    for magic, what in PACKED.items():
        if start.startswith(magic):
            raise Refusal(what)


def encoding_of(start: bytes) -> str:
    """Tells the encoding by the first bytes of a file, and refuses what is no text."""
    if not start.strip():
        raise Refusal("the file is empty, expected a file with data")
    _refuse_packed(start)
    for mark, encoding in MARKS.items():
        if start.startswith(mark):
            return encoding
    # UTF-16 without a mark: every other byte of Latin text is 0.
    if start[1::2].count(0) > len(start) / 4:
        return "utf-16-le"
    return "utf-16-be" if start[::2].count(0) > len(start) / 4 else "utf-8"


@contextlib.contextmanager
def _reading() -> Iterator[None]:
    try:
        yield
    except (EOFError, gzip.BadGzipFile, zlib.error):
        raise Refusal("the gzip data is damaged or cut off, expected a whole file") from None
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
            _refuse_packed(piece)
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
    while piece := packed.read(LONGEST_LINE):
        check_growth(file.tell(), packed.tell())
        yield piece


def read_bytes(path: str, may_have_hole: bool = False) -> bytes:
    """The content of a file that has to be whole."""
    with _reading(), open(path, "rb") as file:
        is_packed = file.peek(2).startswith(MAGIC[:2])
        pieces = _unpacked(file) if is_packed else iter(lambda: file.read(LONGEST_LINE), b"")
        first = next(pieces, b"")
        if may_have_hole and first.startswith(b"\0\0"):
            first = next(filter(None, (piece.lstrip(b"\0") for piece in chain([first], pieces))), b"")
        return _gathered(chain([first], pieces))


def _decoded(data: bytes) -> str:
    encoding = encoding_of(data[:START])
    try:
        return data.decode(encoding)
    except UnicodeDecodeError as error:
        # Windows writes what ping prints in one of many code pages. Only ASCII letters of it matter.
        if re.search(rb"\d ?[^\d\s]+ TTL=\d", data):
            return data.decode("ascii", errors="replace")
        line = data.count(b"\n", 0, error.start) + 1
        text = data.decode("cp1252", errors="replace")
        # Where other letters are valid UTF-8, a single byte is damaged.
        if encoding != "utf-8" or "\ufffd" in text or not data.decode(errors="ignore").isascii():
            raise Refusal("bytes that are no text, expected UTF-8, UTF-16 or Windows-1252", line) from None
        word = re.search(r"\w*[^\x00-\x7f]\w*", text)
        note(f"read as Windows-1252, since the file is not UTF-8: {word[0] if word else ''!r} in line {line}")
        return text


def read_text(path: str) -> str:
    """Returns a whole file with one kind of line end and of blank, and accents as parts of their letters."""
    return _cleaned(_decoded(read_bytes(path)))


def read_rotated(path: str) -> str:
    """As read_text(), for a file that may be empty. It may also begin with a hole of zeros, which logrotate's
    copytruncate leaves where a program writes on at its old place."""
    data = read_bytes(path, may_have_hole=True)
    return _cleaned(_decoded(data)) if data.strip() else ""


def _cleaned(text: str) -> str:
    text = text.replace("\r\n", "\n").replace("\r", "\n").replace("\xa0", " ")
    return unicodedata.normalize("NFC", text)


def read_log_or_lines(path: str, is_log: Callable[[str], bool]) -> str | Iterator[str]:
    """Returns a whole log, or the lines of another file, which may be long. Its start tells which of them
    it is, as a pipe can be read only once."""
    with _reading(), contextlib.ExitStack() as stack:
        file = stack.enter_context(unpacking(path))
        start = file.peek(START)
        if is_log(_cleaned(start.decode(encoding_of(start), errors="replace"))):
            return _cleaned(_decoded(_gathered(iter(lambda: file.read(LONGEST_LINE), b""))))
        closing = stack.pop_all()
    return _lines(file, closing)


def _lines(file: io.BufferedReader, closing: contextlib.ExitStack) -> Iterator[str]:
    """Yields the lines of a file. Its start tells the encoding."""
    with _reading(), closing:
        start = file.peek(START)
        encoding = encoding_of(start)
        try:
            codecs.getincrementaldecoder(encoding)().decode(start)
        except UnicodeDecodeError:
            encoding = "cp1252"
        with io.TextIOWrapper(file, encoding, errors="surrogateescape") as lines:
            for number, line in enumerate(iter(lambda: lines.readline(LONGEST_LINE + 1), ""), 1):
                if len(line) > LONGEST_LINE and not line.endswith("\n"):
                    raise _too_long(LONGEST_LINE, number)
                yield line
