"""Time until a slow peer is noticed, by the delay that is added: a panel for each network, with the floor that
no detector can beat on average."""

import numpy as np
import pandas as pd

from neural_consensus.plot_style import plt, save

LOOK = {
    "neural witness": {"colour": "#d62728", "marker": "D"},
    "CUSUM": {"colour": "#0072b2", "marker": "o"},
    "quantile": {"colour": "#e69f00", "marker": "^"},
}

times = pd.read_csv(snakemake.input.times)  # noqa: F821
networks = list(dict.fromkeys(times.network))
figure, panels = plt.subplots(1, len(networks), figsize=(2.7 * len(networks), 3.2), sharey=True, squeeze=False)
for network, panel in zip(networks, panels[0]):
    mine = times[times.network == network]
    floor = mine.drop_duplicates("delay_ms")
    panel.fill_between(floor.delay_ms, 0, floor.floor_s, color="#d9d9d9", linewidth=0, label="no detector can, on average")
    for name, group in mine.groupby("detector", sort=False):
        look = LOOK[name]
        seen = group[np.isfinite(group.median_s)]
        panel.plot(seen.delay_ms, seen.median_s, look["marker"] + "-", color=look["colour"], markersize=4, label=name)
    panel.set_xscale("log")
    panel.set_xticks(floor.delay_ms, [f"{delay:g}" for delay in floor.delay_ms])
    panel.minorticks_off()
    panel.set_title(network)
    panel.set_xlabel("added delay in ms")
panels[0][0].set_ylim(0, 5)
panels[0][0].set_ylabel("median time until it is detected, in s")
figure.legend(*panels[0][0].get_legend_handles_labels(), loc="lower center", ncol=4, bbox_to_anchor=(0.5, -0.07))
figure.tight_layout()
save(figure, snakemake.output.picture)  # noqa: F821
