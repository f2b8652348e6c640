"""F1 of the shipped detectors by condition."""

import json
from pathlib import Path

import pandas as pd

from neural_consensus.texts import markdown
from workflow.shared.shard import CLASSES
from workflow.shared.windows import PROFILES


def number(value):
    return "-" if value is None or pd.isna(value) else f"{value:.3f}"


def page(found):
    """Five classes by profile, the oracle's, and each class for the profile that sees most."""
    rows = [["condition", *(f"`{profile}`" for profile in PROFILES), "oracle", *(f"{name}, `vitals`" for name in CLASSES)]]
    for condition, scores in found.items():
        five = [number(scores[profile]["network"][0]) for profile in PROFILES]
        seen = scores["vitals"]
        rows.append([condition, *five, number(seen["oracle"][0]), *map(number, seen["network"][1:])])
    return markdown(rows)


if "snakemake" in globals():
    found = {
        condition: json.loads(Path(path).read_text())
        for condition, path in zip(snakemake.params.conditions, snakemake.input)  # noqa: F821
    }
    pd.DataFrame(
        {"condition": condition, "profile": profile, "who": who, **dict(zip(["five", *CLASSES], values))}
        for condition, scores in found.items()
        for profile, parts in scores.items()
        for who, values in parts.items()
    ).to_csv(snakemake.output.table, index=False, float_format="%.4f")  # noqa: F821
    lines = ["<!-- shifts -->", *page(found), ""]
    Path(snakemake.output.tables).write_text("\n".join(lines))  # noqa: F821
