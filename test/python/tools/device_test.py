# SPDX-License-Identifier: MIT
"""--device=cuda is refused at once without a GPU, and asks Slurm for one."""

import os
import subprocess
import sys
import unittest

from simulating import PROGRAMS, ROOT, Runs
from small_slurm import SmallSlurm

from neural_consensus.adapt.device import DRIVER

TOOL = [sys.executable, "-m", "neural_consensus.command"]
# It notes its options, and lets the processor stand in for the GPU.
SRUN = """#!/bin/bash
echo "$@" >>"$0.log"
[ -z "$REFUSAL" ] || { echo "srun: error: $REFUSAL" >&2; exit 1; }
while [[ $1 == --* ]]; do shift; done
exec "${@/--device=cuda/--device=cpu}"
"""


class Device(Runs):
    def run_with(self, *command, **environment):
        return subprocess.run([*command, "--device=cuda"], cwd=self.place, capture_output=True, text=True,
                              env={**os.environ, "PYTHONPATH": str(ROOT / "python"), **environment})

    @unittest.skipIf(os.path.exists(DRIVER), "this machine has a GPU")
    def test_it_is_refused_before_any_data_is_read_or_made(self):
        for command in ([PROGRAMS / "train-detector", "--data=none", "--type=streaming"], [*TOOL, "adapt"],
                        [PROGRAMS / "adapt-detector", "--data=none", "--model=neural"], [*TOOL, "transfer"],
                        [*TOOL, "adapt", f"--model={ROOT}/examples/a-model-in-python.py"]):
            with self.subTest(command):
                refused = self.run_with(*command, "--out=out.py")
                self.assertEqual((refused.returncode, refused.stderr.count("\n")), (2, 1))
                self.assertIn("expected a GPU", refused.stderr)
                self.assertEqual(list(self.place.iterdir()), [])

    def test_on_slurm_only_the_training_asks_for_a_gpu(self):
        slurm = SmallSlurm(self.place / "slurm")
        path = slurm.install()
        (slurm.folder / "srun").write_text(SRUN)
        (slurm.folder / "srun").chmod(0o755)
        adapt = [*TOOL, "adapt", "--quick", "--slurm", "--resource=runtime=9", "--nodes=3", "--minutes=1",
                 "--runs=1", "--warm-up=2s", "--duration=10s", "--out=mine.ncm"]
        refused = self.run_with(*adapt, PATH=path, REFUSAL="Invalid generic resource")
        self.assertEqual((refused.returncode, slurm.state["jobs"]), (2, []))
        self.assertIn("no GPU for a training: Invalid generic resource", refused.stderr)
        done = self.run_with(*adapt, PATH=path)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertRegex((slurm.folder / "srun.log").read_text(),
                         "--gpus=1 --time=9 .*adapt-detector .*--device=cuda")
        self.assertNotIn("gpus", str(slurm.state["jobs"]))
