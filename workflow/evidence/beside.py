"""Writes the table of doc/design/evidence.md: what was proven with each protocol.

python3 -m workflow.evidence.beside TABLES RAFT TENDERMINT

RAFT and TENDERMINT are folders with the tables of the runs.
"""

from __future__ import annotations

import sys
from pathlib import Path

import pandas as pd

from neural_consensus.intervals import wilson
from neural_consensus.texts import markdown
from workflow.evidence.table import summarise


def column_of(runs: pd.DataFrame) -> dict[str, str]:
    _, provable, proven, _, least, _ = summarise(runs)[-1]
    most_false = wilson((runs.false_proofs > 0).sum(), len(runs))[1]
    return {
        "random scenarios, with byzantine servers, twins, crashes and false digests": f"{len(runs):,}",
        "provable offences": f"{provable:,}",
        "of them proven within 5 s": f"{proven:,}",
        "share that is proven, at least (95 % confidence)": f"{least:.4f}",
        "proofs, one for each server, offence and term, or height and round": f"{runs.proven_in_all.sum():,}",
        "false proofs: the accused server was correct when it was accused": f"{runs.false_proofs.sum():,}",
        "share of runs with a false proof, at most (95 % confidence)": f"{most_false:.4f}",
        "offences not counted: a server with a statement crashed or was cut off before the proof was due":
            f"{runs.kept_apart.sum():,}",
        "offences not counted: the run ended before the proof was due": f"{runs.at_end.sum():,}",
        "proofs of offences that no correct server received, or that the trace does not show":
            f"{runs.beyond_truth.sum():,}",
    }


def main() -> None:
    tables, *folders = map(Path, sys.argv[1:])
    raft, tendermint = (column_of(pd.concat(map(pd.read_csv, folder.glob("*.csv")))) for folder in folders)
    rows = [["", "Raft", "Tendermint"], *([name, raft[name], tendermint[name]] for name in raft)]
    tables.write_text("\n".join(["<!-- proofs -->", *markdown(rows), ""]))


if __name__ == "__main__":
    main()
