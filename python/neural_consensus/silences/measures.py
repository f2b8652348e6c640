# SPDX-License-Identifier: MIT
"""How the hosts of a recording fall silent."""

from dataclasses import dataclass

import numpy as np
import pandas as pd

LENGTHS = (0.3, 0.5, 1, 2)  # seconds
RATES = (1, 3, 10)  # wrong suspicions an hour
LONG = 1.0  # seconds; from here on a silence counts for what comes before and after it
SOON = 10.0  # seconds after such a silence
AHEAD = 1.0  # seconds before one
USUAL = 600  # heartbeats that tell the usual delay


@dataclass
class Silences:
    """Of one pair, or of several together."""

    hours: float
    lengths: np.ndarray  # seconds, one for each pause between two arrivals
    followed: np.ndarray  # whether another long one came soon; one for each long silence
    announced: np.ndarray  # whether a loss or a doubled delay came ahead; likewise
    usually: float  # share of other moments after which one could have said so, too
    bursts: np.ndarray  # seconds, one for each row of losses
    late: np.ndarray  # whether it arrived; one for each heartbeat that was due in a silence over 0.5 s

    def an_hour(self, length: float) -> float:
        return float((self.lengths > length).sum()) / self.hours

    def timeout(self, rate: float) -> float:
        """The shortest constant timeout that is wrong at most so often an hour."""
        allowed = int(rate * self.hours)
        return float(np.sort(self.lengths)[::-1][min(allowed, len(self.lengths) - 1)])


def silences_of_pair(heartbeats: pd.DataFrame) -> Silences:
    sent, arrived = heartbeats.sent_s.to_numpy(), heartbeats.arrived_s.to_numpy()
    heard = np.flatnonzero(~np.isnan(arrived))
    heard = heard[np.argsort(arrived[heard], kind="stable")]
    begins = arrived[heard][:-1]
    lengths = np.diff(arrived[heard])
    ends = begins + lengths

    delay = arrived - sent
    usual = pd.Series(delay).rolling(USUAL, min_periods=1).median().to_numpy()
    odd = np.concatenate([[0], np.cumsum(np.isnan(arrived) | (delay > 2 * usual))])
    since = np.searchsorted(sent, sent - AHEAD, side="right")
    warns = (odd[1:] > odd[since])[heard[:-1]]

    long = np.flatnonzero(lengths > LONG)
    followed = np.zeros(len(long), dtype=bool)
    followed[:-1] = begins[long][1:] - ends[long][:-1] < SOON
    period = float(np.median(np.diff(sent)))
    between = [begins + period / 2, ends - period / 2]  # without those that begin and end a silence
    due = np.searchsorted(sent + np.nanmedian(delay), between)[:, lengths > 0.5]
    late = [~np.isnan(arrived[slice(*each)]) for each in due.T]
    edges = np.diff(np.concatenate([[0], np.isnan(arrived), [0]]).astype(int))
    return Silences(
        hours=(sent[-1] - sent[0]) / 3600,
        lengths=lengths,
        followed=followed,
        announced=warns[long],
        usually=float(warns.mean()),
        bursts=(np.flatnonzero(edges < 0) - np.flatnonzero(edges > 0)) * period,
        late=np.concatenate([np.zeros(0, dtype=bool), *late]),
    )


def together(pairs: list[Silences]) -> Silences:
    def joined(name: str) -> np.ndarray:
        return np.concatenate([getattr(pair, name) for pair in pairs])

    return Silences(
        hours=sum(pair.hours for pair in pairs),
        usually=float(np.mean([pair.usually for pair in pairs])),
        **{name: joined(name) for name in ("lengths", "followed", "announced", "bursts", "late")},
    )


def table_of(silences: Silences) -> dict[str, float]:
    """Each measure by its name."""
    rows = {f"silences over {length} s an hour": silences.an_hour(length) for length in LENGTHS}
    rows["longest silence, s"] = float(silences.lengths.max())
    rows |= {f"timeout for {rate} false positives an hour, s": silences.timeout(rate) for rate in RATES}
    rows["silences over 1 s followed by another within 10 s, %"] = 100 * share(silences.followed)
    rows["silences over 1 s after a loss or a doubled delay, %"] = 100 * share(silences.announced)
    rows["the same at other times, %"] = 100 * silences.usually
    rows["heartbeats due in silences over 0.5 s that arrived, %"] = 100 * share(silences.late)
    for quantile in (50, 90, 99):
        name = f"{quantile} % of rows of losses last at most, s"
        rows[name] = float(np.percentile(silences.bursts, quantile)) if len(silences.bursts) else 0
    return rows


def share(flags: np.ndarray) -> float:
    return float(flags.mean()) if len(flags) else 0
