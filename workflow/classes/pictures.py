"""What the studies of classes and of crashes to come look like."""

import numpy as np

from neural_consensus.plot_style import plt, save
from workflow.observation.scores import FIVE, confusions, mean_f1
from workflow.shared.confusion import draw_matrix
from workflow.shared.shard import CLASSES

COLOURS = {"core": "#999999", "witness": "#56b4e9", "vitals": "#0072b2", "oracle": "#e69f00"}


def confusion(models, path):
    """What each class was taken for at all moments, a panel for the scores of each profile."""
    figure, panels = plt.subplots(1, len(models), figsize=(1 + 3.6 * len(models), 4.2), squeeze=False)
    for axes, (profile, scored) in zip(panels[0], models.items()):
        counts = scored.grace == 0
        truth, named = (column[counts].astype(int) for column in (scored.label, getattr(scored, "class")))
        matrix = confusions(truth, named, scored.weight[counts], np.zeros(len(truth)))[0]
        draw_matrix(axes, matrix, names_rows=axes is panels[0, 0])
        axes.set_title(f"{profile}, all moments\nmean F1 of five classes {mean_f1(matrix, FIVE):.2f}")
    figure.tight_layout()
    save(figure, path)


def calibration(models, path):
    """How often each class was true where its probability was so high."""
    figure, panels = plt.subplots(2, 3, figsize=(9, 6), sharex=True, sharey=True)
    for place, (axes, name) in enumerate(zip(panels.flat, CLASSES)):
        axes.plot([0, 1], [0, 1], color="#bbbbbb", linewidth=1, zorder=0)
        for profile, (scored, counts) in models.items():
            said, weight = scored.probability[counts, place], scored.weight[counts]
            into = np.minimum((said * 10).astype(int), 9)
            full = np.bincount(into, minlength=10) >= 50
            mass = np.maximum(np.bincount(into, weight, 10), 1e-9)
            expected = np.bincount(into, weight * said, 10) / mass
            found = np.bincount(into, weight * (scored.label[counts] == place), 10) / mass
            axes.plot(expected[full], found[full], "o-", color=COLOURS[profile], markersize=4, label=profile)
        axes.set_title(name)
        axes.set_aspect("equal")
    panels[0, 0].legend(loc="upper left")
    figure.supxlabel("probability that the detector gave", fontsize=9)
    figure.supylabel("share of windows in which it was so", fontsize=9)
    figure.tight_layout()
    save(figure, path)


def lead_time(curves, leads, budget, path):
    """Precision by recall of windows, and how early predictable crashes were warned of."""
    figure, (areas, early) = plt.subplots(1, 2, figsize=(9, 3.6))
    for name, (recall, precision, area) in curves.items():
        some = recall > 0.01  # the first few windows say nothing
        areas.plot(recall[some], precision[some], color=COLOURS[name], label=f"{name}: area {area:.2f}")
    areas.set_xlabel("recall of windows before a crash")
    areas.set_ylabel("precision")
    areas.set_title("is a crash to come within 5 s?")
    ahead = np.linspace(0, 5, 101)
    for name, lead in leads.items():
        share = [100 * np.mean(lead >= max(least, 1e-9)) if len(lead) else 0 for least in ahead]
        early.plot(ahead, share, color=COLOURS[name], label=name)
    early.set_xlabel("seconds before the crash")
    early.invert_xaxis()
    early.set_ylabel("predictable crashes warned of by then (%)")
    early.set_title(f"warnings, with at most {budget:g} false alarms a node-day")
    for axes in (areas, early):
        axes.set_ylim(0, 1.03 if axes is areas else 103)
        axes.legend(fontsize=8)
    figure.tight_layout()
    save(figure, path)
