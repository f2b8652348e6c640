#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A detector of your own in PyTorch. As a script, this file trains it on recorded runs. As a model, it takes
part in a live run (doc/own-model.md):

    python3 examples/a-model-in-python.py results/recorded/*
    build/bin/consensus-scenario --detector=neural:model=examples/a-model-in-python.py --fault=host-crash@20s
"""

import sys
from pathlib import Path

import numpy as np
import torch

WEIGHTS = Path("results/a-model-in-python.pt")
CLASSES = ["healthy", "pre-failure", "crashed", "byzantine", "partitioned", "slow"]
FEATURES = ["time_since_last_message", "latency_mean", "drop_rate", "heard_later", "witness_silence_low",
            "write_time"]
WINDOW = 5


class Network(torch.nn.Module):
    def __init__(self) -> None:
        super().__init__()
        inputs = WINDOW * len(FEATURES)
        self.layers = torch.nn.Sequential(torch.nn.BatchNorm1d(inputs), torch.nn.Linear(inputs, 32),
                                          torch.nn.ReLU(), torch.nn.Linear(32, len(CLASSES)))

    def forward(self, windows: torch.Tensor) -> torch.Tensor:
        return self.layers(torch.asinh(100 * windows).flatten(1))


class Detector:
    """What a live run uses: the one class with a method score()."""

    features = FEATURES  # columns of observations.csv
    window = WINDOW  # ticks of 100 ms

    def __init__(self) -> None:
        self.network = Network().eval()
        self.network.load_state_dict(torch.load(WEIGHTS))

    @torch.no_grad()
    def score(self, rows: np.ndarray) -> torch.Tensor:
        """Features [peers, window, features] in, probabilities [peers, classes] out."""
        return self.network(torch.from_numpy(rows)).softmax(1)


def read_windows(runs: list[str]) -> tuple[torch.Tensor, torch.Tensor]:
    """All windows of all pairs of an observer and a target, and the true class at the end of each."""
    import pandas as pd  # which a live run does without

    keys = ["time_s", "observer", "target"]
    windows, labels = [], []
    for run in map(Path, runs):
        rows = pd.read_csv(run / "observations.csv", usecols=keys + FEATURES)
        rows = rows.merge(pd.read_csv(run / "labels.csv", usecols=[*keys, "label"]).dropna(), on=keys)
        for _, pair in rows.groupby(["observer", "target"]):
            seen = torch.tensor(pair[FEATURES].to_numpy(), dtype=torch.float32)
            windows.append(seen.unfold(0, WINDOW, 1).transpose(1, 2))
            labels.append(torch.tensor(pair.label.map(CLASSES.index).to_numpy()[WINDOW - 1:]))
    return torch.cat(windows), torch.cat(labels)


def train(runs: list[str]) -> None:
    windows, labels = read_windows(runs)
    torch.manual_seed(1)
    network = Network()
    optimiser = torch.optim.Adam(network.parameters(), lr=0.003)
    for _ in range(1500):
        batch = torch.randint(len(labels), (512,))
        optimiser.zero_grad()
        torch.nn.functional.cross_entropy(network(windows[batch]), labels[batch]).backward()
        optimiser.step()
    WEIGHTS.parent.mkdir(exist_ok=True)
    torch.save(network.state_dict(), WEIGHTS)
    print(f"trained on {len(labels)} windows; wrote {WEIGHTS}")


if __name__ == "__main__":
    if len(sys.argv) < 2:
        sys.exit("a-model-in-python.py: expected folders of runs with --observations --profile=vitals")
    train(sys.argv[1:])
