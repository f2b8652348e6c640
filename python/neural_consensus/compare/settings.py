# SPDX-License-Identifier: MIT
"""The settings that a comparison tries: of timeouts, of phi accrual, and from the lists of a user."""

import itertools
import math
import os
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

import numpy as np

TIMEOUT, PHI = "fixed-timeout", "phi-gaussian"
TIMEOUT_PERIODS = 0.9 + np.geomspace(0.11, 40, 80)  # from 1.01 on, in steps of 1 to 8 %
PHI_THRESHOLDS = np.geomspace(0.4, 300, 16)
ALONE = 0  # the quorum of a detector without gossip
NO_CLASSIFIER = "no classifier"  # the name of the control in the question of classes
KEYS_OF_FILES = ("model", "forecast")
STORED_KEYS = {"false-positives": "mistakes", "wrong-reports": "false-alarms"}  # by the names in the manual


@dataclass(frozen=True)
class Setting:
    family: str
    limit: float  # the timeout in seconds, or the threshold of phi
    quorum: int = ALONE  # observers that have to agree
    min_std_s: float = 0  # of phi

    @property
    def text(self) -> str:
        """As --detector takes it, and as replay-detectors writes it."""
        gossip = f"gossip={self.quorum}," if self.quorum != ALONE else ""
        if self.family == TIMEOUT:
            return f"{TIMEOUT}:{gossip}timeout={self.limit:.4g}"
        return f"{PHI}:{gossip}min-std={self.min_std_s:.4g},threshold={self.limit:.4g}"


@dataclass(frozen=True)
class Cluster:
    """What the settings depend on."""

    servers: int
    observers: int  # of each server
    period_s: float  # of the heartbeats

    @property
    def can_gossip(self) -> bool:
        """A replay sees all votes only if each server watches all others."""
        return self.observers == self.servers - 1 > 1

    @property
    def usual_quorum(self) -> int:
        """About three quarters of the observers: 2 of 2 or 3, 3 of 4, 4 of 5 or 6."""
        return max(2, (3 * self.observers + 1) // 4) if self.can_gossip else ALONE

    @property
    def quorums(self) -> list[int]:
        if not self.can_gossip:
            return [ALONE]
        return sorted({ALONE, 1, 2, math.ceil(self.observers / 2), self.usual_quorum, self.observers})


def untuned_timeout(cluster: Cluster, timeout_s: float) -> Setting:
    return Setting(TIMEOUT, timeout_s, cluster.usual_quorum)


def grid_of(cluster: Cluster, timeout_s: float) -> list[Setting]:
    """A timeout within the period suspects a peer before each heartbeat, so it is no baseline."""
    timeouts = [timeout_s] * (timeout_s > cluster.period_s) + list(cluster.period_s * TIMEOUT_PERIODS)
    grid = []
    for quorum in cluster.quorums:
        grid += [Setting(TIMEOUT, timeout, quorum) for timeout in timeouts]
        for min_std_s in (cluster.period_s / 100, cluster.period_s / 10, cluster.period_s):
            grid += [Setting(PHI, threshold, quorum, min_std_s) for threshold in PHI_THRESHOLDS]
    return list({setting.text: setting for setting in grid}.values())


def stored_keys_of(detector: str) -> Mapping[str, str]:
    return STORED_KEYS if detector in ("neural", "lstm") else {}


def keys_of(text: str) -> dict[str, str]:
    """Of a detector, as --detector takes it. A key with two names gets that of the manual."""
    name, _, keys = text.partition(":")
    in_manual = {stored: key for key, stored in stored_keys_of(name).items()}
    pairs = (key.partition("=")[::2] for key in keys.split(",") if keys)
    return {in_manual.get(key, key): value for key, value in pairs}


def with_keys(text: str, keys: Mapping[str, str]) -> str:
    """With the names and the order that files have, so that equal settings share their runs."""
    name = text.partition(":")[0]
    stored = {stored_keys_of(name).get(key, key): value for key, value in {**keys_of(text), **keys}.items()}
    merged = ",".join(f"{key}={value}" for key, value in sorted(stored.items()))
    return f"{name}:{merged}" if merged else text


def without_classifier(text: str) -> str:
    """The same forecast and fixed rules, with a classifier that always says healthy, and so raises no
    suspicion."""
    kept = {key: value for key, value in keys_of(text).items()
            if key not in ("threshold", "suspect-by") and (key, value) != ("false-positives", "0")}
    return with_keys(text.partition(":")[0], kept | {"classifier": "0"})


def lists_in(text: str) -> dict[str, list[str]]:
    """By key, the values that slashes separate. A path is a single value."""
    def is_path(key: str, value: str) -> bool:
        return key in KEYS_OF_FILES or value.startswith(("/", "./", "../")) or os.path.exists(value)

    return {key: list(dict.fromkeys(value.split("/"))) for key, value in keys_of(text).items()
            if "/" in value and not is_path(key, value)}


def combinations_of(text: str) -> list[str]:
    """The text itself, if it has no list."""
    if not (lists := lists_in(text)):
        return [text]
    return [with_keys(text, dict(zip(lists, values))) for values in itertools.product(*lists.values())]


@dataclass(frozen=True)
class ListedSetting:
    family: str
    text: str
    quorum: int


@dataclass(frozen=True)
class SettingList:
    """A detector with lists of values, such as mine:margin=20/50/100."""

    text: str
    replayer: Sequence[str] = ()  # a command like replay-detectors; without one, each setting needs runs
    adds_gossip: bool = False

    def settings(self, cluster: Cluster) -> list[ListedSetting]:
        texts = [text if quorum == ALONE else with_keys(text, {"gossip": str(quorum)})
                 for quorum in (cluster.quorums if self.adds_gossip else [ALONE])
                 for text in combinations_of(self.text)]
        family = self.text.partition(":")[0]
        return [ListedSetting(family, text, int(keys_of(text).get("gossip", ALONE))) for text in texts]
