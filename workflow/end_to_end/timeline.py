"""One incident with two policies side by side: who leads, who says what of whom, and what clients get."""

import json
import tempfile
from pathlib import Path

import numpy as np
from matplotlib.lines import Line2D
from matplotlib.patches import Patch

from neural_consensus.plot_style import CLASS_COLOURS, plt, save
from neural_consensus.texts import seconds
from workflow.end_to_end.measure import elections_in, rows_of
from workflow.end_to_end.named import story_options
from workflow.end_to_end.simulate import run

BIN_S = 0.5
TICK_S = 0.1
LEADS = "#009e73"


def reigns(roles, end):
    """Who led, from when to when."""
    elections = elections_in(roles)
    ends = [time for time, _, _ in elections[1:]] + [end]
    return [(server, time, until) for (time, server, _), until in zip(elections, ends)]


def named_in(folder):
    """What peers are called, as (target, class, from, to): while any observer says so, to the tick."""
    path, said = folder / "verdicts.csv", {}
    for row in rows_of(path) if path.exists() else []:
        if row["class"] != "healthy":
            said.setdefault((int(row["target"]), row["class"]), []).append(float(row["time_s"]))
    for (target, name), times in said.items():
        times = np.unique(times)
        for stretch in np.split(times, np.flatnonzero(np.diff(times) > 1.5 * TICK_S) + 1):
            yield target, name, stretch[0], stretch[-1] + TICK_S


def draw_servers(axis, folder, servers, end):
    """A lane for each: when it led, and what its peers called it."""
    for fault in rows_of(folder / "faults.csv"):
        until = float(fault["end_s"] or end)
        axis.axvspan(float(fault["start_s"]), until, color="#f3dcd0", linewidth=0)
        axis.text(float(fault["start_s"]), 0.35, f" {fault['kind']} at server {fault['target']}", fontsize=8, va="center", color="#a04000")
    for server, start, until in reigns(rows_of(folder / "roles.csv"), end):
        axis.barh(server, until - start, left=start, height=0.5, color=LEADS)
    for target, name, start, until in named_in(folder):
        axis.barh(target + 0.36, until - start, left=start, height=0.2, color=CLASS_COLOURS[name])
    axis.set_ylim(servers + 0.7, 0)
    axis.set_yticks(range(1, servers + 1))


def draw_writes(axis, folder, end):
    operations = map(json.loads, (folder / "history.ndjson").read_text().splitlines())
    answers = [each["ret"] for each in operations if each["op"] == "put" and each["ret"] >= 0]
    counts, edges = np.histogram(answers, np.arange(0, end + BIN_S, BIN_S))
    axis.bar(edges[:-1], counts / BIN_S, BIN_S, align="edge", color="#555555")
    axis.set_xlabel("s")


def draw(folders, titles, path):
    summary = json.loads((folders[0] / "summary.json").read_text())["options"]
    servers, end = int(summary["nodes"]), seconds(summary["duration"])
    figure, (lanes, writes) = plt.subplots(
        2, len(folders), figsize=(6 * len(folders), 3.6), sharex=True, sharey="row", squeeze=False, height_ratios=[3, 1]
    )
    for lane, write, folder, title in zip(lanes, writes, folders, titles):
        draw_servers(lane, folder, servers, end)
        draw_writes(write, folder, end)
        lane.set_title(title)
        lane.set_xlim(0, end)
    lanes[0].set_ylabel("server")
    writes[0].set_ylabel("writes\nanswered/s")
    # Who was kept waiting is answered all at once.
    writes[0].set_ylim(0, 1.5 * float(summary["request-rate"]))
    said = {name for folder in folders for _, name, _, _ in named_in(folder)}
    handles = [Patch(color=LEADS, label="leads")]
    handles += [Line2D([], [], color=colour, linewidth=3, label=f"called {name} by a peer") for name, colour in CLASS_COLOURS.items() if name in said]
    figure.legend(handles=handles, loc="lower center", ncol=len(handles), bbox_to_anchor=(0.5, -0.07))
    figure.tight_layout()
    save(figure, path)


def main(snakemake):
    params = snakemake.params
    with tempfile.TemporaryDirectory(prefix="end-to-end-") as base:
        folders = [Path(base) / str(place) for place in range(len(params.policies))]
        for folder, policy in zip(folders, params.policies):
            options = story_options(snakemake.input.story, policy, params.settings, snakemake.input.setting)
            run(params.program, options, 1, folder)
        draw(folders, [policy["name"] for policy in params.policies], snakemake.output[0])


if "snakemake" in globals():
    main(snakemake)  # noqa: F821
