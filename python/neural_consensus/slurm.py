# SPDX-License-Identifier: MIT
"""Calls Slurm's programs, and reads their answers. It needs no accounting."""

import os
import re
import subprocess
from collections.abc import Container, Mapping, Sequence
from typing import NamedTuple

ENDED = ("BOOT_FAIL", "CANCELLED", "COMPLETED", "DEADLINE", "FAILED", "NODE_FAIL", "OUT_OF_MEMORY",
         "PREEMPTED", "TIMEOUT")
# The reasons of a pending job that no waiting removes.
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
    def can_never_start(self) -> bool:
        """With several partitions, the reason is that of only one."""
        return self.state == "PENDING" and "," not in self.partition and bool(HOPELESS.fullmatch(self.reason))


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


def cancel(entries: Sequence[Entry]) -> None:
    if entries:
        call("scancel", "--quiet", *(entry.id for entry in entries))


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
