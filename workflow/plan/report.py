# SPDX-License-Identifier: MIT
"""Writes the page and the pictures of the plan."""

from pathlib import Path

from workflow.plan import pictures
from workflow.plan.measured import measure
from workflow.plan.tables import page_of

measured = measure(snakemake)
pictures.draw_history(measured, snakemake.output.training_history)
pictures.draw_confusion(measured, snakemake.output.confusion_matrix)
pictures.draw_latency(measured, snakemake.output.detection_latency)
pictures.draw_transfer(measured, snakemake.output.transfer_performance)
Path(snakemake.output.tables).write_text(page_of(measured))
