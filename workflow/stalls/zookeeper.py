# SPDX-License-Identifier: MIT
"""The table of detection times on the recordings of ZooKeeper. It depends on the forecast alone."""

from pathlib import Path

import pandas as pd

from workflow.shared.presets import write_page
from workflow.stalls.tables import by_host, with_ratios

if __name__ == "__main__":
    detection = with_ratios(pd.concat(map(pd.read_csv, snakemake.input), ignore_index=True))
    write_page(Path(snakemake.output.tables).parent, {"stalls-zookeeper": by_host(detection)})
