"""Freezes the corpus, or says whether it still is as it was frozen.

python3 -m workflow.corpus.freeze FROZEN BUILD CORES SETTINGS [SHARD...]

With shards the file FROZEN is written: version and digest of the configuration, the names of the
features, and digests of what a minute in each network writes, labels and all. Without any it is
compared with what the present settings and build would make.
"""

import hashlib
import json
import sys
import tempfile
from pathlib import Path

from joblib import Parallel, delayed

from workflow.corpus.make import cache, put, simulate
from workflow.corpus.plan import digest_of, runs_of
from workflow.shared.shard import Shard, sha256_of

# On top of a run's network: all that writes a file, and faults of many kinds in a minute.
PROBE_OPTIONS = (
    "--duration=60s --random-faults --fault-gap=3s --profile=vitals --observations --oracle --heartbeat-trace"
    " --detector=fixed-timeout,phi-gaussian --node-spread=0.5 --load-shift=20s --RngRun=11"
)
PACKED = [f"{name}.csv" for name in ("faults", "heartbeats", "labels", "observations", "oracle", "roles", "suspicions")]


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


def signature(settings, build, cores):
    """What a corpus of these settings and this build is told by."""
    networks = sorted({tuple(network_of(run["options"].split())) for run in runs_of(settings)})
    probes = Parallel(n_jobs=cores)(delayed(probe)(build, list(network)) for network in networks)
    return {
        "version": settings["version"],
        "configuration": digest_of(settings),
        "features": probes[0]["features"],
        "files": {
            name: hashlib.sha256("".join(each["files"][name] for each in probes).encode()).hexdigest() for name in PACKED
        },
    }


def difference(frozen, present):
    """The first thing in which they differ, in words; nothing where they are the same."""
    for name in ("version", "configuration"):
        if frozen[name] != present[name]:
            return f"{name}: expected {frozen[name]}, not {present[name]}"
    if frozen["features"] != present["features"]:
        other = sorted(set(frozen["features"]) ^ set(present["features"])) or ["their order"]
        return f"features: expected the {len(frozen['features'])} names that it has, but {', '.join(other)} differs"
    changed = [name for name in PACKED if frozen["files"][name] != present["files"][name]]
    return f"this build writes another {', '.join(changed)}" if changed else None


def names_in(shards):
    """The names of the features, which are the same in all shards."""
    names = {}
    for path in shards:
        with Shard(path) as shard:
            names.setdefault(tuple(shard.feature_names()), path)
    if len(names) > 1:
        raise ValueError(f"{' and '.join(names.values())}: expected the same features in both")
    return list(next(iter(names)))


def main(path, build, cores, settings, *shards):
    """Returns what is wrong, in a line, or nothing."""
    frozen = json.loads(Path(path).read_text()) if Path(path).exists() else None
    if not frozen and not shards:
        return f"{path}: expected this file: nothing is frozen yet"
    present = signature(json.loads(settings), build, int(cores))
    found = frozen and difference(frozen, present)
    if not shards:
        return found and f"{path}: {found}"
    if names_in(shards) != present["features"]:
        return f"{shards[0]}: expected the features of this build: make the corpus anew"
    if found and frozen["version"] == present["version"]:
        return f"{path}: version {frozen['version']} is frozen: {found}: raise the version to freeze another corpus"
    Path(path).write_text(json.dumps(present, indent=1) + "\n")
    return None


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
