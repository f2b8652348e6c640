# SPDX-License-Identifier: MIT
"""When clients could write while the leader's disk hung, for three ways in which a leader behaves."""

import json
from pathlib import Path

import numpy as np
import pandas as pd

from neural_consensus.plot_style import CLASS_COLOURS, plt, save
from neural_consensus.texts import seconds

TITLES = {
    "leader-stalled-disk": "The leader goes on sending heartbeats",
    "leader-stalled-disk-write-silence": "It steps down after 1 s (MaxWriteSilence)",
    "leader-stalled-disk-etcd": "It falls silent, as in etcd",
}
BIN_S = 0.5


def draw(axis: plt.Axes, folder: Path) -> None:
    options = json.loads((folder / "summary.json").read_text())["options"]
    end, rate = seconds(options["duration"]), float(options["request-rate"])
    history = pd.read_json(folder / "history.ndjson", lines=True)
    answers = np.sort(history.ret[(history.op == "put") & (history.ret >= 0)])
    fault = pd.read_csv(folder / "faults.csv").iloc[0]
    axis.axvspan(fault.start_s, fault.end_s, color=CLASS_COLOURS["slow"], alpha=0.2, linewidth=0)
    bins = np.arange(0, end + BIN_S, BIN_S)
    axis.hist(answers, bins, weights=np.full(len(answers), 1 / BIN_S), color="#555555")
    axis.set_title(f"{TITLES[folder.name]}: no write for {np.diff(answers).max():.1f} s", loc="left")
    axis.set_xlim(0, end)
    axis.set_ylim(0, 1.5 * rate)  # writes that waited are answered at once, a peak that would hide the rest
    axis.set_ylabel("writes/s")


figure, axes = plt.subplots(len(snakemake.input), figsize=(8, 4.4), sharex=True)
for axis, summary in zip(axes, snakemake.input):
    draw(axis, Path(summary).parent)
axes[-1].set_xlabel("simulated time (s); shaded: the first leader's disk hangs")
figure.tight_layout()
save(figure, snakemake.output.picture)
