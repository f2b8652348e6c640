#!/usr/bin/env python3
"""A detector of your own: trained in PyTorch on runs of consensus-scenario, saved as TorchScript.

    build/bin/consensus-scenario --random-faults --duration=300s --observations --out=results/run
    python3 examples/a-model-of-your-own.py results/run results/mine.pt
    build/bin/consensus-scenario --detector=neural:model=results/mine.pt --fault=host-crash@20s

It sees one row of features at a time, and how they were on average of late, which it keeps for itself
as the state of each peer. doc/design/plugins.md#torchscript says what such a module has to offer.
"""

import sys
from pathlib import Path
from typing import List, Tuple

import pandas as pd
import torch

CLASSES = ["healthy", "pre-failure", "crashed", "byzantine", "partitioned", "slow"]


class Detector(torch.nn.Module):
    features: List[str]  # names of columns, in the order of the input
    classes: List[str]  # in the order of the output
    state: int  # numbers that are kept of each peer
    memory: float  # what is left of them after a tick

    def __init__(self, features: List[str], mean: torch.Tensor, spread: torch.Tensor):
        super().__init__()
        self.features, self.classes, self.state, self.memory = features, CLASSES, len(features), 0.9
        self.register_buffer("mean", mean)
        self.register_buffer("spread", spread)
        self.layers = torch.nn.Sequential(
            torch.nn.Linear(2 * len(features), 32), torch.nn.ReLU(), torch.nn.Linear(32, len(CLASSES))
        )

    def forward(self, rows: torch.Tensor, state: torch.Tensor) -> Tuple[torch.Tensor, torch.Tensor]:
        """Raw rows [peers, features] and states [peers, state] in; logits [peers, classes] and states out."""
        now = torch.asinh((rows - self.mean) / self.spread)
        state = self.memory * state + (1 - self.memory) * now
        return self.layers(torch.cat([now, state], 1)), state


def main(runs, out):
    keys = ["time_s", "observer", "target"]
    tables = []
    for run in runs:
        seen = pd.read_csv(Path(run) / "observations.csv")
        labels = pd.read_csv(Path(run) / "labels.csv").query("congested == 0")  # a full queue is not healthy
        tables.append(seen.merge(labels[[*keys, "label"]], on=keys).assign(run=run))
    rows = pd.concat(tables).dropna(subset=["label"]).sort_values(["run", "observer", "target", "time_s"])
    features = [name for name in rows.columns if name not in (*keys, "label", "run")]
    seen = torch.tensor(rows[features].to_numpy(), dtype=torch.float32)
    truth = torch.tensor(rows.label.map(CLASSES.index).to_numpy())

    torch.manual_seed(1)
    detector = Detector(features, seen.mean(0), seen.std(0) + 1e-3)
    now = torch.asinh((seen - detector.mean) / detector.spread)
    faded = pd.DataFrame(now.numpy()).groupby([rows[key].to_numpy() for key in ("run", "observer", "target")])
    late = faded.transform(lambda column: column.ewm(alpha=1 - detector.memory, adjust=False).mean())
    inputs = torch.cat([now, torch.tensor(late.to_numpy(), dtype=torch.float32)], 1)
    optimiser = torch.optim.Adam(detector.layers.parameters(), lr=0.003)
    for _ in range(600):
        batch = torch.randint(len(truth), (1024,))
        loss = torch.nn.functional.cross_entropy(detector.layers(inputs[batch]), truth[batch])
        optimiser.zero_grad()
        loss.backward()
        optimiser.step()
    right = (detector.layers(inputs).argmax(1) == truth).float().mean()
    torch.jit.script(detector.eval()).save(out)
    print(f"learnt from {len(truth)} rows, {100 * right:.0f} % of them named rightly; wrote {out}")


if __name__ == "__main__":
    if len(sys.argv) < 3:
        sys.exit("a-model-of-your-own.py: expected RUN... FILE.pt")
    main(sys.argv[1:-1], sys.argv[-1])
