"""When each detector noticed each fault of the live scenario, and its diagnosis: detection.csv and detection.txt.

python3 -m neural_consensus.detection_table FOLDER, which has the run in FOLDER/live"""

import json
import sys
from pathlib import Path

import pandas as pd

from neural_consensus.deciders import note_of_runs
from neural_consensus.texts import aligned

folder = Path(sys.argv[1])
summary = json.loads((folder / "live/summary.json").read_text())
detectors = list(summary["detectors"])


def named_by(fault, detector):
    return fault["named_by"].get(detector) if "named_by" in fault else fault.get("named")


rows = []
for fault in summary["faults"]:
    row = {"kind": fault["kind"], "target": fault["target"], "start_s": fault["start_s"], "end_s": fault["end_s"]}
    for detector in detectors:
        notice = fault["suspected"][detector]
        row[f"{detector}_first_s"] = notice["first_s"]
        row[f"{detector}_median_s"] = notice["median_s"]
        row[f"{detector}_noticed"] = f"{notice['noticed']}/{notice['observers']}"
    if named := named_by(fault, "neural"):
        row["class"] = named["class"]
        row["class_first_s"] = named["first_s"]
        row["class_noticed"] = f"{named['noticed']}/{named['observers']}"
    rows.append(row)
table = pd.DataFrame(rows)
table.to_csv(folder / "detection.csv", index=False)


def cell(seconds, noticed):
    return "-" if seconds is None else f"{seconds:.2f} ({noticed})"


lines = [
    "Seconds from each fault to the first suspicion (observers that noticed). A suspicion of a slow or lying",
    "server is a false positive, since that server still answers.",
    "",
]
header = ["fault", "target", "start"] + detectors
body = []
for fault in summary["faults"]:
    body.append(
        [fault["kind"], fault["target"], f"{fault['start_s']:.1f}"]
        + [cell(fault["suspected"][d]["first_s"], f"{fault['suspected'][d]['noticed']}/{fault['suspected'][d]['observers']}") for d in detectors]
    )
lines += aligned([header] + body) + [""]
for detector in detectors:
    figures = summary["detectors"][detector]
    lines.append(f"False positives of {detector}: {figures['mistakes']} in {figures['pair_hours']:.2f} pair-hours")
lines.append(note_of_runs([summary]))
if (folder / "live/incidents.csv").exists():
    incidents = pd.read_csv(folder / "live/incidents.csv").fillna({"diagnosis": "-"})
    incidents.loc[incidents.truth == "wrong: no fault", "truth"] = "no injected fault"
    for detector, own in incidents.groupby("detector", sort=False):
        body = [[f"{row.start_s:.1f}-{row.end_s:.1f}", row.diagnosis, row.truth] for row in own.itertuples()]
        lines += ["", *aligned([["time, s", f"diagnosis by {detector}", "truth"], *body])]
(folder / "detection.txt").write_text("\n".join(lines) + "\n")
