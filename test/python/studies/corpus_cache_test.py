# SPDX-License-Identifier: MIT
"""The cache of the corpus returns a shard only to the build that has made it."""

import os
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from workflow.corpus import make
from workflow.shared.shard import sha256_of

ROOT = Path(__file__).parents[3]
SIMULATOR = ROOT / os.environ.get("NC_PROGRAMS", "build/bin") / "consensus-scenario"
RUN = ["--servers=tendermint", "--nodes=4", "--duration=5s", "--observations", "--oracle",
       "--detector=fixed-timeout"]
ATTRIBUTES = {"part": "faults", "family": "lan", "split": "train", "seed": 1, "duration_s": 5}


class Cache(unittest.TestCase):
    def shard_of(self, folder, build, script):
        """The shell script stands for the simulator of that build."""
        program = folder / "simulator"
        program.write_text(f"#!/bin/sh\n{script}\n")
        program.chmod(0o755)
        with mock.patch.object(make, "PROGRAM", program):
            make.make(folder / "shard.h5", 1, ATTRIBUTES, build, RUN)
        return sha256_of(folder / "shard.h5")

    def test_a_change_to_one_protocol_gives_a_new_shard(self):
        lossy = f'case "$*" in *tendermint*) set -- "$@" --loss=0.3 ;; esac\nexec "{SIMULATOR}" "$@"'
        with tempfile.TemporaryDirectory() as folder, mock.patch.dict(os.environ, XDG_CACHE_HOME=folder):
            first = self.shard_of(Path(folder), "first", f'exec "{SIMULATOR}" "$@"')
            self.assertNotEqual(self.shard_of(Path(folder), "second", lossy), first)
            self.assertEqual(self.shard_of(Path(folder), "first", "exit 1"), first, "from the cache")


if __name__ == "__main__":
    unittest.main()
