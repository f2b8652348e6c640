# SPDX-License-Identifier: MIT
"""The steps of a study on a stand-in for Slurm. scripts/try-slurm.sh tries the real one."""

import os
import shutil
import subprocess
import sys
import unittest
from importlib.metadata import version
from pathlib import Path

from small_slurm import SmallSlurm
from sweeping import InFolder

ROOT = Path(__file__).resolve().parents[3]
STUDY = """\
import os
import of_the_user

rule large:
    output: "made"
    threads: int(os.environ["NC_JOB_CORES"])
    resources: mem_mb=3000
    shell: "touch made"
"""
FROM_SHARD = """\
from workflow.shared import memory

rule:
    output: "shard"
    shell: "truncate --size=100M shard"

for name, function in {"rows": memory.of_rows, "trees": memory.of_trees}.items():
    rule:
        input: "shard"
        output: name
        threads: 4
        resources: mem_mb=function
        shell: "echo {resources.mem_mb} >{output}"
"""
# Gives Snakemake the property without a setter that it has from 7.30.2 on, and runs the module.
WITHOUT_SETTER = """\
import runpy
from snakemake.workflow import Workflow

def init(self, *arguments, original=Workflow.__init__, **named):
    original(self, *arguments, **named)
    folder = self.workdir_init
    Workflow.workdir_init = property(lambda _: folder)

Workflow.__init__ = init
runpy.run_module("workflow.shared.snakemake_7", run_name="__main__")
"""
ON_SLURM = ["--slurm", "--jobs=1", "--max-status-checks-per-second=1"]


class InCheckout(InFolder):
    """Has scripts/workflow.sh with a study of one step."""

    def setUp(self):
        super().setUp()
        self.cluster = SmallSlurm("slurm")
        self.write("modules/of_the_user.py", "")
        self.environment = {"PATH": f"{os.getcwd()}/bin:{self.cluster.install()}", "HOME": os.getcwd(),
                            "PYTHONPATH": f"{os.getcwd()}/modules"}  # and no USER
        self.checkout = Path("it's a checkout").absolute()
        self.write(self.checkout / "workflow/Snakefile", STUDY)
        self.write_program(self.checkout / "build/bin/train-detector", "")
        (self.checkout / "scripts").mkdir()
        shutil.copy(ROOT / "scripts/workflow.sh", self.checkout / "scripts")
        for name in ("python", "workflow/shared"):
            (self.checkout / name).symlink_to(ROOT / name)

    def write_program(self, name, text):
        self.write(name, f"#!/bin/sh\n{text}\n")
        Path(name).chmod(0o755)

    def call(self, *words, start=("scripts/workflow.sh",), **variables):
        done = subprocess.run([*start, "large", *words], cwd=self.checkout, env=self.environment | variables,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=300)
        self.said = done.stdout
        return done.returncode

    def states(self):
        return [job["state"] for job in self.cluster.state["jobs"]]


class Cores(InCheckout):
    def install(self, version):
        self.write_program("bin/snakemake", f'[ "$1" != --version ] || exec echo {version}\n'
                                            'echo "${NC_JOB_CORES:-all}: $*"')

    def test_a_job_fits_the_nodes_and_the_executor_is_passed_on(self):
        self.install("9.1.0")
        for nodes, words, cores in [([64, 128], "--executor slurm", 4), ([16, 2], "--executor=slurm", 2),
                                    ([16, 2], "-e slurm --job-cores 16", 16), ([1], "--executor lsf", 4)]:
            with self.subTest(words):
                self.cluster.set(cores=nodes)
                self.assertEqual(self.call(*words.split()), 0)
                self.assertIn(f"{cores}: large {words.partition(' --job')[0]} --snakefile", self.said)
                self.assertIn(" --cores 100000 ", self.said)

    def test_one_machine_gives_all_cores_unless_told(self):
        self.install("9.1.0")
        for words, cores in [([], "all"), (["--job-cores=1"], "1")]:
            self.assertEqual(self.call(*words), 0)
            self.assertTrue(self.said.startswith(f"{cores}: large --snakefile"), self.said)
        self.assertIn(" --cores 1 ", self.said)  # so a step that takes all cores still runs alone

    def test_wrong_options_give_one_line(self):
        self.install("7.21.0")
        for words, said in [("--slurm --job-cores=9", "at most 8, the cores of the largest node"),
                            ("--job-cores=0", "a number above 0"), ("--job-cores", "a number above 0"),
                            ("--executor slurm", "with this one, use --slurm")]:
            with self.subTest(words):
                self.assertEqual((self.call(*words.split()), self.said.count("\n")), (2, 1))
                self.assertIn(said, self.said)


class Memory(InFolder):
    def test_it_follows_an_input_that_the_same_call_makes(self):
        self.write("Snakefile", FROM_SHARD)
        done = subprocess.run([sys.executable, "-m", "snakemake", "--cores=4", "rows", "trees"],
                              env=os.environ | {"PYTHONPATH": f"{ROOT}:{ROOT}/python"}, capture_output=True)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertEqual([int(Path(name).read_text()) for name in ("rows", "trees")], [3000, 4400])

    def test_a_large_step_asks_for_its_cores_and_memory(self):
        done = subprocess.run(
            [sys.executable, "-m", "snakemake", "--snakefile=workflow/Snakefile", "--cores=100", "--nolock",
             "--dry-run", "--forceall", "false_positives_smoke"],
            cwd=ROOT, env=os.environ | {"NC_JOB_CORES": "3"}, capture_output=True, text=True)
        self.assertRegex(done.stdout, r"threads: 3\n.*mem_mb=4000\b", done.stderr)


@unittest.skipUnless(version("snakemake").startswith("7.2"), "the stand-in for Slurm knows Snakemake 7.21")
class Jobs(InCheckout):
    def test_a_job_without_time_or_memory_names_the_option(self):
        for state, said in [("TIMEOUT", "reached its time limit; set --default-resources runtime=VALUE"),
                            ("OUT_OF_MEMORY", "ran out of memory; change --set-resources large:mem_mb=3000")]:
            self.cluster.set(fates={0: [state, None]})
            self.assertEqual(self.call(*ON_SLURM), 1)
            self.assertIn(f"a job of large {said}\n", self.said)

    def test_a_job_that_fits_no_node_of_its_partition_is_given_up(self):
        self.environment["NC_SLURM_WAIT_S"] = "0"
        self.cluster.set(reason="PartitionConfig")
        self.assertEqual((self.call(*ON_SLURM), self.states()), (1, ["CANCELLED"]))
        self.assertIn("refused the job of large: PartitionConfig; change --job-cores=4\n", self.said)

    def test_a_hopeless_reason_may_pass(self):
        self.cluster.set(reason="InvalidAccount", lasts=3, fates={0: ["FAILED", None]})
        self.assertEqual((self.call(*ON_SLURM), self.states()), (1, ["FAILED"]))
        self.assertIn("for the reason InvalidAccount", self.said)

    def test_a_refusal_names_the_option(self):
        self.cluster.set(refusal="Invalid partition name specified")
        self.assertEqual(self.call(*ON_SLURM), 1)
        self.assertIn("name specified; set --default-resources slurm_partition=VALUE\n", self.said)

    def test_nothing_is_submitted_to_a_cluster_where_it_would_be_lost(self):
        self.cluster.set(jobs=[])
        self.assertEqual((self.call(*ON_SLURM, SBATCH_CLUSTERS="serial"), self.states()), (1, []))
        self.assertIn("cannot follow jobs on the cluster serial", self.said)

    def test_the_jobs_of_a_killed_call_are_cancelled_and_no_others(self):
        others = [("snakejob_large_0", self.checkout), ("snakejob_large_0", "/"), ("mine", self.checkout)]
        self.cluster.set(fates={0: ["FAILED", None]}, jobs=[
            {"id": str(90 + number), "state": "RUNNING", "name": name, "folder": str(folder)}
            for number, (name, folder) in enumerate(others)])
        self.assertEqual(self.call(*ON_SLURM), 1)
        self.assertEqual(self.states(), ["CANCELLED", "RUNNING", "RUNNING", "FAILED"])

    def test_a_cancelled_job_ends_and_the_checkout_may_have_any_name(self):
        self.cluster.set(fates={0: ["CANCELLED", None]}, forgets=True)
        without_setter = [sys.executable, "-c", WITHOUT_SETTER, "--cores=4"]
        modules = f"{self.environment['PYTHONPATH']}:{ROOT}/python"
        for how in [{}, {"start": without_setter, "USER": "me", "NC_JOB_CORES": "1", "PYTHONPATH": modules}]:
            self.assertEqual(self.call(*ON_SLURM, **how), 1)
            self.assertIn("SLURM status is: 'CANCELLED'", self.said)
            self.assertEqual(self.cluster.state["calls"][-1]["chdir"], str(self.checkout))


if __name__ == "__main__":
    unittest.main()
