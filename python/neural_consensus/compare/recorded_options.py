# SPDX-License-Identifier: MIT
"""Reads the options of compare --recording, which simulates nothing."""

import argparse
import math
from dataclasses import replace

from neural_consensus.compare import detectors
from neural_consensus.compare.comparison import DEFAULT_TARGET, STRETCHES, TARGET_OPTION, Case, Comparison
from neural_consensus.compare.options import questions_of
from neural_consensus.compare.scoring.score import label_of
from neural_consensus.compare.settings import SettingList, keys_of, lists_in, with_keys
from neural_consensus.messages import stop
from neural_consensus.usage.compare import parser

OF_SIMULATIONS = ("topology", "cases", "duration", "fault", "fault-file", "random-faults", "fault-gap",
                  "seed", "runs", "slurm", "per-job")


def check(given: argparse.Namespace) -> None:
    defaults = vars(parser().parse_args([]))
    names = [name for name in OF_SIMULATIONS
             if vars(given)[name.replace("-", "_")] != defaults[name.replace("-", "_")]]
    names += [option.removeprefix("--").partition("=")[0] for option in given.others]
    for name in names:
        if name != TARGET_OPTION:
            stop(f"--{name}: expected without --recording, which simulates nothing")
    if given.question and questions_of(given) != ("speed",):
        stop("--question: a recording answers only the question speed")


def target_of(case: Case) -> float:
    try:
        if 0 < case.target < math.inf:
            return case.target
    except ValueError:
        pass
    stop(f"--{TARGET_OPTION}: expected a number of false positives per pair-hour")


def aiming_at(target: float, text: str) -> str:
    """A replay takes the target of neural only as a key."""
    is_open = label_of(text) == "neural" and not {"false-positives", "cost"} & set(keys_of(text))
    own_target = {"false-positives": f"{target:g}"}
    return with_keys(text, own_target) if is_open and target != DEFAULT_TARGET else text


def list_of(text: str, given: argparse.Namespace) -> SettingList:
    """Also of a single setting, which gets no gossip."""
    replayer, complaint = detectors.replayer_of(text, given)
    if not replayer:
        lacks_program = complaint.startswith("unknown detector") and not given.program
        stop(f"--recording: cannot replay {text}: {complaint}"
             + "; a detector of your own needs --program" * lacks_program)
    return SettingList(text, replayer, bool(lists_in(text)) and "gossip" not in keys_of(text))


def comparison_of(given: argparse.Namespace) -> Comparison:
    check(given)
    paths = dict.fromkeys(given.recording)
    cases = tuple(Case(path, tuple(given.others), is_recorded=True) for path in paths)
    target = target_of(cases[0])
    named = detectors.by_name(detectors.texts_of(given, offered=["neural"]), given)
    texts = {name: aiming_at(target, text) for name, text in named.items()}
    lists = {text: list_of(text, given) for text in texts.values()}
    curves = {name: replace(lists[text], text=curve) for name, text in texts.items()
              if (curve := detectors.curve_of(text, target))}
    return Comparison(cases, texts, range(STRETCHES), ("speed",), given.timeout, given.warm_up,
                      lists=tuple(lists.values()), curves=curves)
