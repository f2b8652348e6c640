# SPDX-License-Identifier: MIT
"""Puts the chosen report rules into a model, and writes all its rules for train-detector --report-rules."""

import json
from pathlib import Path
from typing import Any

from neural_consensus.model_header import header_of, with_header


def with_rules(model: bytes, rules: dict[str, Any]) -> bytes:
    """The rules of the other classes stay."""
    header = header_of(model)
    if not rules or "report_rules" not in header:
        return model
    return with_header(model, header | {"report_rules": header["report_rules"] | rules})


def text_of_rules(model: bytes) -> str:
    rules = header_of(model).get("report_rules", {})
    lines = [f'  "{name}": {json.dumps(rule)}' for name, rule in rules.items()]
    return "{\n" + ",\n".join(lines) + "\n}\n"


def main(snakemake: Any) -> None:
    model = with_rules(Path(snakemake.input.model).read_bytes(), snakemake.params.chosen)
    Path(snakemake.output.model).write_bytes(model)
    Path(snakemake.output.rules).write_text(text_of_rules(model))


if __name__ == "__main__":
    main(snakemake)
