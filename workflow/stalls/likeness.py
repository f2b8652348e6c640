# SPDX-License-Identifier: MIT
"""The hosts that are made up for training, beside real ones: how long they pause, and how regularly."""

import numpy as np
import pandas as pd
from matplotlib import pyplot as plt

from neural_consensus.plot_style import COLOURS, save
from workflow.stalls.plan import simulated

LENGTHS = np.geomspace(0.01, 30, 120)


def draw(lengths: plt.Axes, rhythm: plt.Axes, pauses: pd.DataFrame, is_real: bool) -> None:
    """One host, in both panels."""
    pauses = pauses[pauses.pause_s > 0]
    gaps = np.diff(pauses.start_s)
    if len(gaps) < 3:
        return
    look = {"color": COLOURS[4] if is_real else "#c4c4c4", "zorder": 2 if is_real else 1}
    rates = np.array([(pauses.pause_s > length).sum() for length in LENGTHS]) * 3600 / gaps.sum()
    lengths.loglog(LENGTHS[rates > 0], rates[rates > 0], linewidth=1.6 if is_real else 0.8, **look)
    change = np.median(np.abs(np.diff(np.log(np.maximum(gaps, 1e-3)))))
    rhythm.loglog(np.median(gaps), max(100 * np.expm1(change), 0.1), "o", markersize=6, **look)


if "snakemake" in globals():
    settings = snakemake.params.settings
    figure, (left, right) = plt.subplots(1, 2, figsize=(10.5, 3.6))
    for path in snakemake.input:
        draw(left, right, pd.read_csv(path), True)
    for number in range(settings["random_hosts"]["number"]):
        with simulated("--nodes=1", "--clients=0", "--host-stalls=random",
                       f"--duration={settings['random_hosts']['seconds']}s",
                       f"--RngRun={settings['first_seed'] + number}") as run:
            draw(left, right, pd.read_csv(run / "pauses.csv"), False)
    left.set(title="Real JVMs (blue) and random hosts (grey)", xlabel="length of a pause, s",
             ylabel="longer pauses an hour")
    right.set(title="How regularly they pause", xlabel="median time between two pauses, s",
              ylabel="its median change from one to the next, %")
    save(figure, snakemake.output.picture)
