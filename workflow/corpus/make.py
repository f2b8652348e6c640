"""Makes a shard of the corpus: simulates a run and packs what it wrote, or takes what was made before.

python3 -m workflow.corpus.make SHARD THINNING ATTRIBUTES BUILD OPTION...

Shards are kept outside of the checkout, in ~/.cache/neural-consensus/corpus (or below
XDG_CACHE_HOME), by what they follow from: the options of the run, and what the programs write. The
latter is told by a short run in the same network, so that a build that writes the same files takes the
same shards.
"""

import hashlib
import json
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from neural_consensus.programs import IN_BULK
from workflow.corpus import pack
from workflow.shared import shard
from workflow.shared.shard import sha256_of

PROGRAM = "build/bin/consensus-scenario"
# On top of a run's network: all that writes a file, and faults of many kinds in a minute.
PROBE_OPTIONS = (
    "--duration=60s --random-faults --fault-gap=3s --profile=vitals --observations --oracle --heartbeat-trace"
    " --detector=fixed-timeout,phi-gaussian --node-spread=0.5 --load-shift=20s --RngRun=11"
)
PACKED = [f"{name}.csv" for name in ("faults", "heartbeats", "labels", "observations", "oracle", "roles", "suspicions")]


def cache():
    base = os.environ.get("XDG_CACHE_HOME") or os.path.expanduser("~/.cache")
    return Path(base) / "neural-consensus" / "corpus"


def simulate(options, folder):
    subprocess.run([PROGRAM, *IN_BULK, *options, f"--out={folder}"], check=True)


def network_of(options):
    return [option for option in options if option.startswith(("--topology", "--random-network"))]


def probe(build, network):
    """What a minute in such a network writes: the names of the features, and digests of the files that a
    shard is packed from. Remembered for a build."""
    known = cache() / "probes" / f"{hashlib.sha256(f'{build} {network}'.encode()).hexdigest()}.json"
    if not known.exists():
        with tempfile.TemporaryDirectory() as folder:
            simulate([*PROBE_OPTIONS.split(), *network], folder)
            with (Path(folder) / "observations.csv").open() as rows:
                features = rows.readline().strip().split(",")[3:]
            found = {"features": features, "files": {name: sha256_of(Path(folder) / name) for name in PACKED}}
        put(known, lambda path: Path(path).write_text(json.dumps(found)))
    return json.loads(known.read_text())


def put(path, write):
    """Has a file written, which gets its name when it is complete."""
    path.parent.mkdir(parents=True, exist_ok=True)
    unfinished = f"{path}.{os.getpid()}"
    write(unfinished)
    os.replace(unfinished, path)


def make(path, thinning, attributes, build, options):
    scripts = [Path(module.__file__).read_text() for module in (pack, shard)]
    recipe = [thinning, attributes, options, probe(build, network_of(options))["files"], scripts]
    kept = cache() / f"{hashlib.sha256(json.dumps(recipe).encode()).hexdigest()}.h5"
    if not kept.exists():
        with tempfile.TemporaryDirectory() as folder:
            simulate(options, folder)
            put(kept, lambda unfinished: pack.pack(folder, unfinished, attributes, thinning))
    put(Path(path), lambda unfinished: shutil.copyfile(kept, unfinished))


if __name__ == "__main__":
    shard_file, one_in, given, build_digest, *run_options = sys.argv[1:]
    make(shard_file, float(one_in), json.loads(given), build_digest, run_options)
