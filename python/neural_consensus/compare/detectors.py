# SPDX-License-Identifier: MIT
"""Which detectors take part in a comparison, which is the reference, and how a list of settings is tried."""

import argparse
import math
import re
import subprocess
import tempfile
from collections.abc import Sequence
from pathlib import Path

from neural_consensus.compare.comparison import WITH_FEATURES
from neural_consensus.compare.scoring.score import ORACLE, label_of
from neural_consensus.compare.settings import combinations_of, keys_of, lists_in, with_keys
from neural_consensus.messages import stop
from neural_consensus.programs import program

BUILT_IN = WITH_FEATURES
# In a simulation, these also use messages that a recording of heartbeats lacks.
UNLIKE_THEIR_REPLAY = (*WITH_FEATURES, "adr")
TARGETS = (0.3, 1, 3, 10, 30, 100)  # the curve of a neural detector
MOST_SETTINGS = 1000  # of a list, before gossip multiplies them
MOST_VOTES = 256  # that the key gossip takes
LABEL = re.compile(r"([\w.+-]+)=(?=.)")  # before a detector


def detectors_in(texts: list[str]) -> list[str]:
    """A comma begins the next detector, unless a key follows it."""
    return [each for text in texts for each in re.split(r",(?![^,:]*=)", text)]


def split_label(text: str) -> tuple[str, str]:
    """The label, which may be empty, and the detector."""
    found = LABEL.match(text)
    return (found[1], text[found.end():]) if found else ("", text)


def left_out_by(given: argparse.Namespace) -> list[str]:
    left_out = [name for text in given.without for name in text.lower().split(",")]
    for name in left_out:
        if name not in BUILT_IN:
            stop(f"--without: '{name}' is not one of {', '.join(BUILT_IN)}")
    return left_out


def reference_among(built_in: Sequence[str], own: Sequence[str], given: argparse.Namespace) -> str:
    """--reference may be a label, only the name of a detector that has keys, or a further detector."""
    if given.reference is None:
        if not (built_in or own):
            stop("--without: no detector is left, so add one with --detector")
        return "neural" if "neural" in built_in else [*own, *built_in][0]
    labelled = {label: text for label, text in map(split_label, detectors_in(given.detector)) if label}
    wanted = labelled.get(given.reference) or split_label(given.reference)[1]
    if len(detectors_in([wanted])) > 1:
        stop(f"--reference: expected one detector, not {wanted}; slashes separate the values of a list")
    if wanted in (*built_in, *own):
        return str(wanted)
    named = [text for text in own if label_of(text) == wanted]
    if len(named) > 1:
        stop(f"--reference: expected {' or '.join(named)}")
    if not named and wanted in left_out_by(given):
        stop(f"--reference: --without leaves {wanted} out")
    return str(named[0] if named else wanted)


def own_in(given: argparse.Namespace) -> list[str]:
    """Those of --detector, without their labels."""
    return list(dict.fromkeys(split_label(text)[1] for text in detectors_in(given.detector)))


def by_name(texts: Sequence[str], given: argparse.Namespace) -> dict[str, str]:
    """Tables and pictures call a detector by its label, or else by its text."""
    labelled = map(split_label, detectors_in([*given.detector, given.reference or ""]))
    labels = {text: label for label, text in labelled if label}
    names = [labels.get(text, text) for text in texts]
    for text, label in labels.items():
        if names.count(label) > 1 or (label in (*BUILT_IN, ORACLE) and label != label_of(text)):
            stop(f"the label {label} is taken: expected another one for {text}")
    return dict(zip(names, texts))


def texts_of(given: argparse.Namespace, offered: Sequence[str] = BUILT_IN) -> list[str]:
    """The reference comes first. The `offered` ones take part unless they are left out."""
    left_out = left_out_by(given)
    built_in = [name for name in offered if name not in left_out]
    own = own_in(given)
    texts = list(dict.fromkeys([reference_among(built_in, own, given), *built_in, *own]))
    for text in texts:
        if (count := math.prod(map(len, lists_in(text).values()))) > MOST_SETTINGS:
            stop(f"--detector: {label_of(text)} has {count} settings, expected at most {MOST_SETTINGS}")
    return texts


def curve_of(text: str, target: float) -> str:
    """A neural detector with a list of other false-positive targets than its own. Empty for any other."""
    if label_of(text) not in ("neural", "lstm") or lists_in(text) or "cost" in keys_of(text):
        return ""
    own = keys_of(text).get("false-positives", f"{target:g}")
    others = "/".join(f"{each:g}" for each in TARGETS if f"{each:g}" != own)
    return with_keys(text, {"false-positives": others})


def has_classifier(text: str) -> bool:
    is_off = "0" in (keys_of(text).get("classes"), keys_of(text).get("classifier"))
    return label_of(text) in ("neural", "lstm") and not is_off


def tiny_recording(text: str) -> str:
    """With as many observers as the detector's gossip needs."""
    quorums = [int(each) for each in keys_of(text).get("gossip", "").split("/") if each.isdecimal()]
    observers = range(2, 2 + min(max([1, *quorums]), MOST_VOTES))
    rows = [f"{observer},1,{seq},{seq},{seq}.5\n" for seq in range(5) for observer in observers]
    return "observer,target,seq,sent_s,arrived_s\n" + "".join(rows)


def replayer_of(text: str, given: argparse.Namespace) -> tuple[tuple[str, ...], str]:
    """The command that replays all settings of a detector, or none and the reason. A --program can do so if
    it calls ReplayDetectorsMain() for the first argument `replay`."""
    commands = [(program("replay-detectors"),), *([(given.simulator, "replay")] if given.program else [])]
    complaint = ""
    with tempfile.TemporaryDirectory() as folder:
        recording, qos = Path(folder, "recording.csv"), Path(folder, "qos.csv")
        recording.write_text(tiny_recording(text))
        options = ["--quiet", f"--recording={recording}", f"--qos={qos}"]
        options += [f"--detector={setting}" for setting in combinations_of(text)]
        for command in commands:
            done = subprocess.run([*command, *options], capture_output=True, text=True)
            if done.returncode == 0 and qos.exists():
                return command, ""
            said = done.stderr.strip().rpartition("\n")[2]
            if said.startswith("replay-detectors: "):
                complaint = said.removeprefix("replay-detectors: ")
            else:
                complaint += f"; {' '.join(command)} does not call ReplayDetectorsMain()"
    return (), complaint.removeprefix("; ")
