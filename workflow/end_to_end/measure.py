"""What a run was like for its client, and where the time went after each crash of a leader. From the
files of a run, without pandas, since there are many runs."""

import bisect
import csv
import json
from pathlib import Path

from neural_consensus.texts import seconds

QUORUM = 3  # of five servers
AROUND_S = 2.5  # a crash: answers that are kept of the first, for a picture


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


def spurious(elections, crashes):
    """Elections that took the lead from a server that had not crashed since it was elected."""
    return [
        after for before, after in zip(elections, elections[1:])
        if not any(server == before[1] and before[0] <= start <= after[0] for start, _, server in crashes)
    ]


def agreements(suspicions, quorum=QUORUM):
    """By detector and target the stretches (from, to) in which so many suspect the target at a time;
    the last may have no end."""
    minds, found = {}, {}
    for row in suspicions:
        key = row["detector"], int(row["target"])
        suspecting = minds.setdefault(key, set())
        before = len(suspecting)
        (suspecting.add if row["suspected"] == "1" else suspecting.discard)(row["observer"])
        stretches = found.setdefault(key, [])
        if before < quorum <= len(suspecting):
            stretches.append((float(row["time_s"]), float("inf")))
        elif len(suspecting) < quorum <= before:
            stretches[-1] = (stretches[-1][0], float(row["time_s"]))
    return found


def longest_pause(answers, crash, until):
    """The longest time without an answer around and after a crash: (from, to)."""
    first = max(bisect.bisect_right(answers, crash) - 1, 0)
    times = [*answers[first:bisect.bisect_left(answers, until)], until]
    return max(zip(times, times[1:]), key=lambda pause: pause[1] - pause[0], default=(crash, until))


def stood_at(roles, winner, crash, elected):
    """When the winner began the candidacy that it won, as far as that was after the crash."""
    began, last = elected, None
    for row in roles:
        time = float(row["time_s"])
        if int(row["server"]) == winner and time <= elected:
            if row["role"] == "pre-candidate" != last:
                began = time
            last = row["role"]
    return max(began, crash)


def after_crash(crash, until, roles, elections, agreed, answers):
    """Where the time went, in seconds from the crash."""
    start, _, victim = crash
    before = [election for election in elections if election[0] <= start]
    pause = longest_pause(answers, start, until)
    row = {
        "start_s": start,
        "led": int(bool(before) and before[-1][1] == victim),
        "pause_s": pause[1] - pause[0],
    }
    new = next((election for election in elections if start < election[0] < until), None)
    if new:
        suspected = [begin for begin, _ in agreed.get(victim, []) if start <= begin]
        stood = stood_at(roles, new[1], start, new[0])
        row |= {
            "suspected_s": min([*suspected, stood]) - start,
            "stood_s": stood - start,
            "elected_s": new[0] - start,
            "answered_s": next((answer for answer in answers if answer >= new[0]), until) - start,
            "terms": new[2] - before[-1][2] if before else None,
        }
    return row


def quantile(values, share):
    """The least value that so large a share does not exceed."""
    values = sorted(values)
    return values[min(int(share * len(values)), len(values) - 1)] if values else None


def measure(folder, begin):
    """A run from `begin` on: figures of all of it, and a row for each crash."""
    folder = Path(folder)
    summary = json.loads((folder / "summary.json").read_text())
    roles = rows_of(folder / "roles.csv")
    crashes = crashes_in(rows_of(folder / "faults.csv"))
    elections = elections_in(roles)
    operations = [json.loads(line) for line in (folder / "history.ndjson").read_text().splitlines()]
    operations = [operation for operation in operations if operation["call"] >= begin]
    known = [operation for operation in operations if operation["ret"] >= 0]
    latencies = [operation["ret"] - operation["call"] for operation in known]
    end = seconds(summary["options"]["duration"])
    late = [election for election in elections if election[0] < begin]
    run = {
        "seconds": end - begin,
        "spurious": len(spurious([*late[-1:], *elections[len(late):]], crashes)),
        "asked": len(operations),
        "answered": len(known),
        "p50_s": quantile(latencies, 0.5),
        "p99_s": quantile(latencies, 0.99),
        "p999_s": quantile(latencies, 0.999),
    }
    agreed = {target: stretches for (_, target), stretches in agreements(rows_of(folder / "suspicions.csv")).items()}
    answers = sorted(operation["ret"] for operation in known)
    if crashes:
        first = crashes[0][0]
        run["around_s"] = [round(answer - first, 4) for answer in answers if abs(answer - first) < AROUND_S]
    ends = [start for start, _, _ in crashes[1:]] + [end]
    return run, [
        after_crash(crash, until, roles, elections, agreed, answers) for crash, until in zip(crashes, ends)
    ]
