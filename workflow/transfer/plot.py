"""F1 in each family that was left out, by what the model had seen of it."""

import pandas as pd

from neural_consensus.plot_style import plt, save

# Each has its own height in the row of a family, so that no mark hides another.
LOOKS = {
    "all-families": ("|", "#000000", 0, "trained on all networks"),
    "never-seen": ("o", "#d55e00", -0.28, "trained without this one (95 % interval)"),
    "unlabelled": ("v", "#e69f00", -0.14, "+ recordings without labels"),
    "5-episodes": ("s", "#56b4e9", 0, "+ 5 labelled faults of each class"),
    "20-episodes": ("D", "#0072b2", 0.14, "+ 20 labelled faults of each class"),
    "from-scratch": ("x", "#999999", 0.28, "trained on this one alone"),
}

table = pd.read_csv(snakemake.input.table)  # noqa: F821
profiles = list(dict.fromkeys(table.profile))
families = list(dict.fromkeys(table.left_out))
size = (2.5 + 5.5 * len(profiles), 1.4 + 0.55 * len(families))
figure, panels = plt.subplots(1, len(profiles), figsize=size, sharey=True, squeeze=False)
for axes, profile in zip(panels[0], profiles):
    for way, (marker, colour, height, label) in LOOKS.items():
        mine = table[(table.profile == profile) & (table.way == way)]
        rows = [families.index(name) + height for name in mine.left_out]
        if way == "never-seen":
            axes.hlines(rows, mine.low, mine.high, color=colour, linewidth=1, alpha=0.6)
        large = way == "all-families"
        axes.plot(mine.five, rows, marker, color=colour, label=label, markersize=26 if large else 5, markeredgewidth=2 if large else 1)
    axes.set_yticks(range(len(families)), families)
    axes.set_ylim(len(families) - 0.5, -0.5)
    for row in range(0, len(families), 2):
        axes.axhspan(row - 0.5, row + 0.5, color="#f4f4f4", zorder=0)
    axes.set_xlabel("mean F1 of five classes")
    axes.set_title(profile)
panels[0, -1].legend(loc="center left", bbox_to_anchor=(1, 0.5), labelspacing=1.4)
figure.tight_layout()
save(figure, snakemake.output.picture)  # noqa: F821
