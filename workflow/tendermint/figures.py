"""Decision times, rounds and messages of Tendermint by its rules, and as simulated: tendermint.csv,
and the decision times as a picture."""

import csv
import json
import pathlib

import pandas as pd

from neural_consensus.plot_style import COLOURS, plt, save
from workflow.tendermint.trace import Trace, decision_times, quorum

DELAY = 0.050  # from each to each other on the star
PAUSE = 1.0  # CommitDelay

traces = {
    pathlib.Path(path).parent.name: Trace(path) for path in snakemake.input.traces  # noqa: F821
}
rows = []


def compare(what, expected, measured, unit):
    rows.append(
        {
            "what": what,
            "expected": round(expected, 4),
            "simulated": round(measured, 4),
            "unit": unit,
            "difference_percent": round(100 * (measured / expected - 1), 3) if expected else "",
        }
    )


def read_delays(path):
    """Places, and the matrix between them in s."""
    with open(path) as file:
        lines = [line for line in csv.reader(file) if not line[0].startswith("#")]
    return lines[0][2:], [[int(cell) / 1e3 for cell in line[1:]] for line in lines[1:]]


def server_by_place(summary):
    """The seed puts servers at places; their names say where."""
    hosts = json.loads(summary.read_text())["network"]["hosts"]
    return {host.split("(")[1].rstrip(")"): i + 1 for i, host in enumerate(hosts) if "(" in host}


def first_quorum_last(times):
    times = sorted(times)
    return [1e3 * times[i] for i in (0, quorum(len(times)) - 1, -1)]


figure, (regions, dead) = plt.subplots(1, 2, figsize=(11, 4), width_ratios=[2, 1])

# Between regions of AWS, by proposer.
for run in ("four-regions", "thirteen-regions"):
    places, delays = read_delays(f"workflow/tendermint/{run}.csv")
    trace = traces[run]
    by_proposer = {trace.proposers[h, 0]: trace.times(h) for h in trace.heights()}
    servers = server_by_place(pathlib.Path(f"results/tendermint/runs/{run}/summary.json"))
    expected = [first_quorum_last(decision_times(delays, p)) for p in range(len(places))]
    measured = [first_quorum_last(by_proposer[servers[place]]) for place in places]
    if run == "four-regions":
        for place in ("N_Virginia", "Tokyo"):
            p = places.index(place)
            for i, who in enumerate(("first", "third", "last")):
                compare(f"four regions, {place} proposes: {who} decides", expected[p][i],
                        measured[p][i], "ms")
        continue
    for i, who in enumerate(("first", "ninth", "last")):
        compare(f"thirteen regions, mean over proposers: {who} decides",
                sum(e[i] for e in expected) / 13, sum(m[i] for m in measured) / 13, "ms")
        regions.plot(range(13), [e[i] for e in expected], "o", markersize=9, fillstyle="none",
                     color=COLOURS[i + 1], label=f"{who}, calculated")
        regions.plot(range(13), [m[i] for m in measured], ".", color=COLOURS[i + 1],
                     label=f"{who}, simulated")
    regions.set_xticks(range(13), places, rotation=40, ha="right")
regions.set_ylim(0, 360)
regions.set_ylabel("from the round's start to the decision (ms)")
regions.set_xlabel("proposer")
regions.legend(ncols=3, loc="lower center")

# The next k proposers are dead: each costs the timeouts of its round, and two delays.
expected = [sum(4 + r + 2 * DELAY for r in range(k)) + 3 * DELAY for k in range(4)]
measured = [min(traces[f"dead-{k}"].decided[2, node] - traces[f"dead-{k}"].began[2, node]
                for node in range(5, 11)) for k in range(4)]
for k in range(4):
    compare(f"{k} dead proposers, 50 ms: decision", 1e3 * expected[k], 1e3 * measured[k], "ms")
dead.plot(range(4), expected, "o", markersize=9, fillstyle="none", color=COLOURS[4],
          label="calculated")
dead.plot(range(4), measured, ".", color=COLOURS[4], label="simulated")
dead.set_xticks(range(4))
dead.set_xlabel("dead proposers in a row")
dead.set_ylabel("to the decision (s)")
dead.legend()

undisturbed = traces["dead-0"].decided
compare("undisturbed, 50 ms: from block to block", 1e3 * (PAUSE + 3 * DELAY),
        1e3 * (undisturbed[5, 1] - undisturbed[4, 1]), "ms")
for validators in (4, 7, 16, 100):
    compare(f"{validators} validators: messages a height",
            (validators - 1) * (2 * validators + 1),
            traces[f"messages-{validators}"].sent[1], "")

# With f of 3f + 1 silent every height is decided; with one more nobody leaves the step prevote.
silent = traces["silent-3"]
compare("2 of 7 silent: decided heights that are missing", 0,
        max(traces["silent-2"].rounds) - len(traces["silent-2"].rounds), "")
compare("3 of 7 silent: heights decided afterwards", 0, max(silent.rounds) - 1, "")
compare("3 of 7 silent: validators that stand in step prevote of round 0", 4,
        sum(silent.steps[node] == (2, 0, "prevote") for node in range(1, 5)), "")

save(figure, snakemake.output.picture)  # noqa: F821
pd.DataFrame(rows).to_csv(snakemake.output.table, index=False)  # noqa: F821
