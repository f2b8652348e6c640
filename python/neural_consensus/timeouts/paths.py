# SPDX-License-Identifier: MIT
"""What a measurement tells of one path. Of calm times few heartbeats are kept, so that weeks fit into the
memory."""

from typing import NamedTuple

import numpy as np

from neural_consensus.messages import Refusal
from neural_consensus.timeouts.periods import NONE, moment_text, overlaps

Pair = tuple[int, int]  # the host that sends, and the one that hears

LATE = 1.5  # periods without an arrival, from which on it is a silence
FINE = 0.25  # s between two probes, at most, for them to show silences that matter
AROUND = 4  # heartbeats that are kept before and after trouble
SAMPLED = 200  # each heartbeat whose number is a multiple of this is kept, to compare clocks
PIECE = 50.0  # s, of a piece in which all heartbeats are kept
PIECES = 24  # spread over the measurement, so that all times of a day are in them
# What lies between a kept heartbeat and the one before it: nothing, calm ones, or time that is not known.
NEXT, CALM, UNKNOWN = 0, 1, 2
ROW = np.dtype([("seq", "i8"), ("sent", "f8"), ("arrived", "f8"), ("after", "i1")])


class Path(NamedTuple):
    """Times are seconds by the clock of the host that hears. A lost heartbeat arrives at nan."""

    rows: np.ndarray  # of the type ROW, in the order of sending
    pieces: list[np.ndarray]  # each with two rows: when heartbeats were sent, and when they arrived
    period: float  # between two heartbeats
    delay: float  # the usual one; nan if no heartbeat arrived
    spread: float  # mean distance of delays from that

    @property
    def watched(self) -> np.ndarray:
        """The periods of which it is known what arrived."""
        is_first = self.rows["after"] == UNKNOWN
        return np.column_stack([self.rows["sent"][is_first], self.rows["sent"][np.roll(is_first, -1)]])

    @property
    def restarts(self) -> np.ndarray:
        """The periods after which the sender began to count anew."""
        later = 1 + np.flatnonzero(np.diff(self.rows["seq"]) < 0)
        return np.column_stack([self.rows["sent"][later - 1], self.rows["sent"][later]])


class Collector:
    """Takes the heartbeats of a path piece by piece, from one file or several."""

    def __init__(self, left_out: np.ndarray = NONE) -> None:
        self._left_out = left_out
        self._parts: list[tuple[np.ndarray, int, bool]] = []
        self._pieces: list[np.ndarray] = []
        self._periods: list[float] = []

    def add(self, seq: np.ndarray, sent: np.ndarray, arrived: np.ndarray, file: int = 0,
            is_complete: bool = False) -> None:
        """Takes heartbeats in the order of sending. A complete file has a row for each lost one."""
        counts = ~overlaps(self._left_out, sent, sent)
        if not counts.any():
            return
        seq, sent, arrived = seq[counts], sent[counts], arrived[counts]
        period = float(np.median(np.diff(sent))) if len(sent) > 1 else 0
        self._periods += [period] * (len(sent) // 1000 + 1) if period else []
        is_odd = np.isnan(arrived)
        is_odd[1:] |= (np.diff(seq) != 1) | (np.diff(np.fmax.accumulate(arrived)) > LATE * period)
        is_odd[[0, -1]] = True
        is_near = np.convolve(is_odd, np.ones(2 * AROUND + 1, bool))[AROUND:-AROUND]
        kept = np.flatnonzero(is_near | (seq % SAMPLED == 0))
        rows = np.empty(len(kept), ROW)
        rows["seq"], rows["sent"], rows["arrived"] = seq[kept], sent[kept], arrived[kept]
        rows["after"] = np.where(np.diff(kept, prepend=-1) > 1, CALM, NEXT)
        self._parts.append((rows, file, is_complete))
        count = max(min(PIECES // len(self._parts), int((sent[-1] - sent[0]) // PIECE)), 1)
        for first in np.searchsorted(sent, np.linspace(sent[0], sent[-1], count, endpoint=False)):
            piece = slice(first, np.searchsorted(sent, sent[first] + PIECE))
            self._pieces.append(np.array([sent[piece], arrived[piece]]))

    def path(self, away: np.ndarray = NONE) -> Path | None:
        """Heartbeats without a row were lost. They are unknown instead between two files, in complete files,
        and while the host that hears was `away`."""
        if not self._parts:
            return None
        period = float(np.median(self._periods or [0.1]))
        parts, *about = zip(*sorted(self._parts, key=lambda part: part[0]["sent"][0]))
        rows = np.concatenate(parts)
        files, is_complete = (np.repeat(each, [len(part) for part in parts]) for each in about)
        before, after = rows["sent"][:-1], rows["sent"][1:]
        steps, is_next = np.diff(rows["seq"]), rows["after"][1:] == NEXT
        other_file = np.diff(files) != 0
        goes_back = after < before - np.where(other_file & (steps != 1), -1e-9, 1)
        if goes_back.any():
            raise Refusal(f"two rows of one pair of hosts for {moment_text(after[goes_back][0])}, expected "
                          "each pair once: use round-trips:FILE for pings of several hosts, or --leave-out "
                          "where a clock was set back")
        skips = is_next & (steps > 1) & (after - before > LATE * period)
        unknown = (steps < 0) | (skips & (other_file | is_complete[1:] | overlaps(away, before, after)))
        unknown |= overlaps(self._left_out, before, after) | (other_file & (after - before > 600))
        rows["after"][np.append(True, unknown)] = UNKNOWN
        lost = 1 + np.flatnonzero(skips & ~unknown)
        added = rows[lost - 1]
        added["sent"], added["arrived"], added["after"] = added["sent"] + period, np.nan, NEXT
        pieces = self._spread_pieces()
        delays = np.concatenate([arrived - sent for sent, arrived in pieces])
        delays = rows["arrived"] - rows["sent"] if np.isnan(delays).all() else delays
        delays = delays[~np.isnan(delays)]
        delay = float(np.median(delays)) if len(delays) else np.nan
        spread = float(np.mean(np.abs(delays - delay))) if len(delays) else 0
        return Path(np.insert(rows, lost, added), pieces, period, max(delay, 0), spread)

    def _spread_pieces(self) -> list[np.ndarray]:
        begins = np.array([sent[0] for sent, _ in self._pieces])
        nearest = np.abs(begins - np.linspace(begins.min(), begins.max(), PIECES)[:, None]).argmin(axis=1)
        return [self._pieces[place] for place in dict.fromkeys(nearest)]
