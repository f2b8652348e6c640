"""The table of doc/design/silences.md, which has recorded silences beside simulated ones.

python3 -m workflow.likeness.table join RECORDING RECORDING...   the first gets the others, a pair each
python3 -m workflow.likeness.table table TABLES COMPARISON...    of the tool compare-silences
"""

from __future__ import annotations

import sys
from pathlib import Path

import pandas as pd

from neural_consensus.texts import markdown

# The rows of the table, each with the measures of compare-silences that it lists and their unit.
ROWS = {
    "silences an hour over 0.3, 0.5, 1 and 2 s": (
        [f"silences over {length} s an hour" for length in (0.3, 0.5, 1, 2)], ""),
    "longest silence": (["longest silence, s"], "s"),
    "shortest timeout with at most 1, 3 and 10 false positives an hour": (
        [f"timeout for {rate} false positives an hour, s" for rate in (1, 3, 10)], "s"),
    "silences over 1 s that are followed by another within 10 s": (
        ["silences over 1 s followed by another within 10 s, %"], "%"),
    "silences over 1 s with a loss or a doubled delay in the second before": (
        ["silences over 1 s after a loss or a doubled delay, %"], "%"),
    "other moments with such a warning": (["the same at other times, %"], "%"),
    "heartbeats due in silences over 0.5 s that arrived late": (
        ["heartbeats due in silences over 0.5 s that arrived, %"], "%"),
    "50, 90 and 99 % of the rows of losses last at most": (
        [f"{share} % of rows of losses last at most, s" for share in (50, 90, 99)], "s"),
}


def joined(recordings: list[pd.DataFrame]) -> pd.DataFrame:
    """Recordings of one pair each, as pairs of one observer."""
    return pd.concat(rows.assign(observer=1, target=2 + place) for place, rows in enumerate(recordings))


def cell_of(measures: pd.Series, row: str) -> str:
    """Empty where the row is about long silences and there were none."""
    if row.startswith("silences over 1 s") and not measures["silences over 1 s an hour"]:
        return ""
    names, unit = ROWS[row]
    texts = [f"{value:.0f}" if unit == "%" or value >= 10 else f"{value:.1f}" for value in measures[names]]
    return f"{', '.join(texts)} {unit}".strip()


def table_of(comparisons: list[pd.DataFrame]) -> list[str]:
    """Each comparison has a column of the same recording, and then one of a topology."""
    columns = {"recorded": comparisons[0].iloc[:, 0]}
    columns |= {f"`{each.columns[1].removeprefix('simulated ')}`": each.iloc[:, 1] for each in comparisons}
    rows = [[row, *(cell_of(measures, row) for measures in columns.values())] for row in ROWS]
    return ["<!-- likeness -->", *markdown([["", *columns], *rows])]


def main() -> None:
    step, out, *files = sys.argv[1:]
    if step == "join":
        joined([pd.read_csv(file) for file in files]).to_csv(out, index=False, float_format="%.6f")
    else:
        lines = table_of([pd.read_csv(file, index_col="measure") for file in files])
        Path(out).write_text("\n".join(lines) + "\n")


if __name__ == "__main__":
    main()
