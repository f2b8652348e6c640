# SPDX-License-Identifier: MIT
"""Adds the public names of checkouts to test/compatibility/names.txt: public_names.py CHECKOUT..."""

import json
import re
import subprocess
import sys
from collections import defaultdict
from pathlib import Path

LIST = Path(__file__).parents[2] / "compatibility/names.txt"
CTAGS = ["ctags-universal", "--options=NONE", "--output-format=json", "--language-force=C++",
         "--kinds-C++=+pxN-d", "--fields=+aiK", "-f", "-"]
Name = tuple[str, str, str]  # the header as it is installed, a class or namespace, and a name in that


class Headers:
    """The installed headers of a checkout, in whichever folders they are."""

    def __init__(self, checkout: Path) -> None:
        module = checkout / "contrib/neural-consensus"
        paths = [module / path
                 for path in re.findall(r"^ +(\S+\.h)$", (module / "headers.cmake").read_text(), re.M)]
        self.includes = {
            f"ns3/{path.name}": [f"ns3/{Path(each).name}"
                                 for each in re.findall(r'#include "(.+)"', path.read_text())]
            for path in paths}
        printed = subprocess.run([*CTAGS, *paths], capture_output=True, text=True, check=True).stdout
        tags = [json.loads(line) for line in printed.splitlines()]
        private = tuple(f"{tag['scope']}::{tag['name']}::" for tag in tags if tag.get("access") == "private")
        self.names: set[Name] = set()
        self.sources: dict[str, list[str]] = {}  # of a class its bases, and of an alias its type
        for tag in tags:
            scope, name = tag.get("scope", ""), tag["name"].replace(" ", "")
            if (tag.get("access") == "private" or f"{scope}::".startswith(private) or "__anon" in scope + name
                    or tag["kind"] == "namespace" or tag.get("scopeKind") == "function"
                    or name.lstrip("~") == scope.split("::")[-1]):
                continue
            self.names.add((f"ns3/{Path(tag['path']).name}", scope or "::", name))
            types = tag.get("typeref" if tag["kind"] == "typedef" else "inherits") or ""
            self.sources[f"{scope}::{name}"] = re.findall(r"[\w:]+", types.removeprefix("typename:"))
        for header in set(self.includes) - {name[0] for name in self.names}:  # it only leads to others
            self.names |= {(header, scope, name) for other, scope, name in self.names
                           if other in self.includes[header]}

    def offers(self, header: str, scope: str, name: str) -> bool:
        """The name may have moved into an included header or a base class, or behind an alias."""
        if (header, scope, name) in self.names:
            return True
        headers, scopes = [header], [scope]
        for each in headers:
            headers += set(self.includes.get(each, [])) - set(headers)
        for each in scopes:
            ends = tuple(f"::{source}" for source in self.sources.get(each, []))
            scopes += {other for other in self.sources if f"::{other}".endswith(ends)} - set(scopes)
        return any((one, other, name) in self.names for one in headers for other in scopes)


def promised() -> set[Name]:
    rows = map(str.split, LIST.read_text().splitlines())
    return {(header, scope, name) for header, scope, *names in rows for name in names}


def main() -> None:
    rows = defaultdict(list)
    for header, scope, name in sorted(promised().union(*(Headers(Path(top)).names for top in sys.argv[1:]))):
        rows[header, scope].append(name)
    LIST.write_text("".join(" ".join([*key, *names]) + "\n" for key, names in rows.items()))


if __name__ == "__main__":
    main()
