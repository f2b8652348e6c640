# SPDX-License-Identifier: MIT
"""Runs jobs on the cores of this machine."""

import itertools
import os
import shlex
import shutil
import signal
import subprocess
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path
from typing import IO

from neural_consensus.programs import with_package
from neural_consensus.progress import show
from neural_consensus.sweep.interruption import Interruption

Commands = Sequence[Sequence[str]]  # of one job


def write_scripts(folder: Path, jobs: Sequence[Commands], *last: str) -> list[Path]:
    """One for each job, since its commands may be too long for an argument."""
    folder.mkdir(parents=True, exist_ok=True)
    scripts = [folder / f"{number}.sh" for number in range(len(jobs))]
    for script, job in zip(scripts, jobs):
        script.write_bytes(os.fsencode("\n".join([*map(shlex.join, job), *last, ""])))
    return scripts


def run(label: str, jobs: Sequence[Commands], at_once: int, folder: Path, log: IO[str],
        remark: Callable[[int], str] | None = None) -> bool:
    """Whether the jobs came to their end. If told to stop, it first stops them."""
    listing = folder / "commands/list"
    listing.write_bytes(b"\0".join(map(bytes, write_scripts(listing.parent, jobs, "echo done"))))
    at_once = min(at_once, len(jobs))  # xargs refuses a huge number
    command = ["xargs", "--null", f"--arg-file={listing}", "-P", str(at_once), "-n", "1", "sh"]

    def logged(lines: IO[str]) -> Iterator[str]:
        done = itertools.count(1)
        for line in lines:
            if line == "done\n":
                yield f"{next(done)} of {len(jobs)} steps"
            else:
                log.write(line)

    # In a group of its own it is told once, however often somebody presses Ctrl-C.
    with Interruption() as interruption, subprocess.Popen(
        command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, start_new_session=True,
        env=with_package(),
    ) as process:
        interruption.react = lambda: os.killpg(process.pid, signal.SIGINT)
        if interruption.has_come:
            interruption.react()
        assert process.stdout is not None
        try:
            show(label, logged(process.stdout), remark)
        except OSError:  # no room for the log
            interruption.react()
            raise
    shutil.rmtree(listing.parent, ignore_errors=True)
    return not interruption.has_come
