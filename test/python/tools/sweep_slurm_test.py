# SPDX-License-Identifier: MIT
"""The jobs of a sweep on Slurm."""

import argparse
import os
import subprocess
import sys
import tempfile
import unittest
from importlib.metadata import version
from pathlib import Path

from neural_consensus.sweep import runner
from sweeping import LONG_JOB

# Slurm's programs, as Snakemake uses them: a job that its user cancelled. A Snakemake that takes it for a
# running one hears at last that it failed, so that the test ends.
SBATCH = """\
#!/bin/sh
printf '%s\\n' "$@" >submitted
echo Submitted batch job 7
"""
SACCT = """\
#!/bin/sh
case "$*" in *State*) echo asked >>asked ;; *) exit ;; esac
if [ $(wc -l <asked) -lt 3 ]; then echo "7|CANCELLED by 1000"; else echo "7|FAILED"; fi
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
runpy.run_module("neural_consensus.slurm", run_name="__main__")
"""


@unittest.skipUnless(version("snakemake").startswith("7."), "sweeps on Slurm need Snakemake 7")
class Slurm(unittest.TestCase):
    def test_a_cancelled_job_ends_and_the_checkout_may_have_any_name(self):
        self.check_cancelled_job(["-m", "neural_consensus.slurm"])

    def test_the_same_where_the_folder_of_snakemake_has_no_setter(self):
        self.check_cancelled_job(["-c", WITHOUT_SETTER])

    def check_cancelled_job(self, start: list[str]) -> None:
        with tempfile.TemporaryDirectory() as folder:
            checkout = Path(folder) / "it's a checkout"
            programs = Path(folder) / "programs"
            for place in (checkout / "study", programs):
                place.mkdir(parents=True)
            runner.write_jobs(checkout / "study", [[["true"]]])
            for name, text in (("sbatch", SBATCH), ("sacct", SACCT), ("sinfo", "#!/bin/sh\necho 'all*'\n")):
                (programs / name).write_text(text)
                (programs / name).chmod(0o755)
            command = runner.command_for(Path("study"), argparse.Namespace(slurm=True, jobs=1, resource=[]))
            command[1:3] = start
            environment = {"PATH": f"{programs}:{os.environ['PATH']}", "USER": "me"}
            run = subprocess.run(
                command, cwd=checkout, env={**os.environ, **environment}, capture_output=True, text=True
            )
            self.assertEqual(run.returncode, 1, run.stderr)
            self.assertIn("SLURM status is: 'CANCELLED'", run.stderr)
            submitted = (checkout / "submitted").read_text().splitlines()
            self.assertEqual(submitted[submitted.index("-D") + 1], str(checkout))

    def test_a_job_may_be_longer_than_an_argument(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            runner.write_jobs(Path(folder) / "study", [LONG_JOB])
            command = [sys.executable, "-m", "snakemake", "--snakefile", str(runner.HERE / "Snakefile")]
            command += ["--cores", "1", "--config", "folder=study"]
            run = subprocess.run(command, cwd=folder, capture_output=True, text=True)
            self.assertEqual(run.returncode, 0, run.stderr[-500:])
            self.assertTrue((Path(folder) / "last").exists())


if __name__ == "__main__":
    unittest.main()
