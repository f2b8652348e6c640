"""What clients noticed of crashed leaders, by network and by what drives elections, and what that costs
while nothing is wrong."""

import json
from pathlib import Path

import numpy as np
import pandas as pd

from neural_consensus.intervals import draws_of, upper_rate
from neural_consensus.texts import labels_of, markdown
from workflow.end_to_end.plan import deciders_in, live_in
from workflow.end_to_end.slow import BIN_S
from workflow.shared.times import statistics

PARTS = ["suspected_s", "stood_s", "elected_s", "answered_s"]  # from the crash, one after the other


def read(found):
    """A row for each run, and one for each crash, of all families and policies."""
    runs, crashes = [], []
    for family, policies in found.items():
        for policy, path in policies.items():
            for place, run in enumerate(json.loads(Path(path).read_text())):
                named = {"family": family, "policy": policy, "run": place}
                crashes += [{**named, **crash} for crash in run.pop("crashes")]
                runs.append({**named, **run})
    return pd.DataFrame(runs), pd.DataFrame(crashes)


def median_of(crashes, draws):
    """Median pause, and that of each draw of runs."""
    pauses = crashes.pause_s.to_numpy(float)
    drawn = draws[:, crashes.run.to_numpy()]
    return statistics(pauses, np.ones((1, len(pauses))))["p50"][0], statistics(pauses, drawn[drawn.sum(axis=1) > 0])["p50"]


def interval(drawn):
    return np.percentile(drawn, [2.5, 97.5]) if len(drawn) else (np.nan, np.nan)


def pauses_in(crashes, replicates):
    """By family and policy the median pause and its ratio to that of each other policy, on the same
    seeds."""
    draws = draws_of(crashes.run.max() + 1, replicates)
    medians = {key: median_of(group, draws) for key, group in crashes.groupby(["family", "policy"], sort=False)}
    pauses, ratios = [], []
    for (family, policy), (median, drawn) in medians.items():
        low, high = interval(drawn)
        pauses.append({"family": family, "policy": policy, "pause_s": median, "pause_low_s": low, "pause_high_s": high})
        for (there, other), (reference, others) in medians.items():
            if there == family and other != policy:
                low, high = interval(drawn / others)
                ratios.append({"family": family, "policy": policy, "to": other, "ratio": median / reference, "low": low, "high": high})
    return pd.DataFrame(pauses), pd.DataFrame(ratios)


def quiet_in(runs):
    """By policy what it costs while nothing is wrong, relative to the runs without a detector, seed by
    seed."""
    reference = runs[runs.policy == "etcd"].set_index(["family", "run"])
    rows = []
    for policy, group in runs.groupby("policy", sort=False):
        group = group.set_index(["family", "run"])
        rates = (group.answered / reference.answered).to_numpy(float)
        tails = (group.p99_s / reference.p99_s).to_numpy(float)
        rows.append({
            "policy": policy, "throughput": rates.mean(), "throughput_worst": rates.min(),
            "p99": tails.mean(), "p99_worst": tails.max(),
        })
    return pd.DataFrame(rows)


def text_of(policy, chosen):
    """The detector whose opinion a policy follows."""
    return chosen.get(policy.get("chosen"), policy.get("act_on"))


def watched_in(found, policies, chosen):
    """By policy how often three servers suspected a healthy one, in the hours of all that might have
    led."""
    rows = []
    for family, path in found.items():
        mine = chosen[chosen.family == family].set_index("detector").text.to_dict()
        labels = {text: label for label, text in labels_of(live_in({"policies": policies}, mine)).items()}
        runs = json.loads(Path(path).read_text())
        for name, policy in policies.items():
            if text_of(policy, mine) in labels:
                found_wrong = [run["detectors"][labels[text_of(policy, mine)]]["wrong"] for run in runs]
                rows.append({"policy": name, "watched_hours": sum(run["hours"] for run in runs), "agreed": sum(found_wrong)})
    return pd.DataFrame(rows).groupby("policy", sort=False).sum().reset_index()


def parts_in(crashes):
    """By family and policy where the time goes on average, from the crash to the next answer."""
    means = crashes.groupby(["family", "policy"], sort=False)[PARTS].mean()
    return means.diff(axis=1).fillna(means[PARTS[:1]]).reset_index()


def courses_in(found):
    """By family, policy and kind of slowness how many answers clients got, as a share of before: of
    all runs together, since a mean of their shares would gain by any change between good and bad places."""
    rows = []
    for family, policies in found.items():
        for policy, path in policies.items():
            for fault, runs in json.loads(Path(path).read_text()).items():
                normal = sum(run["normal"] for run in runs)
                for place, answers in enumerate(zip(*(run["answers"] for run in runs))):
                    share = sum(answers) / normal
                    rows.append({"family": family, "policy": policy, "fault": fault, "from_s": place * BIN_S, "share": share})
    return pd.DataFrame(rows)


def incidents_in(found):
    """A row for each run with one fault."""
    return pd.DataFrame(
        {"family": family, "policy": policy, "fault": fault, "run": place, **run}
        for family, policies in found.items()
        for policy, path in policies.items()
        for fault, runs in json.loads(Path(path).read_text()).items()
        for place, run in enumerate(runs)
    )


def incidents_page(incidents, names):
    """The median and the longest pause, and how often another server led afterwards."""
    policies = list(dict.fromkeys(incidents.policy))
    rows = []
    for (fault, family), mine in incidents.groupby(["fault", "family"], sort=False):
        cells = []
        for policy in policies:
            runs = mine[mine.policy == policy]
            changed = (~runs.led.astype(bool)).sum()
            cells.append(f"{1000 * runs.pause_s.median():.0f} ({1000 * runs.pause_s.max():.0f}), {changed}")
        rows.append([fault, f"`{family}`", *cells])
    return markdown([["what happens", "network", *(names[policy] for policy in policies)], *rows], numbers_from=2)


def slow_page(courses, names, within_s):
    """What is left of the throughput once a policy had its time."""
    late = courses[courses.from_s >= within_s].groupby(["fault", "family", "policy"], sort=False).share.mean()
    policies = list(dict.fromkeys(courses.policy))
    rows = [
        [fault, f"`{family}`", *(f"{100 * late[fault, family, policy]:.0f} %" for policy in policies)]
        for fault, family in dict.fromkeys((fault, family) for fault, family, _ in late.index)
    ]
    return markdown([["what is slow", "network", *(names[policy] for policy in policies)], *rows], numbers_from=2)


def named_in(found):
    """A row for each run of a scenario that people know."""
    return pd.DataFrame(
        {"story": story, "policy": policy, "run": place, **run}
        for policy, path in found.items()
        for story, runs in json.loads(Path(path).read_text()).items()
        for place, run in enumerate(runs)
    )


def named_page(named, names):
    """The median of the longest time without an answered write, and how often the lead changed on average."""
    found = named.groupby(["story", "policy"], sort=False).agg({"pause_s": "median", "changes": "mean"})
    policies = list(dict.fromkeys(named.policy))
    rows = []
    for story in dict.fromkeys(named.story):
        mine = found.loc[story]
        rows.append([f"`{story}`", *(f"{mine.pause_s[policy]:.2f} ({mine.changes[policy]:.1f})" for policy in policies)])
    return markdown([["scenario", *(names[policy] for policy in policies)], *rows])


def noticed_page(tried, chosen):
    """How soon a majority suspects who crashed, in all networks, and how often it does so wrongly."""
    mine = tried.merge(chosen[["family", "detector", "text"]], on=["family", "detector", "text"])
    families = list(dict.fromkeys(mine.family))
    rows = []
    for detector, group in mine.groupby("detector", sort=False):
        cells = [f"{1000 * row.mean_s:.0f}" + (f" ({row.wrong})" if row.wrong else "") for row in group.itertuples()]
        rows.append([f"`{group.text.iloc[0]}`", *cells])
    return markdown([["detector", *families], *rows])


def change(ratio):
    return "-" if pd.isna(ratio) else f"{round(100 * ratio - 100, 1) + 0.0:+.1f} %"  # no -0.0


def pages_of(table, ratios, costs, chosen, timeouts, policies):
    """The tables of the page, by name."""
    families, names = list(dict.fromkeys(table.family)), {name: policy["name"] for name, policy in policies.items()}
    pages = {}
    pauses = table.pivot(index="policy", columns="family", values="pause_s").loc[list(dict.fromkeys(table.policy)), families]
    rows = [[names[row.Index], *(f"{1000 * pause:.0f}" for pause in row[1:])] for row in pauses.itertuples()]
    pages["end-pauses"] = markdown([["elections by", *families], *rows])
    rows = []
    for row in costs.itertuples():
        watched = [f"{row.agreed:.0f}", f"{24 * upper_rate(row.agreed, row.watched_hours):.0f}"] if row.watched_hours > 0 else ["-", "-"]
        rows.append([names[row.policy], row.spurious, *watched, change(row.throughput), change(row.p99)])
    head = ["elections by", "needless elections", "needless majorities", "a day at most", "throughput", "p99"]
    pages["end-costs"] = markdown([head, *rows])
    one = chosen.drop_duplicates("detector").set_index("detector").text
    rows = [[names[name], f"`{one[policy['chosen']]}`"] for name, policy in policies.items() if "chosen" in policy]
    rows.append([names["tuned"], ", ".join(f"{timeout:g} s in `{family}`" for family, timeout in timeouts.items())])
    pages["end-settings"] = markdown([["elections by", "setting"], *rows], numbers_from=2)
    return pages


def main(snakemake):
    settings, found = snakemake.params.settings, snakemake.params
    chosen = pd.read_csv(snakemake.input.chosen)
    runs, crashes = read(found.crash)
    quiet, _ = read(found.quiet)
    pauses, ratios = pauses_in(crashes, settings["replicates"])
    table = pauses.merge(parts_in(crashes), on=["family", "policy"])
    latencies = runs.groupby(["family", "policy"], sort=False)[["p50_s", "p99_s", "p999_s"]].mean().reset_index()
    table = table.merge(latencies, on=["family", "policy"])
    costs = pd.concat([runs, quiet]).groupby("policy", sort=False).agg(hours=("seconds", "sum"), spurious=("spurious", "sum"))
    costs = costs.assign(hours=costs.hours / 3600).reset_index()
    for more in (quiet_in(quiet), watched_in(found.watch, settings["policies"], chosen)):
        costs = costs.merge(more, on="policy", how="left")
    courses = courses_in(found.slow)
    incidents, named = incidents_in(found.incidents), named_in(found.named)
    for frame, path in (
        (table, "table"), (crashes, "crashes"), (ratios, "ratios"), (costs, "costs"), (courses, "courses"), (incidents, "incidents"),
        (named, "named"),
    ):
        frame.to_csv(snakemake.output[path], index=False, float_format="%.6g")
    timeouts = {family: json.loads(Path(path).read_text())["timeout_s"] for family, path in found.timeouts.items()}
    pages = pages_of(table, ratios, costs, chosen, timeouts, settings["policies"])
    pages["end-noticed"] = noticed_page(pd.read_csv(snakemake.input.tried), chosen)
    names = {name: policy["name"] for name, policy in settings["policies"].items()}
    pages["end-slow"] = slow_page(courses, names, settings["slow"]["within_s"])
    pages["end-incidents"] = incidents_page(incidents, names)
    pages["end-named"] = named_page(named, names)
    note = deciders_in(settings["policies"], dict(zip(chosen.detector, chosen.text)))
    lines = [line for name, page in pages.items() for line in (f"<!-- {name} -->", *page, "", note, "")]
    Path(snakemake.output.tables).write_text("\n".join(lines))


if "snakemake" in globals():
    main(snakemake)  # noqa: F821
