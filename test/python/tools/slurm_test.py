# SPDX-License-Identifier: MIT
"""sweep, compare and adapt on a stand-in for Slurm. scripts/try-slurm.sh tries the real one."""

import argparse
import contextlib
import io
import os
import re
import signal
import subprocess
import sys
import unittest
from pathlib import Path
from unittest import mock

from neural_consensus import slurm
from neural_consensus.messages import forget_notes
from neural_consensus.sweep import slurm_jobs
from neural_consensus.sweep.interruption import Interruption
from neural_consensus.sweep.job_array import JobArray
from neural_consensus.sweep.resources import resources_in, sbatch_options
from neural_consensus.sweep.runner import Job, Runner
from small_slurm import SmallSlurm
from sweeping import InFolder

ROOT = Path(__file__).resolve().parents[3]
# Counts its runs in a file. With --end=N, that is its exit status.
PROGRAM = """\
#!/bin/sh
echo "$@" >>made
for option; do
  case "$option" in
    --out=*) folder=${option#--out=} ;;
    --end=*) echo wrong >&2; exit "${option#--end=}" ;;
  esac
done
echo "$TMPDIR" >"$folder/summary.json"
"""


class Killed(BaseException):
    """Stands for kill -9."""


class OnSlurm(InFolder):
    def setUp(self):
        super().setUp()
        self.cluster = SmallSlurm("slurm")
        self.patch(mock.patch.dict(os.environ, PATH=self.cluster.install()))
        self.sleep = self.patch(mock.patch.object(Interruption, "sleep"))
        for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
            self.addCleanup(signal.signal, number, signal.getsignal(number))
        self.write("program", PROGRAM)
        Path("program").chmod(0o755)
        self.results = Path("it's 100%a/results")

    def patch(self, patcher):
        self.addCleanup(patcher.stop)
        return patcher.start()

    def call(self, seeds=(1, 2, 3), more=(), **options):
        """Returns the exit status that a tool would have, and keeps its messages."""
        forget_notes()
        given = argparse.Namespace(**{"jobs": None, "slurm": True, "per_job": 1, "resource": [], **options})
        runner = Runner(self.results, str(Path("program").absolute()), given)
        runs = [[f"--seed={seed}", *more] for seed in seeds]
        with runner.lock, contextlib.redirect_stdout(io.StringIO()) as out:
            with contextlib.redirect_stderr(io.StringIO()) as said:
                try:
                    status = int(bool(runner.complete("a", [Job("run", run, runner.place_of(run))
                                                            for run in runs])))
                except SystemExit as end:
                    status = end.code
        self.out, self.said = out.getvalue(), said.getvalue()
        return status

    def made(self):
        return sorted(map(int, re.findall(r"--seed=(\d+)", Path("made").read_text())))

    def states(self):
        return [job["state"] for job in self.cluster.state["jobs"]]


class Arrays(OnSlurm):
    def test_one_array_has_the_runs_and_the_resources(self):
        resources = ["runtime=60", "slurm_account=lab", f"tmpdir={os.getcwd()}"]
        self.assertEqual((self.call(per_job=2, jobs=7, resource=resources), self.said), (0, ""))
        [options] = self.cluster.state["calls"]
        self.assertLessEqual({"array": "0-1%7", "time": "60", "account": "lab", "mem": "1000"}.items(),
                             options.items())
        self.assertIn("a: 2 of 2 steps", self.out)
        self.assertEqual({path.name for path in self.results.iterdir()}, {".lock", "runs", "jobs.log"})
        self.assertEqual({path.read_text() for path in self.results.glob("runs/*/summary.json")},
                         {f"{os.getcwd()}\n"})
        self.assertEqual((self.call(), self.made(), len(self.cluster.state["calls"])), (0, [1, 2, 3], 1))

    def test_arrays_shrink_to_the_limit_of_the_cluster(self):
        self.cluster.set(largest=2)
        self.assertEqual((self.call(range(5)), self.made()), (0, [0, 1, 2, 3, 4]))
        self.assertEqual([call["array"] for call in self.cluster.state["calls"]],
                         ["0-1%100", "0-1%100", "0-0%100"])

    def test_a_job_that_begins_again_keeps_its_complete_runs(self):
        self.cluster.set(held=1)
        self.sleep.side_effect = lambda _: subprocess.run(["sh", *self.results.glob("slurm-*/0.sh")])
        self.assertEqual((self.call(per_job=3), self.made()), (0, [1, 2, 3]))

    def test_files_may_appear_after_the_end_of_their_job(self):
        self.cluster.set(fates={0: ["COMPLETED", ""]})
        self.sleep.side_effect = lambda _: subprocess.run(["sh", *self.results.glob("slurm-*/0.sh")])
        self.assertEqual(self.call([1]), 0)

    def test_slurm_may_fail_to_answer_for_a_while(self):
        self.cluster.set(silent=2)
        self.assertEqual((self.call(), self.said.count("Slurm does not answer")), (0, 1))

    def test_a_long_wait_has_its_reason(self):
        self.cluster.set(reason="Priority")
        self.sleep.side_effect = lambda _: self.cluster.set(reason="")
        with mock.patch.object(slurm, "PATIENCE_S", 0):
            self.assertEqual(self.call(), 0)
        self.assertIn("wait in Slurm's queue, for the reason Priority", self.said)


class Sites(OnSlurm):
    def arrays(self):
        return [call["array"] for call in self.cluster.state["calls"]]

    def test_a_hopeless_reason_is_shown_and_may_pass(self):
        self.cluster.set(reason="InvalidAccount")
        self.sleep.side_effect = lambda _: self.cluster.set(reason="")
        self.assertEqual((self.call(), self.states()), (0, ["COMPLETED"] * 3))
        self.assertIn("for the reason InvalidAccount", self.said)

    def test_a_hopeless_reason_ends_the_call_after_five_minutes(self):
        self.cluster.set(reason="InvalidAccount")
        self.patch(mock.patch("time.monotonic", lambda: 100 * self.sleep.call_count))
        self.assertEqual((self.call(), self.states(), self.sleep.call_count), (2, ["CANCELLED"] * 3, 3))

    def test_no_reason_is_hopeless_while_a_job_runs(self):
        def step(_):
            jobs = self.cluster.state["jobs"]
            is_late = self.sleep.call_count > 5
            jobs[0]["state"] = "PENDING" if is_late else "RUNNING"
            self.cluster.set(jobs=jobs, reason="" if is_late else "PartitionNodeLimit")

        self.cluster.set(held=1)
        self.sleep.side_effect = step
        self.patch(mock.patch("time.monotonic", lambda: 100 * self.sleep.call_count))
        self.assertEqual((self.call(), self.states()), (0, ["COMPLETED"] * 3))

    def test_jobs_are_followed_and_cancelled_on_another_cluster(self):
        for seed, (extra, variables) in enumerate([("--clusters=serial", {}), ("-M serial", {}),
                                                   ("--qos=a", {"SBATCH_CLUSTERS": "serial"})]):
            with self.subTest(extra), mock.patch.dict(os.environ, variables):
                resource = [f"slurm_extra={extra}"]
                self.cluster.set(jobs=[], held=2)
                self.sleep.side_effect = Killed
                self.assertRaises(Killed, self.call, [seed], resource=resource)
                self.sleep.side_effect = None
                self.assertEqual((self.call([seed], resource=resource), self.states()), (0, ["COMPLETED"]))
        self.cluster.set(jobs=[], held=1)
        self.sleep.side_effect = lambda _: signal.raise_signal(signal.SIGTERM)
        self.assertEqual((self.call([9], resource=["slurm_extra=-M b"]), self.states()), (130, ["CANCELLED"]))

    def test_the_variable_that_wins_in_sbatch_names_the_cluster(self):
        self.cluster.set(held=2)
        with mock.patch.dict(os.environ, SBATCH_CLUSTERS="a", SLURM_CLUSTERS="b"):
            with mock.patch.object(JobArray, "_record", autospec=True, side_effect=self.record_once()):
                self.assertRaises(Killed, self.call)
            self.assertEqual((self.call(), self.made(), len(self.arrays())), (0, [1, 2, 3], 1))

    def record_once(self):
        """The call is killed before it can note the cluster that sbatch has answered with."""
        record, known = JobArray._record, set()

        def once(array):
            if array.name in known:
                raise Killed
            known.add(array.name)
            record(array)
        return once

    def test_jobs_that_were_never_listed_are_neither_cancelled_nor_submitted_again(self):
        self.cluster.set(hides=True)
        with mock.patch.object(slurm_jobs, "SILENCE_S", 0):
            for _ in range(2):
                self.assertEqual(self.call(), 2)
                self.assertIn("squeue does not list", self.said)
        self.cluster.set(hides=False)
        self.assertEqual((self.call(), self.made(), len(self.arrays())), (0, [1, 2, 3], 1))

    def test_arrays_grow_again_when_there_is_room(self):
        self.cluster.set(room=[1, 1000])
        self.assertEqual((self.call(range(6)), self.arrays()), (0, ["0-0%100", "0-4%100"]))

    def test_a_call_waits_for_room_while_the_user_has_other_jobs(self):
        self.cluster.set(room=[0], jobs=[{"id": "9", "state": "RUNNING", "name": "other", "folder": "/"}])
        self.sleep.side_effect = lambda _: self.cluster.set(room=[1000])
        with mock.patch.dict(os.environ, NC_SLURM_WAIT_S="0"):
            self.assertEqual((self.call(), self.made()), (0, [1, 2, 3]))
        self.assertIn("QOSMaxSubmitJobPerUserLimit", self.said)

    def test_any_number_of_jobs_at_a_time(self):
        self.assertEqual((self.call(jobs=99999999999), self.arrays()), (0, ["0-2%1000"]))


class Failures(OnSlurm):
    def test_a_job_says_why_it_ended_and_what_helps(self):
        late = "ran out of time: raise --resource runtime=1, or lower --per-job"
        large = "ran out of memory: raise --resource mem_mb=1000"
        for fate, forgets, cause in [
                (["TIMEOUT", ""], False, late), (["OUT_OF_MEMORY", ""], False, large),
                (["TIMEOUT", "*** JOB 7 ON a CANCELLED AT 12:00 DUE TO TIME LIMIT ***"], True, late),
                (["FAILED", "error: Detected 1 oom-kill event(s)"], True, large),
                (["CANCELLED", ""], False, "got cancelled"), (["CANCELLED", None], True, "got cancelled"),
                (["NODE_FAIL", ""], False, "ended in Slurm's state NODE_FAIL"),
                (["FAILED", "mkdir: No space left\n"], False, "failed: mkdir: No space left"),
                (["FAILED", None], False,
                 f"failed without a log: the nodes have to share {self.results.absolute()}")]:
            with self.subTest(fate):
                self.cluster.set(fates={0: fate}, forgets=forgets, held=1)
                self.assertEqual(self.call([1, 2], per_job=2, resource=["runtime=1"]), 1)
                self.assertEqual(self.said.splitlines()[1:], [f"  2 runs whose job {cause}"])

    def test_a_limit_in_the_further_options_is_the_one_to_raise(self):
        for state, extra, lacked in [("TIMEOUT", "--time=5", "time"), ("TIMEOUT", "-t5", "time"),
                                     ("OUT_OF_MEMORY", "--qos=long --mem 2G", "memory")]:
            with self.subTest(extra):
                self.cluster.set(fates={0: [state, ""]})
                self.assertEqual(self.call([1], resource=["runtime=60", f"slurm_extra={extra}"]), 1)
                self.assertIn(f"ran out of {lacked}: raise the limit in --resource slurm_extra", self.said)

    def test_the_next_call_makes_only_the_lost_runs(self):
        self.cluster.set(fates={1: ["CANCELLED", None]})
        self.assertEqual((self.call(), self.made()), (1, [1, 3]))
        self.assertEqual((self.call(), self.made()), (0, [1, 2, 3]))

    def test_a_run_keeps_its_own_error_unless_it_was_killed(self):
        with mock.patch.object(JobArray, "end_of", return_value="OUT_OF_MEMORY"):
            for status, line in [(2, "  run: wrong"), (137, "  1 run whose job ran out of memory")]:
                self.assertEqual(self.call([1], [f"--end={status}"]), 1)
                self.assertIn(line, self.said)

    @mock.patch.dict(os.environ, NC_SLURM_WAIT_S="0")
    def test_a_refusal_is_one_line_with_the_option(self):
        for how, advice in [
                ({"refusal": "Invalid partition name specified"}, "change --resource slurm_partition=x"),
                ({"refusal": "Invalid account or account/partition combination specified"},
                 "set --resource slurm_account=VALUE"),
                ({"refusal": "Memory specification can not be satisfied"}, "change --resource mem_mb=1000"),
                *(({"refusal": limit}, "the limit may count all jobs of your account, or bar the partition: "
                   "call again later, or change --resource slurm_account=VALUE or slurm_partition=x")
                  for limit in ("QOSMaxSubmitJobPerUserLimit", "AssocGrpSubmitJobsLimit",
                                "MaxSubmitJobsPerAccount")),
                ({"refusal": "Invalid job array specification"},
                 "this cluster takes no job arrays, so call the tool without --slurm in a job of your own"),
                ({"refusal": "", "reason": "PartitionTimeLimit"}, "change --resource runtime=60"),
                ({"reason": "PartitionConfig"}, "change --resource runtime=60 or slurm_partition=x")]:
            with self.subTest(how):
                self.cluster.set(**how)
                self.sleep.side_effect = Killed  # instead of waiting for ever
                self.assertEqual(self.call(resource=["slurm_partition=x", "runtime=60"]), 2)
                self.assertEqual(self.said.partition(": ")[2],
                                 f"Slurm refused the jobs: {max(how.values())}; {advice}\n")
        self.assertEqual(self.states(), ["CANCELLED"] * 6)


class SecondCall(OnSlurm):
    def kill_a_call(self):
        self.cluster.set(held=1)
        with mock.patch.object(Interruption, "sleep", side_effect=Killed), self.assertRaises(Killed):
            self.call()
        self.cluster.set(held=2)

    def test_it_waits_for_the_jobs_of_a_killed_call(self):
        self.kill_a_call()
        self.assertEqual((self.call([1, 2, 3, 4]), self.made()), (0, [1, 2, 3, 4]))
        self.assertEqual(self.states(), ["COMPLETED"] * 4)
        self.assertIn("an earlier call has left 3 jobs on Slurm; waiting for 3\n", self.out)
        self.assertFalse(list(self.results.glob("slurm-*")))

    def test_it_keeps_those_whose_reason_may_pass(self):
        self.kill_a_call()
        self.cluster.set(reason="InvalidAccount")
        self.sleep.side_effect = lambda _: self.cluster.set(reason="")
        self.assertEqual((self.call(), self.states()), (0, ["COMPLETED"] * 3))

    def test_it_cancels_those_that_it_does_not_need(self):
        self.kill_a_call()
        self.assertEqual((self.call([2]), self.made()), (0, [2]))
        self.assertEqual(self.states(), ["CANCELLED", "COMPLETED", "CANCELLED"])

    def test_it_cancels_pending_jobs_if_it_has_other_options(self):
        for number, options in enumerate([{"resource": ["runtime=5"]}, {"slurm": False}, {"rerun": True}]):
            with self.subTest(options):
                self.results = Path(str(number))
                self.cluster.set(jobs=[])
                self.kill_a_call()
                self.assertEqual((self.call(**options), self.states()[:3]), (0, ["CANCELLED"] * 3))

    def test_it_submits_nothing_while_slurm_is_silent(self):
        self.cluster.set(silent=2)
        with mock.patch.object(slurm_jobs, "SILENCE_S", 0):
            self.assertEqual([self.call(), self.call(), self.call()], [2, 2, 0])
        self.assertEqual((self.made(), len(self.cluster.state["calls"])), ([1, 2, 3], 1))

    def test_an_interruption_cancels_the_jobs(self):
        self.cluster.set(held=1)
        self.sleep.side_effect = lambda _: signal.raise_signal(signal.SIGTERM)
        self.assertEqual((self.call(), self.states()), (130, ["CANCELLED"] * 3))
        self.assertEqual((self.call(), self.made()), (0, [1, 2, 3]))


class Resources(unittest.TestCase):
    def test_what_snakemake_took(self):
        for texts, options in [
                (["runtime=2*60", "mem=4G"], "--time=120 --mem=4000"),
                (["runtime='1.5h'", "mem_mb=0"], "--time=90"),
                (["runtime=01:00:00", "mem_mb_per_cpu=500"], "--time=01:00:00 --mem-per-cpu=500"),
                (["slurm_partition='a'", "cpus_per_task=2"], "--mem=1000 --cpus-per-task=2 --partition=a"),
                (["slurm_extra='--qos=long --mem=2G'", "constraint=a|b"],
                 "--constraint=a|b --qos=long --mem=2G")]:
            self.assertEqual(sbatch_options(resources_in(texts)), options.split())

    def test_another_name_gets_a_note(self):
        with contextlib.redirect_stderr(io.StringIO()) as said:
            self.assertEqual(sbatch_options(resources_in(["disk_mb=5"])), ["--mem=1000"])
        self.assertIn("disk_mb has no effect: expected one of runtime", said.getvalue())


class Tools(OnSlurm):
    def tool(self, words, folder=".", **variables):
        Path(folder).mkdir(exist_ok=True)
        return subprocess.run([sys.executable, ROOT / "scripts/neural-consensus", *words.split()], cwd=folder,
                              capture_output=True, text=True, env=os.environ | variables)

    def test_wrong_options_give_one_line(self):
        for words, said in [
                ("sweep a.yaml --slurm --resource runtime=soon", "runtime=soon: expected minutes"),
                ("sweep a.yaml --slurm --resource slurm_account", "expected slurm_account=VALUE"),
                ("compare --resource runtime=5", "expected with --slurm"),
                ("compare --slurm --recording=a.csv", "--slurm: expected without --recording"),
                ("adapt --out=a.ncm --per-job=0", "--per-job: expected at least 1")]:
            with self.subTest(words):
                done = self.tool(words)
                self.assertEqual((done.returncode, done.stderr.count("\n")), (2, 1))
                self.assertIn(said, done.stderr)
        self.assertIn("needs Slurm's program sbatch", self.tool("compare --slurm", PATH="").stderr)

    def assert_same_bytes(self, words, *patterns):
        for folder, more in [("here", ""), ("there", " --slurm --per-job 2 --jobs=9 --resource runtime=5")]:
            done = self.tool(words + more, folder)
            self.assertEqual(done.returncode, 0, done.stderr)
        self.assertTrue(self.cluster.state["calls"])
        for pattern in patterns:
            names = [path.relative_to("here") for path in Path("here").glob(pattern)]
            self.assertTrue(names, pattern)
            for name in names:
                self.assertEqual(Path("here", name).read_bytes(), Path("there", name).read_bytes(), name)

    def test_compare_gives_the_same_bytes(self):
        self.assert_same_bytes("compare --question=warnings --runs=1 --nodes=3 --warm-up=2s --duration=10s "
                               "--without=lstm", "results/compare/*.csv", "results/compare/*.md")

    def test_the_card_of_adapt_does_not_say_where_the_runs_were_made(self):
        self.write("beats.csv", "observer,target,sent_s,arrived_s\n"
                   + "".join(f"1,2,{beat / 10},{beat / 10 + 0.01:.2f}\n" for beat in range(50)))
        cards = set()
        for more in ["", "--slurm --per-job 2 --jobs=9 --resource runtime=5"]:
            done = self.tool(f"adapt --recording=beats.csv {more} --out=a.ncm")
            self.assertEqual(done.returncode, 0, done.stderr)
            cards.add(Path("a.ncm.md").read_text())
        self.assertEqual(len(cards), 1)


if __name__ == "__main__":
    unittest.main()
