# SPDX-License-Identifier: MIT
"""Whatever was measured of a network and its hosts, as heartbeats of each path."""

from __future__ import annotations

import re
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import NamedTuple

import numpy as np

from neural_consensus.importers.program import Refusal, refusing
from neural_consensus.importers.servers import Servers
from neural_consensus.importers.text import start_of
from neural_consensus.programs import IN_BULK, program, with_package
from neural_consensus.recording import halved
from neural_consensus.timeouts.disks import Disk, is_metrics, read_host_file, read_metrics
from neural_consensus.timeouts.paths import Heartbeats, Pair, joined, read_paths

SIMULATED_S = 3600
ROUND_TRIPS = "round-trips:"  # before a recording of pings, as --topology takes it
REPEATS = re.compile(r"what was measured of the network lasts (\S+) s")


class Measurement(NamedTuple):
    """What is known of a cluster's hosts."""

    paths: dict[Pair, Heartbeats]
    disks: dict[int, Disk]  # by host; 0 and below for those that any host may have
    names: dict[int, str]
    is_simulated: bool  # whether the heartbeats are those of a simulation on the given network

    @property
    def seconds(self) -> float:
        """How long the network was measured."""
        return float(max(path.sent[-1] for path in self.paths.values()) -
                     min(path.sent[0] for path in self.paths.values()))

    @property
    def hearers(self) -> set[int]:
        """Hosts that measured."""
        return {hearer for _, hearer in self.paths}


def read(files: list[str]) -> Measurement:
    """Recordings, networks and pages of metrics; ends the program where one is no good."""
    recordings: list[dict[Pair, Heartbeats]] = []
    networks: list[str] = []
    disks: dict[int, Disk] = {}
    names: dict[int, str] = {}
    servers = Servers(None)
    for name in files:
        path = Path(name.removeprefix(ROUND_TRIPS))
        if path.suffix == ".host" and path.with_suffix("").is_file():
            continue  # read with the recording of its host
        with refusing(name):
            if not path.is_file():
                if "/" in name or "." in name:
                    raise Refusal("no such file, expected a recording, a network or the name of a topology")
                networks.append(name)
                continue
            text = start_of(path)
            if is_metrics(text):
                disks[-len(disks)] = read_metrics(path)
            elif has_arrivals(text):
                found = read_paths(path, servers)
                if name.startswith(ROUND_TRIPS):
                    found = {pair: Heartbeats(own.sent, halved(*own)) for pair, own in found.items()}
                recordings.append(found)
                beside = Path(f"{path}.host")
                hearers = {hearer for _, hearer in recordings[-1]}
                if len(hearers) == 1:
                    names.update(dict.fromkeys(hearers, path.name.split(".")[0]))
                    if beside.is_file():
                        disks[next(iter(hearers))] = read_host_file(beside)
            else:
                networks.append(name)
    with refusing(networks[0] if networks else files[0]):
        if recordings and networks:
            raise Refusal("a network beside recordings, expected one or the other")
        if len(networks) > 1:
            raise Refusal("several networks, expected one; `cat` joins traces of several hosts")
        if not networks and not recordings:
            raise Refusal("nothing of the network, expected a recording or a trace too")
        paths = joined(recordings) if recordings else simulated(networks[0])
        if len({host for pair in paths for host in pair}) < 3:
            raise Refusal("two hosts, expected at least three that elect a leader")
        names |= {number: name for name, number in servers.names.items()}
        heard = {sender for (sender, _), path in paths.items() if not np.isnan(path.arrived).all()}
        for host in sorted({sender for sender, _ in paths} - heard):
            raise Refusal(f"{names.get(host, f'host {host}')} was never heard, expected heartbeats of each "
                          "host")
    return Measurement(paths, disks, names, bool(networks))


def has_arrivals(text: bytes) -> bool:
    """Whether a table in any other form is a recording: its head names when heartbeats arrived."""
    head = text[:4096].replace(b"\0", b"").decode("latin-1").lower()
    return bool(re.search(r"arriv|receiv|\brx\b", head.split("time,from")[0]))


def places_in(name: str) -> int:
    """How many servers a network has room for."""
    if not Path(name).is_file():
        return name.count(",") + 1 if name.startswith("wan:") else 5
    run = subprocess.run([sys.executable, "-m", "neural_consensus.import_network", name], capture_output=True,
                         text=True, env=with_package())
    rows = [line.split(",") for line in run.stdout.splitlines()]
    if not rows or "from" not in rows[0]:
        return max(len(rows) - 1, 3)
    ends = rows[0].index("from"), rows[0].index("to")
    return len({row[end] for row in rows[1:] for end in ends})


def simulated(name: str) -> dict[Pair, Heartbeats]:
    """Heartbeats as servers on this network would have them, for as long as it was measured."""
    with tempfile.TemporaryDirectory() as folder:
        run = subprocess.run(
            [program("consensus-scenario"), *IN_BULK, f"--topology={name}", f"--nodes={places_in(name)}",
             "--clients=0", "--heartbeat-trace", f"--duration={SIMULATED_S}s", f"--out={folder}"],
            capture_output=True, text=True)
        if run.returncode != 0:
            raise Refusal(run.stderr.strip().splitlines()[-1].removeprefix("consensus-scenario: "))
        paths = read_paths(Path(folder) / "heartbeats.csv")
    repeats = REPEATS.search(run.stderr)
    if not repeats:
        return paths
    until = float(repeats[1])
    return {pair: Heartbeats(path.sent[path.sent < until], path.arrived[path.sent < until])
            for pair, path in paths.items()}


def usual_write(disks: dict[int, Disk]) -> float:
    """A synced write on a usual host, s; as ns3::NodeDisk has it where nobody measured."""
    return float(np.median([disk.usual for disk in disks.values()])) if disks else 0.0002
