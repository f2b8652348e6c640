# SPDX-License-Identifier: MIT
"""A copy of a measured network, as a trace that simulations and real servers run on."""

from __future__ import annotations

from pathlib import Path

import numpy as np
import pandas as pd

from neural_consensus.timeouts.paths import Heartbeats, Pair

PIECES = 24  # spread over the measurement, so that all times of a day are in it
LENGTH = 1200.0  # s, of all pieces together


def hosts_of(paths: dict[Pair, Heartbeats]) -> list[int]:
    """Their numbers."""
    return sorted({host for pair in paths for host in pair})


def write_copy(paths: dict[Pair, Heartbeats], file: Path) -> None:
    """Writes pieces of the measurement one behind the other, with hosts 1 to n."""
    numbers = {host: number for number, host in enumerate(hosts_of(paths), 1)}
    begin = min(path.sent[0] for path in paths.values())
    span = max(path.sent[-1] for path in paths.values()) - begin
    length = min(LENGTH, span) / PIECES
    rows = []
    for (sender, hearer), path in paths.items():
        piece = np.minimum((path.sent - begin) // (span / PIECES + 1e-9), PIECES - 1)
        place = path.sent - begin - piece * span / PIECES
        taken = place < length
        delay = np.maximum(path.arrived - path.sent, 0)[taken]
        rows.append(pd.DataFrame({
            "time": np.round((piece * length + place)[taken], 4),
            "from": numbers[sender],
            "to": numbers[hearer],
            "delay": np.where(np.isnan(delay), "", np.char.add(np.round(1000 * delay, 4).astype(str), "ms")),
            "loss": np.where(np.isnan(delay), "1", ""),
        }))
    table = pd.concat(rows).sort_values(["time", "from", "to"], kind="stable")
    table.to_csv(file, index=False)


def round_trips(paths: dict[Pair, Heartbeats]) -> np.ndarray:
    """Usual times between all hosts, s. Where nobody measured, as the slower way from another host."""
    hosts = hosts_of(paths)
    one_way = np.full((len(hosts), len(hosts)), np.nan)
    for (sender, hearer), path in paths.items():
        if not np.isnan(path.arrived).all():
            one_way[hosts.index(sender), hosts.index(hearer)] = max(np.nanmedian(path.arrived - path.sent), 0)
    known = np.where(np.isnan(one_way), one_way.T, one_way)
    both = known + known.T
    for first, second in np.argwhere(np.isnan(both)):
        if first != second:
            through = [max(both[via, first], both[via, second]) for via in range(len(hosts))
                       if not np.isnan(both[via, first] + both[via, second])]
            both[first, second] = min(through, default=np.nan)
    np.fill_diagonal(both, 0)
    return both
