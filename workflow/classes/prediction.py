"""Whether the shipped detectors foresee crashes: area under precision-recall, warnings and their lead,
false alarms; beside them the oracle, which knows the hidden state of every host.

python3 -m workflow.classes.prediction OUT BUDGET SCORES

OUT is the folder for the results. BUDGET is how many false alarms a node may give a day. The folder SCORES
has those of each model, as PROFILE.h5.
"""

import sys
from pathlib import Path
from types import SimpleNamespace

import numpy as np
import pandas as pd
from sklearn.metrics import precision_recall_curve

from neural_consensus.compare.scoring.crash_warnings import LEAST_S, MOST_S, REFRACTORY_S
from neural_consensus.compare.scoring.score import spaced
from neural_consensus.intervals import draws_of, ratio_interval, upper_rate, wilson
from neural_consensus.texts import markdown
from workflow.classes import pictures
from workflow.classes.scored import HEALTHY, TICK_S, Scored, scores_in
from workflow.observation.scores import foreseen
from workflow.shared.shard import CLASSES

SOON = CLASSES.index("pre-failure")
ALIVE = [CLASSES.index(name) for name in ("healthy", "slow", "pre-failure")]
SETTLED_S = 10  # a target is without a fault once it has been healthy for so long, and nothing is hidden
EVERY = 10  # ticks: of so many one is asked for the area
REPLICATES = 500
THRESHOLDS = [0.01, 0.02, 0.03, 0.05, 0.07, 0.1, 0.14, 0.2, 0.25, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9, 0.95, 0.98]


def by_target(scored):
    """What all observers of a target say together at a tick: the highest chance of a crash."""
    rows = pd.DataFrame({name: getattr(scored, name) for name in ("run", "target", "time_ns", "label", "weight", "predictable")})
    rows["soon"] = scored.label == SOON
    rows["network"], rows["oracle"] = scored.probability[:, SOON], scored.oracle_p_crash
    rows["ahead_s"] = np.nan_to_num(scored.seconds_to_crash, nan=np.inf)
    rows["settled"] = (scored.label == HEALTHY) & (scored.age_s >= SETTLED_S) & (scored.oracle_p_crash == 0)
    rows = rows[np.isin(scored.label, ALIVE)]
    highest = dict.fromkeys(["soon", "weight", "predictable", "network", "oracle"], "max")
    return rows.groupby(["run", "target", "time_ns"]).agg(highest | {"ahead_s": "min", "settled": "min"}).reset_index()


def areas(ticks, chance):
    """Area under precision-recall beside the oracle's, as the target `observation` has it."""
    some = ticks[ticks.time_ns // round(TICK_S * 1e9) % EVERY == 0]
    columns = {"soon": some.soon, "weight": some.weight.astype(float), "p_crash": some.oracle, "run": some.run}
    windows = SimpleNamespace(**{name: column.to_numpy() for name, column in columns.items()})
    asked = (~some.soon | (some.predictable == 1)).to_numpy()
    precision, recall, _ = precision_recall_curve(windows.soon[asked], some[chance][asked], sample_weight=windows.weight[asked])
    return foreseen(windows, asked, some[chance].to_numpy()), (recall, precision)


def without_a_sign(ticks, chance):
    """How often a host that crashes all of a sudden looked more like one about to, in the seconds before,
    than others do: the area under the ROC curve with its interval over runs. Chance is .5."""
    calm = ticks[ticks.settled]
    before = calm.ahead_s <= MOST_S
    others, before = np.sort(calm[chance][~before]), calm[before]
    if before.empty or not len(others):
        return dict.fromkeys(["sudden", "sudden_low", "sudden_high"], np.nan)
    sides = [np.searchsorted(others, before[chance], side) for side in ("left", "right")]
    rank = np.mean(sides, axis=0) / len(others)
    runs = ticks.run.max() + 1
    each = [np.bincount(before.run, weight, runs) for weight in (rank, np.ones(len(rank)))]
    low, high = ratio_interval(*each, draws_of(runs, REPLICATES))
    return {"sudden": rank.mean(), "sudden_low": low, "sudden_high": high}


def alarms_of(ticks, chance, threshold):
    """The ticks at which an alarm is given: the first that is above the threshold, and none for a while."""
    above = ticks[ticks[chance] >= threshold]
    given = []
    for _, target in above.groupby(["run", "target"]):
        given += list(target.index[spaced(target.time_ns.to_numpy(), REFRACTORY_S * 10**9)])
    return ticks.loc[given]


def crashes_of(ticks):
    """Predictable crashes, by run, target and time."""
    before = ticks[(ticks.predictable == 1) & ticks.soon]
    return before.assign(crash=crash_time(before))[["run", "target", "crash"]].drop_duplicates()


def crash_time(ticks):
    """To the half second, so that all ticks before a crash agree on it."""
    return (2 * (ticks.time_ns / 1e9 + ticks.ahead_s)).round()


def measured(ticks, chance):
    """By threshold what alarms come to in each run, and how early each crash was warned of."""
    runs, crashes = ticks.run.max() + 1, crashes_of(ticks)
    for threshold in THRESHOLDS:
        alarms = alarms_of(ticks, chance, threshold)
        true = alarms[alarms.ahead_s.between(LEAST_S, MOST_S)]
        warned = true.assign(crash=crash_time(true)).groupby(["run", "target", "crash"]).ahead_s.max().rename("lead")
        counts = [np.bincount(each.run, minlength=runs) for each in (alarms, true, alarms[alarms.settled])]
        yield *counts, crashes.merge(warned.reset_index(), how="left").fillna({"lead": 0})


def warnings_of(ticks, chance, budget):
    """Alarms of each run with the threshold that warns of most crashes in all others, and keeps there to
    so many false ones a node-day."""
    exposed = np.bincount(ticks.run[ticks.settled], minlength=ticks.run.max() + 1) * TICK_S / 86400
    found = list(measured(ticks, chance))
    result = SimpleNamespace(alarms=0, true=0, false=0, days=exposed.sum(), lead=[])
    for run in np.unique(ticks.run):
        kept = [each for each in found if each[2].sum() - each[2][run] <= budget * (exposed.sum() - exposed[run])]
        if not kept:
            result.lead += [0.0] * int((found[0][3].run == run).sum())
            continue
        alarms, true, false, crashes = max(kept, key=lambda each: (each[3].lead[each[3].run != run] > 0).sum())
        result.alarms, result.true, result.false = result.alarms + alarms[run], result.true + true[run], result.false + false[run]
        result.lead += list(crashes.lead[crashes.run == run])
    result.lead = np.array(result.lead)
    return result


def line_of(name, area, found):
    warned = int((found.lead > 0).sum())
    low, high = wilson(warned, len(found.lead))
    return {
        "profile": name, "area": area["judge"], "oracle_area": area["oracle"], "share": area["share"],
        "share_low": area["low"], "share_high": area["high"], "crashes": len(found.lead), "warned": warned,
        "recall": warned / max(len(found.lead), 1), "recall_low": low, "recall_high": high,
        "median_lead_s": np.median(found.lead) if len(found.lead) else np.nan,
        "alarms": found.alarms, "precision": found.true / max(found.alarms, 1),
        "node_hours": found.days * 24, "false_per_node_day": found.false / found.days,
        "false_per_node_day_upper": upper_rate(found.false, found.days),
    }


def number(value, digits=2):
    return "" if value is None or pd.isna(value) else f"{value:.{digits}f}"


def table_of(lines):
    """The tables."""
    rows = [["", "area", "share of the oracle's", "crashes warned of", "median lead", "true alarms", "false a node-day", "95 % bound", "sudden crashes"]]
    for line in lines.itertuples():
        share = "1"
        if line.profile != "oracle":
            share = f"{number(line.share)} [{number(line.share_low)} {number(line.share_high)}]"
        rows.append([
            line.profile, number(line.area), share, f"{line.warned} of {line.crashes}", f"{number(line.median_lead_s, 1)} s",
            f"{100 * line.precision:.0f} %", number(line.false_per_node_day, 1), number(line.false_per_node_day_upper, 1),
            f"{number(line.sudden)} [{number(line.sudden_low)} {number(line.sudden_high)}]",
        ])
    return markdown(rows)


def main(out, budget, scores):
    lines, curves, leads = [], {}, {}
    files = scores_in(scores)
    for profile, path in files.items():
        ticks = by_target(Scored(path))
        for name in (profile, "oracle") if profile == list(files)[-1] else (profile,):
            chance = "oracle" if name == "oracle" else "network"
            area, curve = areas(ticks, chance)
            found = warnings_of(ticks, chance, budget)
            lines.append(line_of(name, area, found) | without_a_sign(ticks, chance))
            curves[name], leads[name] = (*curve, area["judge"] or 0), found.lead
    table = pd.DataFrame(lines)
    table.to_csv(out / "prediction.csv", index=False, float_format="%.4f")
    (out / "prediction.md").write_text("\n".join(["<!-- prediction -->", *table_of(table), ""]))
    pictures.lead_time(curves, leads, budget, out / "lead_time.png")


if __name__ == "__main__":
    main(Path(sys.argv[1]), float(sys.argv[2]), Path(sys.argv[3]))
