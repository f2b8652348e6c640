"""How the tools refuse an input, or say what they chose."""

import contextlib
import io
import signal
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import NoReturn

TOO_DEEP = "too many levels of nesting, expected 100 at most"


class Refusal(Exception):
    """Says what is wrong with a file and what was expected instead, and in which line."""

    def __init__(self, what: str, line: int | None = None) -> None:
        super().__init__(what)
        self.line = line


class NotUtf8(Refusal):
    """Its words follow the name of the file."""

    def __init__(self) -> None:
        super().__init__("is not UTF-8 text: convert it with iconv -f ENCODING -t UTF-8, where ENCODING may "
                         "be UTF-16 or WINDOWS-1252")


@contextlib.contextmanager
def at_line(line: int) -> Iterator[None]:
    """Adds the line to what is refused."""
    try:
        yield
    except Refusal as refusal:
        refusal.line = refusal.line or line
        raise


def _say(text: str) -> None:
    print(f"{Path(sys.argv[0]).name}: {text}", file=sys.stderr)


def stop(text: str) -> NoReturn:
    """Ends the program with one line that says what has to be put right."""
    _say(text)
    sys.exit(2)


_noted: set[str] = set()
_held: list[list[str]] = []


def note(text: str, *values: object) -> None:
    """Tells the user what was chosen where a file leaves something open. With values for the braces in the
    text, it tells the first ones, as a file may have thousands."""
    if text not in _noted:
        _noted.add(text)
        (_held[-1].append if _held else _say)(f"note: {text.format(*values) if values else text}")


@contextlib.contextmanager
def holding_notes() -> Iterator[None]:
    """Tells the notes at the end, and only if the file was not refused."""
    _held.append([])
    try:
        yield
    finally:
        notes = _held.pop()
    for text in notes:
        _say(text)


def forget_notes() -> None:
    """Begins another file."""
    _noted.clear()


@contextlib.contextmanager
def refusing(path: str) -> Iterator[None]:
    """Turns what is wrong with a file into one line and exit status 2."""
    try:
        yield
    except NotUtf8 as refusal:
        stop(f"{path} {refusal}")
    except Refusal as refusal:
        stop(f"{path}{f':{refusal.line}' if refusal.line else ''}: {refusal}")
    except RecursionError:  # Python ends its parsers after some hundred levels
        stop(f"{path}: {TOO_DEEP}")


@contextlib.contextmanager
def naming(place: Path) -> Iterator[None]:
    """Gives a place to an OSError that names no file, as on a full disk."""
    try:
        yield
    except OSError as error:
        error.filename = error.filename or place
        raise


def prepare_output() -> None:
    """Writes UTF-8 whatever the locale, and ends quietly when nobody reads on."""
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    if isinstance(sys.stdout, io.TextIOWrapper):
        sys.stdout.reconfigure(encoding="utf-8")
