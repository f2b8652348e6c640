# SPDX-License-Identifier: MIT
"""Makes the runs that a folder of results lacks, on all cores or on Slurm."""

import argparse
import fcntl
import getpass
import itertools
import os
import re
import shlex
import shutil
import signal
import subprocess
import sys
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import IO, NamedTuple

from neural_consensus import model_inputs
from neural_consensus.importers.program import note, stop
from neural_consensus.programs import with_package
from neural_consensus.progress import show
from neural_consensus.sweep import plan, used_files

HERE = Path(__file__).parent
MOST_WARNINGS = 10  # of a run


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
    return bool(names) and not (".lock" in names and names & {"runs", "snakemake.log"})


def warnings_of(place: Path) -> list[str]:
    """What a complete run has printed. A model's own output may be long, so only the first lines count."""
    path = place / "warnings.txt"
    lines = path.read_text(errors="replace").splitlines() if path.exists() else []
    warnings = [line.strip().removeprefix("consensus-scenario: ") for line in lines if line.strip()]
    return list(dict.fromkeys(warnings))[:MOST_WARNINGS]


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


def write_jobs(folder: Path, jobs: list[list[list[str]]]) -> None:
    """Writes a script for each job, since its commands may be too long for an argument, and their list."""
    (folder / "commands").mkdir(parents=True, exist_ok=True)
    scripts = [folder / "commands" / f"{number}.sh" for number in range(len(jobs))]
    for script, job in zip(scripts, jobs):
        script.write_text("\n".join([*map(shlex.join, job), "echo done\n"]))
    (folder / "jobs.txt").write_text("".join(f"{script}\n" for script in scripts))


def remove_jobs(folder: Path) -> None:
    for name in ("commands", "jobs"):
        shutil.rmtree(folder / name, ignore_errors=True)
    (folder / "jobs.txt").unlink(missing_ok=True)


def command_for(folder: Path, given: argparse.Namespace) -> list[str]:
    """What runs the jobs that the folder lists. Only a cluster needs Snakemake."""
    if not given.slurm:
        at_once = str(given.jobs or len(os.sched_getaffinity(0)))
        return ["xargs", "--delimiter=\\n", f"--arg-file={folder}/jobs.txt", "-P", at_once, "-n", "1", "sh"]
    command = [sys.executable, "-m", "neural_consensus.slurm", "--snakefile", str(HERE / "Snakefile")]
    command += ["--config", f"folder={folder}"]
    command += ["--nolock", "--keep-going", "--rerun-incomplete", "--rerun-triggers", "mtime"]
    # Snakemake asks for the state of one job at a time: left alone, one each half a minute.
    command += ["--slurm", "--jobs", str(given.jobs or 100), "--latency-wait", "60"]
    command += ["--max-status-checks-per-second", "1"]
    return [*command, "--default-resources", *given.resource] if given.resource else command


def simulate(label: str, command: list[str], log: IO[str], jobs: int) -> bool:
    """Whether the command came to its end. If told to stop, it first stops its runs, also those on Slurm."""
    stopped: list[int] = []
    processes: list[subprocess.Popen[str]] = []

    def interrupt(number: int, _: object) -> None:
        if not stopped:
            stopped.append(number)
            for process in processes:
                os.killpg(process.pid, signal.SIGINT)

    # SIGINT needs a handler even where it is ignored, as in the background of a script: the runs would
    # inherit that, and could not be stopped.
    earlier = {number: signal.getsignal(number) for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)}
    for number, handler in earlier.items():
        if number == signal.SIGINT or handler != signal.SIG_IGN:
            signal.signal(number, interrupt)

    def logged(lines: IO[str]) -> Iterator[str]:
        done = itertools.count(1)
        for line in lines:
            log.write(line)
            yield f"{next(done)} of {jobs} steps" if line == "done\n" else line

    # In a group of its own it is told once, however often somebody presses Ctrl-C.
    with subprocess.Popen(
        command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, start_new_session=True,
        env=with_package(),
    ) as process:
        processes.append(process)
        assert process.stdout is not None
        try:
            show(label, logged(process.stdout))
        except OSError:  # no room for the log
            os.killpg(process.pid, signal.SIGINT)
            raise
    if not stopped:  # otherwise a second Ctrl-C must not cut the cleaning up short
        for number, handler in earlier.items():
            signal.signal(number, handler)
    return not stopped


def cancel(log: Path) -> None:
    """Snakemake forgets those jobs of Slurm that it is asking for their state while it is told to stop."""
    jobs = re.findall(r"submitted with SLURM jobid (\d+)", log.read_text())
    if jobs:
        subprocess.run(["scancel", "--quiet", *jobs], stderr=subprocess.DEVNULL)


def last_line(path: Path, pattern: str = r"\S") -> str:
    """The last one that has the pattern."""
    lines = path.read_text(errors="replace").splitlines() if path.exists() else []
    return next((line.strip() for line in reversed(lines) if re.search(pattern, line)), "")


def report(failed: list[Job], of: int, folder: Path) -> None:
    if failed:
        count = f"{len(failed)} of {of} runs failed"
        print(f"{folder.name}: {count}; the next call tries them again", file=sys.stderr)
    silent = 0
    for job in failed:
        said = last_line(job.place / "errors.txt")
        if said:
            print(f"  {job.name}: {said}", file=sys.stderr)
        else:
            silent += 1
    if silent:  # these never began, or were stopped from outside
        log = folder / "snakemake.log"
        said = last_line(log, r"[Ee]rror: \S|failed|message: ") or "no error"
        print(f"  {silent} runs without a message; {log} ends with: {said}", file=sys.stderr)


class Runner:
    """Holds the lock of a folder of results. `given` has the options jobs, slurm, resource and per_job.
    It may have rerun, and program if the simulator is the user's."""

    def __init__(self, folder: Path, simulator: str, given: argparse.Namespace) -> None:
        self.folder, self.simulator, self.given = folder, simulator, given
        (folder / "runs").mkdir(parents=True, exist_ok=True)
        self.lock = (folder / ".lock").open("w")
        try:
            fcntl.flock(self.lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except OSError:
            stop(f"{folder}: another call is under way")
        self.build = f"{os.path.realpath(simulator)} {plan.digest_of(simulator)}"
        self._made: set[Path] = set()  # by this call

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
        def missing() -> list[Job]:
            return [run for run in runs if not is_complete(run.place)]

        for run in runs:
            if is_complete(run.place) and not self.may_reuse(run.place):
                (run.place / "summary.json").unlink()  # first, in case of an interruption
                shutil.rmtree(run.place)
        to_do = missing()
        print(f"{label}: {len(runs)} run{'s' * (len(runs) != 1)}, {len(to_do)} to do", flush=True)
        commands = [["bash", str(HERE / "run.sh"), str(run.place), shlex.join(run.then), self.simulator,
                     *plan.with_stack(run.options)] for run in to_do]
        starts = range(0, len(commands), self.given.per_job)
        jobs = [commands[start:][: self.given.per_job] for start in starts]
        if to_do:
            remove_jobs(self.folder)
            write_jobs(self.folder, jobs)
            for run in to_do:
                (run.place / "errors.txt").unlink(missing_ok=True)
            os.environ.setdefault("USER", getpass.getuser())  # Snakemake asks Slurm for this user's accounts
            with (self.folder / "snakemake.log").open("w", buffering=1) as log:
                came_to_end = simulate(label, command_for(self.folder, self.given), log, len(jobs))
            remove_jobs(self.folder)
            for place in filter(is_complete, (run.place for run in to_do)):
                states = used_files.states_in(place)
                used_files.keep(place, states)
                for name in (name for name, state in states.items() if state == used_files.CHANGED):
                    note(f"{name} has changed during the runs, so the results may mix its versions; the next "
                         "call repeats the earlier runs")
                self._made.add(place)
            if not came_to_end:
                cancel(self.folder / "snakemake.log")
                left = f"{len(missing())} runs are left for the next call"
                print(f"{label}: interrupted, {left}", file=sys.stderr)
                sys.exit(130)
        report(missing(), len(runs), self.folder)
        return missing()
