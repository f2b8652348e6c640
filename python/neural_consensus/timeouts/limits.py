# SPDX-License-Identifier: MIT
"""What keeps timeouts from being shorter, and how much is known."""

from __future__ import annotations

import numpy as np

from neural_consensus.timeouts.answer import Tried, is_enough, span_text
from neural_consensus.timeouts.measurement import Measurement
from neural_consensus.timeouts.systems import System


def limits(system: System, measured: Measurement, chosen: Tried) -> list[str]:
    """Lines for people."""
    servers = len({host for pair in measured.paths for host in pair})
    behaviour = system.behaviour(chosen.values)
    lines = [f"What limits the timeout: {longest_silence(measured)}."]
    stalls = {host: disk.stalls.lengths.max(initial=0) for host, disk in measured.disks.items()}
    if stalls and behaviour.waits_for_disk:
        host = max(stalls, key=lambda each: stalls[each])
        lines.append(f"Disks: one write took {stalls[host]:.2g} s on {name_of(host, measured)}."
                     if stalls[host] else "Disks: no write took over 0.05 s.")
    if system.note:
        lines.append(system.note)
    lines += [f"Unsure: {text}" for text in doubts(measured, servers)]
    return lines


def longest_silence(measured: Measurement) -> str:
    """Of whom, and who noticed."""
    gaps = {pair: float(np.diff(np.sort(path.arrived[~np.isnan(path.arrived)])).max(initial=0))
            for pair, path in measured.paths.items()}
    leader, hearer = max(gaps, key=lambda pair: gaps[pair])
    seconds = gaps[leader, hearer]
    if seconds < 2 * measured.paths[leader, hearer].period:
        return "round trips, since no host was ever silent"
    others = [gap for (sender, _), gap in gaps.items() if sender == leader]
    if len(others) > 1 and min(others) > seconds / 2:
        return f"nobody heard {name_of(leader, measured)} for {seconds:.2g} s: it was the host or its link"
    return f"{name_of(hearer, measured)} did not hear {name_of(leader, measured)} for {seconds:.2g} s"


def doubts(measured: Measurement, servers: int) -> list[str]:
    """What the measurement cannot know."""
    found = [f"{span_text(measured.seconds)} were measured; what is rarer is extrapolated."]
    if not is_enough(measured.seconds):
        found[0] = (f"only {span_text(measured.seconds)} were measured: a day shows what is rare, and so "
                    "allows shorter timeouts.")
    if measured.is_simulated:
        found = ["the network is simulated: recordings of watch-hosts have what really happens there."]
    if len(measured.hearers) < servers:
        found.append(f"{len(measured.hearers)} of {servers} servers measured: other paths are guessed.")
    if not measured.disks:
        found.append("stalls of disks are unknown: watch-hosts --record measures them, or add a page of "
                     "etcd's metrics.")
    return found


def name_of(host: int, measured: Measurement) -> str:
    """As its recording is called."""
    return measured.names.get(host, f"host {host}" if host > 0 else "a host with saved metrics")
