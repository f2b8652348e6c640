# SPDX-License-Identifier: MIT
"""Stands in for Slurm's programs. Each call of squeue runs the jobs that are pending.

A test steers it by these keys of its state:

  refusal   what sbatch says instead of taking jobs
  largest   the most jobs of an array
  room      the most jobs that the user may submit, for each further array; the last number stays
  fates     by the number of a job in its array, [STATE, LOG]: it ends so, and runs nothing
  reason    for which all jobs stay pending
  lasts     for how many calls of squeue the reason stays, if not for all
  held      how many calls of squeue run nothing
  silent    how many calls of squeue fail
  cores     of each node
  forgets   whether squeue leaves out the jobs that have ended
  hides     whether squeue lists nothing

A job is seen and cancelled only on the cluster that it was submitted to.
"""

import json
import os
import re
import subprocess
import sys
from pathlib import Path

# Options whose value is the next word, as Snakemake gives them.
APART = {"-J": "job-name", "-o": "output", "-D": "chdir", "-j": "jobs", "--mem": "mem", "-M": "clusters"}


class SmallSlurm:
    def __init__(self, folder):
        self.folder = Path(folder).absolute()
        self.file = self.folder / "state.json"

    def install(self):
        """Returns the PATH with its programs."""
        self.folder.mkdir()
        self.file.write_text(json.dumps({"jobs": [], "calls": []}))
        for name in ("sbatch", "squeue", "scancel", "sinfo", "sacct"):
            (self.folder / name).write_text(
                f'#!/bin/sh\nexec "{sys.executable}" -IS "{__file__}" "{self.folder}" {name} "$@"\n')
            (self.folder / name).chmod(0o755)
        return f"{self.folder}:{os.environ['PATH']}"

    @property
    def state(self):
        return json.loads(self.file.read_text())

    def set(self, **keys):
        self.file.with_suffix(".part").write_text(json.dumps(self.state | keys))
        self.file.with_suffix(".part").rename(self.file)


def sbatch(state, options, _):
    count = int(re.fullmatch(r"0-(\d+)%\d+", options.get("array", "0-0%1"))[1]) + 1
    refusal = state.get("refusal") if count <= state.get("largest", 1000) else (
        "Invalid job array specification")
    room = state.get("room", [1000])
    if count > room[min(len(state["calls"]), len(room) - 1)]:
        refusal = "QOSMaxSubmitJobPerUserLimit"
    cluster = options.get("clusters") or os.environ.get("SLURM_CLUSTERS") or os.environ.get("SBATCH_CLUSTERS")
    if refusal:
        sys.exit(f"sbatch: error: Batch job submission failed: {refusal}")
    state["calls"].append(options)
    call, script = len(state["calls"]), options.get("wrap") or sys.stdin.read()
    for number in range(count):
        log = re.sub("%(.)", lambda found: str({"%": "%", "a": number, "j": call}[found[1]]),
                     options["output"])
        state["jobs"].append({"id": f"{call}_{number}" if "array" in options else str(call), "log": log,
                              "name": options["job-name"], "state": "PENDING", "script": script,
                              "folder": options["chdir"], "cluster": cluster,
                              "environment": dict(os.environ, SLURM_ARRAY_TASK_ID=str(number))})
    answer = f"{call};{cluster}" if cluster else call
    print(answer if "parsable" in options else f"Submitted batch job {call}")


def jobs_of(state, options):
    return [job for job in state["jobs"] if job.get("cluster") == options.get("clusters")]


def run(job, fates):
    job["state"], said = fates.get(job["id"].partition("_")[2] or "0", ("", ""))
    if said is not None:
        Path(job["log"]).write_text(said)
    if not job["state"]:
        with open(job["log"], "w") as log:
            done = subprocess.run(["sh", "-c", job["script"]], cwd=job["folder"], env=job["environment"],
                                  stdout=log, stderr=log)
        job["state"] = "FAILED" if done.returncode else "COMPLETED"


def squeue(state, options, _):
    for key in ("silent", "held"):
        state[key] = state.get(key, 0) - 1
    if "lasts" in state:
        state["lasts"] -= 1
        state["reason"] *= state["lasts"] >= 0
    if state["silent"] >= 0:
        return "slurm_load_jobs error: Unable to contact slurm controller"
    for job in [] if state.get("hides") else jobs_of(state, options):
        if job["state"] == "PENDING" and state["held"] < 0 and not state.get("reason"):
            run(job, state.get("fates", {}))
        is_listed = job["state"] in ("PENDING", "RUNNING") or not state.get("forgets")
        if is_listed and options.get("name", job["name"]) == job["name"]:
            print(job["id"], job["state"], "all", state.get("reason") or "None", job["name"], job["folder"],
                  sep="|")


def scancel(state, options, ids):
    for job in jobs_of(state, options):
        is_meant = job["id"] in ids or job["name"] == options.get("name")
        if is_meant and job["state"] in ("PENDING", "RUNNING"):
            job["state"] = "CANCELLED"


def sinfo(state, options, _):
    print(*(state.get("cores", [8]) if options.get("format") == "%c" else ["all*"]), sep="\n")


def sacct(state, options, _):
    for job in state["jobs"]:
        if job["id"] == options.get("jobs"):
            print(job["id"], job["state"].replace("CANCELLED", "CANCELLED by 1000"), sep="|")


def options_in(words):
    options = dict(word[2:].partition("=")[::2] for word in words if word.startswith("--"))
    return options | {APART[word]: value for word, value in zip(words, words[1:]) if word in APART}


if __name__ == "__main__":
    folder, program, *words = sys.argv[1:]
    cluster = SmallSlurm(folder)
    changed = cluster.state
    failure = globals()[program](changed, options_in(words), words)
    if program in ("sbatch", "squeue", "scancel"):
        cluster.set(**changed)
    sys.exit(failure)
