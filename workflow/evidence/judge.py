"""Works out what could have been proven in a run, from its trace of messages and without a signature,
and compares that with the proofs that were found.
"""

import csv
import json
import os

from neural_consensus.texts import servers_in
from workflow.evidence.court import WITHIN
from workflow.evidence.raft import RaftCourt
from workflow.evidence.tendermint import TendermintCourt

CUTS = ("partition", "flapping")
COURTS = {"raft-trace.ndjson": RaftCourt, "tendermint-trace.ndjson": TendermintCourt}


def read_faults(path):
    """When each byzantine server began, who is a twin, and cuts: (start, end, servers)."""
    begins, twins, cuts = {}, set(), []
    with open(path, newline="") as file:
        for row in csv.DictReader(file):
            servers = servers_in(row["target"])
            start = float(row["start_s"])
            if row["kind"].startswith("byzantine"):
                for server in servers:
                    begins[server] = min(start, begins.get(server, start))
                twins |= servers if row["kind"] == "byzantine-twin" else set()
            elif row["kind"] in CUTS:
                end = float(row["end_s"]) if row["end_s"] else float("inf")
                cuts.append((start, end, servers))
    return begins, twins, cuts


def judge(folder, duration):
    """What became of one run, as numbers for a row of a table."""
    begins, twins, cuts = read_faults(f"{folder}/faults.csv")
    trace = next(name for name in COURTS if os.path.exists(f"{folder}/{name}"))
    court = COURTS[trace](set(begins), twins)
    with open(f"{folder}/{trace}") as file:
        for line in file:
            court.follow(json.loads(line))
    provable, apart, at_end = court.sort_out(cuts, duration)
    proven, false_proofs, beyond = {}, 0, set()
    with open(f"{folder}/proofs.csv", newline="") as file:
        for row in csv.DictReader(file):
            accused, time = int(row["accused"]), float(row["time_s"])
            key = (accused, court.RULES[row["rule"]], court.place(row))
            if time < begins.get(accused, float("inf")):
                false_proofs += 1  # of a correct server, or of one that was still correct
                continue
            if key not in court.charges:
                beyond.add(key)
            if int(row["observer"]) not in begins:
                proven[key] = min(time, proven.get(key, time))
    result = {
        "byzantine": len(begins),
        "false_proofs": false_proofs,
        "proven_in_all": len(proven),
        "beyond_truth": len(beyond),
    }
    missed = {
        key: since
        for key, since in provable.items()
        if proven.get(key, float("inf")) > since + WITHIN
    }
    for offence in sorted(set(court.RULES.values())):
        result[f"{offence}_provable"] = sum(key[1] == offence for key in provable)
        result[f"{offence}_proven"] = sum(key[1] == offence for key in provable if key not in missed)
    result["kept_apart"] = len(apart)
    result["at_end"] = len(at_end)
    result["missed"] = " ".join(
        f"{accused}:{offence}:{place}@{since:.3f}".replace(" ", "")
        for (accused, offence, place), since in missed.items()
    )
    return result
