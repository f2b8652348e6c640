#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A forecast of your own: trained in PyTorch on recordings of heartbeats, and judged beside the shipped one.

    /usr/bin/python3 examples/a-forecast-of-your-own.py TRAINING.csv... TEST.csv FORECAST.pt

doc/how-to/training.md, "A forecast from PyTorch", has commands that make such recordings.
"""

import os
import subprocess
import sys
import tempfile
from pathlib import Path

import pandas as pd
import torch

REPLAY = Path(os.environ.get("NC_PROGRAMS", Path(__file__).parents[1] / "build/bin")) / "replay-detectors"
PARTS = 3


class Forecast(torch.nn.Module):
    """Takes the lateness of the next heartbeat for a mixture of log-logistic distributions."""

    def __init__(self, inputs: torch.Tensor):
        super().__init__()
        self.register_buffer("mean", inputs.mean(0))
        self.register_buffer("scale", inputs.std(0) + 0.5)
        self.layers = torch.nn.Sequential(
            torch.nn.Linear(inputs.size(1), 32), torch.nn.ReLU(), torch.nn.Linear(32, 3 * PARTS))

    def forward(self, inputs: torch.Tensor, lateness: torch.Tensor) -> torch.Tensor:
        """For inputs [n, 104] and moments [m] in periods, the chances [n, m] that the heartbeat is later."""
        weight, location, width = self.layers((inputs - self.mean) / self.scale).unsqueeze(2).chunk(3, 1)
        later = torch.sigmoid((location - lateness.log()) / (torch.nn.functional.softplus(width) + 0.1))
        return (weight.softmax(1) * later).sum(1)


def heartbeats_of(recording: str) -> pd.DataFrame:
    """A row for each heartbeat: what the observer knew, and how late the next one was."""
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run([REPLAY, f"--recording={recording}", f"--inputs={folder}/inputs.csv"], check=True)
        return pd.read_csv(f"{folder}/inputs.csv").dropna()


def train(rows: pd.DataFrame) -> torch.jit.ScriptModule:
    first = rows.columns.get_loc("last_delay")
    inputs = torch.tensor(rows.iloc[:, first:first + 104].to_numpy(), dtype=torch.float32)
    lateness = torch.tensor(rows.next_lateness.to_numpy(), dtype=torch.float32)
    moments = torch.logspace(-2, 2, 25)
    torch.manual_seed(1)
    torch.set_num_threads(1)
    forecast = Forecast(inputs)
    optimiser = torch.optim.AdamW(forecast.parameters(), lr=0.003, weight_decay=0.3)
    for _ in range(1500):
        batch = torch.randint(len(inputs), (1024,))
        chances = forecast(inputs[batch], moments).clamp(1e-9, 1 - 1e-6)
        loss = torch.nn.functional.binary_cross_entropy(chances, (lateness[batch, None] > moments).float())
        optimiser.zero_grad()
        loss.backward()
        optimiser.step()
    return torch.jit.trace(forecast.eval(), (inputs[:1], moments))


if __name__ == "__main__":
    if len(sys.argv) < 4 or not sys.argv[-1].endswith(".pt"):
        print(f"{Path(__file__).name}: expected TRAINING.csv... TEST.csv FORECAST.pt", file=sys.stderr)
        sys.exit(2)
    *recordings, test, out = sys.argv[1:]
    train(pd.concat(map(heartbeats_of, recordings))).save(out)
    detectors = f"--detector=neural:forecast={out},neural,fixed-timeout"
    sys.exit(subprocess.run([REPLAY, f"--recording={test}", detectors, "--equal-rates=10/100"]).returncode)
