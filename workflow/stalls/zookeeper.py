# SPDX-License-Identifier: MIT
"""The table of detection times on the recordings of ZooKeeper. It depends on the forecast alone."""

from pathlib import Path

import pandas as pd

from workflow.shared.presets import write_page

DETECTORS = ("neural", "neural with the heap")


def with_ratios(rows: pd.DataFrame) -> pd.DataFrame:
    """Of each detector on each host, to the baselines with as many false positives."""
    return rows.assign(per_hour=rows.mistakes / rows.hours, ratio=rows.t_d_mean_s / rows.constant_mean_s,
                       rule_ratio=rows.t_d_mean_s / rows.rule_mean_s)


def by_host(detection: pd.DataFrame) -> list[list[str]]:
    """Both neural detectors."""
    rows = [["host", "hours", "heartbeat times alone: s", "ratio", "false positives an hour",
             "with the heap: s", "ratio", "false positives an hour", "over two timeouts"]]
    for host, mine in detection.groupby("host", sort=False):
        alone, told = (mine[mine.detector == name].iloc[0] for name in DETECTORS)
        cells = [f"`{host}`", f"{alone.hours:.1f}"]
        for each in (alone, told):
            cells += [f"{each.t_d_mean_s:.2f} ({each.t_d_p99_s:.1f})", f"{each.ratio:.2f}",
                      f"{each.per_hour:.1f}"]
        rows.append([*cells, f"{told.rule_ratio:.2f}"])
    return rows


if __name__ == "__main__":
    detection = with_ratios(pd.concat(map(pd.read_csv, snakemake.input), ignore_index=True))
    write_page(Path(snakemake.output.tables).parent, {"stalls-zookeeper": by_host(detection)})
