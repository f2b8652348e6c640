"""What vitals tell where they are half and twice as noisy: noise.csv and its picture. The runs have
the same seeds, and so the same faults; for each noise a tree learns and is asked anew."""

import numpy as np
import pandas as pd
from joblib import parallel_backend

from neural_consensus.plot_style import plt, save
from workflow.shared.sampled_windows import Windows
from workflow.shared.scores import foreseen, scores
from workflow.shared.trees import Judge


def told(shards, settings):
    """F1 and prediction on the runs for validation."""
    windows = Windows(shards, settings["windows"])
    learn, ask, can = windows.split == "train", windows.split == "validation", windows.identifiable_vitals
    answers = Judge(windows, settings).answers({
        "class": (learn & can, ask, windows.label),
        "crash": (learn & windows.alive, ask & windows.foreseeable, windows.p_crash),
    })
    asked = ask & can
    named = scores(windows.label[asked], answers["class"][asked].astype(int), windows.weight[asked], windows.run[asked])
    ahead = foreseen(windows, ask & windows.foreseeable, answers["crash"])
    return {
        "five": named["mean"], "five_low": named["low"], "five_high": named["high"], "slow": named["classes"].get("slow"),
        "crashes": ahead["judge"], "oracle": ahead["oracle"],
        "share": ahead["share"], "share_low": ahead["low"], "share_high": ahead["high"],
    }


def plot(table, path):
    """Both scores beside each other, with their intervals."""
    figure, axes = plt.subplots(1, 2, figsize=(6.5, 2.8))
    titles = {"five": "mean F1 of five classes", "share": "crashes to come, share of the oracle's area"}
    for axis, (name, title) in zip(axes, titles.items()):
        values = table[[f"{name}_low", name, f"{name}_high"]].to_numpy(float).T
        reach = np.abs(np.diff(values, axis=0))
        axis.errorbar(range(len(table)), values[1], yerr=reach, fmt="o", color="#0072b2", capsize=3)
        axis.set_xticks(range(len(table)), [f"{noise:g}" for noise in table["noise"]])
        axis.set_xlim(-0.5, len(table) - 0.5)
        axis.set_ylim(0, 1)
        axis.set_xlabel("noise of vitals")
        axis.set_title(title)
    figure.tight_layout()
    save(figure, path)


settings = snakemake.params.settings  # noqa: F821
rows = []
with parallel_backend("loky", n_jobs=snakemake.threads, inner_max_num_threads=1):  # noqa: F821
    for noise, shards in snakemake.params.shards.items():  # noqa: F821
        rows.append({"noise": float(noise)} | told(shards, settings))
report = pd.DataFrame(rows)
report.to_csv(snakemake.output.table, index=False, float_format="%.3f")  # noqa: F821
plot(report, snakemake.output.picture)  # noqa: F821
