# SPDX-License-Identifier: MIT
"""The ratios of the study of stalling hosts, and the tables of doc/results/host-stalls.md."""

from collections.abc import Callable
from pathlib import Path

import numpy as np
import pandas as pd

from workflow.shared.deciders import note_of_models
from neural_consensus.compare.baselines import fastest_within
from neural_consensus.intervals import SEED
from neural_consensus.texts import markdown
from workflow.stalls.plan import ALONE, ETCD, HEAP_RULE, ON_WAN, RECORDED, WITH_HEAP

PROMISE = 3  # wrong suspicions an hour, by default
TOLD = "neural with the heap"


def with_ratios(rows: pd.DataFrame) -> pd.DataFrame:
    """Of each detector on each host, to the rivals that are wrong as often."""
    return rows.assign(per_hour=rows.mistakes / rows.hours, ratio=rows.t_d_mean_s / rows.constant_mean_s,
                       p99_ratio=rows.t_d_p99_s / rows.constant_p99_s,
                       rule_ratio=rows.t_d_mean_s / rows.rule_mean_s)


def beside_timeouts(runs: pd.DataFrame) -> pd.DataFrame:
    """Each policy's means on each host, with the best timeout of those that elect at most as often. On a WAN,
    that is etcd's."""
    means = runs.groupby(["host", "policy"], sort=False).mean().drop(columns="run", errors="ignore")
    rows = []
    for (host, policy), own in means.iterrows():
        mine = means.loc[host]
        timeouts = (mine.loc[[ETCD + ON_WAN]] if policy.endswith(ON_WAN)
                    else mine[~mine.index.str.endswith(ON_WAN)].drop([ALONE, WITH_HEAP, HEAP_RULE],
                                                                     errors="ignore"))
        # Where every timeout elects more often, the rival is the one that elects least.
        most = max(own.elections_per_hour, timeouts.elections_per_hour.min())
        rival = timeouts.index[fastest_within(most, timeouts.elections_per_hour, timeouts.lost_s_per_hour)]
        rows.append({"host": host, "policy": policy, **own, "rival": rival,
                     "rival_lost_s_per_hour": timeouts.lost_s_per_hour[rival],
                     "rival_elections_per_hour": timeouts.elections_per_hour[rival],
                     "any_ratio": own.lost_s_per_hour / timeouts.lost_s_per_hour.min()})
    table = pd.DataFrame(rows)
    return table.assign(ratio=table.lost_s_per_hour / table.rival_lost_s_per_hour)


def over_hosts(values: pd.Series, statistic: Callable[..., np.ndarray]) -> str:
    """With the interval of a bootstrap over the hosts."""
    draws = np.random.default_rng(SEED).choice(values.to_numpy(), (10000, len(values)))
    low, high = np.percentile(statistic(draws, axis=1), [2.5, 97.5])
    return f"{statistic(values.to_numpy()):.2f} ({low:.2f} to {high:.2f})"


def recorded(rows: pd.DataFrame, by: str, measure: str) -> list[list[str]]:
    """A row with the ratios of the hosts whose heap was really read, if there are any."""
    mine = rows[rows.host.str.startswith(RECORDED)].groupby(by, sort=False).ratio
    cells = [" and ".join(f"{ratio:.2f}" for ratio in ratios) for _, ratios in mine]
    return [[f"ZooKeeper with real readings, two collectors: {measure}", *cells]] if cells else []


def summary(detection: pd.DataFrame, clients: pd.DataFrame) -> list[list[str]]:
    """Of the logs, and apart from them of the hosts that were recorded here."""
    logs, users = (rows[~rows.host.str.startswith(RECORDED)] for rows in (detection, clients))
    both = [logs[logs.detector == name] for name in ("neural", TOLD)]
    acting = [users[users.policy == name] for name in (ALONE, WITH_HEAP)]
    lost = users.pivot(index="host", columns="policy", values="lost_s_per_hour")
    over_rule = lost[WITH_HEAP] / lost[HEAP_RULE]
    return [
        ["measure", "heartbeat times alone", "with the heap"],
        ["mean detection time, over the best constant timeout's: median log",
         *(over_hosts(rows.ratio, np.median) for rows in both)],
        ["the same: worst log", *(f"{rows.ratio.max():.2f}" for rows in both)],
        ["the same over that of two timeouts that the heap switches: median log", "-",
         over_hosts(both[1].rule_ratio, np.median)],
        ["99th percentile of the detection time, over the timeout's: median log",
         *(over_hosts(rows.p99_ratio, np.median) for rows in both)],
        ["false positives over the target: all logs, and the worst",
         *(f"{rows.mistakes.sum() / rows.hours.sum() / PROMISE:.2f}, {rows.per_hour.max() / PROMISE:.2f}"
           for rows in both)],
        ["what clients lose, over the best timeout that elects at most as often: mean of the logs",
         *(over_hosts(rows.ratio, np.mean) for rows in acting)],
        ["the same over the best timeout, however often it elects",
         *(over_hosts(rows.any_ratio, np.mean) for rows in acting)],
        ["the same over the heap rule: median log, and the range", "-",
         f"{over_rule.median():.2f}, {over_rule.min():.2f} to {over_rule.max():.2f}"],
        ["the same on `wan`, over Raft's default timeout: mean of the logs", "-",
         over_hosts(users[users.policy == WITH_HEAP + ON_WAN].ratio, np.mean)],
        *recorded(detection[detection.detector.isin(["neural", TOLD])], "detector", "detection time"),
        *recorded(clients[clients.policy.isin([ALONE, WITH_HEAP])], "policy", "what clients lose"),
    ]


def by_host(detection: pd.DataFrame) -> list[list[str]]:
    """Both neural detectors."""
    rows = [["host", "hours", "heartbeat times alone: s", "ratio", "false positives an hour",
             "with the heap: s", "ratio", "false positives an hour", "over two timeouts"]]
    for host, mine in detection.groupby("host", sort=False):
        alone, told = (mine[mine.detector == name].iloc[0] for name in ("neural", TOLD))
        cells = [f"`{host}`", f"{alone.hours:.1f}"]
        for each in (alone, told):
            cells += [f"{each.t_d_mean_s:.2f} ({each.t_d_p99_s:.1f})", f"{each.ratio:.2f}",
                      f"{each.per_hour:.1f}"]
        rows.append([*cells, f"{told.rule_ratio:.2f}"])
    return rows


def by_detector(detection: pd.DataFrame) -> list[list[str]]:
    """All that tune themselves, on the logs."""
    names = {"neural": "neural", TOLD: "neural, with the heap", "zero": "neural, all weights at 0",
             "constant": "neural, with a constant forecast"}
    rows = [["detector", "detection time, s", "ratio", "false positives an hour"]]
    for name, mine in detection[~detection.host.str.startswith(RECORDED)].groupby("detector", sort=False):
        rows.append([names.get(name, f"`{name}`"), f"{mine.t_d_mean_s.median():.2f}",
                     f"{mine.ratio.median():.2f}", f"{mine.per_hour.median():.1f}"])
    return rows


def losses(clients: pd.DataFrame) -> list[list[str]]:
    """Seconds an hour, and elections an hour."""
    def cell(lost: float, elections: float) -> str:
        return f"{lost:.{1 if lost < 100 else 0}f} ({elections:.0f})"

    others = {"heap rule": HEAP_RULE, "`wan`: etcd's timeout": ETCD + ON_WAN,
              "`wan`: neural `vitals`": WITH_HEAP + ON_WAN, "`wan`: heap rule": HEAP_RULE + ON_WAN}
    rows = [["host", "no majority", "etcd's timeout", "neural `core`", "its baseline", "neural `vitals`",
             "its baseline", *others]]
    for host, mine in clients.set_index("policy").groupby("host", sort=False):
        cells = [cell(mine.lost_s_per_hour[ETCD], mine.elections_per_hour[ETCD])]
        for own in (mine.loc[ALONE], mine.loc[WITH_HEAP]):
            cells += [cell(own.lost_s_per_hour, own.elections_per_hour),
                      cell(own.rival_lost_s_per_hour, own.rival_elections_per_hour)]
        cells += [cell(mine.lost_s_per_hour[name], mine.elections_per_hour[name]) for name in others.values()]
        rows.append([f"`{host}`", f"{mine.least_s_per_hour[ETCD]:.1f}", *cells])
    return rows


if "snakemake" in globals():
    noticed = with_ratios(pd.concat(map(pd.read_csv, snakemake.input.detection), ignore_index=True))
    lost = beside_timeouts(pd.concat(map(pd.read_csv, snakemake.input.clients), ignore_index=True))
    noticed.to_csv(snakemake.output.detection, index=False, float_format="%.5g")
    lost.to_csv(snakemake.output.clients, index=False, float_format="%.5g")
    tables = {"stalls-summary": summary(noticed, lost), "stalls-hosts": by_host(noticed),
              "stalls-detectors": by_detector(noticed), "stalls-clients": losses(lost)}
    note = note_of_models(snakemake.params.models)
    Path(snakemake.output.tables).write_text("".join(
        "\n".join([f"<!-- {name} -->", *markdown(rows), "", note, "", ""]) for name, rows in tables.items()))
