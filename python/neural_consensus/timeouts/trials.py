# SPDX-License-Identifier: MIT
"""Crashes of leaders on the copy of the network: of real servers, and of simulated ones with the detector."""

import json
from pathlib import Path
from typing import Any

import numpy as np

from neural_consensus.messages import Refusal
from neural_consensus.intervals import rate_interval
from neural_consensus.programs import IN_BULK
from neural_consensus.timeouts.answer import Answer, Tried
from neural_consensus.timeouts.needless import MONTH
from neural_consensus.timeouts.runs import output_of

QUIET_S = 3600  # in which the detector's needless elections are counted


def checked(answer: Answer, network: Path, best: Tried) -> str:
    """What real servers did with the recommended setting."""
    if not answer.system.adapter:
        return f"Not checked: there are no real servers of {answer.system.title} to try it with."
    down = best.longest + 1  # the old leader comes back when there is a new one
    servers = answer.system.adapter(best.values, answer.today)
    summary = _summary(answer, network, "--quiet", f"--servers={servers}", "--clients=1", "--request-rate=50",
                       *_crashes(6, first=10, gap=2 * down + 3, down=down))
    seconds = [fault["no_writes_s"] for fault in summary["faults"]]
    if None in seconds:
        raise Refusal("the servers committed no write")
    return (f"Checked with real servers on a copy of this network: {np.median(seconds):.1f} s "
            f"({min(seconds):.1f} to {max(seconds):.1f} s) in {len(seconds)} crashes.")


def with_detector(answer: Answer, network: Path) -> Tried:
    """Simulated Raft servers whose elections begin when a majority suspects the leader. They learn first."""
    options = [*IN_BULK, "--profile=core", "--act-on=neural:replace=crashed+partitioned,avoid="]
    gap = 12
    broken = _summary(answer, network, *options, "--request-rate=100", *_crashes(20, 130, gap, down=5))
    quiet = _summary(answer, network, *options, "--clients=0", f"--duration={QUIET_S}s")
    pauses = [fault["no_writes_s"] or gap for fault in broken["faults"]]
    needless = quiet["raft"]["elections_won"] - 1
    low, high = rate_interval(needless, QUIET_S / MONTH)
    return Tried(dict.fromkeys(answer.now, np.nan), np.nan, needless * answer.measured.seconds / QUIET_S,
                 (needless * MONTH / QUIET_S, low, high), *np.percentile(pauses, [50, 95]))


def _crashes(count: int, first: float, gap: float, down: float) -> list[str]:
    each = [f"--fault=host-crash@{at:.3f}s+{down:.3f}s:node=leader" for at in first + gap * np.arange(count)]
    return [f"--duration={first + count * gap:.0f}s", *each]


def _summary(answer: Answer, network: Path, *options: str) -> dict[str, Any]:
    with output_of("consensus-scenario", f"--topology={network}", f"--nodes={answer.measured.servers}",
                   *options) as folder:
        return dict(json.loads((folder / "summary.json").read_text()))
