# SPDX-License-Identifier: MIT
"""Runs jobs on Slurm, one job array at a time, and says why jobs have failed."""

import contextlib
import re
import shutil
import time
from collections.abc import Callable, Collection, Iterator, Sequence
from pathlib import Path
from typing import IO, NoReturn

from neural_consensus import slurm
from neural_consensus.messages import note, stop
from neural_consensus.progress import say, show
from neural_consensus.sweep.interruption import Interruption
from neural_consensus.sweep.job_array import JobArray, Runs, number_of
from neural_consensus.sweep.resources import is_in_extra

LARGEST_ARRAY = 1000  # Slurm's default limit
# After these refusals, a smaller array may be taken.
TOO_LARGE = re.compile("Invalid job array specification")
NO_ROOM = re.compile("MaxSubmit|GrpSubmit")  # of the user or of the whole account; it may be 0
SILENCE_S = 600  # for which Slurm may fail to answer
FILE_DELAY_S = 60  # after which a shared file system shows what a node has written


def change_of(names: Sequence[str], resources: dict[str, str]) -> str:
    values = " or ".join(f"{name}={resources.get(name, 'VALUE')}" for name in names)
    return f"{'change' if resources.keys() & names else 'set'} --resource {values}"


def advice_for(reason: str, resources: dict[str, str]) -> str:
    """The option that helps, or nothing."""
    if TOO_LARGE.search(reason):
        return "this cluster takes no job arrays, so call the tool without --slurm in a job of your own"
    if NO_ROOM.search(reason):
        return ("the limit may count all jobs of your account, or bar the partition: call again later, or "
                + change_of(["slurm_account", "slurm_partition"], resources))
    names = slurm.resources_behind(reason, resources)
    return change_of(names, resources) if names else ""


def refuse(reason: str, resources: dict[str, str]) -> NoReturn:
    stop("; ".join(filter(None, [f"Slurm refused the jobs: {reason}", advice_for(reason, resources)])))


def cause_of(array: JobArray, job: int) -> str:
    """Why a job has ended early, with the option that helps; or nothing."""
    state, log, resources = array.end_of(job), array.log_of(job), array.resources
    lacked = {"TIMEOUT": "time", "OUT_OF_MEMORY": "memory"}.get(state)
    if lacked and is_in_extra(lacked, resources):
        return f"ran out of {lacked}: raise the limit in --resource slurm_extra"
    if state == "TIMEOUT":
        runtime = f"raise --resource runtime={resources['runtime']}" if "runtime" in resources else (
            "set --resource runtime=MINUTES")
        return f"ran out of time: {runtime}" + ", or lower --per-job" * (len(array.runs[0]) > 1)
    if state == "OUT_OF_MEMORY":
        name = "mem_mb_per_cpu" if "mem_mb_per_cpu" in resources else "mem_mb"
        return "ran out of memory: " + (f"raise --resource {name}={resources[name]}" if name in resources
                                        else "set --resource mem_mb=MEGABYTES")
    if state == "FAILED" and log is None:
        return f"failed without a log: the nodes have to share {array.folder.parent.absolute()}"
    if state == "FAILED" and log and log.strip():
        return f"failed: {log.strip().splitlines()[-1]}"
    return {"COMPLETED": "", "CANCELLED": "got cancelled"}.get(state, f"ended in Slurm's state {state}")


def watch(array: JobArray, interruption: Interruption) -> Iterator[list[slurm.Entry]]:
    """The jobs that are alive, from time to time, until there is none. An interruption cancels them, and
    so does a hopeless reason that all of them have for minutes."""
    began = answered = ran = time.monotonic()
    wait = slurm.Wait()
    while not interruption.has_come:
        now = time.monotonic()
        try:
            alive = array.alive()
        except slurm.SlurmError as error:
            if now - answered >= SILENCE_S:
                stop(f"Slurm does not answer: {error}; the next call waits for the jobs again")
            note(f"Slurm does not answer, and is asked again: {error}")
        else:
            answered = now
            yield alive
            if not alive:
                return
            seems_hopeless = all(entry.seems_hopeless for entry in alive)
            if wait.is_over(seems_hopeless):
                with contextlib.suppress(slurm.SlurmError):  # then the next call finds them
                    array.cancel("--state=PENDING")
                refuse(alive[0].reason, array.resources)
            if not (reason := slurm.why_none_runs(alive)):
                ran = now
            elif seems_hopeless:
                note(wait.note_for(reason))
            elif now - ran >= slurm.PATIENCE_S:
                note(f"the jobs wait in Slurm's queue, for the reason {reason}")
        interruption.sleep(slurm.pause_after(now - began))
    try:
        array.cancel()  # its folder stays, since the jobs take a while to end
    except slurm.SlurmError as error:
        note(f"the jobs may still run, and `scancel --name={array.name}` ends them: {error}")


def has_other_jobs(array: JobArray) -> bool:
    """Whether the user is known to have jobs on the array's cluster, whose end makes room."""
    try:
        return not all(entry.has_ended for entry in slurm.queue(*array.where))
    except slurm.SlurmError:
        return False


def take_over(label: str, results: Path, wanted: Collection[str], resources: dict[str, str] | None) -> bool:
    """Waits for the jobs of a killed call that make any of the wanted runs, and cancels its others. A job
    that has not begun stays only if it has these resources. Returns whether no interruption came."""
    with Interruption() as interruption:
        for array in JobArray.left_in(results):
            try:
                alive = array.alive() if shutil.which("squeue") else []  # or the folder has left the cluster
                useful = [entry for entry in alive
                          if any(run in wanted for run in array.runs[number_of(entry)])
                          and (entry.state != "PENDING" or array.resources == resources)]
                slurm.cancel([entry for entry in alive if entry not in useful], *array.where)
            except slurm.SlurmError as error:
                stop(f"{array.folder} has jobs of an earlier call, and Slurm does not answer: {error}")
            if alive:
                say(f"{label}: an earlier call has left {len(alive)} job{'s' * (len(alive) > 1)} on Slurm; "
                    f"waiting for {len(useful)}" + ", and cancelling the rest" * (useful != alive))
                show(label, (f"{len(alive) - len(left)} of {len(alive)} steps"
                             for left in watch(array, interruption)))
            if interruption.has_come:
                return False
            array.remove()
    return True


class SlurmJobs:
    """The jobs of one step of a call."""

    def __init__(self, results: Path, resources: dict[str, str], at_once: int, log: IO[str]) -> None:
        self.results, self.resources, self.at_once, self.log = results, resources, at_once, log
        self.causes: dict[Path, str] = {}  # by run, why its job has ended early
        self._size = LARGEST_ARRAY

    def run(self, label: str, jobs: Sequence[Runs], remark: Callable[[int], str] | None = None) -> bool:
        """Whether the jobs came to their end. If told to stop, it first cancels them."""
        with Interruption() as interruption:
            ended = self._ended(label, jobs, interruption)
            show(label, (f"{done} of {len(jobs)} steps" for done in ended), remark)
        return not interruption.has_come

    def _ended(self, label: str, jobs: Sequence[Runs], interruption: Interruption) -> Iterator[int]:
        """Their number, from time to time."""
        done = 0
        while done < len(jobs) and not interruption.has_come:
            if not (array := self._submit(label, jobs[done:], interruption)):
                return
            own = jobs[done:][:len(array.runs)]
            done += len(own)
            for alive in watch(array, interruption):
                if done > len(alive):
                    yield done - len(alive)
            if not interruption.has_come:
                self._close(array, own, interruption)

    def _submit(self, label: str, jobs: Sequence[Runs], interruption: Interruption) -> JobArray | None:
        """As many of the first jobs as Slurm takes in one array. None if an interruption comes first."""
        size, began, wait = self._size, time.monotonic(), slurm.Wait()
        while not interruption.has_come:
            array = JobArray.write(self.results, jobs[:size], self.resources)
            count = len(array.runs)
            try:
                number = array.submit(min(self.at_once, LARGEST_ARRAY))
            except slurm.SlurmError as error:
                reason = str(error)
            else:
                say(f"{label}: {count} job{'s' * (count > 1)} in Slurm's array {number}")
                return array
            if "timed out" in reason:  # Slurm may have taken the jobs all the same
                stop(f"Slurm does not answer: {reason}; the next call looks for the jobs")
            array.remove()
            size = (count + 1) // 2
            if count > 1 and TOO_LARGE.search(reason):
                self._size = size
            elif not NO_ROOM.search(reason) or (count == 1 and wait.is_over(not has_other_jobs(array))):
                refuse(reason, self.resources)
            elif count == 1:
                note(f"waiting until Slurm has room for more jobs: {reason}")
                interruption.sleep(slurm.pause_after(time.monotonic() - began))
        return None

    def _close(self, array: JobArray, jobs: Sequence[Runs], interruption: Interruption) -> None:
        """Keeps what the ended jobs have said."""
        made = [run for number, job in enumerate(jobs) if array.end_of(number) == "COMPLETED" for run in job]
        end = time.monotonic() + FILE_DELAY_S
        for run in made:
            while not ((run / "summary.json").exists() or (run / "errors.txt").exists()
                       or interruption.has_come or time.monotonic() >= end):
                interruption.sleep(1)
        for number, job in enumerate(jobs):
            self.log.write(f"job {number} of {array.name}: {array.end_of(number)}\n")
            self.log.write(array.log_of(number) or "")
            if cause := cause_of(array, number):
                self.causes |= dict.fromkeys(job, cause)
        array.remove()
