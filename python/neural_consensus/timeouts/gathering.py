# SPDX-License-Identifier: MIT
"""Joins files whose hosts are the same ones, and says which times they leave out."""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from pathlib import Path

import numpy as np
import pandas as pd

from neural_consensus.messages import Refusal
from neural_consensus.importers.servers import Servers
from neural_consensus.importers.trace import Trace
from neural_consensus.recording import halved, pairs_of
from neural_consensus.timeouts.disks import stalls_of
from neural_consensus.timeouts.measurement import Cluster, Measurement
from neural_consensus.timeouts.networks import heartbeats_on
from neural_consensus.timeouts.paths import Collector, Pair
from neural_consensus.timeouts.periods import covered, moment_text, overlaps, span_text, total

SLACK = 60.0  # s by which recordings may begin, end or tell of a restart at different times
OVERLAP = 3600.0  # s for which a host may stay after its successor has joined


class Gathering:
    """Recordings, pings of one host, or traces."""

    def __init__(self, left_out: np.ndarray, are_round_trips: bool = False) -> None:
        self.are_round_trips = are_round_trips
        self.servers = Servers(None)
        self.names: dict[int, str] = {}
        self._left_out = left_out
        self._paths: defaultdict[Pair, Collector] = defaultdict(lambda: Collector(left_out))
        self._files = 0
        self._host_files: defaultdict[int, set[Path]] = defaultdict(set)
        self._numbers: dict[str, int] = {}
        self._nameless: dict[str, int] = {}  # files without names, and their highest number

    def add_recording(self, file: str, pieces: Iterable[pd.DataFrame], names: dict[int, str],
                      host_files: set[Path]) -> set[int]:
        """Takes the rows of a file, the names that it gives its numbers, and its files .host. Returns the
        hosts that heard."""
        numbers = {own: self._number_of(name, own) for own, name in names.items()}
        hearers, highest = set(), 0
        self._files += 1
        for piece in pieces:
            for (observer, target), rows in pairs_of(piece).items():
                pair = numbers.get(target, target), numbers.get(observer, observer)
                self._add(pair, rows.seq.to_numpy(), rows.sent_s.to_numpy(), rows.arrived_s.to_numpy(),
                          is_complete=bool(names or host_files))  # as watch-hosts writes it
                hearers.add(pair[1])
                highest = max(highest, *pair)
        if not names:
            self._nameless[file] = highest
        if len(hearers) == 1:
            self.names.setdefault(min(hearers), file)
            self._host_files[min(hearers)] |= host_files
        return hearers

    def add_trace(self, trace: Trace) -> None:
        """A round trip tells what the host that sent it would have heard."""
        end = float(max(sample.time for samples in trace.paths.values() for sample in samples))
        self._files += 1
        for places, samples in trace.paths.items():
            start, other = (self._number_of(place, 1) for place in places)
            for heartbeats in heartbeats_on(samples, end) if start != other else []:
                self._add((other, start) if self.are_round_trips else (start, other), *heartbeats, True)

    def cluster(self, found: Measurement) -> Cluster:
        """All that was added. `found` is told of disks, and of hosts that are left out."""
        alphabetical = {name: number for number, name in enumerate(sorted(self._numbers), 1)}
        for file, highest in self._nameless.items() if self._numbers else []:
            if self._numbers != alphabetical or highest != len(alphabetical):
                raise Refusal(f"{file} has no names and may number its hosts otherwise, expected files of "
                              "one list of hosts")
        restarts = {pair: path.restarts for pair, each in self._paths.items() if (path := each.path())}
        paths = {}
        for pair, collector in sorted(self._paths.items()):
            away = covered([own + [-SLACK, SLACK] for seen, own in restarts.items() if seen[0] == pair[1]], 1)
            if path := collector.path(away):
                paths[pair] = path
        if not paths:
            raise Refusal("all is left out, expected a time that counts")
        names = {number: name for name, number in (self.servers.names | self._numbers).items()}
        cluster = Cluster(paths, self.names | names)
        found.remarks += _drop_replaced(cluster)
        for host in cluster.hosts:
            if files := self._host_files[host]:
                cluster.stalls += stalls_of(cluster.name_of(host), files, self._left_out, found)
        heard = {sender for (sender, _), path in cluster.paths.items() if not np.isnan(path.delay)}
        for host in sorted({sender for sender, _ in cluster.paths} - heard):
            raise Refusal(f"{cluster.name_of(host)} was never heard, expected heartbeats of each host")
        return cluster

    def _add(self, pair: Pair, seq: np.ndarray, sent: np.ndarray, arrived: np.ndarray,
             is_complete: bool) -> None:
        if len(sent):
            arrived = halved(sent, arrived) if self.are_round_trips else arrived
            self._paths[pair].add(seq, sent, arrived, self._files, is_complete)

    def _number_of(self, name: str, wanted: int) -> int:
        taken = self._numbers.values()
        return self._numbers.setdefault(name, max(taken) + 1 if wanted in taken else wanted)


def _drop_replaced(cluster: Cluster) -> Iterator[str]:
    """Leaves out the hosts that left the cluster when another one joined, and yields a line for each."""
    times = {host: np.concatenate([path.watched for pair, path in cluster.paths.items() if host in pair])
             for host in cluster.hosts}
    new = max(times, key=lambda host: times[host].min())
    joined, end = times[new].min(), min(times[new].min() + OVERLAP, times[new].max() - SLACK)
    for host, own in times.items():
        if own.min() < joined - SLACK and own.max() < end and cluster.hosts[3:]:
            cluster.paths = {pair: path for pair, path in cluster.paths.items() if host not in pair}
            yield f"Left out: {cluster.name_of(host)}, as {cluster.name_of(new)} replaced it."


def remarks_on(cluster: Cluster, left_out: np.ndarray) -> list[str]:
    """A line for each period in which a path was not measured, unless the user named it or a host froze."""
    begins = {pair: path.watched[0, 0] for pair, path in cluster.paths.items()}
    ends = {pair: path.watched[-1, 1] for pair, path in cluster.paths.items()}
    late, early = max(begins, key=begins.__getitem__), min(ends, key=ends.__getitem__)
    since, until = (f"{cluster.name_of(pair[1])} recorded {cluster.name_of(pair[0])} {word} {moment_text(at)}"
                    for pair, word, at in ((late, "from", begins[late]), (early, "until", ends[early])))
    common = cluster.common
    if not total(common):
        raise Refusal(f"the recordings share no time, expected the same days and hosts in all: {until}, "
                      f"and {since}")
    found = [f"--leave-out from {moment_text(begin)} is outside the measurement." for begin, end in left_out
             if end < min(begins.values()) - SLACK or begin > max(ends.values()) + SLACK]
    if common[0, 0] - min(begins.values()) > SLACK or max(ends.values()) - common[-1, 1] > SLACK:
        found.append(f"Only {span_text(total(common))} count as measured: {since}, and {until}. Silences "
                     "of other times count, too.")
    known = covered([left_out, *(own.periods() - [1, 0] for own in cluster.stalls if own.kind == "host")], 1)
    for begin, end in np.column_stack([common[:-1, 1], common[1:, 0]]):
        if total(covered([known, np.array([[begin, end]])], 2)) < end - begin - 1:
            hosts = {cluster.name_of(sender) for (sender, _), path in cluster.paths.items()
                     if overlaps(path.restarts, begin, end)}
            cause = f"{' and '.join(sorted(hosts))} restarted" if hosts else "a recording has a gap"
            found.append(f"Left out: {span_text(end - begin)} from {moment_text(begin)}, since {cause}.")
    return found[:6] + [f"Left out: {len(found) - 6} more such periods."] * (len(found) > 6)
