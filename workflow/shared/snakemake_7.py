# SPDX-License-Identifier: MIT
"""Snakemake 7 for Slurm: python3 -m workflow.shared.snakemake_7 OPTION...

It takes any name of the checkout, leaves no job in the queue that cannot start, and says what helps a
job that has failed.
"""

import contextlib
import os
import re
import shlex
import sys
import time
from typing import Any

import snakemake
from snakemake import scheduler
from snakemake.exceptions import WorkflowError

from neural_consensus import slurm
from neural_consensus.messages import note, stop
from neural_consensus.sweep.resources import clusters_in

try:
    from snakemake.executors.slurm.slurm_submit import SlurmExecutor
except ImportError:
    print(f"workflow.sh: --slurm needs Snakemake 7; with {snakemake.__version__}, use --executor slurm",
          file=sys.stderr)
    sys.exit(2)

CAUSES = {"TIMEOUT": "reached its time limit", "OUT_OF_MEMORY": "ran out of memory"}
FRESH_S = 0.5  # for which one look at the queue serves all jobs


def advice_for(reason: str, job: Any) -> str:
    """The options that help Snakemake's job, or nothing."""
    asked = {name: value for name, value in job.resources.items() if value}
    if "mem_mb_per_cpu" in asked:
        asked.pop("mem_mb", None)  # Snakemake passes only one of them on
    if job.threads > 1:
        asked["cpus_per_task"] = job.threads

    def option_for(name: str) -> str:
        if name == "cpus_per_task":
            return f"--job-cores={job.threads}"
        option = f"--set-resources {job.name}:" if name.startswith("mem") else "--default-resources "
        return f"{option}{name}={asked.get(name, 'VALUE')}"

    names = slurm.resources_behind(reason, asked)
    options = " or ".join(map(option_for, names))
    return options and f"; {'change' if names[0] in asked else 'set'} {options}"


def refusal_of(reason: str, job: Any) -> str:
    return f"Slurm refused the job of {job.name}: {reason}{advice_for(reason, job)}"


def own_jobs() -> list[slurm.Entry]:
    """Those of the studies in this checkout."""
    here = os.getcwd()
    return [entry for entry in slurm.queue() if entry.name.startswith("snakejob") and entry.folder == here]


def cancel_leftovers() -> None:
    """The jobs of a killed call would write the same files. workflow.sh allows one call in a folder."""
    began = time.monotonic()
    while left := [entry for entry in own_jobs() if not entry.has_ended]:
        note("cancelling the jobs that an earlier call has left on Slurm")
        slurm.cancel(left)
        time.sleep(slurm.pause_after(time.monotonic() - began))


class QuotedWorkflow:
    """A workflow whose folder is quoted for the shell."""

    def __init__(self, workflow: Any) -> None:
        self._workflow, self.workdir_init = workflow, shlex.quote(workflow.workdir_init)

    def __getattr__(self, name: str) -> Any:
        return getattr(self._workflow, name)


class Executor(SlurmExecutor):  # type: ignore[misc]
    """Hands jobs to Slurm, and waits for them."""

    workflow: Any

    def __init__(self, *arguments: Any, **named: Any) -> None:
        try:
            cancel_leftovers()
        except slurm.SlurmError as error:
            stop(f"Slurm does not answer: {error}")
        self._entries: dict[str, slurm.Entry] = {}  # by id
        self._refused: dict[str, str] = {}  # by id, Slurm's reason
        self._waits: dict[str, slurm.Wait] = {}  # by id
        self._looked = self._ran = time.monotonic()
        super().__init__(*arguments, **named)
        # It stands in the command for sbatch as it is, whatever the shell makes of blanks and quotes.
        try:
            self.workflow.workdir_init = shlex.quote(self.workflow.workdir_init)
        except AttributeError:  # no setter from 7.30.2 on; in 7.32.4, local jobs also quote it themselves
            self.workflow = QuotedWorkflow(self.workflow)

    def run(self, job: Any, *arguments: Any, **named: Any) -> None:
        # Snakemake takes the last word of sbatch's answer for the job's id, which is then the cluster's name.
        if cluster := clusters_in({"slurm_extra": job.resources.get("slurm_extra", "")}):
            raise WorkflowError(f"Snakemake 7 cannot follow jobs on the cluster {cluster}: start the study "
                                "on a host of that cluster, without --clusters")
        try:
            super().run(job, *arguments, **named)
        except WorkflowError as error:
            if said := str(error).partition("The error message was ")[2]:
                raise WorkflowError(refusal_of(slurm.in_one_line("sbatch", said), job)) from None
            raise

    def _entry_of(self, jobid: str) -> slurm.Entry | None:
        now = time.monotonic()
        if jobid not in self._entries or now - self._looked > FRESH_S:
            self._entries = {}
            with contextlib.suppress(slurm.SlurmError):
                self._entries = {entry.id: entry for entry in own_jobs()}
            self._looked = time.monotonic()
            if not (reason := slurm.why_none_runs(list(self._entries.values()))):
                self._ran = now
            elif now - self._ran >= slurm.PATIENCE_S:
                note(f"the jobs wait in Slurm's queue, for the reason {reason}")
        return self._entries.get(jobid)

    async def job_status(self, jobid: str) -> str:
        entry = self._entry_of(jobid)
        if not entry:
            # One word: Snakemake knows CANCELLED, and waits for ever for a job that is CANCELLED by 1000.
            return str(await super().job_status(jobid)).split()[0]
        wait = self._waits.setdefault(jobid, slurm.Wait())
        if not wait.is_over(entry.seems_hopeless):
            if entry.seems_hopeless:
                note(wait.note_for(entry.reason))
            return entry.state
        with contextlib.suppress(slurm.SlurmError):  # then the next call cancels it
            slurm.cancel([entry])
        self._refused[jobid] = entry.reason
        return "CANCELLED"

    def print_job_error(self, job: Any, msg: str | None = None, **named: Any) -> None:
        super().print_job_error(job, msg=msg, **named)
        if not (found := re.search(r"SLURM-job '(\w+)' failed, SLURM status is: '(\w+)", msg or "")):
            return
        jobid, state = found.groups()
        if jobid in self._refused:
            note(refusal_of(self._refused[jobid], job))
        elif state in CAUSES:
            note(f"a job of {job.name} {CAUSES[state]}{advice_for(CAUSES[state], job)}")


if __name__ == "__main__":
    sys.argv[0] = "workflow.sh"  # in messages
    scheduler.SlurmExecutor = Executor
    sys.exit(snakemake.main())
