"""How soon each detector notices a crash, at equal rates of wrong suspicions.

python3 -m workflow.silences.judge CURVES RATIOS RATES KIND:NETWORK=QOS[+QOS...]...

KIND is phones, recorded or simulated, and QOS what replay-detectors writes. Each detector has one number that
is chosen with hindsight for each network: a timeout, a factor, or what a mistake costs. Detectors that
decide with those of other observers also choose how many have to agree, and are compared with each other.
"""

from __future__ import annotations

import sys

import numpy as np
import pandas as pd

from neural_consensus.compare.baselines import least_time

LEARNED = "neural"
CONTROL = "neural without weights"
CONSTANT = "fixed-timeout"
RULES = ["recent-delay", "longest-silence"]
TOGETHER = " together"
# Recordings of a few hours say little of rarer wrong suspicions.
LEAST_RATE = 3
DEFAULT_PROMISE = 3  # of --detector=neural
RAREST = 0.05  # wrong suspicions an hour that a baseline is tuned to, where the neural detector made fewer


def settings(paths: list[str]) -> pd.DataFrame:
    """Of each detector and setting, wrong suspicions an hour and the mean time to notice a crash."""
    rows = pd.concat([pd.read_csv(path) for path in paths], ignore_index=True)
    without = (rows.detector == LEARNED) & rows.parameters.str.contains("zero")
    rows.loc[without, "detector"] = CONTROL
    rows.loc[rows.parameters.fillna("").str.contains("gossip="), "detector"] += TOGETHER
    rows["promised"] = rows.parameters.fillna("").str.extract(r"mistakes=([0-9.e+-]+)")[0].astype(float)
    rows["detection"] = rows.t_d_mean_s * rows.heartbeats
    pooled = rows.groupby(["detector", "parameters"], sort=False).agg(
        promised=("promised", "first"), hours=("hours", "sum"), mistakes=("mistakes", "sum"),
        heartbeats=("heartbeats", "sum"), detection=("detection", "sum"),
    ).reset_index()
    pooled["mistakes_per_hour"] = pooled.mistakes / pooled.hours
    pooled["detection_s"] = pooled.detection / pooled.heartbeats
    return pooled.drop(columns=["detection", "heartbeats"])


def time_at(rate: float, curve: pd.DataFrame) -> float:
    """The least mean time at a rate of mistakes, from rows of settings()."""
    return least_time(rate, curve.mistakes_per_hour.to_numpy(), curve.detection_s.to_numpy())


def ratios(curves: pd.DataFrame, rates: list[float]) -> list[dict[str, float]]:
    """The time of each detector at each rate, and the learned one's over that of its rivals."""
    tuned = curves[curves.promised.isna()]
    rows = []
    for rate in rates:
        times = {name: time_at(rate, curve) for name, curve in tuned.groupby("detector", sort=False)}
        by_hand = np.fmin.reduce([times[name] for name in RULES])
        rows.append({
            "mistakes_per_hour": rate,
            **{f"{name}_s": time for name, time in times.items()},
            "over_constant": times[LEARNED] / times[CONSTANT],
            "over_rules": times[LEARNED] / by_hand,
            "rules_over_constant": by_hand / times[CONSTANT],
            "control_over_constant": times[CONTROL] / times[CONSTANT],
            "control_over_rules": times[CONTROL] / by_hand,
            "together_over_constant": times.get(LEARNED + TOGETHER, np.nan)
            / times.get(CONSTANT + TOGETHER, np.nan),
        })
    return rows


def main() -> None:
    curves_path, ratios_path, rates, *networks = sys.argv[1:]
    all_curves, all_ratios = [], []
    for each in networks:
        kind, _, rest = each.partition(":")
        network, _, paths = rest.partition("=")
        curves = settings(paths.split("+"))
        all_curves.append(curves.assign(network=network, kind=kind))
        found = pd.DataFrame(ratios(curves, [float(rate) for rate in rates.split(",")]))
        all_ratios.append(found.assign(network=network, kind=kind).set_index(["network", "kind"]))
    pd.concat(all_curves).to_csv(curves_path, index=False, float_format="%.5g")
    pd.concat(all_ratios).to_csv(ratios_path, float_format="%.4g")


if __name__ == "__main__":
    main()
