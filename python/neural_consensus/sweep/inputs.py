"""The options that a run gets beside its command line, from INI files and presets."""

import json
import os
import re
from collections.abc import Iterator, Sequence
from functools import lru_cache
from pathlib import Path

from neural_consensus.importers.text import read_settings

Option = tuple[str, str]  # name and value

BEFORE_COMMENT = re.compile(r"""(?:"[^"]*"?|'[^']*'?|(?<=\S);|[^#;"'])*""")
AS_CONFIG_STORE = re.compile(r"(?:default|global)\s+([^=\s]\S*)\s*(.*)")  # the lines of ns-3's ConfigStore
AS_INI = re.compile(r"(?:--)?([^=]*?)\s*=\s*(.*)")


def located(name: str, shipped: Sequence[Path]) -> str:
    """The user's file, or else one in the folders of shipped files; empty if there is none."""
    places = [name, *(os.path.join(folder, name) for folder in shipped)]
    return next((place for place in places if os.path.isfile(place)), "")


def options_of_ini(text: str) -> Iterator[Option]:
    for line in re.split("[\r\n]", text):
        kept = BEFORE_COMMENT.findall(line)[0].strip()
        if found := AS_CONFIG_STORE.fullmatch(kept) or AS_INI.fullmatch(kept):
            yield found[1].lower(), re.sub(r"""^(["'])(.*)\1$""", r"\2", found[2])


def options_of_summary(text: str) -> Iterator[Option]:
    for name, value in json.loads(text)["options"].items():
        for each in value if isinstance(value, list) else [value]:
            yield name, str(each)


@lru_cache(maxsize=None)
def options_in(path: str) -> tuple[Option, ...]:
    """Of an INI file or a summary.json, as programs/options/config-file.cc reads them. A damaged summary has
    none: the program says what is wrong with it."""
    text = read_settings(path)
    try:
        return tuple(options_of_summary(text) if text.lstrip().startswith("{") else options_of_ini(text))
    except (ValueError, KeyError, AttributeError, RecursionError):
        return ()


def config_of(option: Option, shipped: Sequence[Path]) -> str:
    """The INI file that --config or --preset stands for; empty for other options."""
    name, value = option
    if name == "preset":
        return located(f"configs/presets/{value}.ini", shipped) if shipped else ""
    return located(value, shipped) if name == "config" else ""


def options_behind(option: Option, shipped: Sequence[Path]) -> tuple[Option, ...]:
    """Those that --config or --preset stands for."""
    path = config_of(option, shipped)
    return options_in(path) if path else ()
