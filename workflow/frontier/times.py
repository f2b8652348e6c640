# SPDX-License-Identifier: MIT
"""Time to suspicion and time to trust again in all networks, as one table (detection_times.csv)."""

import pandas as pd

pd.concat(map(pd.read_csv, snakemake.input), ignore_index=True).to_csv(snakemake.output.table, index=False)
