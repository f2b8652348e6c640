# SPDX-License-Identifier: MIT
"""Writes the report rules of a model as a file for train-detector --report-rules."""

import json
from pathlib import Path

from workflow.models.card import header_of

rules = header_of(Path(snakemake.input[0]).read_bytes()).get("report_rules", {})
lines = [f'  "{name}": {json.dumps(rule)}' for name, rule in rules.items()]
Path(snakemake.output[0]).write_text("{\n" + ",\n".join(lines) + "\n}\n")
