# SPDX-License-Identifier: MIT
"""The classifier and the cluster network of a model file as a module of PyTorch (doc/how-to/own-model.md):

    network = neural_consensus.pytorch.load("neural")
    ...
    network.save("mine.ncm")

It runs in the user's own Python, so it needs only PyTorch and NumPy.
"""

from __future__ import annotations

import math
import os
from pathlib import Path
from typing import Any

import numpy as np
import torch
from torch import Tensor, nn

from neural_consensus import model_file, programs
from neural_consensus.pytorch_cluster import CLIP, ClusterNetwork

__all__ = ["Classifier", "load"]

PRETRAINED = {"neural": "models/vitals.ncm", "lstm": "models/lstm-vitals.ncm"}
# A file names the two halves of the GRU as if they were linear layers.
NAMES = {"gates.weight": "gru.weight_ih_l0", "gates.bias": "gru.bias_ih_l0",
         "recurrence.weight": "gru.weight_hh_l0", "recurrence.bias": "gru.bias_hh_l0"}
NAMES |= {f"cluster.{stored}": f"cluster.{name}" for stored, name in NAMES.items()}


class Classifier(nn.Module):
    """Takes raw features [pairs, ticks, features], with the oldest tick first, or those of a single tick.
    Its attributes `features`, `window`, `state_size`, `reports_like` and `diagnoses_like` are those of a
    model in Python. `cluster` is the file's cluster network, or None."""

    state_size = 0
    mean: Tensor
    scale: Tensor
    offsets: Tensor

    def __init__(self, path: Path, content: bytes, encoded_size: int) -> None:
        super().__init__()
        self._content, header = content, model_file.header_of(content)
        self.features: list[str] = header["features"]
        self.window: int = header["config"]["window"]
        self.reports_like = self.diagnoses_like = str(path.absolute())
        shapes = {each["name"]: each["shape"] for each in header["tensors"]}
        encoder = shapes.get("cluster.encoder.weight")
        self.cluster = ClusterNetwork(*reversed(encoder)) if encoder else None
        for name, values in {**header["normaliser"], "offsets": header["class_offsets"]}.items():
            self.register_buffer(name, torch.tensor(values, dtype=torch.float32), persistent=False)
        sizes = [encoded_size, *header["config"]["classifier"]]
        self.classifier = nn.Sequential()
        for inputs, units in zip(sizes, sizes[1:]):
            self.classifier.extend([nn.Linear(inputs, units), nn.ReLU(),
                                    nn.Dropout(header["config"]["dropout"])])
        self.classifier.append(nn.Linear(sizes[-1], len(self.offsets) + len(header.get("causes", ()))))

    def encode(self, rows: Tensor, state: Tensor | None) -> Tensor:
        raise NotImplementedError

    def anomaly(self, rows: Tensor, encoded: Tensor) -> Tensor:
        raise NotImplementedError

    def normalised(self, raw: Any) -> Tensor:
        rows = torch.as_tensor(raw).to(self.mean)
        if rows.dim() not in (2, 3) or rows.shape[-1] != len(self.features):
            raise ValueError(f"the rows have the shape {list(rows.shape)}: expected [pairs, ticks, "
                             f"{len(self.features)}], with the columns of the attribute features")
        rows = rows.reshape(len(rows), -1, len(self.features))
        return torch.asinh((rows - self.mean) / self.scale).clamp(-CLIP, CLIP)

    def logits(self, rows: Any) -> Tensor:
        """Of the classes at the last tick, as cross_entropy() takes them."""
        return self.classifier(self.encode(self.normalised(rows), None))[:, :len(self.offsets)] + self.offsets

    def forward(self, rows: Any, state: Any = None) -> dict[str, Tensor]:
        """What score() of a model in Python returns, as of the last tick."""
        rows = self.normalised(rows)
        encoded = self.encode(rows, None if state is None else torch.as_tensor(state).to(rows))
        logits, classes = self.classifier(encoded), len(self.offsets)
        causes = {"causes": logits[:, classes:].softmax(1)} if logits.shape[1] > classes else {}
        return {"classes": (logits[:, :classes] + self.offsets).softmax(1), **causes,
                "anomaly": self.anomaly(rows, encoded), "state": encoded[:, :self.state_size]}

    def stored(self) -> dict[str, np.ndarray]:
        """All tensors of its file, in their order. Those of the forecast are not in the module."""
        tensors = model_file.header_of(self._content)["tensors"]
        ends = np.cumsum([math.prod(each["shape"]) for each in tensors])
        parts = np.split(np.frombuffer(model_file.tensors_of(self._content), "<f4"), ends[:-1])
        return {NAMES.get(each["name"], each["name"]): part.reshape(each["shape"])
                for each, part in zip(tensors, parts)}

    def save(self, path: str | os.PathLike[str]) -> None:
        """Writes a model file with the present weights. Its forecast and report rules stay as they were."""
        own = {name: value.cpu().numpy() for name, value in self.state_dict().items()}
        loaded = network_of(Path(path), self._content)
        shapes = {name: tuple(value.shape) for name, value in loaded.state_dict().items()}
        misfits = [name for name in {**own, **shapes} if name not in own
                   or own[name].shape != shapes.get(name) or not np.isfinite(own[name]).all()]
        misfits += [name for name in ("mean", "scale", "offsets")
                    if not getattr(self, name).to(loaded.mean).equal(getattr(loaded, name))]
        if misfits:
            raise ValueError(f"{misfits[0]} does not fit into a model file: expected only other finite "
                             "weights in the layers that were loaded; another network runs as a Python model")
        content = b"".join(values.astype("<f4").tobytes() for values in {**self.stored(), **own}.values())
        Path(path).write_bytes(model_file.with_tensors(self._content, content))


class Streaming(Classifier):
    """A GRU, as in streaming-scorer.cc. Without a state, it begins anew at the first tick."""

    healthy: Tensor
    whitening: Tensor

    def __init__(self, path: Path, content: bytes, config: dict[str, Any]) -> None:
        super().__init__(path, content, config["hidden"])
        self.state_size, width = config["hidden"], len(self.features)
        self.input = nn.Linear(width, self.state_size)
        self.gru = nn.GRU(self.state_size, self.state_size, batch_first=True)
        self.register_buffer("healthy", torch.zeros(width))
        self.register_buffer("whitening", torch.eye(width))

    def encode(self, rows: Tensor, state: Tensor | None) -> Tensor:
        return self.gru(self.input(rows).relu(), None if state is None else state[None])[1][0]

    def anomaly(self, rows: Tensor, encoded: Tensor) -> Tensor:
        return ((rows[:, -1] - self.healthy) @ self.whitening.tril().T).square().mean(1)


class Autoencoder(Classifier):
    """Two LSTMs, as in neural-torch-network.cc."""

    def __init__(self, path: Path, content: bytes, config: dict[str, Any]) -> None:
        super().__init__(path, content, config["latent"])
        width, hidden, layers = len(self.features), config["hidden"], config["layers"]
        dropout = config["dropout"] if layers > 1 else 0
        self.encoder = nn.LSTM(width, hidden, layers, batch_first=True, dropout=dropout)
        self.to_latent = nn.Linear(hidden, config["latent"])
        self.decoder = nn.LSTM(config["latent"], hidden, layers, batch_first=True, dropout=dropout)
        self.to_features = nn.Linear(hidden, width)

    def encode(self, rows: Tensor, state: Tensor | None) -> Tensor:
        return self.to_latent(self.encoder(rows[:, -self.window:])[0][:, -1])

    def anomaly(self, rows: Tensor, encoded: Tensor) -> Tensor:
        window = rows[:, -self.window:]
        decoded = self.decoder(encoded[:, None].expand(-1, window.shape[1], -1))[0]
        return (self.to_features(decoded) - window).square().mean((1, 2))


def network_of(path: Path, content: bytes) -> Classifier:
    """With random weights, which use up none of the user's draws."""
    header = model_file.header_of(content)
    with torch.random.fork_rng(devices=[]):
        return (Streaming if header["type"] == "streaming" else Autoencoder)(path, content, header["config"])


def file_of(name: str) -> Path:
    """Of a pretrained model."""
    folder = programs.CHECKOUT or programs.shipped_with(programs.program("consensus-scenario"))[0]
    return folder / PRETRAINED[name]


def load(model: str | os.PathLike[str]) -> Classifier:
    """Opens "neural", "lstm" or a model file, on the processor and in the mode eval()."""
    path = file_of(model) if isinstance(model, str) and model in PRETRAINED else Path(model)
    content = path.read_bytes()
    if not model_file.is_whole(content):
        raise ValueError(f"{path}: expected a whole model file, as train-detector writes it")
    network = network_of(path, content)
    tensors = network.stored()
    network.load_state_dict({name: torch.tensor(tensors[name]) for name in network.state_dict()})
    return network.eval()
