# SPDX-License-Identifier: MIT
"""The jobs of a sweep on one machine."""

import io
import os
import shutil
import signal
import subprocess
import tempfile
import unittest
from pathlib import Path

from neural_consensus.sweep import local_jobs
from sweeping import LONG_JOB, InFolder

ROOT = Path(__file__).parents[3]
PROGRAM = """\
#!/bin/sh
for option; do
  case "$option" in --out=*) folder=${option#--out=} ;; esac
done
echo '{"clients": {"throughput_per_s": 5}}' >"$folder/summary.json"
"""
SWEEP = '"$PWD/scripts/neural-consensus" sweep a.yaml'
PRIVATE = ["unshare", "--user", "--map-root-user", "--mount"]


@unittest.skipIf(subprocess.run([*PRIVATE, "true"], capture_output=True).returncode, "unshare is not allowed")
class Checkout(unittest.TestCase):
    def test_without_room_for_results_a_sweep_ends_with_one_line(self):
        cases = {
            "true": (0, ""),
            "mount --bind . . && mount -o remount,ro,bind . && cd .": (2, "results/a: Read-only file system"),
            "mount -t tmpfs -o size=4k x results && date >results/b":
                (2, "results/a: No space left on device"),
        }
        for preparation, (status, said) in cases.items():
            with self.subTest(preparation), tempfile.TemporaryDirectory() as folder:
                checkout = Path(folder) / "it's a checkout"
                for name in ("scripts", "python"):
                    shutil.copytree(ROOT / name, checkout / name)
                shutil.copy(ROOT / "pyproject.toml", checkout)
                for name in ("build/bin", "results"):
                    (checkout / name).mkdir(parents=True)
                (checkout / "a.yaml").write_text("options: {nodes: 3}")
                (checkout / "build/bin/consensus-scenario").write_text(PROGRAM)
                (checkout / "build/bin/consensus-scenario").chmod(0o755)
                command = [*PRIVATE, "sh", "-c", f"{preparation} && exec {SWEEP}"]
                environment = os.environ | {"NC_PROGRAMS": str(checkout / "build/bin")}
                run = subprocess.run(command, cwd=checkout, env=environment, capture_output=True, text=True)
                self.assertEqual(run.returncode, status)
                self.assertEqual(run.stderr, f"neural-consensus sweep: {said}\n" if said else "")

    def test_a_full_disk_is_named(self):
        for words in ("adapt --quick --nodes=3 --out=a.ncm --work", "compare --without=lstm --out"):
            with self.subTest(words), tempfile.TemporaryDirectory() as folder:
                fill = "mkdir full && mount -t tmpfs -o size=4k x full && date >full/other"
                command = [*PRIVATE, "sh", "-c", f'{fill} && exec "$0" {words}=full/mine',
                           ROOT / "scripts/neural-consensus"]
                run = subprocess.run(command, cwd=folder, capture_output=True, text=True)
                self.assertEqual(run.returncode, 2)
                self.assertRegex(run.stderr, ": full/mine: No space left on device\n$")


class Jobs(InFolder):
    def test_a_job_may_be_longer_than_an_argument(self) -> None:
        log = io.StringIO()
        self.assertTrue(local_jobs.run("a", [LONG_JOB], 1, Path("study"), log))
        self.assertEqual(log.getvalue(), "")
        self.assertTrue(Path("last").exists())

    def test_a_hangup_ends_a_sweep_unless_it_is_ignored(self) -> None:
        for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
            self.addCleanup(signal.signal, number, signal.getsignal(number))
        command = ["sh", "-c", f"sleep 0.1; kill -HUP {os.getpid()}; sleep 0.2"]
        for before, goes_on in ((signal.SIG_IGN, True), (signal.SIG_DFL, False)):
            with self.subTest(before):
                signal.signal(signal.SIGHUP, before)
                self.assertEqual(local_jobs.run("a", [[command]], 1, Path("study"), io.StringIO()), goes_on)


if __name__ == "__main__":
    unittest.main()
