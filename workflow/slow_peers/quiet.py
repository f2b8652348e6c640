"""What is left of a run in which nobody is slow: the highest evidence of each rule against a healthy peer,
and how often the neural detector named a class:

python3 -m workflow.slow_peers.quiet FOLDER SETTINGS
"""

import json
import sys
from pathlib import Path

import pandas as pd

from workflow.shared.named import named_in
from workflow.slow_peers.rules import delays_of, evidence_of, peaks

KEPT = 50  # of the highest

if __name__ == "__main__":
    folder, settings = Path(sys.argv[1]), json.loads(sys.argv[2])
    _, arrived, delays = delays_of(pd.read_csv(folder / "heartbeats.csv"))
    found = {
        rule: [float(peak) for peak in peaks(evidence[(arrived >= settings["warmup_s"]).any(axis=1)])[:KEPT]]
        for rule, evidence in evidence_of(delays, settings).items()
    }
    verdicts = folder / "verdicts.csv"
    named = named_in(pd.read_csv(verdicts), settings["warmup_s"]) if verdicts.exists() else None
    result = {"peaks": found, "named": int(named["count"].sum()) if named is not None else None}
    (folder / "quiet.json").write_text(json.dumps(result) + "\n")
