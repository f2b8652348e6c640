# SPDX-License-Identifier: MIT
"""Refuses settings that no study reads, such as a misspelt key of --config."""

import difflib
import functools
import os
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any, NoReturn

from workflow.shared.settings import overlaid

# Tables whose keys are names that the user chooses.
OPEN = {
    "acts", "catalogue", "conditions", "detectors", "draws", "evaluations", "fault_keys", "faults", "few",
    "files", "kinds", "known", "levels", "logs", "networks", "neural", "presets", "protocols", "public",
    "readings", "recordings", "sizes", "sources", "sweeps", "systems", "targets", "unusual",
}
# Further tables whose entries are of one kind, so that each may have the keys of all.
ALIKE = {"parts", "real_servers"}
# Keys that entries of such tables may have, though none does.
OPTIONAL = {"neural": "decides", "real_servers": "from_s", "systems": "from_s"}
# Tables of names, whose entries are tables of names.
FREE = {("timeouts", "runs"), ("timeouts_smoke", "runs")}

Path = tuple[str, ...]  # of keys


class Refusal(ValueError):
    """Settings that cannot be; one line says why."""


def check_keys(given: Any, known: Any, path: Path = ()) -> None:
    """Refuses a key of `given` that `known` lacks. A new name in an open table needs the keys that all others
    there have."""
    if not isinstance(known, dict) or given is None or path in FREE:
        return
    require_table(given, known, path)
    name = path[-1].removesuffix("_smoke") if path else ""
    entries = [value for value in known.values() if isinstance(value, dict)] if name in OPEN | ALIKE else []
    any_entry = functools.reduce(overlaid, entries, dict.fromkeys(OPTIONAL.get(name, "").split()))
    for key, value in given.items():
        if key not in known and name not in OPEN:
            refuse(path, key, known)
        is_entry = entries and isinstance(known.get(key, value), dict)
        check_keys(value, any_entry if is_entry else known.get(key), (*path, key))
        if is_entry and key not in known:
            needed = [each for each in entries[0] if all(each in entry for entry in entries)]
            if missing := [each for each in needed if each not in value]:
                raise Refusal(f"{named(path, key, known)} is new: expected its keys {', '.join(missing)}")


def check_same_keys(given: Any, known: Any, path: Path = ()) -> None:
    """Refuses any other key, and any that is missing."""
    if not isinstance(known, dict):
        return
    require_table(given, known, path)
    for key in given:
        if key not in known:
            refuse(path, key, known)
    for key in known:
        if key not in given:
            raise Refusal(f"{'.'.join((*path, key))} is missing: expected all keys that the file came with")
        check_same_keys(given[key], known[key], (*path, key))


def require_table(given: Any, known: dict, path: Path) -> None:
    if not isinstance(given, dict):
        raise Refusal(f"{'.'.join(path)} is {given}: expected keys, such as {', '.join(list(known)[:3])}")


def refuse(path: Path, key: str, known: dict) -> NoReturn:
    raise Refusal(f"{named(path, key, known)} is no setting: expected one of {', '.join(known)}")


def named(path: Path, key: str, known: dict) -> str:
    """With the key that was probably meant."""
    meant = "".join(f" ({name}?)" for name in difflib.get_close_matches(str(key), list(known), 1))
    return ".".join((*path, str(key))) + meant


def known_keys(defaults: dict) -> dict:
    """What may be given: a size or variant of a study, as STUDY_smoke, takes all keys of that study."""
    defaults = defaults | {"harm": overlaid(defaults["generator"], defaults["harm"])}
    known = dict(defaults)
    for name in defaults:
        study = name.rpartition("_")[0]
        if study in defaults and name != "plan_smoke":
            known[name] = overlaid(defaults[study], without_nulls(defaults[name]))
    known["plan_smoke"] = {name: defaults[name] for name in ("plan", "neural_detector")}
    known["thesis"] = {**known["thesis"], "sizes": {
        size: overlaid(known["thesis"], own) for size, own in known["thesis"]["sizes"].items()}}
    return known


def without_nulls(settings: dict) -> dict:
    return {key: without_nulls(value) if isinstance(value, dict) else value
            for key, value in settings.items() if value is not None}


@contextmanager
def refusing() -> Iterator[None]:
    """Ends the workflow with one line and the status 2. Snakemake would make a traceback of any exception."""
    try:
        yield
    except Refusal as refusal:
        print(f"workflow.sh: {refusal}", file=sys.stderr, flush=True)
        os._exit(2)
