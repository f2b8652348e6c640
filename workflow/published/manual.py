# SPDX-License-Identifier: MIT
"""Puts the results of a measurement into the manual."""

import shutil
from pathlib import Path

from workflow.published.catalogue import Measurement
from workflow.shared.page import put_into, tables_in, write_linked


def publish(root: Path, measurement: Measurement) -> None:
    results, doc = root / "results", root / "doc"
    page = doc / measurement.page
    for source, names in measurement.tables.items():
        written = tables_in((results / source).read_text())
        for name in names:
            if name not in written:
                raise ValueError(f"{results / source}: expected the table {name}")
            page.write_text(put_into(page.read_text(), {name: written[name]}))
            write_linked(page.read_text(), {name: written[name]}, doc / "tables")
    for source, target in measurement.files.items():
        shutil.copyfile(results / source, doc / target)
