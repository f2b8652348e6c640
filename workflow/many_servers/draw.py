# SPDX-License-Identifier: MIT
"""Joins the rows of all clusters to a table, and draws it."""

import pandas as pd

from neural_consensus.plot_style import COLOURS, plt, save

# Column, title and scale.
PANELS = (("failover_s", "failover time, s", "linear"),
          ("bytes_per_s", "detector's traffic of a server, bytes/s", "log"),
          ("processor_ms_per_s", "added processor time for a server,\nms per simulated s", "log"))


def draw(table: pd.DataFrame, path: str) -> None:
    picture, panels = plt.subplots(1, len(PANELS), figsize=(10, 3.2), gridspec_kw={"wspace": 0.35})
    detectors, sizes = list(table.act_on.unique()), sorted(table.servers.unique())
    for panel, (column, title, scale) in zip(panels, PANELS):
        for (acting, watch), rows in table.groupby(["act_on", "watch"], sort=False):
            panel.plot(rows.servers, rows[column], "o--" if watch == "all" else "o-", markersize=3,
                       color=COLOURS[(4 + detectors.index(acting)) % len(COLOURS)],
                       label=f"{acting}, --watch={watch}")
        panel.set(title=title, xlabel="servers", xscale="log", yscale=scale)
        panel.set_xticks(sizes, sizes)
        panel.set_xticks([], minor=True)
    panels[0].set_ylim(bottom=0)
    panels[0].legend(loc="lower right")
    save(picture, path)


if __name__ == "__main__":
    joined = pd.concat([pd.read_csv(path, dtype={"watch": str}) for path in snakemake.input])
    joined.to_csv(snakemake.output.table, index=False, float_format="%.5g")
    draw(joined, snakemake.output.picture)
