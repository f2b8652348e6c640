"""What was built: results of other programs are made anew."""

import hashlib
from pathlib import Path

PROGRAMS = "build/bin"
# For runs whose classes nobody reads. Unlike the key classes=0, it leaves the names of detectors alone.
SUSPICIONS_ALONE = "--ns3::NeuralFailureDetector::Classes=false"
# By their names, so that a program of a user's own changes nothing.
BUILT = [f"bin/{name}" for name in (
    "adapt-detector", "consensus-scenario", "evaluate-detector", "replay-detectors", "train-detector",
    "train-forecast",
)]


def build_of_programs() -> str:
    """A digest of the programs that simulate and judge, of their library, and of the shipped models."""
    digest = hashlib.sha256()
    for pattern in (*BUILT, "lib/libneural-consensus*.so", "share/neural-consensus/models/*.ncm"):
        for path in sorted(Path("build").glob(pattern)):
            digest.update(path.read_bytes())
    return digest.hexdigest()
