# SPDX-License-Identifier: MIT
"""Whether the files, programs and libraries that a kept run has used are unchanged.

The programs list their names (model/codec/used-files.h). The states are added here, on the machine that
later compares them, since the nodes of a cluster may have other system libraries.
"""

import json
import os
import shutil
from pathlib import Path

from neural_consensus.sweep.plan import digest_of

VARIABLE = "NC_USED_FILES"  # names the list
# In the folder of a run. The first is empty, and is made just before the program starts.
STARTED, LIST, RECORD = "started", "used-files.list", "used-files.json"
SYSTEM = ("/lib/", "/lib64/", "/usr/lib/", "/usr/lib64/")  # too large to read at each call
PYTHON = "<python>"  # in place of a file: what decides on the modules that a model in Python finds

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


def states_in(place: Path) -> States:
    """As they were during the run."""
    if not (place / STARTED).exists():
        return json.loads((place / RECORD).read_bytes())
    started = (place / STARTED).stat().st_mtime_ns

    def is_newer(name: str) -> bool:
        return os.path.isfile(name) and os.stat(name).st_ctime_ns > started

    return {name: "changed since the start" if is_newer(name) else state_of(name)
            for name in sorted(listed_in(place))}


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
