"""Makes a shard of the corpus: simulates a run and packs what it wrote, or takes what was made before.

python3 -m workflow.corpus.make SHARD THINNING ATTRIBUTES BUILD OPTION...

Shards are kept outside of the checkout, in ~/.cache/neural-consensus/corpus (or below
XDG_CACHE_HOME), by what they follow from: the options of the run, its recorded radios, the build, and the
scripts that pack it.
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
from workflow.corpus.plan import radios_in
from workflow.shared import shard

PROGRAM = "build/bin/consensus-scenario"
IDLE_WARM_UP = "--load-start=0s"  # as in the runs that the pretrained models were trained on


def cache():
    base = os.environ.get("XDG_CACHE_HOME") or os.path.expanduser("~/.cache")
    return Path(base) / "neural-consensus" / "corpus"


def simulate(options, folder):
    subprocess.run([PROGRAM, *IN_BULK, IDLE_WARM_UP, *options, f"--out={folder}"], check=True)


def put(path, write):
    """Has a file written, which gets its name when it is complete."""
    path.parent.mkdir(parents=True, exist_ok=True)
    unfinished = f"{path}.{os.getpid()}"
    write(unfinished)
    os.replace(unfinished, path)


def make(path, thinning, attributes, build, options):
    scripts = [Path(module.__file__).read_text() for module in (pack, shard)]
    recipe = [thinning, attributes, options, build, scripts, *map(shard.sha256_of, radios_in(options))]
    kept = cache() / f"{hashlib.sha256(json.dumps(recipe).encode()).hexdigest()}.h5"
    if not kept.exists():
        with tempfile.TemporaryDirectory() as folder:
            simulate(options, folder)
            put(kept, lambda unfinished: pack.pack(folder, unfinished, attributes, thinning))
    put(Path(path), lambda unfinished: shutil.copyfile(kept, unfinished))


if __name__ == "__main__":
    shard_file, one_in, given, build_digest, *run_options = sys.argv[1:]
    make(shard_file, float(one_in), json.loads(given), build_digest, run_options)
