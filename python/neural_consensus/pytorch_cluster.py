# SPDX-License-Identifier: MIT
"""The cluster network of a model file as a module of PyTorch, as in cluster-network.cc."""

from __future__ import annotations

from typing import Any

import torch
from torch import Tensor, nn

CLIP = 8  # of a normalised feature
LINK_UNITS = 32
OUTPUTS = ("processor", "memory", "disk", "link", "lie", "warning")


def mean_and_maximum(values: Tensor, is_seen: Tensor, axis: int) -> Tensor:
    """The values are 0 where none is seen, and nowhere negative."""
    return torch.cat([values.sum(axis) / is_seen.sum(axis).clamp(min=1), values.amax(axis)], -1)


class ClusterNetwork(nn.Module):
    """Takes every second tick of `rows` and `is_seen`, as data.load(clusters=True) gives them."""

    mean: Tensor
    scale: Tensor

    def __init__(self, features: int, hidden: int) -> None:
        super().__init__()
        self.register_buffer("mean", torch.zeros(features))
        self.register_buffer("scale", torch.ones(features))
        self.encoder, self.alone = nn.Linear(features, hidden), nn.Linear(hidden, len(OUTPUTS))
        self.server, self.cluster = nn.Linear(4 * hidden, hidden), nn.Linear(2 * hidden, hidden)
        self.gru = nn.GRU(hidden, hidden)
        self.head, self.outputs = nn.Linear(hidden, hidden), nn.Linear(hidden, len(OUTPUTS))
        self.link_rows, self.link_ends = nn.Linear(hidden, LINK_UNITS), nn.Linear(hidden, LINK_UNITS)
        self.link_output = nn.Linear(LINK_UNITS, 1)

    def forward(self, rows: Any, is_seen: Any) -> dict[str, Tensor]:
        """Log odds: of `servers` [steps, servers, OUTPUTS], of `links` [steps, servers, servers], and of
        each row `alone` [steps, observers, peers, OUTPUTS]."""
        rows, seen = torch.as_tensor(rows).to(self.mean), torch.as_tensor(is_seen).to(self.mean)[..., None]
        encoded = self.encoder(torch.asinh((rows - self.mean) / self.scale).clamp(-CLIP, CLIP)).relu() * seen
        takes_part = torch.maximum(seen.amax(1), seen.amax(2))
        about, own = (mean_and_maximum(encoded, seen, axis) for axis in (1, 2))
        servers = self.server(torch.cat([about, own], -1)).relu() * takes_part
        context = self.cluster(mean_and_maximum(servers, takes_part, 1))
        states = self.gru((servers + context[:, None]).relu())[0]
        ends = self.link_ends(states)
        both = (encoded + encoded.transpose(1, 2)) * 2 / (seen + seen.transpose(1, 2)).clamp(min=1)
        links = self.link_rows(both) + ends[:, None] + ends[:, :, None]
        return {"servers": self.outputs(self.head(states).relu()),
                "links": self.link_output(links.relu())[..., 0], "alone": self.alone(encoded)}
