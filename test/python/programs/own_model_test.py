"""Models that were made elsewhere: the example works as it says, and a module that does not offer what
is asked of it is refused in one line."""

import os
import subprocess
import tempfile
import unittest
import zipfile
from pathlib import Path
from typing import List, Tuple

import torch

ROOT = Path(__file__).parents[3]
PROGRAMS = Path(os.environ.get("NC_PROGRAMS", ROOT / "build/bin"))


def run(program, *options):
    return subprocess.run([program, *options], capture_output=True, text=True, cwd=ROOT)


class Bare(torch.nn.Module):
    features: List[str]
    classes: List[str]
    state: int
    width: int

    def __init__(self, features: List[str], classes: List[str], state: int = 0, width: int = 6):
        super().__init__()
        self.features, self.classes, self.state, self.width = features, classes, state, width

    def forward(self, rows: torch.Tensor, state: torch.Tensor) -> Tuple[torch.Tensor, torch.Tensor]:
        return torch.zeros(rows.size(0), self.width), state


def as_if_saved_on_a_gpu(path, saved):
    """Copies a module. An archive names the device of each tensor; the rest is the same wherever it was saved."""
    def text(letters):
        return b"X" + len(letters).to_bytes(4, "little") + letters

    with zipfile.ZipFile(path) as module, zipfile.ZipFile(saved, "w") as copy:
        assert any(text(b"cpu") in module.read(name) for name in module.namelist())
        for name in module.namelist():
            copy.writestr(name, module.read(name).replace(text(b"cpu"), text(b"cuda:0")))


class OwnModel(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = tempfile.TemporaryDirectory()
        cls.place = Path(cls.folder.name)
        made = run(
            PROGRAMS / "consensus-scenario", "--quiet", "--duration=60s", "--observations", f"--out={cls.place}/run",
            "--fault=host-crash@20s+10s", "--fault=slow-cpu@40s+10s:delay=50ms",
        )
        assert made.returncode == 0, made.stderr
        cls.rows = (cls.place / "run/observations.csv").read_text().partition("\n")[0].split(",")[3:]
        cls.classes = ["healthy", "pre-failure", "crashed", "byzantine", "partitioned", "slow"]

    @classmethod
    def tearDownClass(cls):
        cls.folder.cleanup()

    def scenario_with(self, model):
        return run(
            PROGRAMS / "consensus-scenario", "--quiet", "--duration=30s", f"--detector=neural:model={model}",
            "--fault=host-crash@20s", f"--out={self.place}/with",
        )

    def test_the_example_learns_a_detector_that_notices_a_crash(self):
        example = ROOT / "examples/a-model-of-your-own.py"
        taught = run("/usr/bin/python3", example, self.place / "run", self.place / "mine.pt")
        self.assertEqual(taught.returncode, 0, taught.stderr)
        self.assertEqual(self.scenario_with(self.place / "mine.pt").stderr, "")
        last = [line.split(",") for line in (self.place / "with/verdicts.csv").read_text().splitlines()[-16:]]
        self.assertEqual([row[3] for row in last].count("crashed"), 4, "by all who are left")

    def test_the_example_in_python_trains_and_then_notices_a_crash(self):
        def call(*command):
            done = subprocess.run(command, capture_output=True, text=True, cwd=self.place, env=os.environ | {"PATH": "/usr/bin"})
            self.assertEqual(done.returncode, 0, done.stderr)
            return done.stdout

        scenario = PROGRAMS / "consensus-scenario"
        call(scenario, "--duration=30s", "--observations", "--profile=vitals", "--out=wide", "--fault=host-crash@10s+10s")
        example = ROOT / "examples/a-model-in-python.py"
        call("python3", example, "wide")
        printed = call(scenario, "--duration=15s", f"--detector=neural:model={example}", "--fault=host-crash@10s", "--RngRun=2")
        self.assertIn("crashed  right", printed)

    def test_a_module_that_was_saved_on_a_gpu_runs_without_one(self):
        module = Bare(self.rows, self.classes)
        module.register_buffer("weights", torch.ones(3))
        torch.jit.script(module).save(self.place / "here.pt")
        as_if_saved_on_a_gpu(self.place / "here.pt", self.place / "gpu.pt")
        result = self.scenario_with(self.place / "gpu.pt")
        self.assertEqual((result.returncode, result.stderr), (0, ""))

    def test_a_traced_module_is_told_what_to_change(self):
        traced = torch.jit.trace(Bare(self.rows, self.classes), (torch.zeros(2, 16), torch.zeros(2, 0)))
        traced.save(self.place / "traced.pt")
        refused = self.scenario_with(self.place / "traced.pt")
        self.assertEqual((refused.returncode, refused.stderr.count("\n")), (2, 1), refused.stderr)
        self.assertIn("torch.jit.trace drops attributes: save a classifier with torch.jit.script", refused.stderr)

    def test_weights_alone_are_no_module(self):
        torch.save(torch.nn.Linear(2, 2).state_dict(), self.place / "weights.pth")
        refused = self.scenario_with(self.place / "weights.pth")
        self.assertEqual((refused.returncode, refused.stderr.count("\n")), (2, 1), refused.stderr)
        self.assertIn("torch.jit.script(module).save()", refused.stderr)

    def test_what_does_not_offer_what_is_asked_is_refused(self):
        for what, module in {
            "features and the classes": Bare(["phase_of_the_moon"], self.classes),
            "classes of this version": Bare(self.rows, self.classes[::-1]),
            "'state', a whole number": Bare(self.rows, self.classes, state=-1),
            "finite logits, [2, 6]": Bare(self.rows, self.classes, width=5),
            "'features', a list": torch.nn.Linear(2, 2),
        }.items():
            path = self.place / "bad.pt"
            torch.jit.script(module).save(path)
            refused = self.scenario_with(path)
            self.assertNotEqual(refused.returncode, 0, what)
            self.assertIn(what, refused.stderr)
            self.assertIn("bad.pt", refused.stderr)
            self.assertEqual(refused.stderr.count("\n"), 1, refused.stderr)


if __name__ == "__main__":
    unittest.main()
