#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A detector of your own in PyTorch. As a script, this file trains it on recorded runs. As a model, it takes
part in live runs, and adapt trains it further (doc/how-to/own-model.md):

    python3 examples/a-model-in-python.py results/recorded/*
    build/bin/consensus-scenario --detector=neural:model=examples/a-model-in-python.py --fault=host-crash@20s
"""

import sys
from pathlib import Path
from typing import Any

import torch
from torch import nn

WEIGHTS = Path("results/a-model-in-python.pt")


class Detector:
    features = ["time_since_last_message", "latency_mean", "drop_rate", "heard_later", "witness_silence_low",
                "delay_excess", "write_time", "timer_lateness", "memory_used"]  # columns of observations.csv
    window = 5  # ticks of 100 ms

    def __init__(self, is_trained: bool = True) -> None:
        inputs = self.window * len(self.features)
        self.network = nn.Sequential(nn.Flatten(), nn.BatchNorm1d(inputs), nn.Linear(inputs, 32), nn.ReLU(),
                                     nn.Linear(32, 6)).eval()
        if is_trained:
            self.load(WEIGHTS)

    def logits(self, windows: Any) -> torch.Tensor:
        return self.network(torch.asinh(100 * torch.from_numpy(windows)))

    @torch.no_grad()
    def score(self, rows: Any) -> torch.Tensor:
        """Features [peers, window, features] in, probabilities [peers, classes] out."""
        return self.logits(rows).softmax(1)

    def fit(self, windows: Any, labels: Any, weights: Any) -> None:
        optimiser = torch.optim.Adam(self.network.train().parameters(), lr=0.003)
        for batch in torch.multinomial(torch.from_numpy(weights), 1500 * 512, True).view(1500, -1).numpy():
            optimiser.zero_grad()
            nn.functional.cross_entropy(self.logits(windows[batch]), torch.tensor(labels[batch])).backward()
            optimiser.step()
        self.network.eval()

    def save(self, path: Any) -> None:
        torch.save(self.network.state_dict(), path)

    def load(self, path: Any) -> None:
        self.network.load_state_dict(torch.load(path, weights_only=True))


if __name__ == "__main__":
    sys.path.append(str(Path(__file__).resolve().parents[1] / "python"))  # needless after `pip install .`
    from neural_consensus import data

    if len(sys.argv) < 2:
        sys.exit("a-model-in-python.py: expected folders of runs with --observations --profile=vitals")
    torch.manual_seed(1)
    detector = Detector(is_trained=False)
    detector.fit(*data.load(*sys.argv[1:], features=Detector.features, window=Detector.window))
    WEIGHTS.parent.mkdir(exist_ok=True)
    detector.save(WEIGHTS)
    print(f"wrote {WEIGHTS}")
