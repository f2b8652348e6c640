"""What a run was like for its client. From the files of a run, without pandas, since there are many runs."""

import bisect
import csv
import json
from pathlib import Path

from neural_consensus.texts import seconds


def rows_of(path):
    with open(path, newline="") as file:
        return list(csv.DictReader(file))


def elections_in(roles):
    """Who came to lead, and when: (time, server, term)."""
    found = {}
    for row in roles:
        if row["role"] == "leader":
            found.setdefault((int(row["server"]), int(row["term"])), float(row["time_s"]))
    return sorted((time, server, term) for (server, term), time in found.items())


def crashes_in(faults):
    """(start, end, server); for good where there is no end."""
    return [
        (float(row["start_s"]), float(row["end_s"] or "inf"), int(row["target"]))
        for row in faults if row["kind"] in ("host-crash", "process-crash")
    ]


def longest_pause(answers, crash, until):
    """The longest time without an answer around and after a crash: (from, to)."""
    first = max(bisect.bisect_right(answers, crash) - 1, 0)
    times = [*answers[first:bisect.bisect_left(answers, until)], until]
    return max(zip(times, times[1:]), key=lambda pause: pause[1] - pause[0], default=(crash, until))


def quantile(values, share):
    """The least value that so large a share does not exceed."""
    values = sorted(values)
    return values[min(int(share * len(values)), len(values) - 1)] if values else None


def measure(folder, begin):
    """A run without faults, from `begin` on."""
    folder = Path(folder)
    summary = json.loads((folder / "summary.json").read_text())
    roles = rows_of(folder / "roles.csv")
    elections = elections_in(roles)
    operations = [json.loads(line) for line in (folder / "history.ndjson").read_text().splitlines()]
    operations = [operation for operation in operations if operation["call"] >= begin]
    known = [operation for operation in operations if operation["ret"] >= 0]
    latencies = [operation["ret"] - operation["call"] for operation in known]
    end = seconds(summary["options"]["duration"])
    return {
        "seconds": end - begin,
        "spurious": sum(time >= begin for time, _, _ in elections[1:]),
        "asked": len(operations),
        "answered": len(known),
        "p50_s": quantile(latencies, 0.5),
        "p99_s": quantile(latencies, 0.99),
        "p999_s": quantile(latencies, 0.999),
    }
