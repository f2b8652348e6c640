# SPDX-License-Identifier: MIT
"""Writes the results of a comparison to its folder.

compare.csv has a row for each case, detector and figure. In the names of figures, `neural` stands for the
reference, and `this` for the detector of the row. The column `bound` says `lower` or `upper` if a crashed
server was back before it was detected or replaced. warnings.csv has the figures of warnings for all networks
together, and settings.csv the detection time and the false positives of each setting in the tuning.

Figures of speed:
- `detection_s`: detection time of the median observer, as the mean over all crashes
- `neural_over_this`: `detection_s` of the reference divided by that of this detector, so below 1 the
  reference is faster
- `detection_p99_s`: 99th percentile of the detection times of all observers
- `detected`: share of the observers that detected a crash
- `trusted_again_s`: time from a server's restart until the median observer trusts it
- `false_positives`: false positives per pair-hour in the healthy runs
- `reference_share_of_false_positives`: of the false positives of the reference and this detector together,
  the share of the reference
- `p_a`: share of the time in these runs in which a peer was trusted
- `false_positive_target`: the target in this case, as a row of the reference
- `bytes_per_s`: what a server sends for the detector in the healthy runs, with UDP and IP headers
- `protocol_bytes_per_s`: what a server sends for the consensus protocol, without these headers
- `by_forecast`: share of the deadlines for heartbeats that the forecast has set, and not a fixed rule

Figures of classes, in whose names `baseless` means false:
- `f1_CLASS`, `mean_f1`: F1 of each reported class, and their macro-F1, over all moments
- `wrong_reports`: reports of a fault about a peer that has been healthy for 5 s, per observer and hour, in
  the runs with faults
- `healthy_wrong_reports`: the same in the healthy runs
- `faults_named`: share of the scored faults that have a right incident; faint ones are scored, too
- `faults_faint`: share of the scored faults that are not named, and too faint to be identifiable
- `faults_look_alike`: the same for faults that look like another one, such as withheld messages
- `named_minus_this`: `faults_named` of the reference minus that of this detector
- `reference_share_of_healthy_slow`, `reference_share_of_healthy_baseless`: of these incidents of the
  reference and this detector together, the share of the reference
- `incidents_right`: share of all openings in the runs with faults that are right, or repeat a right one
- `healthy_incidents`: how often the cluster opens or reopens an incident in an hour without faults
- `healthy_baseless`: the part of `healthy_incidents` that is false
- `healthy_congested`: the part of `healthy_incidents` that congestion or the network's own slowness explains
- `healthy_slow`: the part of `healthy_incidents` with the class `slow` or `pre-failure`, whatever explains it
- `healthy_baseless_s`: seconds in a healthy hour for which a false incident is open, or any other one over 10
  s before or after its cause
- `healthy_called_faulty`: share of a server's time in which it has an incident, although it has had no fault
  for 5 s

A warning is a report of the class `pre-failure`. For a timeout, each suspicion of a running server counts as
a warning. A server gets at most one warning in 10 s. The warning is true if a resource that runs out crashes
the server 0.5 to 5 s later. Figures of warnings:
- `warned`: share of the crashes from such a resource that had a true warning
- `neural_minus_this`: `warned` of the reference minus that of this detector
- `precision`: share of the warnings that are true
- `false_warnings`: false warnings per server and hour
- `lead_s`: mean time from a true warning to its crash

Figures of waits:
- `crash_wait_s`: how long a request waits if the leader crashes suddenly and the request is sent at the worst
  moment
- `memory_wait_s`: the same when the leader runs out of heap
- `answers_per_s`: the throughput in the minute of these two faults, if the clients have `ClosedLoop`. Such
  clients may miss the worst moment
- `left_in_time`: share of the leaders that had a successor before their resource crashed them
- `lost_s`: the clients' lost time in the 50 s of a fault in which the leader runs out of a resource
- `crash_lost_s`, `recovery_lost_s`: the same for the faults that end in a crash, and for those from which the
  leader recovers
"""

from itertools import chain
from pathlib import Path

import pandas as pd

from neural_consensus.compare import frontier
from neural_consensus.compare.baselines import Tuning
from neural_consensus.compare.engine import Result
from neural_consensus.compare.figures import Figures
from neural_consensus.compare.report import detailed_picture, frontier_picture, summary_picture
from neural_consensus.compare.report.notes import size_of
from neural_consensus.compare.report.tables import Rows, full_table, sections_of
from neural_consensus.sweep.means import save
from neural_consensus.texts import markdown, without_markup


def marked_table(name: str, rows: Rows, numbers_from: int = 1) -> str:
    """The mark lets workflow.shared.page put the table into the manual."""
    cells = [[without_markup(cell) for cell in row] for row in rows]
    return "\n".join([f"<!-- {name} -->", *markdown(cells, numbers_from)])


def page_of(figures: Figures, own: list[str], notes: list[str], warnings: Figures = Figures([])) -> str:
    paragraphs = []
    for section in sections_of(figures, own, warnings):
        paragraphs += [f"## {section.title}", without_markup(section.answer)]
        if section.legend:
            paragraphs.append(f"Cells: {section.legend}")
        paragraphs.append(marked_table(f"compare-{section.question}", section.rows))
    paragraphs += ["## All detectors", marked_table("compare", full_table(figures, own[0]), numbers_from=2)]
    paragraphs.append("\n".join(f"- {without_markup(note)}" for note in notes))
    return "\n\n".join(filter(None, paragraphs)) + "\n"


def tried_settings(tunings: dict[str, Tuning]) -> pd.DataFrame:
    rows = [(case, trial.setting.text, trial.setting.quorum, trial.false_positives, trial.detection_s)
            for case, tuning in tunings.items() for trial in chain(tuning.trials, *tuning.listed.values())]
    return pd.DataFrame(rows, columns=["network", "setting", "quorum", "false_positives", "detection_s"])


def write(result: Result, notes: list[str], folder: Path, also: str) -> None:
    own = list(result.comparison.detectors)
    page = page_of(result.figures, own, notes, result.warnings)
    (folder / "compare.md").write_text(page, encoding="utf-8")
    save(result.figures.to_table(), folder / "compare.csv")
    save(result.warnings.to_table(), folder / "warnings.csv")
    save(tried_settings(result.tunings), folder / "settings.csv")
    summary_picture.draw(result.figures, own, folder / "summary.png", size_of(result), also)
    detailed_picture.draw(result, folder / "compare.png", size_of(result), also)
    save(frontier.table_of(result.frontier), folder / "frontier.csv")
    if result.frontier:
        frontier_picture.draw(result, folder / "frontier.png", size_of(result), also)
    else:  # it would show an earlier comparison
        (folder / "frontier.png").unlink(missing_ok=True)
