"""A scenario, server by server: faults, leader, suspicions and, where the neural detector ran,
verdicts and incidents over time; below, where the run's history is given, what clients got.

neural-consensus timeline DIR draws any run."""

import json
import sys
from pathlib import Path

import numpy as np
import pandas as pd
from matplotlib.collections import PolyCollection
from matplotlib.lines import Line2D
from matplotlib.patches import Patch

from neural_consensus.plot_style import CLASS_COLOURS, CLASSES, RUN_COLOURS, plain, plt, save
from neural_consensus.texts import seconds, servers_in

FAULT_CLASS = {
    "host-crash": "crashed",
    "process-crash": "crashed",
    "partition": "partitioned",
    "flapping": "partitioned",
    "blackout": "partitioned",
    "clock-skew": "healthy",
}
CANDIDATE = {"marker": "D", "markersize": 4, "markerfacecolor": RUN_COLOURS["candidate"], "color": "#555555",
             "linestyle": ""}

VERDICT_COLUMNS = {"time_s", "target", "detector", "class"}
TICK_S = 0.1  # for which a verdict holds

MARKS = {"wrong": "WRONG: ", "partly right": "PARTLY RIGHT: "}  # as a run prints them
WRONG = "//////"  # the hatching of a wrong incident
LETTER = 0.0052  # share of a panel's width that a letter of an incident takes
DARK = {CLASS_COLOURS["crashed"], CLASS_COLOURS["partitioned"]}

OPERATIONS = [("put", "#555555", "writes answered"), ("get", "#bbbbbb", "reads answered")]

if "snakemake" in globals():
    files = {name: getattr(snakemake.input, name) for name in snakemake.input.keys()}  # noqa: F821
    picture = snakemake.output.picture  # noqa: F821
    also = "png"
else:
    folder = Path(sys.argv[1])
    names = {"summary": "summary.json", "history": "history.ndjson"}
    names |= {name: f"{name}.csv" for name in ("faults", "roles", "suspicions", "verdicts", "incidents")}
    names["spells"] = "incident-spells.csv"
    files = {name: folder / file for name, file in names.items() if (folder / file).exists()}
    picture = folder / "timeline.png"
    also = sys.argv[2] if len(sys.argv) > 2 else "png"
summary = json.loads(Path(files["summary"]).read_text())
faults = pd.read_csv(files["faults"], dtype={"target": str})
roles = pd.read_csv(files["roles"])
suspicions = pd.read_csv(files["suspicions"])
verdicts = pd.read_csv(files["verdicts"], usecols=VERDICT_COLUMNS.__contains__) if "verdicts" in files else None
history = files.get("history")
incidents = pd.read_csv(files["incidents"], dtype={"target": str}) if "incidents" in files else None
if "spells" in files:  # which leave out the breaks of an incident, and the missed faults
    incidents = pd.concat([pd.read_csv(files["spells"], dtype={"target": str}), incidents[incidents.outcome == "missed"]])

servers = int(summary["options"]["nodes"])
detectors = list(summary["detectors"])
if verdicts is None:
    classifiers = {}
elif "detector" in verdicts and verdicts.detector.nunique() > 1:
    classifiers = {f"class by {name}": own for name, own in verdicts.groupby("detector", sort=False)}
else:
    classifiers = {"class": verdicts}
if incidents is None or incidents.empty:
    diagnoses = {}
elif incidents.detector.nunique() > 1 or len(classifiers) > 1:
    diagnoses = {f"incidents of {name}": own for name, own in incidents.groupby("detector", sort=False)}
else:
    diagnoses = {"incidents": incidents}
has_protocol = summary.get("system") != "none"
tracks = ["fault", *(["leader"] if has_protocol else []), *detectors, *classifiers, *diagnoses]
begin = seconds(summary["options"].get("warm-up", "0s"))
end = begin + seconds(summary["options"]["duration"]) if verdicts is None else float(verdicts.time_s.max())


def fault_class(fault):
    if "ended=crash" in str(fault.detail):
        return "pre-failure"
    return FAULT_CLASS.get(fault.kind, "byzantine" if fault.kind.startswith("byzantine") else "slow")


def leader_spans(server):
    """Spans in which a server led."""
    start = None
    for row in roles[roles.server == server].itertuples():
        if row.role == "leader" and start is None:
            start = row.time_s
        elif row.role != "leader" and start is not None:
            yield start, row.time_s
            start = None
    if start is not None:
        yield start, end


def up(server, times):
    """Whether the server's process runs at each time."""
    running = np.ones(len(times), dtype=bool)
    for row in faults[faults.kind.isin(["host-crash", "process-crash"])].itertuples():
        if server in servers_in(row.target):
            until = end if pd.isna(row.end_s) else row.end_s
            running &= (times < row.start_s) | (times > until)
    return running


def suspecting(server, detector, times):
    """Share of observers that suspect the server at each time. The dead suspect nobody."""
    changes = suspicions[(suspicions.target == server) & (suspicions.detector == detector)]
    share = np.zeros(len(times))
    for observer, mind in changes.groupby("observer"):
        position = np.searchsorted(mind.time_s.to_numpy(), times, side="right") - 1
        state = mind.suspected.to_numpy()
        share += np.where((position >= 0) & up(observer, times), state[np.maximum(position, 0)], 0)
    return share / max(servers - 1, 1)


def class_spans(seen):
    """By class, the spans in which most observers report it, as start and length. Of classes with equally
    many observers, the one of the first row wins."""
    votes = seen.groupby(["time_s", "class"], sort=False).size().reset_index(name="observers")
    common = votes.sort_values("observers", ascending=False, kind="stable").drop_duplicates("time_s")
    for name in CLASSES:
        at = np.sort(common.time_s[common["class"] == name].to_numpy())
        starts = at[np.diff(at, prepend=-np.inf) > 1.001 * TICK_S]
        ends = at[np.diff(at, append=np.inf) > 1.001 * TICK_S] + TICK_S
        yield name, list(zip(starts, ends - starts))


def plot_incidents(axes, level, own):
    """A bar for each incident, with its words in it or behind it where they fit."""
    own = own.sort_values("start_s").rename(columns={"class": "failure_class"})
    for row, next_start, last_end in zip(own.itertuples(), [*own.start_s.iloc[1:], end], own.end_s.cummax()):
        colour = CLASS_COLOURS[row.failure_class]
        is_filled = row.outcome not in ("missed", "wrong")
        axes.barh(level, row.end_s - row.start_s, left=row.start_s, height=0.8, linewidth=0.6, edgecolor=colour,
                  facecolor=colour if is_filled else "none", hatch=WRONG if row.outcome == "wrong" else None)
        mark = "FALSE: " if row.outcome == "wrong" and getattr(row, "baseless", 0) else MARKS.get(row.outcome, "")
        words = "MISSED" if row.outcome == "missed" else mark + row.diagnosis
        length = (len(words) + 1) * LETTER * (end - begin)
        if row.outcome != "wrong" and row.start_s + length < min(row.end_s, next_start):
            ink = "white" if is_filled and colour in DARK else "black"
            axes.text(row.start_s, level, f" {words}", fontsize=6, va="center", color=ink)
        elif row.end_s == last_end and row.end_s + length < next_start:
            axes.text(row.end_s, level, f" {words}", fontsize=6, va="center")


def plot_answers(axes):
    """Answers to clients per second, reads on top of writes."""
    answers = pd.DataFrame(json.loads(f"[{','.join(Path(history).read_text().splitlines())}]"))
    width = 0.5
    bins = np.arange(begin, end + width, width)
    below = np.zeros(len(bins) - 1)
    for kind, colour, name in OPERATIONS:
        count, _ = np.histogram(answers.ret[(answers.op == kind) & (answers.ret >= 0)], bins)
        bars = [[(left, low), (left, high), (left + width, high), (left + width, low)]
                for left, low, high in zip(bins, below, below + count / width)]
        axes.add_collection(PolyCollection(bars, color=colour, linewidth=0))
        below += count / width
    # Who was kept waiting is answered all at once; that peak says little and would hide the rest.
    axes.set_ylim(0, 3 * float(summary["options"]["request-rate"]))
    axes.set_ylabel("answers/s", fontsize=7)
    axes.tick_params(labelsize=6)


height = 0.28 * servers * len(tracks) + 1.2 + (0.8 if history else 0)
figure, panels = plt.subplots(
    servers + (1 if history else 0),
    1,
    figsize=(12, height),
    sharex=True,
    squeeze=False,
    height_ratios=[len(tracks)] * servers + ([2.5] if history else []),
)
times = np.union1d(np.arange(begin, end, 0.05), suspicions.time_s.to_numpy(float).clip(min=begin))
for server, axes in zip(range(1, servers + 1), panels[:, 0]):
    level = {track: len(tracks) - 1 - i for i, track in enumerate(tracks)}
    labelled = {}
    for row in faults.itertuples():
        if server in servers_in(row.target):
            until = end if pd.isna(row.end_s) else row.end_s
            colour = CLASS_COLOURS[fault_class(row)]
            axes.barh(level["fault"], until - row.start_s, left=row.start_s, color=colour, height=0.8)
            axes.axvspan(row.start_s, until, color=colour, alpha=0.10, linewidth=0)
            if row.start_s - labelled.get(row.kind, -end) > 0.05 * (end - begin):  # else over the last one
                axes.text(row.start_s, level["fault"] + 0.5, row.kind, fontsize=6, va="bottom")
                labelled[row.kind] = row.start_s
    for start, until in leader_spans(server):
        axes.barh(level["leader"], until - start, left=start, color=RUN_COLOURS["leader"], height=0.5)
    stood = roles.time_s[(roles.server == server) & (roles.role == "candidate")]
    axes.plot(stood, [level.get("leader")] * len(stood), **CANDIDATE)
    for detector in detectors:
        share = suspecting(server, detector, times)
        corners = np.diff(share, prepend=-1) != 0
        corners[-1] = True
        axes.fill_between(
            times[corners], level[detector] - 0.4, level[detector] - 0.4 + 0.8 * share[corners],
            color=RUN_COLOURS["suspicion"], step="post", linewidth=0
        )
        rises = np.diff(share, prepend=0) > 0  # a line keeps a suspicion visible that is shorter than a pixel
        axes.vlines(times[rises], level[detector] - 0.4, level[detector] - 0.4 + 0.8 * share[rises],
                    color=RUN_COLOURS["suspicion"], linewidth=0.8)
    for track, own in classifiers.items():
        for name, spans in class_spans(own[own.target == server]):
            axes.broken_barh(spans, (level[track] - 0.4, 0.8), color=CLASS_COLOURS[name])
    for track, own in diagnoses.items():
        is_hit = [target == "all" or server in servers_in(target) for target in own.target]
        plot_incidents(axes, level[track], own[is_hit])
    axes.set_yticks([level[track] for track in tracks], [plain(track) for track in tracks], fontsize=6)
    axes.set_ylim(-0.6, len(tracks) + 0.1)
    axes.set_ylabel(f"server {server}")
    axes.tick_params(axis="y", length=0)
panels[-1, 0].set_xlim(begin, end)
panels[-1, 0].set_xlabel("simulated time (s)")
shown = CLASSES
title = "faults, leaders and suspicions" if has_protocol else "faults and suspicions"
if diagnoses:
    title = title.replace(" and ", ", incidents and ")
if verdicts is None:
    drawn = {*map(fault_class, faults.itertuples()), *(incidents["class"] if diagnoses else [])}
    shown = [name for name in CLASSES if name in drawn]
else:
    title += ", and the class that most observers reported"
handles = [Patch(color=CLASS_COLOURS[name], label=name) for name in shown]
if has_protocol:
    handles.append(Patch(color=RUN_COLOURS["leader"], label="leads"))
    handles.append(Line2D([], [], label="candidate", **CANDIDATE))
handles.append(Patch(color=RUN_COLOURS["suspicion"], label="suspected by (share of observers)"))
for outcome, label, hatch in [("wrong", "wrong incident", WRONG), ("missed", "missed fault", None)]:
    if diagnoses and (incidents.outcome == outcome).any():
        handles.append(Patch(facecolor="none", edgecolor="#555555", hatch=hatch, label=label))
if history:
    plot_answers(panels[-1, 0])
    handles += [Patch(color=colour, label=name) for _, colour, name in OPERATIONS]
figure.legend(
    handles=handles, loc="upper center", ncol=9, fontsize=7, bbox_to_anchor=(0.5, 0.11 - 0.336 / height)
)
name = Path(files["summary"]).resolve().parent.name
topology = summary["options"]["topology"]
panels[0, 0].set_title(plain(f"{name} ({topology}, {servers} servers): {title}"), pad=10)
save(figure, picture, also=also)
