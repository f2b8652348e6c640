"""How faults are spread over times, servers and kinds. Each audit returns rows. With some hundred faults of
a family only coarse deviations show."""

import numpy as np
from scipy import stats

from neural_consensus.intervals import wilson
from workflow.audit.measure import LEVEL, row

FAULTS = 100  # of a family: with fewer nothing can be said about their spread
HEARTBEAT_NS = 100_000_000  # in most runs; faults start at any time, so that no period is special


def family_rows(family, runs, tests):
    """How the faults of a family are spread. `tests` is how many p-values there are in all."""
    rows = []
    drawn = [run.drawn() for run in runs]
    starts = np.concatenate([run.starts[chosen] for run, chosen in zip(runs, drawn)])
    n = len(starts)
    if n == 0:
        return [row("faults", family, "faults", 0, None, None, 0, "at least 1", False)]
    if n < FAULTS:
        return [row("faults", family, "faults", n, None, None, n, f"too few: spread is judged from {FAULTS}", None)]
    phases = (starts % HEARTBEAT_NS) / HEARTBEAT_NS
    test = stats.kstest(phases, "uniform")
    alpha = LEVEL / tests
    rows.append(row("phases", family, "Kolmogorov-Smirnov p", test.pvalue, None, None, n,
                    f"at least {alpha:.4f}", test.pvalue >= alpha))
    hit = {}
    for run, chosen in zip(runs, drawn):
        for fault in chosen:
            servers = run.servers_of(fault)
            if len(servers) == 1:
                counts = hit.setdefault(run.servers, np.zeros(run.servers))
                counts[next(iter(servers)) - 1] += 1
    size, counts = max(hit.items(), key=lambda item: item[1].sum())
    test = stats.chisquare(counts)
    rows.append(row("targets", f"{family}, {size} servers", "chi-square p", test.pvalue, None, None, counts.sum(),
                    f"at least {alpha:.4f}", test.pvalue >= alpha))
    position = np.concatenate(
        [(run.starts[chosen] - run.first_ns) / (run.duration_ns - run.first_ns) for run, chosen in zip(runs, drawn)]
    )
    tenths = np.histogram(position, bins=10, range=(0, 1))[0] / n
    rows.append(row("times", family, "smallest share of a tenth of the time for faults", tenths.min(), None, None, n,
                    "above 0", tenths.min() > 0))
    several = np.mean([len(chosen) >= 2 for chosen in drawn])
    rows.append(row("faults a run", family, "share of runs with several", several, None, None, len(runs),
                    "at least 0.95", several >= 0.95))
    ended = np.concatenate([[end < run.duration_ns for end in run.ends[chosen]] for run, chosen in zip(runs, drawn)])
    rows.append(row("recoveries", family, "share of faults that end", ended.mean(), *wilson(ended.sum(), n), n,
                    "above 0.5", ended.mean() > 0.5))
    healthy = np.sum([run.healthy_tenths for run in runs], axis=0)
    share = healthy.min() / healthy.mean() if healthy.any() else 0
    rows.append(row("healthy stretches", family, "least healthy tenth of the run, share of the mean", share, None,
                    None, int(healthy.sum()), "at least 0.5", share >= 0.5))
    kinds = {kind for run, chosen in zip(runs, drawn) for kind in (run.kinds[fault] for fault in chosen)}
    rows.append(row("kinds", family, "kinds of faults", len(kinds), None, None, n, "at least 5", len(kinds) >= 5))
    severities = [
        float(part.split("=")[1])
        for run, chosen in zip(runs, drawn)
        for fault in chosen
        for part in run.details[fault].split(",")
        if part.startswith("severity=")
    ]
    distinct = len(set(severities)) / max(1, len(severities))
    rows.append(row("severities", family, "share of degradations with one of their own", distinct, None, None,
                    len(severities), "at least 0.95", distinct >= 0.95))
    return rows


def world(runs):
    """What holds over all families: half of the crashes come without a precursor, and half of the
    degradations recover."""
    crashes = [
        not run.is_announced(fault)
        for run in runs
        for fault in range(len(run.starts))
        if run.kinds[fault] in ("host-crash", "process-crash")
    ]
    endings = [
        part.split("=")[1]
        for run in runs
        for fault in range(len(run.starts))
        if run.kinds[fault] == "degrade"
        for part in run.details[fault].split(",")
        if part.startswith("ended=")
    ]
    recovered = [ending == "recovery" for ending in endings if ending != "other-crash"]
    rows = []
    for subject, found in (("crashes without precursor", crashes), ("degradations that recover", recovered)):
        if found:
            low, high = wilson(sum(found), len(found))
            rows.append(row("priors", subject, "share", np.mean(found), low, high, len(found), "interval reaches 0.5",
                            high >= 0.5))
    return rows
