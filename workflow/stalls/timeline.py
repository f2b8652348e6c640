# SPDX-License-Identifier: MIT
"""The same pauses under a timeout and under the neural detector: the leader, and the waits of clients."""

from pathlib import Path

import numpy as np
import pandas as pd
from matplotlib import pyplot as plt
from matplotlib.lines import Line2D
from matplotlib.patches import Patch

from neural_consensus.plot_style import COLOURS, save
from workflow.stalls.plan import WITH_HEAP, options_of, simulated

PAUSED, LEADS, HEAP, LONG = COLOURS[5], COLOURS[4], "#d5dde2", 0.05


def draw_servers(axes: plt.Axes, run: Path, heaps: pd.DataFrame, end: float) -> None:
    """A lane for each server."""
    for server, told in heaps.groupby("target"):
        axes.fill_between(told.sent_s, server - 0.4, server - 0.4 + 0.8 * told.young, color=HEAP, linewidth=0)
    for server, pauses in pd.read_csv(run / "pauses.csv").groupby("server"):
        axes.broken_barh(list(zip(pauses.start_s, pauses.pause_s)), (server - 0.4, 0.8), color=PAUSED,
                         linewidth=0)
    leaders = pd.read_csv(run / "roles.csv").query("role == 'leader'")
    axes.step([*leaders.time_s, end], [*leaders.server, leaders.server.iloc[-1]], where="post", color=LEADS,
              linewidth=2.2)
    axes.set(ylabel="server", yticks=sorted(heaps.target.unique()))


def draw_waits(axes: plt.Axes, run: Path) -> None:
    """A line for each request, as high as it waited."""
    requests = pd.read_json(run / "history.ndjson", lines=True).query("ret >= 0")
    waits = requests.ret - requests.call
    colours = np.where(waits > LONG, PAUSED, COLOURS[0])
    axes.vlines(requests.call, 0, 1000 * waits, color=colours, linewidth=0.8)
    axes.plot(requests.call, 1000 * waits, ".", color=COLOURS[0], markersize=1.5)
    axes.set(ylabel="wait, ms", xlabel="time, s")


if "snakemake" in globals():
    settings = snakemake.params.settings
    span = settings["timeline"]["from_s"], settings["timeline"]["to_s"]
    timeout = settings["clients"]["timeouts"][0]
    shared = [f"--host-stalls={snakemake.input.pauses}", f"--duration={span[1] + 1}s",
              f"--load-start={span[0] - 1}s", f"--RngRun={settings['first_seed']}", "--heartbeat-trace"]
    figure, axes = plt.subplots(2, 2, figsize=(11, 4.4), sharex=True, sharey="row", height_ratios=[2.4, 1])
    with (simulated(*shared, *options_of(settings, f"timeout-{timeout}")) as plain_run,
          simulated(*shared, *options_of(settings, WITH_HEAP)) as neural_run):
        readings = pd.read_csv(neural_run / "heartbeats.csv").dropna()
        for column, folder in enumerate((plain_run, neural_run)):
            draw_servers(axes[0, column], folder, readings, span[1] + 1)
            draw_waits(axes[1, column], folder)
    axes[0, 0].set(title=f"A timeout of {1000 * timeout:.0f} ms replaces a leader that has paused", xlim=span)
    axes[0, 1].set(title="The neural detector may transfer leadership before a pause", ylabel="")
    axes[1, 1].set(ylabel="")
    figure.legend(handles=[Line2D([], [], color=LEADS, linewidth=2.2, label="leader"),
                           Patch(color=PAUSED, label="pause of a host; request that waits for over 50 ms"),
                           Patch(color=HEAP, label="fill of the young heap")],
                  loc="lower center", ncol=3, bbox_to_anchor=(0.5, -0.08))
    figure.subplots_adjust(wspace=0.1, hspace=0.1)
    save(figure, snakemake.output.picture)
