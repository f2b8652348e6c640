"""Writes the tables: the neural detector beside its rivals, and its promise.

python3 -m workflow.silences.tables CURVES RATIOS RESTARTS TABLES
"""

from __future__ import annotations

import sys
from pathlib import Path

import pandas as pd

from workflow.shared.deciders import note_of_models
from neural_consensus.texts import markdown
from workflow.silences.judge import (
    CONSTANT, DEFAULT_PROMISE, LEARNED, LEAST_RATE, RAREST, RULES, TOGETHER, time_at,
)
from workflow.silences.summary import summary


def number(value: float) -> str:
    return "-" if pd.isna(value) else f"{value:.2f}"


def comparison(ratios: pd.DataFrame) -> pd.DataFrame:
    """By network and rate of wrong suspicions, the neural detector's time over that of each rival."""
    rows = []
    for network, mine in ratios.groupby("network", sort=False):
        cells = {
            f"{row.mistakes_per_hour:g} an hour": f"{number(row.over_constant)} ({number(row.over_rules)})"
            for row in mine.itertuples()
        }
        often = mine[mine.mistakes_per_hour >= LEAST_RATE]
        rows.append({
            "network": network,
            **cells,
            "weights at 0": number(often.control_over_constant.mean()),
            "together": number(often.together_over_constant.mean()),
        })
    return pd.DataFrame(rows)


def promise(curves: pd.DataFrame, votes: str = "") -> pd.DataFrame:
    """What the defaults do, beside the best constant timeout that is wrong as often. With votes, of several
    observers together."""
    rows = []
    for network, mine in curves.groupby("network", sort=False):
        defaults = mine[(mine.detector == LEARNED + votes) & (mine.promised == DEFAULT_PROMISE)]
        if defaults.empty:
            continue  # no other observer was recorded
        default = defaults.iloc[0]
        constant = time_at(max(default.mistakes_per_hour, RAREST), mine[mine.detector == CONSTANT + votes])
        rows.append({
            "network": network,
            "pair-hours": f"{default.hours:.1f}",
            "false positives per pair-hour": number(default.mistakes_per_hour),
            "detection time, s": number(default.detection_s),
            "best constant timeout, s": number(constant),
            "ratio": number(default.detection_s / constant),
        })
    return pd.DataFrame(rows)


def promises(curves: pd.DataFrame) -> pd.DataFrame:
    """By promise, the mean time over that of rivals that are wrong as often, and how well it is kept."""
    found = []
    for _, mine in curves.groupby("network", sort=False):
        for row in mine[(mine.detector == LEARNED) & mine.promised.notna()].itertuples():
            rate = max(row.mistakes_per_hour, RAREST)
            constant, *rules = (time_at(rate, mine[mine.detector == name]) for name in (CONSTANT, *RULES))
            found.append((row.promised, row.kind, row.detection_s / constant,
                          row.detection_s / pd.Series(rules).min(), row.mistakes_per_hour / row.promised))
    rows = []
    table = pd.DataFrame(found, columns=["promised", "kind", "constant", "rule", "kept"])
    for promised, mine in table.groupby("promised"):
        cells = {
            kind: f"{number(among.constant.mean())} ({number(among.rule.mean())})"
            for kind, among in mine[mine.kind != "recorded"].groupby("kind")
        }
        worst = number(mine.kept.max())
        rows.append({"`mistakes`": f"{promised:g}", **cells, "most false positives, over the target": worst})
    return pd.DataFrame(rows)


def main() -> None:
    *paths, model, tables = sys.argv[1:]
    curves, ratios, restarts = map(pd.read_csv, paths)
    parts = {
        "unseen-summary": summary(curves, ratios, restarts),
        "unseen-ratios": comparison(ratios),
        "unseen-promises": promises(curves),
        "unseen-promise": promise(curves),
        "unseen-together": promise(curves, TOGETHER),
    }
    text = ""
    for name, table in parts.items():
        lines = markdown([list(table.columns), *table.to_numpy().tolist()])
        text += "\n".join([f"<!-- {name} -->", *lines, "", note_of_models([model]), "", ""])
    Path(tables).write_text(text)


if __name__ == "__main__":
    main()
