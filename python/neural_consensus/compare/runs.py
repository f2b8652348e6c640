# SPDX-License-Identifier: MIT
"""The runs that a comparison consists of, for each network and seed."""

import argparse
import functools
from typing import NamedTuple

CRASH_S = 10  # how long a server stays down, in the runs that measure the detection time
MOST_CRASHES = 10  # of such a run
CYCLE_S = 15  # Starlink changes satellites so often, and faults have to meet all phases of this
RAFT = "Raft alone"  # no detector acts
# The leader crashes, and later its successor's heap fills. The run outlasts the wait of the last request.
INCIDENTS = ["--fault=host-crash@3s+6s:node=leader", "--duration=55s",
             "--fault=degrade@15s+30s:node=leader,resource=heap,outcome=crash,down=6s"]


class Run(NamedTuple):
    network: str
    seed: int
    kind: str  # a function of scores.py
    scored: list[str]  # its arguments
    options: list[str]


def run_of(given: argparse.Namespace, network: str, seed: int, kind: str, scored: list[str],
           options: list[str]) -> Run:
    warm_up = given.warm_up + seed * 0.618 % 1 * CYCLE_S  # the golden ratio spreads seeds evenly
    common = [*given.networks[network], *given.others, f"--warm-up={warm_up:.1f}s", f"--RngRun={seed}"]
    return Run(network, seed, kind, scored, [*common, *options])


def healthy(given: argparse.Namespace, network: str, seed: int) -> Run:
    """It counts false positives, and its heartbeats tune the baselines."""
    options = [f"--detector={','.join(given.detector)}", f"--duration={given.duration}s", "--heartbeat-trace"]
    return run_of(given, network, seed, "healthy", [str(given.timeout), *given.detector], options)


def with_faults(given: argparse.Namespace, network: str, seed: int, settings: dict[str, str],
                servers: int) -> list[Run]:
    """All detectors observe the same random faults and the same crashes. Then each acts by itself."""
    run, detectors = functools.partial(run_of, given, network, seed), list(dict.fromkeys(settings.values()))
    observing, turns, gap = f"--detector={','.join(detectors)}", min(servers, MOST_CRASHES), CYCLE_S + 3
    crashes = [f"--fault=host-crash@{1 + gap * turn}s+{CRASH_S}s:node={turn + 1}" for turn in range(turns)]
    acting = [(text, [f"--act-on={text}"]) for text in detectors] + [(RAFT, [])]
    return [run("faults", detectors, [observing, *given.faults, f"--duration={given.duration}s"]),
            run("crashes", detectors, [observing, *crashes, f"--duration={gap * turns}s"]),
            *(run("waits", [text], [*acts, *INCIDENTS]) for text, acts in acting if given.acts)]
