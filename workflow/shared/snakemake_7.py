"""Snakemake 7 for Slurm, with two mistakes mended: python3 -m workflow.shared.snakemake_7 OPTION..."""

from __future__ import annotations

import shlex
import sys
from typing import Any

import snakemake
from snakemake import scheduler

try:
    from snakemake.executors.slurm.slurm_submit import SlurmExecutor
except ImportError:
    sys.exit(f"--slurm needs Snakemake 7, as in Debian 12; here is {snakemake.__version__}")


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
        super().__init__(*arguments, **named)
        # It stands in the command for sbatch as it is, whatever the shell makes of blanks and quotes.
        try:
            self.workflow.workdir_init = shlex.quote(self.workflow.workdir_init)
        except AttributeError:  # no setter from 7.30.2 on; in 7.32.4, local jobs also quote it themselves
            self.workflow = QuotedWorkflow(self.workflow)

    async def job_status(self, jobid: str) -> str:
        """One word: Snakemake knows CANCELLED, and waits for ever for a job that is CANCELLED by 1000."""
        return str(await super().job_status(jobid)).split()[0]


if __name__ == "__main__":
    scheduler.SlurmExecutor = Executor
    sys.exit(snakemake.main())
