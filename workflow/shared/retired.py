# SPDX-License-Identifier: MIT
"""Settings that studies had earlier. They get a warning, where other unknown keys are refused."""

import copy
import sys
from typing import Any

from workflow.shared.settings import overlaid

BY_COMPARE = "the method of compare has taken their place (doc/results/method.md#the-comparison)"
BY_ADAPT = "the study is a preset of adapt, with the settings in workflow/adaptation/settings.yaml"
BY_GENERATOR = "the runs are drawn as workflow/generator says"
# These families of `corpus_varied` are now part of that of their network.
MERGED_FAMILIES = ("paced-lan paced-wan paced-internet paced-lte chain-lan chain-wan chain-internet "
                   "lasting-lan lasting-wan lasting-starlink warm-lan pausing-lan links-lan links-wan "
                   "links-starlink").split()
OF_UNDRAWN_FAMILIES = ("clusters", "fault_mixes", "fault_lanes", "network", "draws", "fault_gap")
# By study the paths of the keys, in which * stands for any name, and the reason.
RETIRED = {
    "demo": ("families faults sizes.*.families sizes.*.duration sizes.*.train_seeds sizes.*.test_seeds "
             "sizes.*.training", "the training's settings are in configs/default.yaml"),
    "detection_speed": ("period_s replicates runs.validation mistakes_per_hour p_a margins_s configurations "
                        "alone witnesses times", BY_COMPARE),
    "false_positives": ("peers period_s replicates detectors times", BY_COMPARE),
    "end_to_end": ("replicates watch choice.crashes choice.gap_s choice.down_s crash.crashes crash.gap_s "
                   "crash.down_s candidates.fixed-timeout candidates.chen-nfd-e candidates.phi-gaussian",
                   BY_COMPARE),
    "plan": ("detection_speed.validation_runs detection_speed.rounds false_positives.blackouts "
             "end_to_end.crashes", BY_COMPARE),
    "radios": ("healthy faulty faults epochs timeouts costs rates stretch_s networks.*.healthy_s", BY_ADAPT),
    "silences": ("adaptation", BY_ADAPT),
    "harm": ("variants", BY_GENERATOR),
    "corpus_varied": ("catalogue.*.lasting catalogue.*.brief " +
                      " ".join(f"catalogue.{name}" for name in MERGED_FAMILIES), BY_GENERATOR),
}
# These networks of `frontier` are not the built-in ones whose names they had.
RENAMED_NETWORKS = {"lan": "lossy-lan", "multi-az": "lossy-multi-az", "wan": "bursty-wan"}


def remove(table: Any, path: list[str]) -> bool:
    """Whether there was such a key."""
    if not isinstance(table, dict):
        return False
    first, *rest = path
    if not rest:
        was_there = first in table
        table.pop(first, None)
        return was_there
    inner = table.values() if first == "*" else [table.get(first)]
    return any([remove(each, rest) for each in inner])


def rename_networks(frontier: Any) -> None:
    if not isinstance(frontier, dict):
        return
    if isinstance(frontier.get("families"), list):
        frontier["families"] = [RENAMED_NETWORKS.get(name, name) for name in frontier["families"]]
    catalogue = frontier.get("catalogue")
    for old, new in RENAMED_NETWORKS.items():
        if isinstance(catalogue, dict) and isinstance(catalogue.get(old), dict):
            catalogue[new] = overlaid(catalogue.get(new, {}), catalogue.pop(old))


def merge_families(corpus: Any) -> None:
    if isinstance(corpus, dict) and isinstance(corpus.get("families"), list):
        names = [name.partition("-")[2] if name in MERGED_FAMILIES else name for name in corpus["families"]]
        corpus["families"] = list(dict.fromkeys(names))


def warn_of_undrawn_keys(corpus: Any) -> None:
    """These keys still work for a family that is not drawn."""
    if not isinstance(corpus, dict):
        return
    catalogue = corpus.get("catalogue")
    families = catalogue.values() if isinstance(catalogue, dict) else []
    tables = [corpus, *(each for each in families if isinstance(each, dict) and "drawn" not in each)]
    if found := [key for key in OF_UNDRAWN_FAMILIES if any(key in table for table in tables)]:
        print(f"workflow.sh: corpus_varied reads {', '.join(found)} only for new families, and for those "
              f"with drawn: 0. Otherwise {BY_GENERATOR}", file=sys.stderr)


def without_retired(given: dict[str, Any], warns: bool = True) -> dict[str, Any]:
    """The settings as the studies read them today."""
    rest = copy.deepcopy(given)
    for name, settings in rest.items():
        study = name.removesuffix("_smoke")
        if study == "frontier":
            rename_networks(settings)
        if study == "corpus_varied":
            merge_families(settings)
            if warns:
                warn_of_undrawn_keys(settings)
        paths, reason = RETIRED.get(study, ("", ""))
        above = ["plan"] if name == "plan_smoke" else []
        found = [path for path in paths.split() if remove(settings, [*above, *path.split(".")])]
        if found and warns:
            print(f"workflow.sh: {name} no longer reads {', '.join(found)}: {reason}", file=sys.stderr)
    return rest
