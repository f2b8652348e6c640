# SPDX-License-Identifier: MIT
"""Writes the results of a comparison to its folder."""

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
