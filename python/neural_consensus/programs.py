# SPDX-License-Identifier: MIT
"""Where the C++ programs are: in the build of a checkout, beside an installed package, or on the PATH."""

import functools
import importlib
import os
import shutil
import subprocess
import sys
from pathlib import Path

from neural_consensus.importers.program import stop

# For consensus-scenario and election-trials in bulk: without the IP stack wherever that applies.
IN_BULK = ("--quiet", "--stack=auto")
PACKAGES = Path(__file__).resolve().parents[1]
CHECKOUT = PACKAGES.parent if (PACKAGES.parent / "scripts/build.sh").exists() else None


def fetch(script: str, what: str) -> bool:
    """Has a script of the checkout install or build something; whether there is one, and it did."""
    if not CHECKOUT or "NC_PROGRAMS" in os.environ:
        return False
    if {"-h", "--help"} & set(sys.argv[1:]):
        stop(f"--help installs and builds nothing, and this tool needs `scripts/{script} {what}` first")
    done = subprocess.run([CHECKOUT / "scripts" / script, what], stdout=sys.stderr)
    importlib.invalidate_caches()
    return done.returncode == 0


def folder_of_programs() -> Path:
    """Where those of this checkout or installation are, unless the variable NC_PROGRAMS names another."""
    # An installation has the packages in PREFIX/lib/python3/dist-packages.
    beside = CHECKOUT / "build/bin" if CHECKOUT else PACKAGES.parent.parent.parent / "bin"
    return Path(os.environ.get("NC_PROGRAMS", beside)).absolute()


@functools.cache
def program(name: str) -> str:
    """Its path, or the end with one line."""
    path = folder_of_programs() / name
    if path.exists() or (fetch("build.sh", name) and path.exists()):
        return str(path)
    return shutil.which(name) or stop(
        f"needs the program {name}, which is not on the PATH: the Debian package and cmake --install bring "
        "it")


def shipped(name: Path) -> Path:
    """The user's file, or else one that came with the simulator, such as configs/sweeps/detectors.yaml."""
    if name.exists():
        return name
    own = Path(program("consensus-scenario")).resolve().parents[1] / "share/neural-consensus" / name
    return own if own.exists() else name


def with_package() -> dict[str, str]:
    """The environment in which another Python finds this package, wherever it is."""
    return os.environ | {"PYTHONPATH": os.pathsep.join(filter(None,
                                                              [str(PACKAGES), os.environ.get("PYTHONPATH")]))}
