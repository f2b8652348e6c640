"""What programs print is there as a whole, or they fail and name the output."""

import os
import signal
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

SCRIPTS = Path(__file__).parents[3] / "scripts"
NETWORK = "from,to,delay,rate,loss\na,b,5ms,,\n"
INPUTS = {
    "import-network": NETWORK,
    "import-recording": "seq,sent_s,arrived_s\n0,1,2\n",
    "import-history": "0 :invoke :read nil\n0 :ok :read 3\n",
}
# Host c never answers.
PING = """#!/bin/sh
for host; do :; done
echo "PING $host (192.0.2.7) 56(84) bytes of data."
[ "$host" = c ] || echo "[100.010] 64 bytes from 192.0.2.7: icmp_seq=1 ttl=64 time=10.0 ms"
"""


class Outputs(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        (self.folder / "ping").write_text(PING)
        (self.folder / "ping").chmod(0o755)
        for program, text in INPUTS.items():
            (self.folder / program).write_text(text)

    def start(self, program, *arguments, stdout=subprocess.PIPE, command=()):
        environment = {**os.environ, "PATH": f"{self.folder}:{os.environ['PATH']}"}
        words = [SCRIPTS / program] if program.endswith(".py") else [SCRIPTS / "neural-consensus", program]
        return subprocess.run([*command, sys.executable, *words, *arguments], cwd=self.folder,
                              env=environment, stdout=stdout, stderr=subprocess.PIPE, text=True)

    def test_lost_output_is_an_error_that_names_it(self):
        closed = ("sh", "-c", 'exec "$@" >&-', "sh")
        for program, *arguments in [*((program, program) for program in INPUTS),
                                    ("measure-network", "--minutes=0.01", "b"),
                                    ("measure-network", "--help"), ("import-network", "--help"),
                                    ("progress.py", "Building", "true"),
                                    ("raft-mutants.py", "--help"), ("tendermint-mutants.py", "--help")]:
            with self.subTest(program), open("/dev/full", "w") as full:
                for done in (self.start(program, *arguments, stdout=full),
                             self.start(program, *arguments, command=closed)):
                    self.assertEqual(done.returncode, 2, done.stderr)
                    self.assertRegex(done.stderr.splitlines()[-1], rf"^(neural-consensus )?{program}: "
                                     "standard output: (No space left on device|closed), expected")
                    self.assertNotIn("Traceback", done.stderr)

    def test_a_file_appears_whole_or_not_at_all(self):
        out = self.folder / "out.csv"
        before = sorted(os.listdir(self.folder))
        (self.folder / "bad").write_text("seq,sent_s,arrived_s\n0,1,2\n1,x,3\n")
        done = self.start("import-recording", "--out=out.csv", "bad")
        self.assertIn("bad:3: sent 'x'", done.stderr)
        self.assertEqual(sorted(os.listdir(self.folder)), sorted([*before, "bad"]))
        out.write_text("old")
        out.chmod(0o640)
        self.start("import-recording", "--out=out.csv", "bad")
        self.assertEqual(out.read_text(), "old")
        done = self.start("import-network", "--out=out.csv", "import-network")
        self.assertEqual((done.returncode, done.stdout, out.read_text()), (0, "", NETWORK), done.stderr)
        self.assertEqual(out.stat().st_mode & 0o777, 0o640)
        self.assertEqual(sorted(os.listdir(self.folder)), sorted([*before, "bad", "out.csv"]))
        for name, reason in [("/dev/full", "No space left on device"), ("none/out", "No such file")]:
            done = self.start("import-network", f"--out={name}", "import-network")
            self.assertEqual(done.returncode, 2)
            self.assertIn(f"import-network: {name}: {reason}", done.stderr)

    def test_an_interrupted_program_leaves_nothing(self):
        os.mkfifo(self.folder / "input")
        before = sorted(os.listdir(self.folder))
        program = subprocess.Popen([SCRIPTS / "neural-consensus", "import-history", "--out=out", "input"],
                                   cwd=self.folder)
        while program.poll() is None and sorted(os.listdir(self.folder)) == before:
            time.sleep(0.01)
        program.send_signal(signal.SIGINT)
        self.assertEqual(program.wait(), 128 + signal.SIGINT)
        self.assertEqual(sorted(os.listdir(self.folder)), before)

    def test_no_program_overwrites_its_input(self):
        (self.folder / "link").symlink_to("import-network")
        for program, text in INPUTS.items():
            with self.subTest(program), open(self.folder / program, "a") as appended:
                for done in (self.start(program, f"--out={program}", program),
                             self.start(program, program, stdout=appended)):
                    self.assertEqual(done.returncode, 2)
                    self.assertIn(f"{program}: {program}: is also the output", done.stderr)
                self.assertEqual((self.folder / program).read_text(), text)
        self.assertEqual(self.start("import-network", "--out=link", "import-network").returncode, 2)

    def test_measured_hosts_without_an_answer_do_not_stop_the_others(self):
        done = self.start("measure-network", "--minutes=0.0034", "c", "b")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn("no answer from c: all packets", done.stderr)
        rows = [line.split(",") for line in done.stdout.splitlines()]
        self.assertEqual([row[2:] for row in rows[1:]], [["b", "10ms", ""], ["c", "", "1"]])

    def test_a_measured_recording_has_each_host_as_a_target(self):
        done = self.start("measure-network", "--recording", "--minutes=0.0034", "b", "d", "c")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertEqual(done.stdout, "observer,target,seq,sent_s,arrived_s,kind\n"
                         "1,2,1,100.000000,100.010000,rtt\n1,3,1,100.000000,100.010000,rtt\n")
        done = self.start("measure-network", "--recording", "--minutes=0.0034", "c")
        self.assertEqual((done.returncode, done.stdout), (2, ""))
        self.assertIn("measure-network: no answer from c", done.stderr)

    def test_names_of_measured_hosts_are_no_formulas(self):
        for name in ("=1+1", "@b", "a,b"):
            done = self.start("measure-network", name)
            self.assertEqual((done.returncode, done.stdout), (2, ""))
            self.assertIn(f"measure-network: {name!r}, expected the name or the address", done.stderr)


if __name__ == "__main__":
    unittest.main()
