"""The tables of the study: every point with its exposure and interval (detection_frontier.csv),
T_D at given rates of mistakes (detection_targets.csv), and the simulated NFD-S beside its closed
form (nfd_s_check.csv); and the table of the page (tables.md)."""

import pandas as pd

from neural_consensus.texts import markdown
from workflow.frontier.verdicts import against_closed_form, reached
from workflow.shared.quality import pooled, read_runs

settings = snakemake.params.settings  # noqa: F821
families = snakemake.params.families  # noqa: F821
points, targets, checks = [], [], []
for family, runs in families.items():
    table = pooled(read_runs(runs["test"]), settings["replicates"])
    tuned = pd.read_csv(runs["tuned"], keep_default_na=False)
    roles = {(row.detector, str(row.parameters)): row for row in tuned.itertuples() if row.role}
    table.insert(0, "family", family)
    table.insert(1, "kind", "measured")
    table["role"] = [roles[(row.detector, row.parameters)].role for row in table.itertuples()]
    line = pd.read_csv(runs["line"]).assign(detector="nfd-s-optimum")
    line["parameters"] = [f"shift={shift:.6g}" for shift in line.pop("shift_s")]
    points += [table, pd.read_csv(runs["live"]).assign(family=family), line]
    targets += reached(table, settings)
    law = settings["catalogue"][family].get("law")
    if law:
        checks += against_closed_form(table, law, settings["period_s"])


def times_at(target):
    """By detector and family how soon it notices a crash; in brackets where the rate may be higher."""
    rows = {}
    for row in targets:
        if row["target"] == target:
            time = "-" if row["reached"] in ("none", "no") else f"{row['t_d_mean_s']:.3f}"
            rows.setdefault(row["detector"], []).append(f"({time})" if row["reached"] == "point" else time)
    return markdown([["detector", *(f"`{family}`" for family in families)]] + [[f"`{name}`", *times] for name, times in rows.items()])


def write(table, path):
    for column in table.columns.intersection(["runs", "mistakes"]):
        table[column] = table[column].astype("Int64")  # lines have none
    table.to_csv(path, index=False, float_format="%.9g")


write(pd.concat(points, ignore_index=True), snakemake.output.points)  # noqa: F821
write(pd.DataFrame(targets), snakemake.output.targets)  # noqa: F821
write(pd.DataFrame(checks), snakemake.output.check)  # noqa: F821
with open(snakemake.output.tables, "w") as page:  # noqa: F821
    page.write("\n".join(["<!-- frontier-targets -->", *times_at("pair-hour"), ""]))
