# SPDX-License-Identifier: MIT
"""A stored file may name options that no longer exist, but a command line may not."""

import tempfile
import unittest
from pathlib import Path

from replaying import run

RETIRED = {"silence-trace": "true", "label-strategy": "plan,state",
           "ns3::NeuralFailureDetector::SlownessAlarm": "true", "ns3::NeuralObserver::WindowLength": "5"}
SHORT = ["consensus-scenario", "--quiet", "--duration=3s", "--detector=neural"]


class RetiredOptions(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.place = Path(folder.name)

    def files_of(self, name):
        return {file.name: file.read_bytes() for file in (self.place / name).iterdir()}

    def test_a_stored_file_runs_without_them_and_says_so(self):
        lines = [f"{name} = {value}\n" for name, value in RETIRED.items()]
        (self.place / "stored.ini").write_text("".join(lines))
        done = run(*SHORT, f"--config={self.place}/stored.ini", f"--out={self.place}/stored")
        self.assertEqual([name for name in RETIRED if f"runs without {name}," in done.stderr], list(RETIRED))
        run(*SHORT, f"--out={self.place}/plain").check_returncode()
        self.assertEqual(self.files_of("stored"), self.files_of("plain"))

    def test_their_defaults_get_no_word(self):
        (self.place / "stored.ini").write_text("Silence-Trace = false\nlabel-strategy = plan\n")
        done = run(*SHORT, f"--config={self.place}/stored.ini")
        self.assertEqual((done.returncode, done.stderr), (0, ""))

    def test_the_command_line_refuses_them(self):
        for name, value in RETIRED.items():
            self.assertEqual(run(*SHORT, f"--{name}={value}", f"--out={self.place}/run").returncode, 2, name)

    def test_a_stored_replay_may_have_the_key_worth(self):
        run(*SHORT, "--heartbeat-trace", f"--out={self.place}/run").check_returncode()
        replay = ["replay-detectors", "--quiet", "--warmup=0", f"--recording={self.place}/run/heartbeats.csv"]
        (self.place / "stored.ini").write_text("detector = neural:worth=50\n")
        run(*replay, f"--config={self.place}/stored.ini", f"--qos={self.place}/stored.csv").check_returncode()
        run(*replay, "--detector=neural:cost=50", f"--qos={self.place}/typed.csv").check_returncode()
        self.assertEqual((self.place / "stored.csv").read_text(), (self.place / "typed.csv").read_text())
        self.assertEqual(run(*replay, "--detector=neural:worth=50").returncode, 2)


if __name__ == "__main__":
    unittest.main()
