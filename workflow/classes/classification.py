"""How well the shipped detectors name what is wrong with a peer, how soon, and whether their
probabilities can be believed; beside them the oracle, gradient-boosted trees and simpler ways.

python3 -m workflow.classes.classification FOLDER SPLIT CORES SETTINGS SHARD...

FOLDER has the scores of each model on the runs of SPLIT, as PROFILE.h5, and gets the results. The others
learn from the runs of the split `train` among the shards, with SETTINGS in JSON as the target
`observation` has them.
"""

import json
import sys
from pathlib import Path

import numpy as np
import pandas as pd
from joblib import Parallel, delayed, parallel_backend

from neural_consensus.texts import markdown
from workflow.classes import opponents, pictures
from workflow.classes.anomaly import strange
from workflow.classes.scored import Scored, by_episode, episodes_of, scores_in
from workflow.observation.judge import FLAGS, Judge
from workflow.observation.scores import FIVE, ahead, scores
from workflow.observation.windows import KEY, Windows
from workflow.shared.shard import CLASSES

STANDS_S = 0.5  # for so long a class has to be named to count
SIMPLE = ("logistic regression", "decision table")
BINS = 15
FAULTS = [name for name in FIVE if name != "healthy"]


def line_of(scored):
    """What scores() found, as columns."""
    return {"five": scored["mean"], "low": scored["low"], "high": scored["high"], **scored["classes"]}


def named_well(profile, scored):
    """F1 of the model and of the oracle by rules, windows or episodes, delay and family."""
    rules = {"identifiable": getattr(scored, FLAGS[profile]) == 1, "version 2": scored.identifiable_v2 == 1, "all": True}
    counts, settled, episode = scored.grace == 0, scored.age_s >= 1, episodes_of(scored)
    parts = [(rule, start, "all", counts & rows & (settled if start else True)) for rule, rows in rules.items() for start in (0, 1)]
    parts += [("identifiable", 0, name, counts & rules["identifiable"] & scored.in_family(name)) for name in scored.families]
    for rule, start, family, rows in parts:
        for who, guess in (("network", getattr(scored, "class")), ("oracle", scored.oracle_class)):
            windows = [column[rows].astype(int) for column in (scored.label, guess)] + [scored.weight[rows], scored.run[rows]]
            for unit, columns in (("window", windows), ("episode", by_episode(episode[rows], *windows))):
                about = {"profile": profile, "who": who, "rules": rule, "from_s": start, "family": family, "unit": unit}
                yield about | line_of(scores(*columns))


def beside_others(models, windows, asked_split, settings):
    """The same windows, named by others that learnt from the same features. All name the class that is
    most probable: the offsets of the network were chosen on the runs for validation."""
    learn, ask = windows.split == "train", windows.split == asked_split
    questions = {
        profile: (windows.columns(profile), learn & getattr(windows, FLAGS[profile]), ask, windows.label) for profile in models
    }
    answers = Judge(windows, settings).answers(questions)
    asked_simply = [(profile, name) for profile in models for name in SIMPLE]
    simply = Parallel()(delayed(opponents.answer)(name, windows, *questions[profile][:3]) for profile, name in asked_simply)
    answers |= dict(zip(asked_simply, simply))
    keys = ["run", *KEY]
    asked = pd.DataFrame({name: getattr(windows, name)[ask] for name in keys}).assign(place=np.flatnonzero(ask))
    for profile, scored in models.items():
        seen = pd.DataFrame({name: getattr(scored, name) for name in KEY}).assign(
            run=np.array(scored.runs)[scored.run], row=np.arange(len(scored.run))
        )
        both = asked.merge(seen, on=keys)
        both = both[getattr(windows, FLAGS[profile])[both.place]]
        truth, weight, run = (getattr(windows, name)[both.place] for name in ("label", "weight", "run"))
        network, trees = scored.probability[both.row].argmax(axis=1), answers[profile][both.place].astype(int)
        simple = ((name, answers[profile, name][both.place]) for name in SIMPLE)
        for who, guess in (("network", network), ("trees", trees), *simple):
            yield {"profile": profile, "who": who} | line_of(scores(truth, guess, weight, run))
        gap = ahead(truth, network, trees, weight, run)
        yield {"profile": profile, "who": "difference", "five": gap["mean"], "low": gap["low"], "high": gap["high"]}


def times_to_class(scored, can_tell):
    """For each fault and observer the seconds from its start until the class is named that then stands,
    or infinity; faults of a second or more that could be told."""
    label, pair = scored.label.astype(int), [scored.run.astype(int), scored.observer.astype(int), scored.target.astype(int)]
    begins = np.ones(len(label), dtype=bool)
    begins[1:] = np.any([np.diff(column) != 0 for column in (label, *pair)], axis=0) | (np.diff(scored.age_s) < 0)
    stretch = np.cumsum(begins) - 1
    steps = round(STANDS_S / 0.1)
    right = np.concatenate([[0], np.cumsum(getattr(scored, "class") == label)])
    stands = np.zeros(len(label), dtype=bool)
    stands[:-steps] = right[steps + 1 :] - right[: -steps - 1] == steps + 1
    stands[:-steps] &= (stretch[steps:] == stretch[:-steps]) & (scored.age_s[steps:] - scored.age_s[:-steps] < STANDS_S + 0.05)
    rows = pd.DataFrame({
        "stretch": stretch, "label": label, "age": scored.age_s, "can": can_tell & (scored.grace == 0),
        "named": np.where(stands, scored.age_s, np.inf),
    })
    found = rows.groupby("stretch").agg(
        label=("label", "first"), first=("age", "min"), last=("age", "max"), can=("can", "any"), named=("named", "min")
    )
    found = found[found.can & (found["first"] < 0.15) & (found["last"] >= 1)]
    return found.assign(label=np.array(CLASSES)[found.label])[["label", "named"]]


def calibration_of(profile, scored):
    """By family and class how far probabilities are from frequencies, in bins of equal weight, and how
    much better they are than to know the frequencies alone (Brier's skill)."""
    counts = (scored.grace == 0) & (getattr(scored, FLAGS[profile]) == 1)
    for family in ("all", *scored.families):
        rows = counts if family == "all" else counts & scored.in_family(family)
        weight = scored.weight[rows] / scored.weight[rows].sum()
        truth = scored.label[rows][:, None] == np.arange(len(CLASSES))
        said = scored.probability[rows]
        often = weight @ truth
        skill = 1 - (weight @ (said - truth) ** 2).sum() / (weight @ (often - truth) ** 2).sum()
        errors = {}
        for place, name in enumerate(CLASSES):
            order = np.argsort(said[:, place], kind="stable")
            share = weight[order]
            into = np.minimum((BINS * (np.cumsum(share) - share / 2)).astype(int), BINS - 1)
            errors[name] = np.abs(np.bincount(into, share * (said[order, place] - truth[order, place]))).sum()
        yield {"profile": profile, "family": family, "brier_skill": skill, **errors}


def number(value):
    return "" if value is None or pd.isna(value) else f"{value:.3f}"


def mean(row):
    """The mean of five classes with its interval."""
    return number(row.five) + ("" if pd.isna(row.low) else f" [{number(row.low)} {number(row.high)}]")


def time_of(named):
    """The median, and how many were named at all."""
    if not len(named):
        return ""
    middle = "never" if np.isinf(named.median()) else f"{named.median():.1f} s"
    return f"{middle} ({100 * np.isfinite(named).mean():.0f} % of {len(named)})"


def tables_of(named, trees, times, calibration, anomaly):
    """The tables, by name."""
    profiles = list(dict.fromkeys(named.profile))
    shown = [f"`{name}`" for name in profiles]
    by = named.set_index(["rules", "from_s", "family", "who", "profile", "unit"])

    head = ["windows", "profile", "five classes", "oracle", "by episode", "oracle", *CLASSES]
    rows = []
    for what, *part in (
        ("all", "all", 0), ("identifiable", "identifiable", 0),
        ("after the first second", "identifiable", 1), ("identifiable in version 2", "version 2", 0),
    ):
        for profile in profiles:
            windows, episodes = (
                [by.loc[(*part, "all", who, profile, unit)] for who in ("network", "oracle")] for unit in ("window", "episode")
            )
            means = [cell for network, oracle in (windows, episodes) for cell in (mean(network), number(oracle.five))]
            rows.append([what, f"`{profile}`", *means, *map(number, windows[0][CLASSES])])
    yield "classes", markdown([[*head[1:4], *CLASSES], *([*row[1:4], *row[6:]] for row in rows[: len(profiles)])])
    yield "classes-windows", markdown([head, *rows], numbers_from=2)

    skill = calibration.set_index(["family", "profile"]).brier_skill
    rows = [["family", *shown, *(f"Brier skill, {name}" for name in shown)]]
    for family in dict.fromkeys(named.family):
        scores_here = (by.loc["identifiable", 0, family, "network", profile, "window"].five for profile in profiles)
        rows.append([family, *map(number, scores_here), *(number(skill[family, profile]) for profile in profiles)])
    yield "classes-families", markdown(rows)

    trees = trees.set_index(["profile", "who"])
    rows = [["profile", "network", "trees", "network - trees", *SIMPLE]]
    shown_of = ("network", "trees", "difference", *SIMPLE)
    rows += [[f"`{name}`", *(mean(trees.loc[name, who]) for who in shown_of)] for name in profiles]
    yield "classes-trees", markdown(rows)

    rows = [["class", *shown]]
    for fault in FAULTS:
        rows.append([fault, *(time_of(times.named[(times.profile == name) & (times.label == fault)]) for name in profiles)])
    yield "classes-times", markdown(rows)

    rows = [["class", *shown]]
    for fault in CLASSES[1:]:
        mine = anomaly[(anomaly["class"] == fault) & (anomaly.kind == "all")].set_index("profile").reindex(profiles)
        shown_of = zip(mine.area, mine.found)
        rows.append([fault, *("" if np.isnan(area) else f"{number(area)} ({100 * found:.0f} %)" for area, found in shown_of)])
    yield "classes-anomaly", markdown(rows)


def main(folder, split, cores, settings, shards):
    models = {profile: Scored(path) for profile, path in scores_in(folder).items()}
    with parallel_backend("loky", n_jobs=cores):
        trees = pd.DataFrame(beside_others(models, Windows(shards, settings["windows"]), split, settings))
    named, calibration, times, anomaly = [], [], [], []
    for profile, scored in models.items():
        named += named_well(profile, scored)
        calibration += calibration_of(profile, scored)
        can_tell = getattr(scored, FLAGS[profile]) == 1
        times.append(times_to_class(scored, can_tell).assign(profile=profile))
        anomaly += ({"profile": profile, **row} for row in strange(scored, can_tell & (scored.grace == 0)))
    named, calibration, anomaly = map(pd.DataFrame, (named, calibration, anomaly))
    times = pd.concat(times)
    tables = {"classification": named, "trees": trees, "times": times, "calibration": calibration, "anomaly": anomaly}
    for name, table in tables.items():
        table.to_csv(folder / f"{name}.csv", index=False, float_format="%.4f")
    lines = [line for name, table in tables_of(*tables.values()) for line in (f"<!-- {name} -->", *table, "")]
    (folder / "classification.md").write_text("\n".join(lines))
    asked = {name: (scored, (scored.grace == 0) & (getattr(scored, FLAGS[name]) == 1)) for name, scored in models.items()}
    pictures.confusion(models, folder / "confusion_matrix.png")
    pictures.calibration(asked, folder / "calibration.png")


if __name__ == "__main__":
    place, asked, threads, given, *paths = sys.argv[1:]
    main(Path(place), asked, int(threads), json.loads(given), paths)
