# SPDX-License-Identifier: MIT
"""Tells what each file of the user is, and makes one measurement of all."""

import re
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path

import numpy as np

from neural_consensus.importers.jvm_rotation import logs_among
from neural_consensus.importers.packed import names_in
from neural_consensus.importers.ping import is_ping
from neural_consensus.messages import Refusal, holding_notes, note, refusing
from neural_consensus.importers.table import LONG_JSON
from neural_consensus.importers.text import preview_of, unpacking
from neural_consensus.recording import pieces_of
from neural_consensus.timeouts import disks, logs, networks
from neural_consensus.timeouts.clocks import aligned
from neural_consensus.timeouts.copy import round_trips
from neural_consensus.timeouts.gathering import Gathering, remarks_on
from neural_consensus.timeouts.measurement import Cluster, Measurement
from neural_consensus.timeouts.rotation import host_files_of, is_empty, stem_of

ROUND_TRIPS, TRACE = "round-trips:", "trace:"  # before a file, as --topology takes them
APART = 0.15  # s from which on two clocks differ
NO_FORM = re.compile("expected a header|expected latencies between places; |^no table")  # in a refusal
OPTION = re.compile(r"--(?!leave-out|nodes)[a-z]")  # in a refusal: one that this tool lacks
RECORDING = re.compile(r"arriv|receiv|\brx\b")
OF_ROUND_TRIPS = re.compile(r"arrived_s\W+kind\W*\n.*\brtt\b")  # as import-recording marks them
UNKNOWN = ("no known form, expected a recording of heartbeats, a log of ping, a trace or other network, the "
           "log of a JVM's collector, or a saved page /metrics of etcd; import-network converts other forms")


def read(files: list[str], left_out: np.ndarray, show: Callable[[str], None] = lambda _: None) -> Measurement:
    """Ends the program where a file is no good. `show` is told how far the reading is."""
    reader = _Reader(files, left_out)
    for place, name in enumerate(files, 1):
        show(f"Reading file {place} of {len(files)}")
        with refusing(name):
            reader.add(name)
    with refusing(files[0] if len(files) == 1 else f"{files[0]} and the other files"):
        return reader.measurement()


def _path_of(name: str) -> Path:
    return Path(name.removeprefix(ROUND_TRIPS).removeprefix(TRACE))


class _Reader:
    def __init__(self, files: list[str], left_out: np.ndarray) -> None:
        self._left_out = left_out
        self._given = {_path_of(name).absolute() for name in files}
        self._host_files = {path: host_files_of(path, self._given) for path in self._given if path.is_file()}
        self._groups: dict[str, Gathering] = {}
        self._found = Measurement(Cluster({}), [])
        self._logs = {name: parts for parts in logs_among(files) for name in parts}

    def add(self, name: str) -> None:
        if parts := self._logs.get(name):
            if name == parts[0]:
                self._found.files.append(logs.read_log(parts, self._left_out)._replace(host=name))
            return
        path = _path_of(name)
        if path.suffix == ".disk" or any(path.absolute() in files for files in self._host_files.values()):
            return  # belongs to a recording
        if not path.is_file():
            if "/" in name or "." in name:
                raise Refusal("no such file, expected a recording, a network or the name of a topology")
            return self._simulate(name)
        rotation = (other for other in self._host_files if stem_of(other) == stem_of(path.absolute()))
        if is_empty(path) and not all(map(is_empty, rotation)):
            return note(f"{name} is empty, as the newest file of a rotation may be")
        with unpacking(path) as file:
            start = preview_of(file.read(1 << 20))
        try:
            with holding_notes():
                self._add_by_form(name, path, start)
        except Refusal as refusal:
            if refusal.line == 1 or NO_FORM.search(str(refusal)) or LONG_JSON.match(start):
                raise Refusal(UNKNOWN) from None
            if OPTION.search(str(refusal)) and "import-network" not in str(refusal):
                tool = "import-recording" if RECORDING.search(start[:4096].lower()) else "import-network"
                raise Refusal(f"{refusal} (options of {tool}, which converts it)", refusal.line) from None
            raise

    def _add_by_form(self, name: str, path: Path, start: str) -> None:
        head = re.sub(r"(?m)^#.*", "", start[:4096].lower())
        if is_ping(start[:4096]) or name.startswith(ROUND_TRIPS) or OF_ROUND_TRIPS.search(head):
            self._add_recording(self._group(name, True), path)
        elif "sent_s" in head and "arrived_s" in head:  # whatever further columns are called
            self._add_recording(self._group("recordings"), path)
        elif disks.HISTOGRAM in start or re.search(r"^# TYPE \w+ ", start, re.MULTILINE):
            disks.read_metrics(path, self._found)
        elif "timer_late_s" in head:
            raise Refusal("stalls of a host without its recording, expected FILE.host beside a FILE")
        elif logs.TABLE.search(start):
            self._found.files.append(logs.read_table(str(path))._replace(host=name))
        elif RECORDING.search(head.split("time,from")[0]):
            self._add_recording(self._group("recordings"), path)
        elif re.search(r"\b(time|date)", head) and (trace := networks.read_trace(path)):
            self._group(f"traces of {trace.kind}", trace.kind == "rtt").add_trace(trace)
            steps = [networks.step_of(samples) for samples in trace.paths.values()]
            self._found.step = max(self._found.step, *filter(np.isfinite, steps))
            self._found.remarks += networks.lost_probes(trace)
        else:
            self._simulate(name)

    def _group(self, key: str, are_round_trips: bool = False) -> Gathering:
        return self._groups.setdefault(key, Gathering(self._left_out, are_round_trips))

    def _add_recording(self, group: Gathering, path: Path) -> None:
        beside, pieces = self._host_files[path.absolute()], pieces_of(path, group.servers)
        hearers = group.add_recording(path.name.split(".")[0], pieces, names_in(path), beside)
        if beside and len(hearers) > 1:
            raise Refusal(f"several observers, expected one as {min(beside).name} is of one host")

    def _simulate(self, name: str) -> None:
        self._found.is_simulated = True
        self._group(name).add_recording(name, [networks.simulated(name)], {}, set())

    def measurement(self) -> Measurement:
        found = self._found
        if not self._groups:
            raise Refusal("nothing of the network, expected a recording or a trace too")
        if found.is_simulated and len(self._groups) > 1:
            raise Refusal(f"{', '.join(self._groups)}: expected one network, or else recordings and traces")
        wholes = [group.cluster(found) for group in self._groups.values()]
        for group, whole in zip(self._groups.values(), wholes):
            hearers = sorted({hearer for _, hearer in whole.paths})
            found.hearers += len(hearers)
            found.step = max(found.step, *(path.period for path in whole.paths.values()))
            # A lost ping does not tell which direction failed, so the pings of other hosts cannot excuse it.
            parts = [replace(whole, paths={pair: own for pair, own in whole.paths.items() if pair[1] == host})
                     for host in hearers] if group.are_round_trips else [whole]
            found.remarks += [line for part in parts for line in remarks_on(part, self._left_out)]
            found.clusters += parts
            if len(hearers) > 1 and not any(sender in hearers for sender, _ in whole.paths):
                found.remarks.append("No host that measured was measured: do all files use the same names?")
            if not group.are_round_trips:
                self._align(whole)
        found.network = max(wholes, key=lambda whole: (len(whole.hosts), round_trips(whole).max()))
        if found.servers < 3:
            raise Refusal("two hosts, expected at least three that elect a leader; `cat` joins logs of ping")
        found.round_trip = float(round_trips(found.network).max())
        found.hearers = min(found.hearers, found.servers)
        return found

    def _align(self, cluster: Cluster) -> None:
        """Numbers of heartbeats may mislead as clocks may, so both readings are judged."""
        paths, correction = aligned(cluster.paths)
        if correction > max(APART, *(1.5 * path.period for path in paths.values())):
            self._found.clusters.append(replace(cluster, paths=paths))
            self._found.remarks.append(f"Clocks differ by up to {correction:.2g} s, so the recordings were "
                                       "aligned by their heartbeats.")
