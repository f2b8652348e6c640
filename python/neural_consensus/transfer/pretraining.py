# SPDX-License-Identifier: MIT
"""What the pretrained model was trained on, as models/vitals.md says. A new model changes these lists."""

from pathlib import PurePath
from typing import Any, NamedTuple

from neural_consensus.adapt.options import is_measured
from neural_consensus.adapt.parts import CLASSIFIER, FORECAST
from neural_consensus.compare.report.words import listed
from neural_consensus.recording import RADIOS


class Data(NamedTuple):
    """Neither part was trained on recorded pauses of hosts."""

    topologies: tuple[str, ...]
    recordings: tuple[str, ...]


TRAINED_ON = {
    CLASSIFIER: Data(topologies=("lan", "csma", "star", "mesh", "dumbbell", "wan", "multi-az", "internet",
                                 "starlink", "lte", "lte-driving", "anything", "shifting", "leaf-spine",
                                 "wifi"),
                     recordings=("us-drive", "china-5g")),
    # lte-driving is fitted to us-drive.
    FORECAST: Data(topologies=("lte-driving",), recordings=("us-drive", "china-5g")),
}
SIMULATED_FROM = {"phone-drives.csv.gz": "lte-driving"}  # examples that only look like recordings


def sentence_on(part: str, name: str, summary: dict[str, Any]) -> str:
    """Of the target with this name, and this summary of a run. A recording's name does not tell its
    source."""
    data, topology = TRAINED_ON[part], summary["options"]["topology"].removeprefix(RADIOS)
    kind = SIMULATED_FROM.get(PurePath(topology).name) or topology.partition(":")[0]
    pauses = bool(summary.get("stalls_stretch_s"))
    if kind in data.topologies:
        return (f"{name} is not {'fully ' * pauses}held out: the pretrained {part} was trained on networks "
                f"of the kind {kind}{', though on no recorded pauses of hosts' * pauses}.")
    if is_measured(summary) and data.recordings:
        return (f"The pretrained {part} was trained on the recordings {listed(data.recordings)}, so {name} "
                "is held out only if it comes from other measurements.")
    return f"The pretrained {part} was not trained on the kind of network of {name}."
