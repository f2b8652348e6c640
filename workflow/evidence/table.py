"""One table of all runs: what was provable and proven, with intervals, and false proofs.

python3 -m workflow.evidence.table SUMMARY RUNS.csv...
"""

import sys
from pathlib import Path

import pandas as pd

from neural_consensus.intervals import wilson

LEAST = 0.99  # recall below which the workflow fails
OFFENCES = ["vote", "proposal", "certificate", "entries", "acknowledgement"]  # of either protocol


def summarise(runs):
    """Lines of the table: offence, provable, proven, recall, low, high."""
    lines = [
        (offence, runs[f"{offence}_provable"].sum(), runs[f"{offence}_proven"].sum())
        for offence in OFFENCES
        if f"{offence}_provable" in runs
    ]
    lines.append(("all", sum(line[1] for line in lines), sum(line[2] for line in lines)))
    return [
        (name, provable, proven, proven / provable if provable else None, *wilson(proven, provable))
        for name, provable, proven in lines
    ]


def complaint(runs):
    """Why the runs don't show what they should, if so."""
    false = runs.false_proofs.sum()
    if false:
        return f"{false} proofs against servers that were correct: expected none"
    recall = summarise(runs)[-1][3]
    if recall is None:
        return "nothing was provable in any run: expected something"
    if recall < LEAST:
        return f"{recall:.4f} of what was provable was proven: expected at least {LEAST}"
    return None


def main(summary, *tables):
    runs = pd.concat([pd.read_csv(table) for table in tables], ignore_index=True)
    lines = ["| offence | provable | proven within 5 s | recall | 95 % interval |", "|---|---:|---:|---:|---|"]
    for name, provable, proven, recall, low, high in summarise(runs):
        share = "" if recall is None else f"{recall:.4f}"
        lines.append(f"| {name} | {provable} | {proven} | {share} | {low:.4f} to {high:.4f} |")
    runs_with_false = (runs.false_proofs > 0).sum()
    low, high = wilson(runs_with_false, len(runs))
    lines += [
        "",
        f"{len(runs)} runs; {runs.proven_in_all.sum()} proofs counted once for"
        f" each server, offence and term, or height and round; {runs.false_proofs.sum()} false proofs in {runs_with_false} runs"
        f" (95 % interval of the share of runs {low:.4f} to {high:.4f}). Left out of"
        f" the table are {runs.kept_apart.sum()} offences because crashes or cuts concerned the only servers"
        f" that could have told, and {runs.at_end.sum()} because the run ended within 5 s;"
        f" {runs.beyond_truth.sum()} proofs were of offences that no correct server received, or that the"
        " trace does not show.",
    ]
    text = "\n".join(lines) + "\n"
    Path(summary).write_text(text)
    print(text)
    return complaint(runs)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
