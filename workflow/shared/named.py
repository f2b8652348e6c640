"""How often neural detectors named a class in a run without faults, where every peer is healthy."""

import pandas as pd

PAIR = ["detector", "observer", "target"]


def named_in(verdicts, begin):
    """By detector and class how often a verdict changed to it."""
    verdicts = verdicts[verdicts.time_s >= begin]
    before = verdicts.groupby(PAIR, sort=False)["class"].shift(fill_value="healthy")
    changed = verdicts[(verdicts["class"] != before) & (verdicts["class"] != "healthy")]
    return changed.groupby(["detector", "class"]).size().rename("count").reset_index()
