# SPDX-License-Identifier: MIT
"""Heartbeats on networks that are given as --topology takes them: traces, and all others by simulation."""

from collections.abc import Iterator
from pathlib import Path

import numpy as np
import pandas as pd

from neural_consensus.import_network import read_table
from neural_consensus.messages import Refusal, note
from neural_consensus.importers.text import read_text
from neural_consensus.importers.trace import Sample, Trace
from neural_consensus.importers.values import YEAR
from neural_consensus.programs import IN_BULK
from neural_consensus.recording import ROWS, read_recording
from neural_consensus.timeouts.paths import FINE
from neural_consensus.timeouts.periods import moment_text, span_text
from neural_consensus.timeouts.runs import output_of
from neural_consensus.usage import import_network

SIMULATED_S = 3600
PERIOD = 0.1  # s between the heartbeats that are sent through a trace
LONGEST_LOSS = 60  # s without rows that are taken for an outage
LONGEST_ROW = 31 * 86400  # s for which a row may apply
NO_OPTIONS = import_network.parser().parse_args(["-"])


def read_trace(path: Path) -> Trace | None:
    """Nothing if no path was measured twice."""
    network = read_table(read_text(str(path)), NO_OPTIONS)
    return network.measured() if isinstance(network, Trace) else None


def step_of(samples: list[Sample]) -> float:
    """Usual seconds between two rows of a path."""
    return float(np.median(np.diff(sorted(float(each.time) for each in samples)))) if samples[1:] else np.inf


def lost_probes(trace: Trace) -> list[str]:
    """A line on rare probes that were lost, as a single one shows no silence of any length."""
    lost = [f"{count} of {len(rows)} from {start} to {end}" for (start, end), rows in trace.paths.items()
            if (count := sum(each.latency is None for each in rows)) and step_of(rows) > FINE]
    return [f"Lost probes: {', '.join(lost)}. A silence takes at least two in a row."] * bool(lost)


def heartbeats_on(samples: list[Sample], end: float) -> Iterator[tuple[np.ndarray, np.ndarray, np.ndarray]]:
    """Their numbers, sendings and arrivals, piece by piece. A row of the trace applies until the next one,
    and an only one until the `end` of the trace. But where rows are regular, missing ones were lost, or not
    measured if they are missing for long."""
    rows = np.array([(each.time, np.nan if each.latency is None else each.latency, each.loss)
                     for each in samples], float)
    times, latencies, losses = rows[np.argsort(rows[:, 0], kind="stable")].T
    step = step_of(samples)
    ends = np.append(times[1:], times[-1] + step if samples[1:] else end + PERIOD)
    is_regular = len(times) > 10 and np.mean(ends - times < 1.5 * step) > 0.8
    if is_regular and step > FINE:  # rare probes show an outage only from the first lost one to the last
        is_last = np.isnan(latencies) & ~np.append(np.isnan(latencies[1:]), True)
        latencies[is_last], losses[is_last] = np.roll(latencies, -1)[is_last], 0
    missing = np.where(is_regular & (ends - times > 2.5 * step), ends - times - step, 0)
    if np.any((missing > 0) & (missing <= LONGEST_LOSS)):
        note(f"rows of a trace that are missing for up to {LONGEST_LOSS} s count as lost")
    _refuse_stray(times, ends - times - missing)
    random = np.random.default_rng(1)
    begin, last = round(times[0] / PERIOD), max(round(ends[-1] / PERIOD), round(times[0] / PERIOD) + 1)
    for first in range(begin, last, ROWS):
        at = max(int(np.searchsorted(times, PERIOD * first, "right")) - 1, 0)
        if missing[at] > LONGEST_LOSS and times[at] + step < PERIOD * first < ends[at] - PERIOD * (ROWS + 1):
            continue  # nothing was measured in this piece
        numbers = np.arange(first, min(first + ROWS, last))
        sent = PERIOD * numbers
        row = np.maximum(np.searchsorted(times, sent + 1e-4, "right") - 1, 0)
        has_no_row = (missing[row] > 0) & (sent > times[row] + step - 1e-4)
        is_lost = has_no_row | (random.random(len(sent)) < losses[row])
        known = ~has_no_row | (missing[row] <= LONGEST_LOSS)
        yield numbers[known], sent[known], np.where(is_lost, np.nan, sent + latencies[row] / 1000)[known]


def _refuse_stray(times: np.ndarray, lengths: np.ndarray) -> None:
    """Takes when rows begin, and for how long they apply. Years of heartbeats would take hours."""
    for row in np.flatnonzero((np.diff(times) > YEAR) | (lengths[:-1] > LONGEST_ROW)):
        gap = " and ".join(f"{at:.15g}" + (f" ({moment_text(at)})" if at > 1e9 else "")
                           for at in times[row:row + 2])
        raise Refusal(f"no row between the times {gap}, expected no stray time: correct or remove that row, "
                      "or split the file there")
    if lengths.sum() > 3 * YEAR:
        raise Refusal(f"a trace of {span_text(lengths.sum())}, expected at most three years: the unit of "
                      "times belongs in the name of their column, as in time_ms")


def places_in(name: str) -> int:
    """How many servers a network has room for."""
    if not Path(name).is_file():
        return name.count(",") + 1 if name.startswith("wan:") else 5
    return len(getattr(read_table(read_text(name), NO_OPTIONS), "places", ()))


def simulated(name: str) -> pd.DataFrame:
    """The recording that servers on this network would make in an hour."""
    with output_of("consensus-scenario", *IN_BULK, f"--topology={name}", f"--nodes={places_in(name)}",
                   "--clients=0", "--heartbeat-trace", f"--duration={SIMULATED_S}s") as folder:
        return read_recording(folder / "heartbeats.csv")
