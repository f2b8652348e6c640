# SPDX-License-Identifier: MIT
"""Whether the files, programs and libraries that a kept run has used are unchanged.

The programs list their names (model/codec/used-files.h). The states are added here, on the machine that
later compares them, since the nodes of a cluster may have other system libraries.
"""

import json
import os
import shutil
import stat
from collections.abc import Callable
from pathlib import Path

from neural_consensus.sweep.plan import digest_of

VARIABLE = "NC_USED_FILES"  # names the list
# In the folder of a run. The first is empty, and is made just before the program starts.
STARTED, LIST, RECORD = "started", "used-files.list", "used-files.json"
SYSTEM = ("/lib/", "/lib64/", "/usr/lib/", "/usr/lib64/")  # too large to read at each call
PYTHON = "<python>"  # in place of a file: what decides on the modules that a model in Python finds
CHANGED = "changed since the start"  # a state that no file has
KINDS = (stat.S_IFREG, stat.S_IFLNK, stat.S_IFDIR)  # without pipes and devices, which change all the time
MOST_LINKS = 40  # on a path, as in Linux

States = dict[str, str]  # by the name of a file


def state_of(name: str) -> str:
    if name == PYTHON:
        return json.dumps([shutil.which("python3"), os.environ.get("PYTHONPATH"), os.getcwd()])
    if name.startswith(SYSTEM) and os.path.isfile(name):
        status = os.stat(name)
        return f"{status.st_size} {status.st_mtime_ns}"
    return digest_of(name)


def listed_in(place: Path) -> set[str]:
    """Names stay relative to the working folder, which the user may copy or move."""
    words = os.fsdecode((place / LIST).read_bytes()).split("\0")
    here = os.getcwd()
    names = {name if folder == here else os.path.join(folder, name)
             for folder, name in zip(words[::2], words[1::2])}
    return names | {PYTHON} if any(name.endswith("/model_host.py") for name in names) else names


def begin(place: Path) -> dict[str, str]:
    """As run.sh does. Returns the environment for the program."""
    place.mkdir(exist_ok=True)
    for name in (STARTED, LIST):
        (place / name).write_bytes(b"")
    return os.environ | {VARIABLE: str(place.absolute() / LIST)}


def states_in(place: Path, counts: Callable[[str], bool] | None = None) -> States:
    """As they were during the run. Until they are kept, `counts` can choose among the files."""
    if not (place / STARTED).exists():
        return json.loads((place / RECORD).read_bytes())
    started = (place / STARTED).stat().st_mtime_ns
    names = sorted(filter(counts, listed_in(place)))
    states = {name: state_of(name) for name in names}  # first, or a change may slip by
    return {name: CHANGED if has_changed(Path(name), started) else state for name, state in states.items()}


def is_library_new(path: Path, since: int) -> bool:
    """A package's file keeps its old mtime, but is renamed into its folder. A ctime alone tells nothing,
    since a hard link or a chmod sets that, too."""
    status = path.lstat()
    return status.st_mtime_ns > since or min(status.st_ctime_ns, path.parent.stat().st_mtime_ns) > since


def has_changed(path: Path, since: int, links: int = 0) -> bool:
    """Whether the file was written, or a link or folder on its path was replaced, after a time in ns. A
    folder's own time does not tell that, since each new file in it counts. But a rename spares its mtime."""
    if str(path).startswith(SYSTEM) and path.is_file():
        return is_library_new(path.resolve(), since) or is_library_new(path, since)
    for step in (*reversed(path.parents), path):
        try:
            status = step.lstat()
        except OSError:
            continue
        has_new_entry = stat.S_ISDIR(status.st_mode) and status.st_ctime_ns - status.st_mtime_ns < 1e6
        if status.st_ctime_ns > since and not has_new_entry and stat.S_IFMT(status.st_mode) in KINDS:
            return True
        if stat.S_ISLNK(status.st_mode) and links < MOST_LINKS:
            rest = path.relative_to(step)
            return has_changed(step.parent / step.readlink() / rest, since, links + 1)
    return False


def keep(place: Path, states: States) -> None:
    """From now on, a file may be written again with the same content."""
    (place / RECORD).write_text(json.dumps(states, indent=0))
    for name in (STARTED, LIST):
        (place / name).unlink(missing_ok=True)


def are_unchanged(place: Path) -> bool:
    try:
        return all(state_of(name) == state for name, state in states_in(place).items())
    except (OSError, ValueError):  # the record is lost or damaged
        return False
