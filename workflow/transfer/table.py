"""How good each model is in the families that were left out: transfer.csv, and the tables of its page."""

from pathlib import Path

import pandas as pd

from neural_consensus.texts import markdown
from workflow.classes.classification import calibration_of, number
from workflow.classes.scored import Scored
from workflow.observation.judge import FLAGS
from workflow.observation.scores import ahead, scores
from workflow.shared.shard import CLASSES

HOME = "all-families"  # the model that everything is compared with


def judged(profile, folder, ways):
    """A row for each way to get a model for the families of a folder."""
    home = Scored(folder / f"{HOME}.h5")
    for way in ways:
        scored = Scored(folder / f"{way}.h5")
        rows = (scored.grace == 0) & (getattr(scored, FLAGS[profile]) == 1)
        truth, named, usual = (column[rows].astype(int) for column in (scored.label, getattr(scored, "class"), getattr(home, "class")))
        weight, run = scored.weight[rows], scored.run[rows]
        found, gap = scores(truth, named, weight, run), ahead(truth, named, usual, weight, run)
        belief = next(calibration_of(profile, scored))
        yield {
            "profile": profile, "left_out": folder.name, "way": way, "runs": len(scored.runs),
            "five": found["mean"], "low": found["low"], "high": found["high"],
            "ahead": gap["mean"], "ahead_low": gap["low"], "ahead_high": gap["high"],
            "brier_skill": belief["brier_skill"], "calibration": max(belief[name] for name in CLASSES),
            **found["classes"],
        }  # fmt: skip


def tables_of(table):
    """For each profile F1 by family and way, and what is asked of all families together."""
    for profile, mine in table.groupby("profile", sort=False):
        ways = list(dict.fromkeys(mine.way))
        for name, column in (("transfer", "five"), ("transfer-belief", "calibration"), ("transfer-skill", "brier_skill")):
            cells = mine.pivot(index="left_out", columns="way", values=column).loc[mine.left_out.unique(), ways]
            worst = cells.max() if column == "calibration" else cells.min()
            rows = [["family", *(way.replace("-", " ") for way in ways)]]
            rows += [[family, *map(number, values)] for family, *values in cells.itertuples()]
            rows += [["**mean**", *map(number, cells.mean())], ["**worst**", *map(number, worst)]]
            yield f"{name}-{profile}", markdown(rows)


def promises_of(healthy):
    """For each detector and promised rate what was measured, as shipped and after ten healthy minutes."""
    rows = [["condition", "detector", "target", "pretrained", "after ten healthy minutes"]]
    for (condition, profile, promised), mine in healthy.groupby(["condition", "profile", "promised"], sort=False):
        measured = mine.set_index("adapted")
        shown = (f"{measured['count'][way] / measured.node_hours[way]:.1f}" for way in (0, 1))
        rows.append([condition, f"`{profile}`", promised, *shown])
    return markdown(rows, numbers_from=2)


if "snakemake" in globals():
    scored = list(map(Path, snakemake.input.scores))  # noqa: F821
    folders, ways = (list(dict.fromkeys(names)) for names in ((path.parent for path in scored), (path.stem for path in scored)))
    named = zip(snakemake.params.conditions, snakemake.input.named)  # noqa: F821
    healthy = pd.concat([pd.read_csv(path).assign(condition=condition) for condition, path in named])
    healthy.to_csv(snakemake.output.healthy, index=False, float_format="%.4f")  # noqa: F821
    report = pd.DataFrame([row for folder in folders for row in judged(folder.parent.name, folder, ways)])
    report.to_csv(snakemake.output.table, index=False, float_format="%.4f")  # noqa: F821
    lines = [line for name, rows in [*tables_of(report), ("transfer-healthy", promises_of(healthy))] for line in (f"<!-- {name} -->", *rows, "")]
    Path(snakemake.output.pages).write_text("\n".join(lines))  # noqa: F821
