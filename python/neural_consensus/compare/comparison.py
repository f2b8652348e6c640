# SPDX-License-Identifier: MIT
"""What a comparison consists of: cases, detectors, questions and sizes."""

import zlib
from collections.abc import Mapping
from dataclasses import dataclass, field

from neural_consensus.compare.settings import SettingList

QUESTIONS = ("speed", "classes", "warnings", "waits")
DEFAULT_TARGET = 3.0  # of the neural detector, in false positives per pair-hour
TARGET_OPTION = "ns3::NeuralFailureDetector::Mistakes"
WITH_FEATURES = ("neural", "lstm", "alert-rules")  # the detectors that classify
STRETCHES = 10  # of the scored half of a recording, from which its intervals come
SEEDS_OF_CASE = 1_000_000
FIRST_BLOCK = 1000  # of seeds; the training data use lower ones


@dataclass(frozen=True)
class Case:
    """A network, with the cluster on it."""

    name: str
    options: tuple[str, ...]  # of consensus-scenario, as --name=value
    from_files: Mapping[str, str] = field(default_factory=dict)  # the options behind --config and --preset
    has_waits: bool = True  # whether it has clients, and servers that can act on a detector
    seed_key: str = ""  # chooses its faults in place of the name
    is_recorded: bool = False  # its name is a file of heartbeats, which is replayed

    def value_of(self, option: str) -> str | None:
        """What the user has set, or None."""
        for text in reversed(self.options):
            name, _, value = text.removeprefix("--").partition("=")
            if name == option:
                return value
        return self.from_files.get(option.lower())

    @property
    def target(self) -> float:
        """The false positives per pair-hour that detectors aim at. 0 stands for the default."""
        return float(self.value_of(TARGET_OPTION) or 0) or DEFAULT_TARGET

    def rng_run(self, seed: int) -> int:
        """Each case has faults of its own, which do not depend on the cases beside it."""
        key = (self.seed_key or self.name).encode(errors="replace")
        block = FIRST_BLOCK + zlib.crc32(key) % 1_000_000
        return block * SEEDS_OF_CASE + seed


@dataclass(frozen=True)
class Comparison:
    cases: tuple[Case, ...]
    detectors: Mapping[str, str]  # by name, the text of --detector; the first one is the reference
    seeds: range
    questions: tuple[str, ...] = QUESTIONS
    timeout_s: float = 0.5  # the baseline that is not tuned
    warm_up_s: float = 600
    duration_s: float = 300  # of the healthy runs, and of those with `faults`
    faults: tuple[str, ...] = ("--random-faults", "--fault-gap=5s")  # to classify and to warn of
    outages: tuple[str, ...] = ("host-crash",)  # kinds of faults whose detection is timed
    lists: tuple[SettingList, ...] = ()  # those of `detectors` that are tuned to each case
    curves: Mapping[str, SettingList] = field(default_factory=dict)  # by name, settings only for the frontier
    classifier: str = ""  # the name of the detector that also runs without its classifier

    @property
    def reference(self) -> str:
        """The name of the detector that the baselines are tuned for, and that ratios refer to."""
        return next(iter(self.detectors))

    @property
    def is_recorded(self) -> bool:
        """Its seeds then number the stretches of each recording that are scored."""
        return any(case.is_recorded for case in self.cases)

    def asks(self, *questions: str) -> bool:
        """Whether it asks any of these."""
        return any(question in self.questions for question in questions)
