# SPDX-License-Identifier: MIT
"""The measurements behind the manual, and the record of the models and the code that each one used."""

import json
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import yaml  # type: ignore

from workflow.published.model_parts import shipped_hash

CATALOGUE = "workflow/published/catalogue.yaml"
RECORD = "doc/measured.json"
DRAW_BY_TESTS = 'NC_UPDATE_PICTURES=1 scripts/test.sh --all -R "pictures|report_test"'


@dataclass(frozen=True)
class Measurement:
    """catalogue.yaml explains the fields."""

    name: str
    command: str
    minutes: int
    parts: list[str]
    reference: str
    page: str
    tables: dict[str, list[str]] = field(default_factory=dict)
    files: dict[str, str] = field(default_factory=dict)
    in_real_time: bool = False


def measurements_in(root: Path) -> dict[str, Measurement]:
    listed = yaml.safe_load((root / CATALOGUE).read_text())["measurements"]
    return {name: Measurement(name, **fields) for name, fields in listed.items()}


def other_commands_in(root: Path) -> dict[str, list[str]]:
    """By command, the tables and pictures that no measurement writes."""
    listed = yaml.safe_load((root / CATALOGUE).read_text())
    commands = {"scripts/workflow.sh models": list(listed.get("of_the_training", [])),
                DRAW_BY_TESTS: listed.get("drawn_by_tests", []), **listed.get("without_models", {})}
    return {command: files for command, files in commands.items() if files}


class Record:
    def __init__(self, root: Path) -> None:
        self.root = root
        self.entries: dict[str, dict[str, Any]] = json.loads((root / RECORD).read_text())

    def replaced_parts(self, measurement: Measurement) -> list[str]:
        """The parts that are not the shipped ones."""
        used = self.entries.get(measurement.name, {}).get("parts", {})
        return [part for part in measurement.parts if used.get(part) != shipped_hash(self.root, part)]

    def doubt_about(self, measurement: Measurement, digest: str) -> str | None:
        """Why the figures may be outdated, given today's digest of the reference run."""
        entry = self.entries.get(measurement.name)
        if entry is None:
            return "never measured"
        if replaced := self.replaced_parts(measurement):
            return f"measured with another {' and '.join(replaced)}"
        if entry["command"] != measurement.command:
            return "measured by another command"
        if entry["reference"] != digest:
            return "the reference run differs" if entry["reference"] else "measured without a reference run"
        return None

    def add(self, measurement: Measurement, digest: str) -> None:
        parts = {part: shipped_hash(self.root, part) for part in measurement.parts}
        self.entries[measurement.name] = {"command": measurement.command, "parts": parts, "reference": digest}
        (self.root / RECORD).write_text(json.dumps(self.entries, indent=1, sort_keys=True) + "\n")
