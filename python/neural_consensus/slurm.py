# SPDX-License-Identifier: MIT
"""Calls Slurm's programs, and reads their answers. It needs no accounting."""

import os
import re
import subprocess
import time
from collections.abc import Container, Mapping, Sequence
from typing import NamedTuple

ENDED = ("BOOT_FAIL", "CANCELLED", "COMPLETED", "DEADLINE", "FAILED", "NODE_FAIL", "OUT_OF_MEMORY",
         "PREEMPTED", "TIMEOUT")
# The reasons of a pending job that waiting seldom removes. Slurm also gives them for a while to jobs that
# then run, as with drained nodes or without accounting.
HOPELESS = re.compile(r"Partition(Config|TimeLimit|NodeLimit)|BadConstraints|MaxMemPerLimit|"
                      r"Invalid(Account|QOS)|(Account|QOS)NotAllowed|(Assoc|QOS)Max\w+Per(Job|Node)\w*")
# The resources that a refusal or such a reason may be about. The first pattern that fits counts.
ABOUT = {
    "PartitionConfig": "runtime cpus_per_task slurm_partition",  # Slurm's first word for any of its limits
    "time ?limit|wall": "runtime", "mem": "mem_mb_per_cpu mem_mb", "cpu|processors": "cpus_per_task",
    "account(?!ing)": "slurm_account", "partition": "slurm_partition", "feature|constraint": "constraint",
    "node configuration": "cpus_per_task mem_mb_per_cpu mem_mb", "qos|option": "slurm_extra",
}
PATIENCE_S = 30  # after which a user hears why no job runs
HOPELESS_S = 300  # for which a hopeless reason has to last, unless NC_SLURM_WAIT_S says otherwise


class SlurmError(Exception):
    """What one of Slurm's programs has said, in one line."""


class Entry(NamedTuple):
    """A job in the queue. Slurm lists an ended one for some minutes."""

    id: str  # as 12, or 12_3 in an array
    state: str
    partition: str
    reason: str
    name: str
    folder: str  # in which it works

    @property
    def has_ended(self) -> bool:
        return self.state in ENDED

    @property
    def seems_hopeless(self) -> bool:
        """With several partitions, the reason is that of only one."""
        return self.state == "PENDING" and "," not in self.partition and bool(HOPELESS.fullmatch(self.reason))


class Wait:
    """Measures how long jobs have seemed hopeless without a break."""

    def __init__(self) -> None:
        given = os.environ.get("NC_SLURM_WAIT_S", "")
        self._limit_s = int(given) if given.isdecimal() else HOPELESS_S
        self._since: float | None = None

    def is_over(self, seems_hopeless: bool) -> bool:
        """Call it after each look at the jobs."""
        now = time.monotonic()
        self._since = None if not seems_hopeless else now if self._since is None else self._since
        return self._since is not None and now - self._since >= self._limit_s

    def note_for(self, reason: str) -> str:
        return (f"the jobs wait in Slurm's queue, for the reason {reason}; they are cancelled if it lasts "
                f"{self._limit_s} s")


def in_one_line(program: str, errors: str) -> str:
    lines = (re.sub(rf"^({program}: )?(error: )?(Batch job submission failed: )?", "", line).strip()
             for line in errors.splitlines())
    return "; ".join(filter(None, lines))


def call(*command: str, script: str = "", environment: Mapping[str, str] = os.environ) -> str:
    """Returns what it prints. Ctrl-C does not reach it, and the user's filters for squeue do not apply."""
    own = {name: value for name, value in environment.items() if not name.startswith(("SQUEUE_", "SCANCEL_"))}
    try:
        done = subprocess.run(command, input=script, env=own, capture_output=True, text=True,
                              errors="surrogateescape", start_new_session=True)
    except OSError as error:
        raise SlurmError(f"{command[0]}: {error.strerror}") from None
    if done.returncode:
        said = in_one_line(command[0], done.stderr)
        raise SlurmError(said or f"{command[0]} has exit status {done.returncode}")
    return done.stdout


def queue(*filters: str) -> list[Entry]:
    """This user's jobs."""
    lines = call("squeue", "--noheader", "--all", "--array", "--states=all", f"--user={os.getuid()}",
                 "--format=%i|%T|%P|%r|%j|%Z", *filters).splitlines()
    rows = [line.split("|", len(Entry._fields) - 1) for line in lines]
    return [Entry(*row) for row in rows if len(row) == len(Entry._fields)]


def cancel(entries: Sequence[Entry], *filters: str) -> None:
    if entries:
        call("scancel", "--quiet", *filters, *(entry.id for entry in entries))


def resources_behind(refusal: str, asked: Container[str]) -> list[str]:
    """Those that the job has asked for and should change, or else one to set; none if no word tells."""
    refusal = refusal.replace("user's size and/or time limits", "")  # of any limit of the accounting
    names = next((names for words, names in ABOUT.items() if re.search(words, refusal, re.I)), "").split()
    return [name for name in names if name in asked] or names[-1:]


def pause_after(waited_s: float) -> float:
    """Until the next look at the queue. Short jobs are seen to end soon, and long ones spare Slurm."""
    return min(max(waited_s / 5, 0.5), 30)


def why_none_runs(entries: Sequence[Entry]) -> str:
    """Slurm's reason, or nothing if a job runs."""
    alive = [entry for entry in entries if not entry.has_ended]
    return alive[0].reason if alive and all(entry.state == "PENDING" for entry in alive) else ""
