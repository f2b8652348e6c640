# SPDX-License-Identifier: MIT
"""A forecast in TorchScript decides in replays and in simulations."""

import json
import os
import subprocess
import sys
import unittest
from unittest import mock

import pandas as pd
import torch
from replaying import PROGRAMS, ROOT, Replaying, run, table_in, write_hour


class NeverLaterThan(torch.nn.Module):
    def __init__(self, periods: float):
        super().__init__()
        self.periods = periods

    def forward(self, inputs: torch.Tensor, lateness: torch.Tensor) -> torch.Tensor:
        return (lateness < self.periods).float().expand(inputs.size(0), -1)


class Rising(torch.nn.Module):
    def forward(self, inputs: torch.Tensor, lateness: torch.Tensor) -> torch.Tensor:
        return (lateness / (1 + lateness)).unsqueeze(0)


class Narrow(torch.nn.Module):
    def forward(self, inputs: torch.Tensor, lateness: torch.Tensor) -> torch.Tensor:
        return inputs @ torch.ones(3, 80)


class OwnForecast(Replaying):
    def saved(self, module):
        module.save(self.place / "mine.pt")
        return self.place / "mine.pt"

    def test_a_scripted_or_traced_module_sets_the_deadline(self):
        write_hour(self.trace)
        example = (torch.zeros(1, 104), torch.ones(80))
        for module in (torch.jit.script(NeverLaterThan(4.5)), torch.jit.trace(NeverLaterThan(4.5), example)):
            path = self.saved(module)
            printed = self.replay(f"--detector=neural:forecast={path},cost=1000,fixed-timeout:timeout=0.55",
                                  "--warmup=10")
            own, timeout = table_in(printed).iloc[:, 2:].values.tolist()
            self.assertEqual(own, timeout)
            self.assertIn(f"decided by the forecast of {path}", printed)

    def test_in_a_simulation_it_decides_while_the_model_classifies(self):
        path = self.saved(torch.jit.script(NeverLaterThan(6)))
        done = run("consensus-scenario", "--quiet", "--duration=15s", "--fault=host-crash@10s",
                   f"--detector=neural,neural:forecast={path}", f"--out={self.place}/run")
        self.assertEqual((done.returncode, done.stderr), (0, ""))
        summary = json.loads((self.place / "run/summary.json").read_text())
        crash, own = summary["faults"][0], f"neural:forecast={path}"
        self.assertTrue(0.6 <= crash["suspected"][own]["median_s"] <= 0.71, crash["suspected"])
        self.assertEqual(crash["named_by"][own], crash["named_by"]["neural"])
        self.assertEqual(summary["detectors"][own]["decided_by"], f"the forecast of {path}")
        self.assertIn(str(path), summary["models"])

    def test_a_run_records_the_module_that_the_attribute_names(self):
        path = self.saved(torch.jit.script(NeverLaterThan(6)))
        with mock.patch.dict(os.environ, NC_USED_FILES=str(self.place / "used")):
            run("consensus-scenario", "--quiet", "--duration=1s", "--detector=neural:classes=0",
                f"--ns3::NeuralFailureDetector::Forecast={path}", f"--out={self.place}/run")
        self.assertIn(str(path), (self.place / "used").read_text().split("\0"))
        self.assertIn(str(path), json.loads((self.place / "run/summary.json").read_text())["models"])

    def test_a_module_that_is_no_forecast_is_refused_in_one_line(self):
        write_hour(self.trace)
        for module, cause in ((Rising(), "got the chance"), (Narrow(), "shapes cannot be multiplied"),
                              (torch.nn.Linear(104, 80), "at most 2 argument")):
            refusal = self.refusal(f"--detector=neural:forecast={self.saved(torch.jit.script(module))}")
            self.assertIn("mine.pt: expected forward(inputs [1, 104], lateness [80])", refusal)
            self.assertIn(cause, refusal)

    def test_the_example_is_short_and_stands_in_one_table_with_the_shipped_forecast(self):
        example = ROOT / "examples/a-forecast-of-your-own.py"
        self.assertLess(len(example.read_text().splitlines()), 80)
        write_hour(self.trace)
        pd.read_csv(self.trace).head(6000).to_csv(self.trace, index=False)
        done = subprocess.run([sys.executable, example, self.trace, self.trace, self.place / "mine.pt"],
                              capture_output=True, text=True, env={"NC_PROGRAMS": str(PROGRAMS)})
        self.assertEqual((done.returncode, done.stderr), (0, ""))
        table = table_in(done.stdout)
        self.assertEqual(list(table.detector), ["neural", "neural", "fixed-timeout"] * 2)
        self.assertIn("mine.pt", table["quickest setting"][0])
        self.assertLess(float(table["T_D mean"][0]), 1, "it has learned that no silence lasts longer")


if __name__ == "__main__":
    unittest.main()
