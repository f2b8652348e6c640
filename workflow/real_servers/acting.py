# SPDX-License-Identifier: MIT
"""The table of what clients gain when the neural detector acts on real servers."""

from pathlib import Path

from workflow.real_servers.table import acting, faults_of

if __name__ == "__main__":
    faults = faults_of(snakemake.params.series, list(snakemake.input))
    Path(snakemake.output.tables).write_text(f"<!-- real-acting -->\n{acting(faults)}\n")
