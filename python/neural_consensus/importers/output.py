"""Where programs print: standard output, or a file that appears whole or not at all."""

import contextlib
import hashlib
import itertools
import os
import shutil
import signal
import sys
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import TextIO

from ..messages import holding_notes, note, stop

# By the suffix of a picture, how plot_style.save() signs it.
SIGNATURES = {".png": b"Software\0neural-consensus", ".pdf": b"/Creator (neural-consensus)",
              ".svg": b"<dc:title>neural-consensus</dc:title>"}


@contextlib.contextmanager
def output(path: str | None = None, *sources: str) -> Iterator[TextIO]:
    """Yields the file at this path, or standard output, and ends the program if what it prints is lost.
    Failures to read a file must not pass here as an OSError."""
    name = path or "standard output"
    if not path and not sys.stdout:
        stop(f"{name}: closed, expected a place for the output")
    spare(sources, path)
    try:
        with _replacing(os.path.realpath(path)) if path else contextlib.nullcontext(sys.stdout) as file:
            yield file
            file.flush()
    except OSError as error:
        if not path:  # or else Python tries once more at its end
            os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        stop(f"{name}: {error.strerror}, expected a place for the output")


@contextlib.contextmanager
def converted(path: str | None, *sources: str) -> Iterator[TextIO]:
    """As output(), for an importer. If it refuses a file, it has printed neither rows nor notes."""
    import tempfile  # only here, since the --help of all tools loads this module

    with holding_notes(), output(path, *sources) as out, tempfile.TemporaryFile() as file:
        with open(file.fileno(), "w", encoding="utf-8", closefd=False) as rows:
            yield rows
        file.seek(0)
        with open(file.fileno(), encoding="utf-8", closefd=False) as rows:
            shutil.copyfileobj(rows, out)


def spare(sources: Iterable[str], *paths: str | None) -> None:
    """Ends the program if one of these outputs would replace a file that it reads."""
    for source in sources:
        if any(_is_same(source, path) for path in paths):
            stop(f"{source}: is also the output, expected another file")


def set_aside(picture: Path, also: str = "png") -> None:
    """Renames a file that has the name of a picture, or that name in the format `also`, unless a tool has
    drawn it."""
    for file in dict.fromkeys([picture, picture.with_suffix(f".{also}")]):
        if file.is_file() and SIGNATURES[file.suffix] not in file.read_bytes():
            _rename(file)


@contextlib.contextmanager
def replacing_result(path: Path) -> Iterator[Path]:
    """For writing a table. Users write the same headers, and edit results. So a hidden file beside it keeps
    its digest, and a file with another digest is renamed first."""
    record = path.with_name(f".{path.name}.sha256")
    if path.is_file() and not (record.is_file() and record.read_bytes() == _digest_of(path)):
        _rename(path)
    yield path
    if path.is_file():
        record.write_bytes(_digest_of(path))


def _digest_of(path: Path) -> bytes:
    digest = hashlib.sha256()
    with path.open("rb") as file:
        while piece := file.read(1 << 20):
            digest.update(piece)
    return f"{digest.hexdigest()}  {path.name}\n".encode()


def _rename(path: Path) -> None:
    names = (path.with_stem(f"{path.stem}-{number}") for number in itertools.count(1))
    free = next(name for name in names if not os.path.lexists(name))
    path.rename(free)
    note(f"{path} may be your own file, and is now {free}")


def _is_same(source: str, path: str | None) -> bool:
    """Two ends of one terminal are no danger."""
    with contextlib.suppress(OSError):
        there = os.stat(path) if path else os.fstat(sys.stdout.fileno())
        return os.path.isfile(source) and os.path.samestat(os.stat(source), there)
    return False


@contextlib.contextmanager
def _replacing(path: str) -> Iterator[TextIO]:
    """Writes beside a file, and takes its place in the end. A device or a pipe stays what it is."""
    is_there = os.path.exists(path)
    is_file = os.path.isfile(path) or not is_there
    part = f"{path}.{os.getpid()}.part" if is_file else path
    for number in (signal.SIGINT, signal.SIGTERM):  # which would leave the part
        signal.signal(number, lambda number, frame: sys.exit(128 + number))
    try:
        with open(part, "w", encoding="utf-8") as file:
            yield file
        if is_file and is_there:
            shutil.copymode(path, part)
        if is_file:
            os.replace(part, path)
    finally:
        if is_file:
            with contextlib.suppress(FileNotFoundError):
                os.remove(part)
