# SPDX-License-Identifier: MIT
"""Records what a user's model in Python reads, so that a sweep repeats its runs once any of that changes.

model_host.py calls record() in the user's own Python, so this file needs only the standard library.
The record has a line [KIND, NAME, STATE] in JSON for each input.
"""

import functools
import hashlib
import importlib.util
import json
import os
import re
import stat
import sys
from typing import Any, List, Set, Tuple

VARIABLE = "NC_MODEL_INPUTS"  # names the record
FILE, LISTING, ENVIRONMENT, UNSEEN = "file", "listing", "environment", "unseen"
# Native code can open files without Python. That of these packages reads none that Python has not looked at.
TRANSPARENT = {"numpy", "scipy", "pandas", "sklearn", "torch", "threadpoolctl", "numexpr", "bottleneck",
               "yaml", "psutil", "lz4", "markupsafe"}
STARTS_PROGRAM = {"subprocess.Popen", "os.system", "os.exec", "os.posix_spawn"}
STANDARD_LIBRARY = os.path.dirname(os.__file__)
plain_stat = os.stat


def state_of(kind: str, name: str) -> str:
    try:
        if kind == FILE:
            status = plain_stat(name)
            if stat.S_ISDIR(status.st_mode):
                return "folder"
            return f"{status.st_size} {status.st_mtime_ns} {status.st_ctime_ns}"
        content = sorted(os.listdir(name)) if kind == LISTING else os.environ.get(name)
        return hashlib.sha256(json.dumps(content).encode()).hexdigest()
    except (OSError, ValueError):
        return "missing"


def package_of(path: str) -> str:
    """The installed package that a file belongs to, or nothing."""
    found = re.search(r"/(?:site|dist)-packages/([^/.]+)", path)
    return found[1] if found else ""


def is_standard(path: str) -> bool:
    return path.startswith((STANDARD_LIBRARY, "<frozen")) and not package_of(path)


def caller() -> str:
    """The file of the code that is reading, through the standard library. It is empty for an import."""
    frame: Any = sys._getframe()
    while frame:
        path = frame.f_code.co_filename
        if "importlib._bootstrap" in path:
            return ""
        if path != __file__ and not is_standard(path):
            return path
        frame = frame.f_back
    return ""


def is_users_call() -> bool:
    path = caller()
    return bool(path) and not package_of(path) and os.path.basename(path) != "model_host.py"


class Recorder:
    def __init__(self, path: str) -> None:
        self.descriptor = os.open(path, os.O_WRONLY | os.O_APPEND | os.O_CREAT, 0o644)
        self.known: Set[Tuple[str, str]] = set()

    def add(self, kind: str, name: str) -> None:
        if (kind, name) not in self.known:
            self.known.add((kind, name))
            os.write(self.descriptor, json.dumps([kind, name, state_of(kind, name)]).encode() + b"\n")

    def add_path(self, kind: str, path: Any) -> None:
        if not isinstance(path, (str, bytes, os.PathLike)):
            return  # a descriptor
        name = os.path.join(os.getcwd(), os.fsdecode(path))
        if re.search(r"/__pycache__/[^./]+\.[^/]+\.pyc$", name):
            name = importlib.util.source_from_cache(name)
        if not re.match(r"/(proc|sys|dev(?!/shm))/", name):
            self.add(kind, name)

    def add_native_code(self, path: str) -> None:
        if path and not is_standard(path) and package_of(path) not in TRANSPARENT:
            self.add(UNSEEN, f"native code of {package_of(path) or os.path.basename(path)}")

    def find_spec(self, name: str, folders: Any = None, _: Any = None) -> None:
        """As the last finder, it hears of the modules that are missing, and that may be there next time."""
        for folder in folders or sys.path:
            for ending in ("", ".py"):
                self.add_path(FILE, os.path.join(folder, name.rpartition(".")[2] + ending))

    def on_event(self, event: str, arguments: Tuple[Any, ...]) -> None:
        """The hook for Python's audit events."""
        if event == "open":
            path, _, flags = arguments
            if not flags & (os.O_WRONLY | os.O_TRUNC | os.O_EXCL):
                self.add_path(FILE, path)
        elif event == "sqlite3.connect":
            self.add(UNSEEN, "a database")
        elif event in ("os.listdir", "os.scandir") and is_users_call():
            self.add_path(LISTING, arguments[0] or ".")
        elif event == "import":
            self.add_native_code(arguments[1])  # only extension modules have a path here
        elif event == "ctypes.dlopen" and arguments[0]:
            self.add_native_code(caller())
        elif event == "socket.connect" or (event in STARTS_PROGRAM and is_users_call()):
            self.add(UNSEEN, "another program")


class RecordingStat:
    """Stands in for os.stat. A function would become a method in the pathlib of Python 3.10 and older."""

    def __init__(self, recorder: Recorder) -> None:
        self.recorder = recorder
        functools.update_wrapper(self, plain_stat)

    def __call__(self, path: Any, **keywords: Any) -> os.stat_result:
        self.recorder.add_path(FILE, path)
        return plain_stat(path, **keywords)


def record() -> None:
    """Begins to record, if a sweep has asked for it."""
    if VARIABLE not in os.environ:
        return
    recorder = Recorder(os.environ[VARIABLE])
    sys.addaudithook(recorder.on_event)
    sys.meta_path.append(recorder)
    environment = type(os.environ)
    plain_variable = environment.__getitem__

    # These two raise no audit event.
    recording_stat = RecordingStat(recorder)

    def recording_variable(self: Any, name: Any) -> Any:
        if is_users_call():
            recorder.add(ENVIRONMENT, os.fsdecode(name))
        return plain_variable(self, name)

    for functions in (os.supports_dir_fd, os.supports_fd, os.supports_follow_symlinks):
        functions.add(recording_stat)
    setattr(os, "stat", recording_stat)
    setattr(environment, "__getitem__", recording_variable)


def changes_since(path: str) -> List[Tuple[str, str]]:
    """The kind and name of each input in a record that has changed, or of which that cannot be known."""
    with open(path) as file:
        inputs = [json.loads(line) for line in file]
    return [(kind, name) for kind, name, state in inputs if kind == UNSEEN or state_of(kind, name) != state]
