"""Names of places, as files spell them and as topology files take them."""

import re
import unicodedata
from argparse import Namespace

from .cells import as_text
from ..messages import note

LONGEST = 60  # bytes, of the 64 that a topology file allows
MOST_PLACES = 1000  # of a topology file
EXPONENT = re.compile(r"\d(\.\d+)?[eE]\+0\d")  # as NumPy writes the number of a place


def key_of(name: str) -> str:
    """Is the same for a name in any letter case, with any blanks and with letters composed in any way."""
    return unicodedata.normalize("NFC", " ".join(unicodedata.normalize("NFC", name).casefold().split()))


class Spellings:
    """Gives places that a file spells in several ways the first of the spellings."""

    def __init__(self) -> None:
        self._first: dict[str, str] = {}  # by key_of()
        self._known: dict[str, str] = {}  # by each spelling so far

    def first(self, name: str) -> str:
        if name not in self._known:
            whole = str(int(float(name))) if EXPONENT.fullmatch(name) and float(name).is_integer() else name
            self._known[name] = self._first.setdefault(key_of(whole), whole)
        return self._known[name]


def source_in(options: Namespace) -> str:
    """The host that sent all pings, where a log does not name it."""
    if not options.source:
        note("the log does not name the host that sent the pings, so it is called 'here'; "
             "--source=NAME names it")
    return options.source or "here"


def _cleaned(label: str, keep_numbers: bool) -> str:
    """Without what separates fields or begins a comment. A number alone would be that of a host."""
    name = " ".join(re.sub(r'[\x00-\x1f\x7f",;#]', " ", label).split()) or "place"
    name = name.encode()[:LONGEST].decode(errors="ignore").strip()
    return f"node-{name}" if name.isdecimal() and not keep_numbers else name


def too_many(places: int) -> str:
    return f"{places} places, but consensus-scenario takes at most {MOST_PLACES}"


def unique_names(labels: list[str], keep_numbers: bool = False) -> list[str]:
    """Returns the cell with the name of each place, in the same order."""
    if len(labels) > MOST_PLACES:
        note(too_many(len(labels)))
    names: list[str] = []
    numbers: dict[str, int] = {}
    taken: set[str] = set()
    for label in labels:
        cleaned = name = _cleaned(label, keep_numbers)
        while key_of(name) in taken:
            numbers[cleaned] = numbers.get(cleaned, 1) + 1
            name = f"{cleaned}-{numbers[cleaned]}"
        taken.add(key_of(name))
        names.append(name)
    changed = [(label, name) for label, name in zip(labels, names) if label != name]
    if changed:
        note(f"{len(changed)} of {len(names)} places got another name, such as {changed[0][1]!r} for "
             f"{changed[0][0]!r}: names are unique, without commas, and a number alone would be a host")
    return [as_text(name) for name in names]
