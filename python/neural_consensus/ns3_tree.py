# SPDX-License-Identifier: MIT
"""The source tree of ns-3 that has this module, and the programs that it builds."""

import ast
import os
import re
import subprocess
import sys
from pathlib import Path

from neural_consensus.messages import stop

MODULE = "neural-consensus"
EXTERNAL = "ns-3-external-contrib"


class Tree:
    """As its last `./ns3 configure` has left it."""

    def __init__(self, top: Path) -> None:
        self.top = top
        # ns-3 writes this file for its own scripts, with a line NAME = VALUE in Python for each setting.
        lock = top / f".lock-ns3_{sys.platform}_build"
        settings = dict(re.findall(r"^(\w+) = (.*)$", lock.read_text() if lock.exists() else "", re.M))
        self.output = top / ast.literal_eval(settings.get("out_dir", "'build'"))
        version, profile = (re.escape(ast.literal_eval(settings.get(key, "''")))
                            for key in ("VERSION", "BUILD_PROFILE"))
        self.programs: dict[str, Path] = {}
        for path in map(Path, ast.literal_eval(settings.get("ns3_runnable_programs", "[]"))):
            name = re.fullmatch(f"ns{version}-(.+?)(-{profile})?", path.name)
            if name and path.parent in (self.output / "contrib" / MODULE, self.output / "src" / MODULE):
                self.programs[name[1]] = path

    def built(self, name: str) -> Path:
        """One of its programs, which it builds if that is missing."""
        path = self.programs[name]
        if not path.exists() and not {"-h", "--help"} & set(sys.argv[1:]):
            subprocess.run([sys.executable, "ns3", "build", name], cwd=self.top, stdout=sys.stderr)
        if not path.exists():
            stop(f"needs the program {name}: run `./ns3 build {name}` in {self.top}")
        return path


def has_module(top: Path, checkout: Path | None) -> bool:
    """Whether a folder is a tree with that checkout, or with any if the tools are not in a checkout."""
    return os.path.isfile(top / "ns3") and any(
        module.is_dir() and (not checkout or module.resolve().is_relative_to(checkout))
        for module in (top / "contrib" / MODULE, top / "src" / MODULE, top.parent / EXTERNAL / MODULE))


def find(checkout: Path | None) -> Tree | None:
    """The tree around the working directory, or else around or beside the checkout."""
    places = [Path.cwd(), *Path.cwd().parents]
    if checkout and checkout.parent.name == EXTERNAL:
        places += sorted(checkout.parent.parent.iterdir())
    elif checkout:
        places.append(checkout.parent.parent)
    trees = [Tree(top) for top in places if has_module(top, checkout)]
    return max(trees, key=lambda tree: bool(tree.programs)) if trees else None
