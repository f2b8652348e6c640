"""What clients noticed of crashed leaders, by network and by what drives elections, and what that costs
while nothing is wrong."""

import json
from pathlib import Path

import pandas as pd

from neural_consensus.compare.figures import Figures
from neural_consensus.compare.report.words import cell
from neural_consensus.texts import markdown
from workflow.end_to_end.plan import deciders_in
from workflow.end_to_end.slow import BIN_S


def read(found):
    """A row for each run of all families and policies."""
    return pd.DataFrame(
        {"family": family, "policy": policy, "run": place, **run}
        for family, policies in found.items()
        for policy, path in policies.items()
        for place, run in enumerate(json.loads(Path(path).read_text()))
    )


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
            "policy": policy, "hours": group.seconds.sum() / 3600, "spurious": group.spurious.sum(),
            "throughput": rates.mean(), "throughput_worst": rates.min(),
            "p99": tails.mean(), "p99_worst": tails.max(),
        })
    return pd.DataFrame(rows)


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


def change(ratio):
    return "-" if pd.isna(ratio) else f"{round(100 * ratio - 100, 1) + 0.0:+.1f} %"  # no -0.0


def pages_of(waits, crashes, costs, chosen, timeouts, policies):
    """The tables of the page, by name."""
    names = {name: policy["name"] for name, policy in policies.items()}
    pages = {}
    rows = [
        [names[policy], *(cell(waits.get(case, policy, "crash_wait_s")) for case in waits.cases), f"{elections:.1f}"]
        for policy, elections in crashes.groupby("policy", sort=False).elections.mean().items()
    ]
    pages["end-pauses"] = markdown([["elections by", *waits.cases, "elections in a run"], *rows])
    rows = [[names[row.policy], row.spurious, change(row.throughput), change(row.p99)] for row in costs.itertuples()]
    pages["end-costs"] = markdown([["elections by", "needless elections", "throughput", "p99"], *rows])
    one = chosen.drop_duplicates("detector").set_index("detector").text
    rows = [[names[name], f"`{one[policy['chosen']]}`"] for name, policy in policies.items() if "chosen" in policy]
    rows.append([names["tuned"], ", ".join(f"{timeout:g} s in `{family}`" for family, timeout in timeouts.items())])
    pages["end-settings"] = markdown([["elections by", "setting"], *rows], numbers_from=2)
    return pages


def main(snakemake):
    settings, found = snakemake.params.settings, snakemake.params
    chosen = pd.read_csv(snakemake.input.chosen)
    waits = Figures.from_table(pd.read_csv(snakemake.input.waits))
    costs = quiet_in(read(found.quiet))
    courses = courses_in(found.slow)
    incidents, named = incidents_in(found.incidents), named_in(found.named)
    for frame, path in ((costs, "costs"), (courses, "courses"), (incidents, "incidents"), (named, "named")):
        frame.to_csv(snakemake.output[path], index=False, float_format="%.6g")
    timeouts = {family: json.loads(Path(path).read_text())["timeout_s"] for family, path in found.timeouts.items()}
    pages = pages_of(waits, pd.read_csv(snakemake.input.crashes), costs, chosen, timeouts, settings["policies"])
    names = {name: policy["name"] for name, policy in settings["policies"].items()}
    pages["end-slow"] = slow_page(courses, names, settings["slow"]["within_s"])
    pages["end-incidents"] = incidents_page(incidents, names)
    pages["end-named"] = named_page(named, names)
    note = deciders_in(settings["policies"], dict(zip(chosen.detector, chosen.text)))
    lines = [line for name, page in pages.items() for line in (f"<!-- {name} -->", *page, "", note, "")]
    Path(snakemake.output.tables).write_text("\n".join(lines))


if "snakemake" in globals():
    main(snakemake)  # noqa: F821
