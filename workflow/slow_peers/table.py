"""How soon a slow peer is noticed, by network, delay and detector, and how often healthy ones are taken for
slow."""

import json
from pathlib import Path

import numpy as np
import pandas as pd

from neural_consensus.intervals import upper_rate
from neural_consensus.texts import markdown
from workflow.slow_peers.plan import starts_of
from workflow.slow_peers.rules import delays_of, evidence_of, noticed, threshold_for

DAY_S = 86400


def median_of(times):
    """The lower one of two in the middle; infinite where most noticed nothing."""
    return float(np.sort(times)[(len(times) - 1) // 2])


def floor_of(delays, added, settings):
    """What no detector with so few false alarms can beat on average, if delays are normal and their mean and
    deviation known: ln(time between false alarms) / KL (Lorden 1971), and the way of the first heartbeat that
    takes longer, half a period after the peer has become slow."""
    deviation = np.nanmedian(np.nanstd(delays, axis=0))
    beats = settings["peers"] * DAY_S / settings["period_s"] / settings["alarms_a_day"]
    needed = np.log(beats) / ((added / deviation) ** 2 / 2)
    return float(max(needed - 1, 0) * settings["period_s"] + settings["period_s"] / 2 + np.nanmedian(delays) + added)


def rules_in(quiet, settings):
    """By rule its threshold, from the runs to choose by, and its false alarms in those to judge."""
    days = settings["node_days"]["choose"]
    allowed = int(days * settings["alarms_a_day"])
    rules = {}
    for rule in quiet["choose"][0]["peaks"]:
        highest = {
            kind: np.sort(np.concatenate([run["peaks"][rule] for run in runs]))[::-1] for kind, runs in quiet.items()
        }
        threshold = threshold_for(highest["choose"], allowed)
        rules[rule] = {"threshold": threshold, "alarms": int((highest["judge"] > threshold).sum())}
    return rules


def times_of(folder, rules, settings):
    """By detector and delay the time that each fault took the median observer."""
    summary = json.loads((folder / "summary.json").read_text())
    pairs, arrived, delays = delays_of(pd.read_csv(folder / "heartbeats.csv"))
    targets = np.array([target for _, target in pairs])
    evidence = evidence_of(delays, settings, {rule: chosen["threshold"] for rule, chosen in rules.items()})
    faults = iter(summary["faults"])
    found, floors = {}, {}
    for delay, starts in starts_of(settings).items():
        floors[delay] = floor_of(delays[: int(settings["warmup_s"] / settings["period_s"])], delay / 1000, settings)
        for _ in starts:
            fault = next(faults)
            named = fault["named"]
            seen = named["median_s"] if 2 * named["noticed"] > named["observers"] else np.inf
            found.setdefault("neural witness", {}).setdefault(delay, []).append(seen)
            mine = targets == int(fault["target"])
            for rule, chosen in rules.items():
                each = noticed(
                    arrived[:, mine], evidence[rule][:, mine], chosen["threshold"], fault["start_s"], fault["end_s"]
                )
                found.setdefault(rule, {}).setdefault(delay, []).append(median_of(each))
    return found, floors


def quickest(found, prefix):
    """The rule of a kind that notices most delays soonest."""
    kinds = [rule for rule in found if rule.startswith(prefix)]
    return min(kinds, key=lambda rule: sum(min(median_of(times), 10) for times in found[rule].values()))


def measure(folders, settings):
    """Rows of times and of false alarms, network by network."""
    times, alarms = [], []
    quiet_s = settings["quiet"]["run_s"] - settings["warmup_s"]
    nodes = settings["peers"] + 1
    settings = {
        **settings,
        "node_days": {kind: settings["quiet"][kind] * quiet_s * nodes / DAY_S for kind in ("choose", "judge")},
    }
    for place, network in enumerate(settings["networks"]):
        quiet = {
            kind: [
                json.loads((Path(folder) / "quiet.json").read_text())
                for folder in folders[kind]
                if Path(folder).name.startswith(f"{place}-")
            ]
            for kind in ("choose", "judge")
        }
        rules = rules_in(quiet, settings)
        found, floors = times_of(Path(folders["slow"][place]), rules, settings)
        wrong = {"neural witness": sum(run["named"] for run in quiet["judge"])}
        shown = {"neural witness": "neural witness"}
        for name, prefix in (("CUSUM", "cusum"), ("quantile", "quantile")):
            rule = quickest(found, prefix)
            shown[name], wrong[name] = rule, rules[rule]["alarms"]
        for name, rule in shown.items():
            days = settings["node_days"]["judge"]
            alarms.append({
                "network": network, "detector": name, "setting": rule, "alarms": wrong[name], "node_days": days,
                "upper_a_day": upper_rate(wrong[name], days),
            })
            for delay, each in found[rule].items():
                times.append({
                    "network": network, "detector": name, "delay_ms": delay, "median_s": median_of(each),
                    "noticed": float(np.isfinite(each).mean()), "floor_s": floors[delay],
                })
    return pd.DataFrame(times), pd.DataFrame(alarms)


def cell(row):
    seconds = f"{row.median_s:.2f}" if np.isfinite(row.median_s) else "-"
    return seconds if row.noticed == 1 else f"{seconds} ({100 * row.noticed:.0f} %)"


def pages_of(times, alarms):
    delays = list(dict.fromkeys(times.delay_ms))
    rows = [["network", "detector", *(f"{delay:g} ms" for delay in delays), "false alarms", "95 % bound a node-day"]]
    wrong = alarms.set_index(["network", "detector"])
    for network, mine in times.groupby("network", sort=False):
        floors = mine.drop_duplicates("delay_ms").floor_s
        for name, group in mine.groupby("detector", sort=False):
            row = wrong.loc[(network, name)]
            rows.append([network, name, *(cell(each) for each in group.itertuples()), row.alarms, f"{row.upper_a_day:.1f}"])
        rows.append([network, "floor", *(f"{floor:.2f}" for floor in floors), "", ""])
    return ["<!-- slow-peers -->", *markdown(rows, numbers_from=2), ""]


if "snakemake" in globals():
    times, alarms = measure(snakemake.input, snakemake.params.settings)  # noqa: F821
    times.to_csv(snakemake.output.times, index=False, float_format="%.4g")  # noqa: F821
    alarms.to_csv(snakemake.output.alarms, index=False, float_format="%.4g")  # noqa: F821
    Path(snakemake.output.tables).write_text("\n".join(pages_of(times, alarms)))  # noqa: F821
