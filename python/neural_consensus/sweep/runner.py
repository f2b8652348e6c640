# SPDX-License-Identifier: MIT
"""Makes the runs that a folder of results lacks, on all cores or on Slurm."""

import argparse
import fcntl
import json
import os
import re
import shlex
import shutil
import sys
from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple, NoReturn

from neural_consensus import model_inputs
from neural_consensus.messages import note, stop
from neural_consensus.programs import shipped_with
from neural_consensus.sweep import local_jobs, plan, slurm_jobs, used_files
from neural_consensus.sweep.job_array import JobArray
from neural_consensus.sweep.job_options import JOBS_ON_SLURM
from neural_consensus.sweep.outlook import Outlook, simulated_s
from neural_consensus.sweep.resources import resources_in
from neural_consensus.sweep.trials import ALLOW_UNUSED, CAUSE

HERE = Path(__file__).parent
MOST_WARNINGS = 10  # of a run
LOG = "jobs.log"  # what the jobs have printed beside their runs; earlier versions wrote snakemake.log
KILLED = r"^ended with exit status (137|143)$"  # in a run's errors.txt, after SIGKILL or SIGTERM


class Job(NamedTuple):
    """A run of the simulator."""

    name: str  # in the message about its failure
    options: list[str]
    place: Path  # has a summary.json once the run is complete
    then: Sequence[str] = ()  # a command that gets the folder with all files of the run, and the place


def own_program(name: str) -> str | None:
    """The path of a program of the user's."""
    name = os.path.expanduser(name)
    return shutil.which(os.path.abspath(name)) or shutil.which(name)


def has_other_results(folder: Path) -> bool:
    """Other programs leave a .lock, too. The user may have removed the runs to save room."""
    names = {path.name for path in folder.iterdir()} if folder.exists() else set()
    return bool(names) and not (".lock" in names and names & {"runs", LOG, "snakemake.log"})


def warnings_of(place: Path) -> list[str]:
    """What a complete run has printed beside its notes. A model's own output may be long, so only the first
    lines count."""
    path = place / "warnings.txt"
    lines = path.read_text(errors="replace").splitlines() if path.exists() else []
    warnings = [line.strip().removeprefix("consensus-scenario: ") for line in lines if line.strip()]
    summary = json.loads((place / "summary.json").read_bytes()) if warnings and is_complete(place) else {}
    noted = tuple(note.lower().removeprefix("in the network's file, ") for note in summary.get("notes", []))
    return [line for line in dict.fromkeys(warnings) if not line.lower().endswith(noted)][:MOST_WARNINGS]


def is_complete(place: Path) -> bool:
    return (place / "summary.json").exists()


def has_model_changed(place: Path) -> bool:
    """Unless all that a model in Python has read is known to be unchanged."""
    record = place / "model-inputs.ndjson"
    changes = model_inputs.changes_since(str(record)) if record.exists() else []
    for kind, name in changes:
        if kind == model_inputs.UNSEEN:
            note(f"the model's runs are made again, since it may read files through {name}")
    return bool(changes)


def last_line(path: Path, pattern: str = r"\S") -> str:
    """The last one that has the pattern."""
    lines = path.read_text(errors="replace").splitlines() if path.exists() else []
    return next((line.strip() for line in reversed(lines) if re.search(pattern, line)), "")


def counted(runs: int) -> str:
    return f"{runs} run{'s' * (runs != 1)}"


def missing_of(runs: Sequence[Job]) -> list[Job]:
    return [run for run in runs if not is_complete(run.place)]


def report(failed: list[Job], of: int, folder: Path, causes: Mapping[Path, str]) -> None:
    """`causes` has the runs whose job on Slurm has ended early."""
    if failed:
        count = f"{len(failed)} of {of} runs failed"
        print(f"{folder.name}: {count}; the next call tries them again", file=sys.stderr)
    silent: Counter[str] = Counter()  # these never began, or were stopped from outside
    for job in failed:
        errors, cause = job.place / "errors.txt", causes.get(job.place, "")
        if (said := last_line(errors, CAUSE)) and not (cause and last_line(errors, KILLED)):
            print(f"  {job.name}: {said}", file=sys.stderr)
        else:
            silent[cause] += 1
    for cause, runs in silent.items():
        why = f"whose job {cause}" if cause else (
            f"without a message; {folder / LOG} ends with: {last_line(folder / LOG) or 'no error'}")
        print(f"  {counted(runs)} {why}", file=sys.stderr)


def end_interrupted(label: str, runs: Sequence[Job]) -> NoReturn:
    print(f"{label}: interrupted, {len(missing_of(runs))} runs are left for the next call", file=sys.stderr)
    sys.exit(130)


class Runner:
    """Holds the lock of a folder of results. `given` has the options jobs, slurm and per_job. It may have
    resource and rerun, and program if the simulator is the user's."""

    def __init__(self, folder: Path, simulator: str, given: argparse.Namespace) -> None:
        self.folder, self.simulator, self.given = folder, simulator, given
        (folder / "runs").mkdir(parents=True, exist_ok=True)
        self.lock = (folder / ".lock").open("w")
        try:
            fcntl.flock(self.lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except (BlockingIOError, PermissionError):  # Linux's SMB client gives the latter
            stop(f"{folder}: another call is under way")
        except OSError:
            pass  # the file system has no locks, like some mounts of Lustre
        self.build = f"{os.path.realpath(simulator)} {plan.digest_of(simulator)}"
        self.outlook: Outlook | None = None  # of a call with several steps
        self._made: set[Path] = set()  # by this call
        self._resources = resources_in(getattr(given, "resource", []))

    @property
    def threads(self) -> int | None:
        """For the work that stays on this machine. On Slurm, --jobs counts the jobs of the cluster."""
        return None if self.given.slurm else self.given.jobs

    def place_of(self, options: list[str], scoring: str = "") -> Path:
        """Where a run is kept. `scoring` stands for whatever else decides on the kept files."""
        return self.folder / "runs" / plan.folder_of(options, self.build + scoring)

    def may_reuse(self, place: Path) -> bool:
        """Whether a complete step would give the same results again."""
        is_older = place not in self._made
        if is_older and getattr(self.given, "rerun", False):
            return False
        if has_model_changed(place) or not used_files.are_unchanged(place):
            return False
        if is_older and getattr(self.given, "program", None):
            note(f"earlier runs are used again; if {Path(self.simulator).name} reads files or variables by "
                 "itself and these have changed, add --rerun")
        return True

    def complete(self, label: str, runs: list[Job]) -> list[Job]:
        """Returns the runs that failed. An interruption ends the program."""
        self._remove_outdated(runs)
        if missing_of(runs) and any(JobArray.left_in(self.folder)):
            wanted = [] if getattr(self.given, "rerun", False) else missing_of(runs)
            if not slurm_jobs.take_over(label, self.folder, {run.place.name for run in wanted},
                                        self._resources if self.given.slurm else None):
                end_interrupted(label, runs)
            self._remove_outdated(runs)
        to_do = missing_of(runs)
        print(f"{label}: {counted(len(runs))}, {len(to_do)} to do", flush=True)
        remark = self._watch(runs, to_do)
        came_to_end, causes = self._make(label, to_do, remark) if to_do else (True, {})
        for place in filter(is_complete, (run.place for run in to_do)):
            states = used_files.states_in(place)
            used_files.keep(place, states)
            for name in (name for name, state in states.items() if state == used_files.CHANGED):
                note(f"{name} has changed during the runs, so the results may mix its versions; the next "
                     "call repeats the earlier runs")
            self._made.add(place)
        if not came_to_end:
            end_interrupted(label, runs)
        failed = missing_of(runs)
        report(failed, len(runs), self.folder, causes)
        return failed

    def _remove_outdated(self, runs: Sequence[Job]) -> None:
        for run in runs:
            if is_complete(run.place) and not self.may_reuse(run.place):
                (run.place / "summary.json").unlink()  # first, in case of an interruption
                shutil.rmtree(run.place)

    def _command_of(self, run: Job) -> list[str]:
        return ["bash", str(HERE / "run.sh"), str(run.place), shlex.join(run.then), self.simulator,
                ALLOW_UNUSED, *plan.with_stack(run.options, shipped_with(self.simulator))]

    @property
    def _at_once(self) -> int:
        return self.given.jobs or (JOBS_ON_SLURM if self.given.slurm else len(os.sched_getaffinity(0)))

    def _in_jobs(self, runs: Sequence[Job]) -> list[Sequence[Job]]:
        size = self.given.per_job
        return [runs[start:start + size] for start in range(0, len(runs), size)]

    def _watch(self, runs: Sequence[Job], to_do: Sequence[Job]) -> Callable[[int], str] | None:
        if not self.outlook:
            return None
        jobs_s = [sum(simulated_s(run.options) for run in job) for job in self._in_jobs(to_do)]
        kept_s = sum(simulated_s(run.options) for run in runs) - sum(jobs_s)
        return self.outlook.watch(kept_s, jobs_s, self._at_once)

    def _make(self, label: str, runs: Sequence[Job],
              remark: Callable[[int], str] | None) -> tuple[bool, Mapping[Path, str]]:
        """Returns whether no interruption came, and by run why its job on Slurm has ended early."""
        for run in runs:
            (run.place / "errors.txt").unlink(missing_ok=True)
        jobs = [{run.place: self._command_of(run) for run in job} for job in self._in_jobs(runs)]
        with (self.folder / LOG).open("w", buffering=1) as log:
            if self.given.slurm:
                on_slurm = slurm_jobs.SlurmJobs(self.folder, self._resources, self._at_once, log)
                return on_slurm.run(label, jobs, remark), on_slurm.causes
            commands = [list(job.values()) for job in jobs]
            return local_jobs.run(label, commands, self._at_once, self.folder, log, remark), {}
