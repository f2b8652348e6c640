# SPDX-License-Identifier: MIT
"""One job array on Slurm, and its folder with scripts and logs.

The folder is written before the submission, and names the array. So a later call finds the jobs,
whenever this one is killed.
"""

import json
import os
import re
import secrets
import shlex
import shutil
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path

from neural_consensus import slurm
from neural_consensus.programs import with_package
from neural_consensus.sweep.local_jobs import write_scripts
from neural_consensus.sweep.resources import clusters_in, sbatch_options

RECORD = "array.json"
UNSEEN = "unseen"  # this file exists from the submission until squeue lists the jobs
# What Slurm writes into a job's log. This outlasts the job's entry in the queue.
IN_LOG = {"DUE TO TIME LIMIT": "TIMEOUT", r"oom.kill|[Ee]xceeded (job )?memory limit": "OUT_OF_MEMORY"}

Runs = Mapping[Path, Sequence[str]]  # of one job: the command of each run, by the run's folder


def number_of(entry: slurm.Entry) -> int:
    return int(entry.id.rpartition("_")[2])


@dataclass
class JobArray:
    folder: Path
    name: str
    resources: dict[str, str]
    runs: list[list[str]]  # for each job, the names of the folders of its runs
    clusters: str = ""  # unless it is on the default one
    states: dict[int, str] = field(default_factory=dict)  # by job, as last seen

    @classmethod
    def write(cls, results: Path, jobs: Sequence[Runs], resources: dict[str, str]) -> "JobArray":
        token = secrets.token_hex(4)
        name = re.sub(r"[^\w.-]", "_", results.absolute().name[:40], flags=re.ASCII) + f"-{token}"
        array = cls(results / f"slurm-{token}", name, resources, [[run.name for run in job] for job in jobs],
                    clusters_in(resources))
        write_scripts(array.folder, [list(job.values()) for job in jobs])
        array._record()
        return array

    def _record(self) -> None:
        part = self.folder / "array.part"
        part.write_text(json.dumps([self.name, self.resources, self.runs, self.clusters]))
        part.rename(self.folder / RECORD)

    @property
    def where(self) -> list[str]:
        """The option with which squeue and scancel reach its cluster."""
        return [f"--clusters={self.clusters}"] if self.clusters else []

    @classmethod
    def left_in(cls, results: Path) -> Iterator["JobArray"]:
        """By earlier calls."""
        for record in sorted(results.glob(f"slurm-*/{RECORD}")):
            yield cls(record.parent, *json.loads(record.read_bytes()))

    def submit(self, at_once: int) -> str:
        """Returns Slurm's number for it."""
        folder = str(self.folder.absolute())
        script = f'#!/bin/sh\nexec sh -e {shlex.quote(folder)}/"$SLURM_ARRAY_TASK_ID.sh"\n'
        temporary = {"TMPDIR": self.resources["tmpdir"]} if "tmpdir" in self.resources else {}
        answer = slurm.call("sbatch", "--export=ALL", *sbatch_options(self.resources), "--parsable",
                            f"--job-name={self.name}", f"--array=0-{len(self.runs) - 1}%{at_once}",
                            f"--chdir={os.getcwd()}", f"--output={folder.replace('%', '%%')}/%a.log",
                            script=script, environment=with_package() | temporary)
        (self.folder / UNSEEN).touch()
        number, _, cluster = answer.strip().rpartition("\n")[2].partition(";")
        if cluster:
            self.clusters = cluster
            self._record()
        return number

    def alive(self) -> list[slurm.Entry]:
        """Asks Slurm for the jobs that have not ended."""
        entries = slurm.queue(f"--name={self.name}", *self.where)
        if (self.folder / UNSEEN).exists():
            if not entries and any(self.log_of(job) is None for job in range(len(self.runs))):
                raise slurm.SlurmError(f"squeue does not list the jobs {self.name} (if they are gone, remove "
                                       f"{self.folder})")
            (self.folder / UNSEEN).unlink()
        # Slurm may list a cancelled range of jobs as one.
        self.states |= {number_of(entry): entry.state for entry in entries if entry.id[-1].isdigit()}
        return [entry for entry in entries if not entry.has_ended]

    def cancel(self, *filters: str) -> None:
        slurm.call("scancel", "--quiet", f"--user={os.getuid()}", f"--name={self.name}", *self.where,
                   *filters)
        (self.folder / UNSEEN).unlink(missing_ok=True)

    def log_of(self, job: int) -> str | None:
        """None if the job has not begun, or cannot write to the folder."""
        path = self.folder / f"{job}.log"
        return path.read_text(errors="replace") if path.exists() else None

    def end_of(self, job: int) -> str:
        """The state of a job that has ended, also if Slurm has forgotten it."""
        log, state = self.log_of(job), self.states.get(job)
        for pattern, logged in IN_LOG.items():
            if re.search(pattern, log or ""):
                return logged
        if state in slurm.ENDED:
            return state
        return "CANCELLED" if log is None or "CANCELLED AT" in log else "FAILED" if log else "COMPLETED"

    def remove(self) -> None:
        shutil.rmtree(self.folder, ignore_errors=True)
