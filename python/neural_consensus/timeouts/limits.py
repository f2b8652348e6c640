# SPDX-License-Identifier: MIT
"""What keeps timeouts from being shorter, and how much is known."""

from __future__ import annotations

import numpy as np

from neural_consensus.timeouts.behaviour import Behaviour
from neural_consensus.timeouts.measurement import FINE, LONG, Measurement
from neural_consensus.timeouts.needless import Cause, causes_anywhere, causes_in, rule_of
from neural_consensus.timeouts.periods import moment_text, span_text
from neural_consensus.timeouts.silences import SHORTEST, Silences, is_open, shared_silences

WORDS = {
    "unheard": "nobody heard {} for {}",
    "deaf": "{} heard too few others for {}",
    "host": "{} stood still for {}",
    "process": "the server's own process paused for {1}, says {0}",
    "disk": "the disk of {}, where one write took up to {}",
}


def limits(measured: Measurement, behaviour: Behaviour, floor: str) -> list[str]:
    """Lines for people. `floor` is the reason for the advice if no silence is."""
    period = min(path.period for path in measured.network.paths.values())
    behaviour = behaviour._replace(heartbeat=period)  # so that lengths are those of the recording
    causes = [cause for cluster in measured.clusters
              for own in causes_in(cluster, behaviour, measured.servers) for cause in own]
    causes += causes_anywhere(measured, behaviour)
    worst = max(causes, key=lambda cause: _longest(cause.silences) * (1.1 if cause.kind == "unheard" else 1))
    longest = _longest(worst.silences)
    calm = "no leader fell silent, so only the chance that one does in a longer time"
    found = _told(worst) if longest > 2 * SHORTEST else calm
    lines = [f"What limits the timeout: {floor or found}."]
    lines += [f"Longest silence: {found}."] if floor and found != calm else []
    if longest > rule_of(behaviour, measured.servers).shortest:
        hint = " If it was a crash or maintenance, use --leave-out." if _when(worst.silences) else ""
        lines.append(f"That is longer than the timeout.{hint}")
    lines += _one_path(measured, behaviour, longest)
    write = max((_longest(disk.stalls) for disk in measured.disks), default=None)
    if write is not None and worst.kind != "disk":
        ignored = "" if behaviour.waits_for_disk else " This system sends heartbeats meanwhile."
        lines.append(f"Disks: one write took {span_text(write)}.{ignored}" if write else
                     "Disks: no write took over 0.05 s.")
    return lines + measured.remarks + [f"Unsure: {text}" for text in _doubts(measured, behaviour, causes)]


def _longest(silences: Silences) -> float:
    return float(silences.lengths.max(initial=0))


def _when(silences: Silences) -> str:
    start = silences.starts[silences.lengths.argmax()]
    return "" if np.isnan(start) else f" (at {moment_text(start)})"


def _told(cause: Cause) -> str:
    return WORDS[cause.kind].format(cause.host, span_text(_longest(cause.silences))) + _when(cause.silences)


def _one_path(measured: Measurement, behaviour: Behaviour, counted: float) -> list[str]:
    """A much longer silence that would not have caused an election."""
    alone = [(shared_silences([path], 1, path.period), cluster.name_of(pair[0]), cluster.name_of(pair[1]))
             for cluster in measured.clusters for pair, path in cluster.paths.items()]
    silences, sender, hearer = max(alone, key=lambda each: _longest(each[0]))
    if _longest(silences) <= max(1.5 * counted, behaviour.shortest / 2):
        return []
    return [f"Not counted: {hearer} did not hear {sender} for {span_text(_longest(silences))}"
            f"{_when(silences)}. Others did, so there would have been no election."]


def _doubts(measured: Measurement, behaviour: Behaviour, causes: list[Cause]) -> list[str]:
    """What the measurement cannot know."""
    found = [f"{span_text(measured.seconds)} were measured; what is rarer is extrapolated."]
    if measured.is_simulated:
        found = ["the network is simulated: recordings of watch-hosts have what really happens there."]
    elif measured.seconds < LONG:
        found = [f"only {span_text(measured.seconds)} were measured: a day shows what is rare."]
    if measured.step > FINE:
        found.append(f"probes were {span_text(measured.step)} apart, and so missed shorter silences.")
    if any(is_open(each.silences) and _longest(each.silences) > max(behaviour.shortest / 20, 2 * SHORTEST)
           for each in causes):
        found.append("the longest silences are few or differ widely, so the advice may be too short.")
    if measured.hearers < measured.servers:
        found.append(f"{measured.hearers} of {measured.servers} servers measured: other paths are guessed.")
    disks = sum(disk.stalls.span > measured.seconds / 2 for disk in measured.disks)
    if disks < measured.servers and behaviour.waits_for_disk:
        found.append(f"{disks} of {measured.servers} disks were measured all along: add the files .host of "
                     "watch-hosts, or pages of etcd's metrics.")
    if not measured.logs:
        found.append("pauses of the server's own process are unknown: add the log of a JVM's collector.")
    elif measured.logged < LONG:
        found.append(f"the logs cover only {span_text(measured.logged)}.")
    return found
