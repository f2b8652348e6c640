"""What each profile can tell, by class, and what each group of features is worth."""

import json
from pathlib import Path

import numpy as np

from neural_consensus.plot_style import CLASSES, plt, save

report = json.loads(Path(snakemake.input.report).read_text())  # noqa: F821
figure, (classes, groups, ahead) = plt.subplots(1, 3, figsize=(13, 3.8), gridspec_kw={"width_ratios": [2, 1.4, 0.8]})
colours = {"core": "#999999", "witness": "#56b4e9", "vitals": "#0072b2", "oracle": "#e69f00"}

bars = {name: entry["identifiable for witness"] for name, entry in report["profiles"].items()} | {"oracle": report["oracle"]}
for place, (name, entry) in enumerate(bars.items()):
    values = [entry["classes"].get(each) or 0 for each in CLASSES]
    five = "" if entry["mean"] is None else f" (five: {entry['mean']:.2f})"
    classes.bar(np.arange(len(CLASSES)) + 0.2 * (place - 1.5), values, 0.2, color=colours[name], label=name + five)
classes.set_xticks(range(len(CLASSES)), CLASSES)
classes.set_ylim(0, 1.25)
classes.set_ylabel("F1 on validation runs")
classes.legend(ncol=2, fontsize=7, loc="upper center")
classes.set_title("what each profile tells, on the same windows")

whole = report["profiles"]["vitals"]["identifiable"]["mean"] or 0
lost = {name: whole - (entry["mean"] or 0) for name, entry in report["without"].items()}
groups.barh(list(lost), list(lost.values()), color="#0072b2")
groups.axvline(0, color="#444444", linewidth=0.8)
groups.invert_yaxis()
groups.set_xlabel("mean F1 of five classes lost without it")
groups.set_title("what a group of features is worth")

shares = {
    name: (entry["prediction"]["judge"] or 0) / (entry["prediction"]["oracle"] or 1)
    for name, entry in report["profiles"].items()
}
ahead.bar(list(shares), list(shares.values()), color=[colours[name] for name in shares])
ahead.set_ylim(0, 1)
ahead.set_ylabel("area under precision-recall, share of the oracle's")
ahead.set_title("crashes to come")
figure.tight_layout()
save(figure, snakemake.output.picture)  # noqa: F821
