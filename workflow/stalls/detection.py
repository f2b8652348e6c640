# SPDX-License-Identifier: MIT
"""How soon detectors notice the crash of a host that stalls, beside rivals that are wrong equally often.

A calm host watches the stalling one on a LAN. All detectors get these heartbeats, with or without the heap.
"""

import subprocess
from pathlib import Path

import numpy as np
import pandas as pd

from workflow.shared.programs import PROGRAMS
from workflow.stalls.plan import simulated

JUST = 1e-9  # longer than a silence that is tolerated


class Heartbeats:
    """Of one pair that loses none. As in replay-detectors, a crash follows each one at some moment."""

    def __init__(self, rows: pd.DataFrame) -> None:
        rows = rows.dropna(subset="arrived_s")
        sent, arrived = rows.sent_s.to_numpy(), rows.arrived_s.to_numpy()
        phases = (0.5 + np.arange(len(sent) - 1) * (5**0.5 - 1) / 2) % 1
        self.silences = np.diff(arrived)
        self.heard = arrived[:-1] - (sent[:-1] + phases * np.diff(sent))  # after the crash
        self.young = rows.young.fillna(0).to_numpy()[:-1] if "young" in rows else np.zeros(len(phases))

    def times(self, waits: np.ndarray | float) -> np.ndarray:
        """From each crash to its suspicion."""
        return np.maximum(self.heard + waits, 0)

    def best_constant(self, mistakes: int) -> np.ndarray:
        """The times of the shortest timeout that is wrong no more often."""
        return self.times(np.sort(self.silences)[-mistakes - 1] + JUST)

    def best_rule(self, mistakes: int) -> np.ndarray:
        """Those of two timeouts, one from some fill of the young heap on. All three numbers are the best."""
        order = np.argsort(-self.silences, kind="stable")
        silences, young = self.silences[order], self.young[order]
        best, waits = np.inf, np.full(len(order), silences[mistakes])
        for fill in np.arange(0.01, 1.005, 0.01):
            above, below = silences[young >= fill], silences[young < fill]
            if min(len(above), len(below)) > mistakes:
                # The mistakes are shared out between the two in every way.
                sums = len(above) * above[:mistakes + 1] + len(below) * below[mistakes::-1]
                if sums.min() < best:
                    best, wrong = sums.min(), int(sums.argmin())
                    waits = np.where(self.young >= fill, above[wrong], below[mistakes - wrong])
        return self.times(waits + JUST)


def replay(trace: Path, detectors: dict[str, str], heartbeats: Heartbeats) -> pd.DataFrame:
    """A row for each detector, with its rivals."""
    qos = trace.with_suffix(".qos")
    subprocess.run([f"{PROGRAMS}/replay-detectors", "--quiet", f"--recording={trace}", f"--qos={qos}",
                    *(f"--detector={text}" for text in detectors.values())], check=True,
                   stdout=subprocess.DEVNULL)
    found = pd.read_csv(qos)[["hours", "mistakes", "t_d_mean_s", "t_d_p99_s"]]
    constants = [heartbeats.best_constant(mistakes) for mistakes in found.mistakes]
    return found.assign(detector=list(detectors), constant_mean_s=[times.mean() for times in constants])


def judge(pauses: str, model: str, seed: int) -> pd.DataFrame:
    """For as long as the table of pauses lasts."""
    seconds = pd.read_csv(pauses).start_s.max()
    with simulated("--nodes=2", "--clients=0", "--evidence=0", "--profile=vitals", "--heartbeat-trace",
                   "--ns3::NeuralObserver::TickInterval=10s", f"--host-stalls=2={pauses}",
                   f"--duration={seconds:.0f}s", f"--RngRun={seed}") as run:
        rows = pd.read_csv(run / "heartbeats.csv").query("observer == 1")
        rows.to_csv(run / "heap.csv", index=False)
        rows.drop(columns=["young", "old"], errors="ignore").to_csv(run / "arrivals.csv", index=False)
        detectors = {"neural": f"neural:model={model}"}
        heartbeats = Heartbeats(rows)
        alone = replay(run / "arrivals.csv", detectors, heartbeats)
        told = replay(run / "heap.csv", {"neural with the heap": detectors["neural"]}, heartbeats)
    return pd.concat([alone, told.assign(rule_mean_s=heartbeats.best_rule(told.mistakes[0]).mean())])


if "snakemake" in globals():
    table = judge(snakemake.input.pauses, snakemake.input.model, snakemake.params.seed)
    table.assign(host=snakemake.wildcards.stalling).to_csv(snakemake.output.table, index=False)
