"""The setting of each detector that is the quickest to convince a majority of a crash, of those that
never convince one of a crash that was none: one for all networks."""

import json
from pathlib import Path

import pandas as pd

from neural_consensus.texts import labels_of
from workflow.end_to_end.plan import candidates_of


def tried_in(family, runs, candidates):
    """A row for each setting."""
    names = {text: name for name, texts in candidates.items() for text in texts}
    rows = []
    for label, text in labels_of(names).items():
        found = [run["detectors"][label] for run in runs]
        times = [time for each in found for time in each["times"]]
        noticed = [time for time in times if time is not None]
        rows.append({
            "family": family, "detector": names[text], "text": text, "hours": sum(run["hours"] for run in runs),
            "wrong": sum(each["wrong"] for each in found), "crashes": len(times), "noticed": len(noticed),
            "mean_s": sum(noticed) / len(noticed) if noticed else float("nan"),
        })
    return pd.DataFrame(rows)


def best_of(tried):
    """The quickest setting without a mistake that misses nothing, or the one that comes closest."""
    over_all = tried.groupby(["detector", "text"], sort=False).agg(
        wrong=("wrong", "sum"), missed=("missed", "sum"), mean_s=("mean_s", "mean")
    )
    return over_all.sort_values(["wrong", "missed", "mean_s"], kind="stable").reset_index()


def choose(tried):
    """By family and detector the setting that is the best in all families; `classical` is the best
    detector that is not neural."""
    tried = tried.assign(missed=tried.crashes - tried.noticed)
    chosen = best_of(tried).groupby("detector", sort=False).head(1)
    classical = chosen[~chosen.detector.str.startswith("neural")].head(1).assign(detector="classical")
    one = pd.concat([chosen, classical])
    return pd.concat([one.assign(family=family) for family in dict.fromkeys(tried.family)])


if "snakemake" in globals():
    candidates = candidates_of(snakemake.params.settings)  # noqa: F821
    tried = pd.concat(
        tried_in(family, json.loads(Path(path).read_text()), candidates)
        for family, path in zip(snakemake.params.families, snakemake.input)  # noqa: F821
    )
    tried.to_csv(snakemake.output.tried, index=False, float_format="%.6g")  # noqa: F821
    columns = ["family", "detector", "text", "wrong", "missed", "mean_s"]
    choose(tried)[columns].to_csv(snakemake.output.chosen, index=False, float_format="%.6g")  # noqa: F821
