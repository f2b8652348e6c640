"""Audits a corpus: audit.csv, audit.json and audit.txt; the phases of faults for the picture."""

import json
from collections import Counter
from pathlib import Path

import numpy as np
import pandas as pd
from joblib import parallel_backend

from neural_consensus.texts import aligned
from workflow.audit import checks, spread
from workflow.audit.crashes import compared
from workflow.audit.measure import side_by_side
from workflow.audit.windows import hashes_of_tests, random_of, taken_from, underlying
from workflow.shared.windows import FIRST_VITAL, PROFILES, columns_of, seen_by

PRECURSORS = (
    ("sudden", "before crashes without precursor", True),
    ("announced", "beside it, before the end of a degradation", False),
)


def audit(shards, tests, feature_report):
    """`shards` are runs to learn from and for validation, `tests` those that nobody looks at."""
    taken = side_by_side(taken_from, shards)

    def joined(name):
        parts = [each[name] for each in taken]
        return type(parts[0])(*map(np.concatenate, zip(*parts)))

    runs = [each["run"] for each in taken]
    names = runs[0].feature_names
    origin = columns_of(names)
    columns = {profile: np.isin(origin, seen_by(profile, names)) for profile in PROFILES}
    views = columns | {"vitals alone": np.isin(origin, names[names.index(FIRST_VITAL) :])}

    windows = joined("labelled")
    episodes = underlying(windows.episode, windows.hash, windows.blank)
    rows = checks.permuted_labels(windows.features, windows.label, episodes, windows.learnt, random_of(4))
    copies = {"train": [], "validation": []}
    for each in taken:
        copies["train" if each["run"].learnt else "validation"].append(each["copies"])
    rows += checks.splits_apart(copies | {"test": side_by_side(hashes_of_tests, tests)})
    hits = [hit for each in taken for hit in each["onsets"]]
    rows += checks.onset(hits, random_of(5))
    for name, subject, expects_chance in PRECURSORS:
        moments = compared(joined(name))
        if expects_chance:
            rows += checks.crashes_enough(moments.before, moments.moment)
            rows += checks.while_others_fail(moments.others, moments.before, moments.moment, random_of(11))
        for view, seen in views.items():
            identity = moments.features[:, seen], moments.before, moments.moment
            rows += checks.precursor(f"{subject}, {view}", *identity, random_of(6), expects_chance)
    rows += checks.observers(joined("observers"), columns, random_of(7))
    rows += checks.families_alike([run for run in runs if run.part == "faults"], joined("quiet"), random_of(10))
    rows += checks.feature_tests(feature_report)
    families = sorted({run.family for run in runs})
    for family in families:
        rows += spread.family_rows(family, [run for run in runs if run.family == family], 2 * len(families))
    rows += spread.world([run for run in runs if run.part == "faults"])
    phases = {
        family: sorted(
            float(run.starts[fault] % spread.HEARTBEAT_NS) / spread.HEARTBEAT_NS
            for run in runs
            if run.family == family
            for fault in run.drawn()
        )
        for family in families
    }
    kinds = Counter(stratum.split()[2] for stratum, is_hit, *_ in hits if is_hit)
    return rows, {
        "false_alarm": round(checks.false_alarm(rows), 6),
        "onset_kinds": dict(sorted(kinds.items())),
        "phases": phases,
    }


def as_text(rows, shards):
    lines = [
        f"Audits of {shards} runs with faults. Intervals are of 95 %: with nothing to find, one of those that have to",
        f"contain chance fails in {checks.false_alarm(rows):.0%} of corpora.",
        "",
    ]
    cells = [["", "audit", "subject", "statistic", "value", "interval", "n", "bound"]]
    for entry in rows:
        value = "" if entry["value"] is None else f"{entry['value']:.4f}".rstrip("0").rstrip(".")
        interval = "" if entry["low"] is None else f"{entry['low']:.4f} to {entry['high']:.4f}"
        mark = {True: "pass", False: "FAIL", None: "-"}[entry["passed"]]
        cells.append([mark, entry["audit"], entry["subject"], entry["statistic"], value, interval, str(entry["n"]), entry["bound"]])
    return "\n".join(lines + aligned(cells)) + "\n"


if "snakemake" in globals():
    known = snakemake.input.shards  # noqa: F821
    with parallel_backend("loky", n_jobs=snakemake.threads, inner_max_num_threads=1):  # noqa: F821
        found, details = audit(known, snakemake.input.tests, Path(snakemake.input.features).read_text())  # noqa: F821
    pd.DataFrame(found).to_csv(snakemake.output.table, index=False)  # noqa: F821
    text = as_text(found, len(known))
    Path(snakemake.output.text).write_text(text)  # noqa: F821
    Path(snakemake.output.json).write_text(  # noqa: F821
        json.dumps({"audits": found} | details, indent=1) + "\n"
    )
