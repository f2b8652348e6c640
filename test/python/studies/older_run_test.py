"""A run that an earlier version wrote (test/compatibility/README.md) is packed and drawn as today's are."""

import json
import runpy
import tempfile
import unittest
from pathlib import Path
from types import SimpleNamespace

import h5py
import numpy as np

from workflow.corpus.pack import pack

ROOT = Path(__file__).parents[3]
FILES = ROOT / "test/compatibility/files-2026-12-20"


class Files(SimpleNamespace):
    """Stands for snakemake.input."""

    def keys(self):
        return vars(self).keys()


def columns(path):
    """All tables of a shard, and its attributes."""
    found = {}
    with h5py.File(path) as shard:
        for table in shard.values():
            datasets = [table] if isinstance(table, h5py.Dataset) else table.values()
            found.update({dataset.name: dataset[()] for dataset in datasets})
        return found, dict(shard.attrs)


class OlderRun(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def test_it_is_packed_into_the_shard_that_was_made_of_it(self):
        then, attributes = columns(FILES / "shard.h5")
        given = {name: attributes[name] for name in ("part", "family", "split", "seed", "duration_s")}
        pack(FILES / "run", self.folder / "shard.h5", given, 1)
        now, _ = columns(self.folder / "shard.h5")
        self.assertLessEqual(set(then), set(now))
        for name, column in then.items():
            np.testing.assert_array_equal(now[name], column, name)

    def test_it_is_drawn(self):
        names = {"summary": "summary.json", "history": "history.ndjson"}
        names.update({name: f"{name}.csv" for name in ("faults", "roles", "suspicions", "verdicts")})
        given = Files(**{name: str(FILES / "run" / file) for name, file in names.items()})
        picture = self.folder / "timeline.png"
        snakemake = SimpleNamespace(input=given, output=SimpleNamespace(picture=str(picture)))
        script = ROOT / "python/neural_consensus/plot_timeline.py"
        drawn = runpy.run_path(str(script), init_globals={"snakemake": snakemake})
        self.assertEqual(picture.read_bytes()[:4], b"\x89PNG")
        servers = json.loads((FILES / "run/summary.json").read_text())["options"]["nodes"]
        self.assertEqual(len(drawn["panels"]), int(servers) + 1, "one for each server and the clients")


if __name__ == "__main__":
    unittest.main()
