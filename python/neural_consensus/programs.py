# SPDX-License-Identifier: MIT
"""Where the C++ programs are: in an ns-3 tree, a checkout's build or an installation, or on the PATH."""

import functools
import importlib
import os
import shutil
import subprocess
import sys
from pathlib import Path

from neural_consensus import ns3_tree
from neural_consensus.messages import note, stop

# For consensus-scenario and election-trials in bulk: without the IP stack wherever that applies.
IN_BULK = ("--quiet", "--stack=auto")
PACKAGES = Path(__file__).resolve().parents[1]
CHECKOUT = PACKAGES.parent if (PACKAGES.parent / "scripts/build.sh").exists() else None
# An installation has the packages in PREFIX/lib/python3/dist-packages.
BESIDE = CHECKOUT / "build/bin" if CHECKOUT else PACKAGES.parent.parent.parent / "bin"


def fetch(script: str, what: str) -> bool:
    """Has a script of the checkout install or build something; whether there is one, and it did."""
    if not CHECKOUT or "NC_PROGRAMS" in os.environ:
        return False
    if {"-h", "--help"} & set(sys.argv[1:]):
        stop(f"--help installs and builds nothing, and this tool needs `scripts/{script} {what}` first")
    done = subprocess.run([CHECKOUT / "scripts" / script, what], stdout=sys.stderr)
    importlib.invalidate_caches()
    return done.returncode == 0


@functools.cache
def tree_in_use() -> ns3_tree.Tree | None:
    """The ns-3 tree whose programs the tools take. NC_NS3_TREE names it, or none if it is empty."""
    named = os.environ.get("NC_NS3_TREE")
    if "NC_PROGRAMS" in os.environ or named == "":
        return None
    if named and not ns3_tree.has_module(Path(named).resolve(), None):
        stop(f"NC_NS3_TREE: expected an ns-3 tree with this module, not {named}")
    own = ns3_tree.find(CHECKOUT) if CHECKOUT else None
    tree = ns3_tree.Tree(Path(named).resolve()) if named else own or ns3_tree.find(None)
    if not tree:
        return None
    # Other programs give way only to the configured tree of this very checkout.
    if not named and (BESIDE / "consensus-scenario").exists() and not (own and tree.programs):
        if tree.programs:
            note(f"the programs are those of {BESIDE}; NC_NS3_TREE={tree.top} takes those of this tree")
        os.environ["NC_NS3_TREE"] = ""
        return None
    os.environ["NC_NS3_TREE"] = str(tree.top)  # for jobs in other folders
    return tree


def folder_of_programs() -> Path:
    """Those of this checkout or installation, unless the variable NC_PROGRAMS names others."""
    return Path(os.environ.get("NC_PROGRAMS", BESIDE)).absolute()


def shipped_with(simulator: str) -> list[Path]:
    """The folders of shipped files. A program of the user's may stand anywhere, and uses this tool's."""
    tree = tree_in_use()
    tops = [Path(simulator).resolve().parents[1],
            tree.output if tree else folder_of_programs().resolve().parent]
    return [top / "share/neural-consensus" for top in dict.fromkeys(tops)]


def program_of_tree(tree: ns3_tree.Tree, name: str) -> str:
    """This never calls scripts/build.sh, which would bring a second ns-3."""
    if name in tree.programs:
        return str(tree.built(name))
    remedy = ("an ns-3 tree does not build it, but `scripts/build.sh` does" if tree.programs
              else f"run `./ns3 configure` with this module in {tree.top}")
    found = shutil.which(name, path=BESIDE) or shutil.which(name)
    return found or stop(f"needs the program {name}: {remedy}")


@functools.cache
def program(name: str) -> str:
    """Its path, or the end with one line."""
    if tree := tree_in_use():
        return program_of_tree(tree, name)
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
    files = (folder / name for folder in shipped_with(program("consensus-scenario")))
    return next(filter(Path.exists, files), name)


def with_package() -> dict[str, str]:
    """The environment in which another Python finds this package, wherever it is."""
    return os.environ | {"PYTHONPATH": os.pathsep.join(filter(None,
                                                              [str(PACKAGES), os.environ.get("PYTHONPATH")]))}
