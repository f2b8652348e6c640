"""What a sweep keeps of each run: a row with the figures of its summary.json and qos.csv that matter."""

import json
from collections import Counter
from collections.abc import Iterable
from pathlib import Path
from typing import Any

import pandas as pd

from neural_consensus.sweep.histories import is_linearizable
from neural_consensus.traffic import protocol_bytes_per_s

# By column: what a picture calls it. Nothing is below 0, and no share is above 1.
FIGURES = {
    "detection_s": "time until a crash is suspected (s)",
    "detection_max_s": "longest time until a crash is suspected (s)",
    "undetected": "crashes not suspected (share)",
    "mistakes_per_hour": "false positives per pair-hour",
    "false_positives": "false positives",
    "faults_detected": "crashes and partitions detected (share)",
    "median_detection_s": "median time until they are detected (s)",
    "classes_right": "faults with the right class (share)",
    "failover_s": "failover time (s)",
    "failover_max_s": "longest failover time (s)",
    "failover_detection_s": "detection within a failover (s)",
    "failover_election_s": "election within a failover (s)",
    "uptime": "uptime after the start-up (share)",
    "downtime_s": "downtime after the start-up (s)",
    "startup_s": "time until the first commit (s)",
    "no_writes_s": "time without writes after a fault (s)",
    "no_writes_max_s": "longest time without writes after a fault (s)",
    "elections": "elections won",
    "leaderless_s": "time without a leader (s)",
    "longest_pause_s": "longest time without a block (s)",
    "messages_per_commit": "messages per commit (protocol only, no detector)",
    "bytes_per_commit": "bytes per commit (protocol only, no detector)",
    "throughput_per_s": "answers per second",
    "availability": "requests answered (share)",
    "safe": "checked runs that are safe (share)",
    "linearizable": "histories that are linearizable (share)",
    "lost_s_per_hour": "time that clients lose (s per hour)",
    "latency_p50_s": "median latency (s)",
    "latency_p99_s": "99th percentile of latency (s)",
    "latency_max_s": "longest latency (s)",
    "protocol_bytes_per_s": "a server's traffic for the protocol (bytes/s, without headers)",
    "detector_bytes_per_s": "a server's traffic for the detector (bytes/s, with headers)",
}
VERDICT = "safety"  # the column with the verdict in words
# In the picture, if the file names none.
USUAL = ["detection_s", "mistakes_per_hour", "latency_p99_s"]
USUAL_WITHOUT_DETECTOR = ["failover_s", "uptime", "latency_p99_s"]


def is_share(figure: str) -> bool:
    return FIGURES[figure].endswith("(share)")


def of_faults(summary: dict[str, Any], key: str) -> list[Any]:
    """The values of those faults that have one."""
    return [fault[key] for fault in summary.get("faults", []) if fault.get(key) is not None]


def of_failovers(summary: dict[str, Any], key: str) -> list[float]:
    """The times of the failovers that have ended. Older summaries also have times for the others."""
    return [fault[key] for fault in summary.get("faults", [])
            if fault.get(key) is not None and fault.get("failover_done", True)]


def mean_of(values: list[float]) -> float | None:
    return sum(values) / len(values) if values else None


def verdict_of(summary: dict[str, Any]) -> str:
    """On safety. Older summaries have none."""
    return str(summary.get("safety", {}).get("verdict", "not checked"))


def rows_of(folder: Path) -> list[dict[str, Any]]:
    """A row for each detector of a run, or a single one without any; what does not exist is missing."""
    summary = json.loads((folder / "summary.json").read_text())
    clients = summary.get("clients") or {}
    latency = clients.get("latency_s") or {}
    servers = summary.get("raft") or summary.get("cluster") or summary.get("tendermint") or {}
    pauses, failovers = of_faults(summary, "no_writes_s"), of_failovers(summary, "failover_s")
    verdict = verdict_of(summary)
    linearizable = summary.get("safety", {}).get("linearizable")
    if linearizable is None:
        linearizable = is_linearizable(folder)
    of_run = {
        "failover_s": mean_of(failovers),
        "failover_max_s": max(failovers, default=None),
        "failover_detection_s": mean_of(of_failovers(summary, "detection_s")),
        "failover_election_s": mean_of(of_failovers(summary, "election_s")),
        **{name: servers.get(name) for name in ("uptime", "downtime_s", "startup_s")},
        "no_writes_s": mean_of(pauses),
        "no_writes_max_s": max(pauses, default=None),
        "elections": servers.get("elections_won"),
        "leaderless_s": servers.get("leaderless_s"),
        "longest_pause_s": summary.get("tendermint", {}).get("longest_pause_s"),
        **{name: servers.get(name) for name in ("messages_per_commit", "bytes_per_commit")},
        "protocol_bytes_per_s": protocol_bytes_per_s(summary),
        "throughput_per_s": clients.get("throughput_per_s"),
        "availability": clients.get("availability"),
        VERDICT: verdict.replace("unsafe", "UNSAFE"),
        "safe": {"safe": 1, "unsafe": 0}.get(verdict),
        "linearizable": None if linearizable is None else int(linearizable),
        "lost_s_per_hour": clients.get("lost_s_per_hour"),
        **{f"latency_{name}_s": latency.get(name) for name in ("p50", "p99", "max")},
    }
    if not summary.get("detectors"):
        return [{"detector": "none", "detector_bytes_per_s": 0, **of_run}]
    pairs = pd.read_csv(folder / "qos.csv", dtype={"parameters": str}, keep_default_na=False, na_values=[""])
    groups = pairs.fillna({"parameters": ""}).groupby(["detector", "parameters"], sort=False)
    # Both files have the detectors in the same order.
    return [{"detector": ":".join(filter(None, name)), **quality(group), **totals(own), **of_run}
            for (name, group), own in zip(groups, summary["detectors"].values())]


def totals(detector: dict[str, Any]) -> dict[str, float | None]:
    """What a run with several faults ends with. Older summaries have only the false positives."""
    def share(part: str, whole: str) -> float | None:
        return detector[part] / detector[whole] if detector.get(whole) else None

    return {"false_positives": detector.get("mistakes"), "faults_detected": share("detected", "outages"),
            "median_detection_s": detector.get("median_detection_s"),
            "classes_right": share("classes_right", "classifiable"),
            "detector_bytes_per_s": detector.get("bytes_per_s")}


def quality(pairs: pd.DataFrame) -> dict[str, float | None]:
    """Of one detector, over all pairs of servers: each detected crash and each hour counts the same."""
    crashes, detected, hours = pairs.crashes.sum(), pairs.detected.sum(), pairs.hours.sum()
    return {
        "detection_s": float((pairs.t_d_mean_s * pairs.detected).sum() / detected) if detected else None,
        "detection_max_s": float(pairs.t_d_max_s.max()) if detected else None,
        "undetected": float(1 - detected / crashes) if crashes else None,
        "mistakes_per_hour": float(pairs.mistakes.sum() / hours) if hours else None,
    }


def notes_of(summaries: Iterable[dict[str, Any]]) -> list[str]:
    """What the runs say about their figures, each note once and without the details of one run."""
    return list(dict.fromkeys(note.split(". In this run: ")[0]
                              for summary in summaries for note in summary.get("notes") or []))


def unfinished(summaries: Iterable[dict[str, Any]]) -> str:
    """A line about the failovers that the end of a run cut off; empty without any."""
    done = [each for summary in summaries for each in of_faults(summary, "failover_done")]
    if all(done):
        return ""
    return f"{done.count(False)} of {len(done)} failovers had not ended with their run, and have no time."


def safety_of(summaries: Iterable[dict[str, Any]]) -> str:
    """A line with the number of runs that have each verdict."""
    counts = Counter(map(verdict_of, summaries))
    found = [f"{words} in {counts[verdict]}" for verdict, words in
             (("unsafe", "UNSAFE"), ("safe", "safe"), ("not checked", "not checked")) if counts[verdict]]
    return f"{', '.join(found)} of {sum(counts.values())} runs"


def tidy(runs: list[tuple[dict[str, str], int, Path]]) -> pd.DataFrame:
    """A row for each run: the options that vary, the seed, the verdict on safety, and the figures that any
    run has. A run with several detectors has a row for each."""
    rows = []
    for labels, seed, folder in runs:
        found = rows_of(folder)
        for row in found:
            own = row.pop("detector")
            label = labels.get("detector", own)
            name = label if len(found) == 1 or label == own else f"{label}: {own}"
            rows.append({**labels, "detector": name, "seed": seed, **row})
    vary = list(runs[0][0])
    columns = [*dict.fromkeys([*vary, "detector"]), "seed", VERDICT, *FIGURES]
    table = pd.DataFrame(rows).reindex(columns=columns)
    if "detector" not in vary and table.detector.nunique() == 1:
        table = table.drop(columns="detector")
    if not table.detector_bytes_per_s.fillna(0).any():  # 0 only stands beside runs with a detector
        table["detector_bytes_per_s"] = None
    return table.drop(columns=[name for name in FIGURES if table[name].isna().all()])
