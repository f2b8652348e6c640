# SPDX-License-Identifier: MIT
"""What the pretrained model was trained on, as models/vitals.md says. A new model changes these lists."""

from pathlib import PurePath
from typing import Any, NamedTuple

from neural_consensus.adapt.options import is_measured
from neural_consensus.adapt.parts import CLASSIFIER, FORECAST
from neural_consensus.compare.report.words import listed
from neural_consensus.recording import RADIOS


class Data(NamedTuple):
    """Neither part was trained on recorded pauses of hosts, but CHOSEN_ON helped choose the forecast."""

    topologies: tuple[str, ...]
    recordings: tuple[str, ...]


RECORDINGS = ("the drives of NUWiNS in 2023", "CICV5G")
CHOSEN_ON = "zookeeper-pauses.csv.gz"
TRAINED_ON = {
    CLASSIFIER: Data(topologies=("lan", "csma", "star", "mesh", "dumbbell", "wan", "multi-az", "internet",
                                 "starlink", "lte", "lte-driving", "anything", "shifting", "leaf-spine",
                                 "wifi"),
                     recordings=RECORDINGS),
    # lte-driving is fitted to those drives.
    FORECAST: Data(topologies=("lte-driving",), recordings=RECORDINGS),
}
SIMULATED_FROM = {"phone-drives.csv.gz": "lte-driving"}  # examples that only look like recordings


def on_network(part: str, name: str, summary: dict[str, Any]) -> str:
    """A recording's name does not tell its source."""
    data, topology = TRAINED_ON[part], summary["options"]["topology"].removeprefix(RADIOS)
    kind = SIMULATED_FROM.get(PurePath(topology).name) or topology.partition(":")[0]
    if kind in data.topologies:
        return f"{name} is not held out: the pretrained {part} was trained on networks of the kind {kind}."
    if is_measured(summary) and data.recordings:
        return (f"The pretrained {part} was trained on {listed(data.recordings)}, so {name} "
                "is held out only if it comes from other measurements.")
    return f"The pretrained {part} was not trained on {name}, but may know similar networks."


def sentence_on(part: str, name: str, summary: dict[str, Any]) -> str:
    """Of the target with this name, and this summary of a run."""
    if not summary.get("stalls_stretch_s"):
        return on_network(part, name, summary)
    has_chosen = CHOSEN_ON in summary["options"]["host-stalls"]
    return (f"{on_network(part, name, summary)} No model was trained on recorded pauses of hosts"
            f"{', but these have helped to choose the forecast' * has_chosen}.")
