"""How much later an observer notices a crash if it has just restarted.

python3 -m workflow.silences.restarts RESTARTS RUN...

Each RUN is a folder NETWORK-old or NETWORK-restarted of consensus-scenario, with the faults of faults_of().
"""

from __future__ import annotations

import sys
from pathlib import Path

import pandas as pd

OBSERVER, TARGET = 1, 2


def faults_of(observer: str, first_s: int, crashes: int, gap_s: int, before_s: int) -> str:
    """Options with which the target is down for half of each gap. An observer that is `restarted` comes back
    from a crash of its own shortly before each time."""
    starts = range(first_s, first_s + crashes * gap_s, gap_s)
    faults = [f"host-crash@{start}s+{gap_s // 2}s:node={TARGET}" for start in starts]
    if observer == "restarted":
        faults += [f"host-crash@{start - before_s - 2}s+2s:node={OBSERVER}" for start in starts]
    return " ".join([*(f"--fault={fault}" for fault in faults), f"--duration={starts.stop}s"])


def detection_time(faults: pd.DataFrame, suspicions: pd.DataFrame) -> float:
    """The mean time from a crash to the suspicion that stays; a crash without one counts in full."""
    mine = suspicions[(suspicions.observer == OBSERVER) & (suspicions.target == TARGET)]
    times = []
    for crash in faults[faults.target.astype(str) == str(TARGET)].itertuples():
        last = mine[mine.time_s < crash.end_s].tail(1)
        noticed = last.time_s.iloc[0] if last.suspected.any() else crash.end_s
        times.append(max(noticed - crash.start_s, 0))
    return sum(times) / len(times)


def main() -> None:
    out, *runs = map(Path, sys.argv[1:])
    rows: dict[str, dict[str, float]] = {}
    for run in runs:
        network, _, observer = run.name.rpartition("-")
        time = detection_time(pd.read_csv(run / "faults.csv"), pd.read_csv(run / "suspicions.csv"))
        rows.setdefault(network, {})[f"{observer}_s"] = time
    pd.DataFrame.from_dict(rows, orient="index").to_csv(out, index_label="network", float_format="%.4g")


if __name__ == "__main__":
    main()
