# SPDX-License-Identifier: MIT
"""Short simulations whose output changes when the behaviour of the code does."""

import subprocess
import tempfile
from pathlib import Path

from neural_consensus.programs import IN_BULK
from workflow.published.model_parts import short_hash

COMMON = "--warm-up=30s --duration=90s --random-faults --fault-gap=4s --seed=1"
DEPLOYMENTS = ("--topology=starlink", "--topology=lan --host-stalls=random")
# Options, and the files that count. `lstm` is left out, since its last digits depend on the processor.
RUNS = {
    "suspicions": ("--detector=neural:classes=0,phi-gaussian,fixed-timeout", ["suspicions.csv"]),
    "classes": ("--detector=neural,alert-rules --incidents --observations",
                ["verdicts.csv", "incidents.csv", "labels.csv"]),
    "acting": ("--act-on=neural", ["roles.csv", "history.ndjson"]),
}


def digest_of(name: str, simulator: Path) -> str:
    options, files = RUNS[name]
    written = b""
    for deployment in DEPLOYMENTS:
        with tempfile.TemporaryDirectory(prefix="reference-") as folder:
            scenario = f"{COMMON} {deployment} {options}".split()
            done = subprocess.run([simulator, *IN_BULK, *scenario, f"--out={folder}"],
                                  capture_output=True, text=True)
            if done.returncode != 0:
                raise ValueError(f"the reference run '{name}' failed: {done.stderr.strip()}")
            written += b"".join(Path(folder, file).read_bytes() for file in files)
    return short_hash(written)
