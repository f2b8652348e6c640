"""One setting of each detector for all families, and the best for each family by itself, from the
runs for validation alone."""

from pathlib import Path

import pandas as pd

from neural_consensus.texts import labels_of
from workflow.detection_speed.plan import live_in, name_of, neural_names, neural_texts
from workflow.shared.choice import keeps_to, specifications
from workflow.shared.deciders import keys_of
from workflow.shared.live import accuracies
from workflow.shared.quality import pooled, read_runs

KEPT = ["family", "detector", "text", "runs", "pair_hours", "mistakes", "upper_per_hour", "p_a", "slowness", "keeps"]


def tried_in(family, replayed, live, settings):
    """All settings that were tried in a family. `slowness` orders those of a detector: the mean T_D,
    or of the neural one the place of its value, since they go from quick to slow."""
    classical = pooled(read_runs(replayed), settings["replicates"])
    classical = classical.assign(text=specifications(classical), slowness=classical.t_d_mean_s)
    texts = neural_texts(settings)
    wrong = accuracies(list(texts), live, settings)
    neural = pd.DataFrame([{"text": text, **wrong[label]} for label, text in labels_of(list(texts)).items()])
    neural["slowness"] = neural.text.map(texts)
    table = pd.concat([classical, neural], ignore_index=True)
    names = neural_names(settings)
    table["family"] = family
    table["detector"] = [names.get(keys_of(text).get("model"), name_of(text)) for text in table.text]
    table["keeps"] = keeps_to(table, settings["mistakes_per_hour"]) & (table.p_a >= settings["p_a"])
    return table[KEPT]


def one_for_all(tried):
    """Of each detector the quickest setting that keeps to the limits in every family; where none
    does, the one whose worst family is the least bad."""
    settings = tried.groupby(["detector", "text"], sort=False).agg(
        keeps=("keeps", "all"), slowness=("slowness", "mean"), worst=("upper_per_hour", "max")
    ).reset_index()
    settings["worst"] = settings.worst.where(~settings.keeps, 0)
    ranked = settings.sort_values(["worst", "slowness"], kind="stable")
    return ranked.groupby("detector", sort=False).head(1).sort_index()


def choose(tried):
    """A row for each family, detector and way of tuning: `one` setting for all families, or `tuned`
    to this one, where any keeps to the limits there. The neural detector has to do with one."""
    families = list(dict.fromkeys(tried.family))
    one = one_for_all(tried)
    rows = [
        {"family": family, "detector": row.detector, "tuning": "one", "text": row.text, "keeps": row.keeps}
        for family in families
        for row in one.itertuples()
    ]
    rivals = tried[tried.keeps & ~tried.detector.str.startswith("neural")]
    best = rivals.sort_values("slowness", kind="stable").groupby(["family", "detector"], sort=False).head(1)
    rows += [
        {"family": row.family, "detector": row.detector, "tuning": "tuned", "text": row.text, "keeps": True}
        for row in best.itertuples()
    ]
    # It has nothing to tune.
    rows += [{"family": family, "detector": "swim", "tuning": "one", "text": "swim", "keeps": True} for family in families]
    return pd.DataFrame(rows)


if "snakemake" in globals():
    settings, found = snakemake.params.settings, snakemake.params.found  # noqa: F821
    tried = pd.concat(
        [tried_in(family, found["replayed"][family], live, settings) for family, live in found["live"].items()],
        ignore_index=True,
    )
    tried.to_csv(snakemake.output.tried, index=False)  # noqa: F821
    chosen = choose(tried)
    chosen.to_csv(snakemake.output.chosen, index=False)  # noqa: F821
    folder = Path(snakemake.output.detectors)  # noqa: F821
    folder.mkdir(exist_ok=True)
    for family in found["live"]:
        (folder / family).write_text("".join(f"--detector={text}\n" for text in live_in(chosen, family)))
