# SPDX-License-Identifier: MIT
"""The file of an adapted model in Python. It runs the user's file, which stays as it is, loads the
weights that are in a folder beside it, and sets any holds that a stored file has."""

import ast
import hashlib
import os
import re
from collections.abc import Mapping
from pathlib import Path
from typing import NamedTuple

HEAD = "# Written by neural-consensus adapt"
RUNS_SOURCE = HEAD + """: the model of another file, which it runs.
import os as _os
import sys as _sys

_SOURCE = {source!r}  # from the folder of this file
_adapted = _os.path.realpath(__file__)
__file__ = _os.path.normpath(_os.path.join(_os.path.dirname(_adapted), _SOURCE))
_sys.path.insert(0, _os.path.dirname(__file__))
with open(__file__, "rb") as _file:
    exec(compile(_file.read(), __file__, "exec"))
"""
LOADS_WEIGHTS = """

class Adapted({name}):
    def __init__(self):
        super().__init__()
        self.load(_adapted + ".weights/weights")  # {digest}
"""
HAS_HOLDS = """

class Held({name}):
    holds_s = {{**getattr({name}, "holds_s", {{}}), **{holds}}}
"""


def is_python(model: Path) -> bool:
    return model.suffix in (".py", ".PY")


def is_adapted_file(path: Path) -> bool:
    return path.is_file() and path.read_bytes().startswith(HEAD.encode())


def weights_of(file: Path) -> Path:
    """The folder in which save() may write whatever it likes."""
    return Path(f"{os.path.realpath(file)}.weights")


def digest_of_folder(folder: Path) -> str:
    digest = hashlib.sha256()
    for file in sorted(path for path in folder.rglob("*") if path.is_file()):
        digest.update(os.fsencode(file.relative_to(folder)) + b"\0" + file.read_bytes())
    return digest.hexdigest()


class PythonModel(NamedTuple):
    source: Path  # the user's file
    name: str = ""  # of its class, if there are weights or holds
    weights: Path | None = None
    holds: Mapping[str, float] = {}

    @classmethod
    def of(cls, file: Path) -> "PythonModel":
        """An adapted file leads to the user's, so that adapting it again makes no chain of files."""
        text = file.read_text(errors="replace") if is_adapted_file(file) else ""
        if not (source := re.search(r"^_SOURCE = (.*)  #", text, re.MULTILINE)):
            return cls(file.resolve())
        path = (file.resolve().parent / ast.literal_eval(source[1])).resolve()
        name = re.search(r"^class (?:Adapted|Held)\((.*)\):", text, re.MULTILINE)
        holds = re.search(r"^    holds_s = .*\*\*(\{.*\})\}$", text, re.MULTILINE)
        return cls(path, name[1] if name else "", weights_of(file) if "\nclass Adapted(" in text else None,
                   ast.literal_eval(holds[1]) if holds else {})

    def content_at(self, file: Path) -> bytes:
        """The digest lets the file, and thus its own SHA-256, stand for the weights."""
        text = RUNS_SOURCE.format(source=os.path.relpath(self.source, file.resolve().parent))
        if self.weights:
            text += LOADS_WEIGHTS.format(name=self.name, digest=digest_of_folder(self.weights))
        if self.holds:
            text += HAS_HOLDS.format(name="Adapted" if self.weights else self.name, holds=dict(self.holds))
        return text.encode()
