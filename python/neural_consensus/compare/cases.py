# SPDX-License-Identifier: MIT
"""Reads the cases of a comparison from --topology, and from a file such as configs/cases/standard.yaml."""

import dataclasses
import re
from collections.abc import Sequence
from pathlib import Path

import yaml  # type: ignore

from neural_consensus.compare.comparison import Case
from neural_consensus.messages import stop
from neural_consensus.importers.text import read_settings
from neural_consensus.programs import shipped
from neural_consensus.recording import RADIOS
from neural_consensus.sweep import plan
from neural_consensus.sweep.inputs import options_behind

# Options of compare itself, which are the same for all cases.
COMMON = ("runs", "timeout", "detector", "program", "warm-up", "duration", "fault", "fault-file",
          "random-faults", "fault-gap", "seed", "RngRun", "out", "quiet", "question")
SHORT_NAMES = ("standard", "rough", "congested")  # of the shipped files
REPEATABLE = ("host-stalls", "operation")
FORM = "a line for each case, such as 'lossy: {topology: wan, loss: 0.01}'"


def of_topologies(texts: Sequence[str]) -> list[Case]:
    """Commas separate networks, but also occur in wan:REGION,... and in names of files. The faults of a
    file follow from its place in the list, so renaming it changes no result."""
    names = []
    for text in texts:
        parts = re.findall(rf"{RADIOS}[^,]*|[^,:]*:.*|[^,]+", text)
        names += parts if parts and not Path(text.removeprefix(RADIOS)).is_file() else [text]
    files = [name for name in names if name.startswith(RADIOS) or Path(name).is_file()]
    cases = []
    for name in dict.fromkeys(names):
        seed_key = f"file {files.index(name)}" if name in files else ""
        cases.append(Case(name, (f"--topology={name}",), seed_key=seed_key))
    return cases


def check_options(name: str, node: yaml.Node) -> None:
    if not isinstance(node, yaml.MappingNode):
        raise plan.mistake(node, f"{name}: expected {FORM}")
    for option, value in plan.entries(node, name).items():
        if option in COMMON:
            expected = "it on the command line, since it is the same for all cases"
        elif not option[0].isalpha():
            expected = "the name of an option, without dashes"
        elif value.value == "":
            expected = "a value; put one that has commas in quotes"
        elif not isinstance(value, yaml.ScalarNode) and option not in REPEATABLE:
            expected = "a single value, so write a case for each"
        else:
            continue
        raise plan.mistake(value, f"{name}: {option}: expected {expected}")


def parse(text: str) -> list[Case]:
    """Raises a plan.Mistake with the line."""
    root = plan.root_of(text, FORM)
    if not isinstance(root, yaml.MappingNode) or not root.value:
        raise plan.mistake(root, f"expected {FORM}")
    cases = []
    for name, node in plan.entries(root, "cases").items():
        check_options(name, node)
        options = plan.arguments({name: plan.value_of(name, name, node)})
        cases.append(Case(name, tuple(options)))
    return cases


def of_file(name: str) -> list[Case]:
    is_short = name in SHORT_NAMES and not Path(name).is_file()
    path = shipped(Path(f"configs/cases/{name}.yaml" if is_short else name))
    try:
        return parse(read_settings(path))
    except plan.Mistake as mistake:
        stop(f"{name}:{mistake}")


def with_options(case: Case, common: Sequence[str], shipped_folders: Sequence[Path]) -> Case:
    """The command line overrides the case, as it does any file."""
    overridden = {option.partition("=")[0] for option in common}
    if "--config" in overridden:  # the case has vouched only for its own file
        overridden.add("--allow-code")
    options = [option for option in case.options if option.partition("=")[0] not in overridden]
    options += common
    from_files: dict[str, str] = {}
    for option in options:
        name, _, value = option.removeprefix("--").partition("=")
        from_files.update(options_behind((name, value), shipped_folders))
    return dataclasses.replace(case, options=tuple(options), from_files=from_files)
