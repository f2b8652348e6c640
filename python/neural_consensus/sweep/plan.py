"""The file of a sweep: which runs it asks for, and what the picture shows."""

import hashlib
import itertools
import json
import math
import os
import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from functools import lru_cache
from pathlib import Path
from typing import NamedTuple

import yaml  # type: ignore

from neural_consensus.messages import TOO_DEEP
from neural_consensus.progress import say
from neural_consensus.sweep.figures import FIGURES
from neural_consensus.sweep.inputs import options_behind
from neural_consensus.sweep.trials import Trials
from neural_consensus.texts import seconds

KEYS = ("options", "seeds", "plot", "program")
PLOT_KEYS = ("x", "y", "panels")
MOST_SEEDS = 10000
MANY_VALUES = 100  # whose check takes long enough to be announced
MOST_VALUES = 10000  # of an option
MOST_RUNS = 1_000_000
# The options that the sweep sets, and the key to give in their place.
OWN = {"RngRun": "seeds", "seed": "seeds", "out": None, "quiet": None, "help": None, "write-config": None}
USUAL_DURATION = "60s"  # the default of consensus-scenario
# They set ns-3's attributes and global values, or choose the libraries.
VARIABLES = ("NS_ATTRIBUTE_DEFAULT", "NS_GLOBAL_VALUE", "LD_LIBRARY_PATH", "LD_PRELOAD")


class Mistake(Exception):
    """What is wrong with the file, after its name and line."""


@dataclass(frozen=True)
class Value:
    """One value of an option: how tables call it, and what the program is given, any number of times."""

    label: str
    given: tuple[str, ...]
    line: int
    is_group: bool = False  # whether it sets several options, each as NAME=VALUE


class Setting(NamedTuple):
    """One option that a run gets, and the line of the file that causes it."""

    name: str
    text: str
    line: int


@dataclass(frozen=True)
class Plot:
    x: str
    y: list[str]  # empty for those that were measured of the usual ones
    panels: str


@dataclass(frozen=True)
class Run:
    labels: dict[str, str]  # of the options that vary
    seed: int
    options: list[str]


@dataclass(frozen=True)
class Sweep:
    options: dict[str, list[Value]]
    seeds: list[int]
    plot: Plot
    program: Value | None = None  # one of the user's, in place of consensus-scenario

    @property
    def varying(self) -> list[str]:
        return [name for name, values in self.options.items() if len(values) > 1]

    @property
    def is_of_protocols(self) -> bool:
        """Whether its runs may have another protocol than the default one."""
        return self.program is not None or any(setting[0] == "protocol" for chosen in self.combinations()
                                               for setting in settings_of(chosen))

    def combinations(self) -> Iterator[dict[str, Value]]:
        return (dict(zip(self.options, values)) for values in itertools.product(*self.options.values()))

    def runs(self) -> Iterator[Run]:
        for chosen in self.combinations():
            labels = {name: chosen[name].label for name in self.varying}
            for seed in self.seeds:
                yield Run(labels, seed, [*arguments(chosen), f"--RngRun={seed}"])


def settings_of(chosen: dict[str, Value]) -> Iterator[Setting]:
    """With the options of each group in its place."""
    for name, value in chosen.items():
        for given in value.given:
            option, text = given.split("=", 1) if value.is_group else (name, given)
            yield Setting(option, text, value.line)


def arguments(chosen: dict[str, Value]) -> list[str]:
    """As consensus-scenario takes them. A switch has its value, too, since its default may be true. A sweep
    or a case counts as a script, so its INI file may start code."""
    found = [f"--{name}={text}" for name, text, _ in settings_of(chosen)]
    names = {setting.name for setting in settings_of(chosen)}
    if "config" in names and "allow-code" not in names:
        found.append("--allow-code")
    return found


def mistake(node: yaml.Node, text: str) -> Mistake:
    return Mistake(f"{node.start_mark.line + 1}: {text}")


def text_of(node: yaml.Node, what: str) -> str:
    if not isinstance(node, yaml.ScalarNode) or not node.value:
        raise mistake(node, f"{what}: expected a single value")
    return node.value


def texts_of(node: yaml.Node, what: str) -> list[str]:
    """Of a list, or of a single value."""
    return [text_of(item, what) for item in (node.value if isinstance(node, yaml.SequenceNode) else [node])]


def given_of(node: yaml.Node, what: str) -> tuple[str, ...]:
    """The same as options have it: YAML knows switches as yes, True or off, too."""
    items = node.value if isinstance(node, yaml.SequenceNode) else [node]
    switches = yaml.SafeLoader.bool_values
    return tuple(str(switches[text.lower()]).lower() if item.tag == "tag:yaml.org,2002:bool" else text
                 for text, item in zip(texts_of(node, what), items))


def merged_into(node: yaml.Node, merge: yaml.Node) -> list[yaml.Node]:
    """What stands behind YAML's `<<` in a node."""
    sources = merge.value if isinstance(merge, yaml.SequenceNode) else [merge]
    if any(each.start_mark.index <= node.start_mark.index < each.end_mark.index for each in sources):
        raise mistake(node, "<<: expected an anchor outside of these lines")
    return sources


def entries(node: yaml.Node, what: str, known: tuple[str, ...] | None = None) -> dict[str, yaml.Node]:
    try:
        return _entries(node, what, known, {})
    except RecursionError:
        raise mistake(node, f"{what}: too many levels of <<") from None


def _entries(node: yaml.Node, what: str, known: tuple[str, ...] | None,
             expanded: dict[yaml.Node, dict[str, yaml.Node]]) -> dict[str, yaml.Node]:
    """Expands each node once, however often it is merged."""
    if node in expanded:
        return expanded[node]
    if not isinstance(node, yaml.MappingNode):
        raise mistake(node, f"{what}: expected lines NAME: VALUE")
    found: dict[str, yaml.Node] = {}
    merged: dict[str, yaml.Node] = {}
    for key, value in node.value:
        if key.tag == "tag:yaml.org,2002:merge":
            for source in reversed(merged_into(node, value)):  # the first one wins
                merged |= _entries(source, what, known, expanded)
            continue
        name = text_of(key, what)
        if known and name not in known:
            raise mistake(key, f"{what}: unknown key '{name}', expected {', '.join(known)}")
        if name in found:
            raise mistake(key, f"{what}: '{name}' is there twice")
        found[name] = value
    expanded[node] = merged | found
    return expanded[node]


def options_of(node: yaml.Node, what: str) -> dict[str, yaml.Node]:
    """The entries of the options or of a group."""
    found = entries(node, what)
    for name, value in found.items():
        if name in OWN:
            instead = f": give '{OWN[name]}' beside 'options'" if OWN[name] else ""
            raise mistake(value, f"{what}: the sweep sets --{name} itself{instead}")
    return found


def value_of(name: str, label: str, node: yaml.Node) -> Value:
    """What one run gets: texts for an option, or several options that change together."""
    line = node.start_mark.line + 1
    if not isinstance(node, yaml.MappingNode):
        return Value(label, given_of(node, name), line)
    group = [f"{option}={text}" for option, item in options_of(node, name).items()
             for text in given_of(item, option)]
    return Value(label, tuple(group), line, is_group=True)


def values_of(name: str, node: yaml.Node) -> list[Value]:
    """A value, a list of values, or values with names. A list in place of a value gives the option several
    times."""
    if isinstance(node, yaml.MappingNode):
        named = list(entries(node, name).items())
    else:
        items = node.value if isinstance(node, yaml.SequenceNode) else [node]
        named = [(" ".join(texts_of(item, name)) or "none", item) for item in items]
    if not named:
        raise mistake(node, f"{name}: expected at least one value")
    if len(named) > MOST_VALUES:
        raise mistake(node, f"{name}: {len(named)} values, expected at most {MOST_VALUES}")
    values = [value_of(name, label, item) for label, item in named]
    labels = set()
    for value in values:
        if value.label in labels:
            raise Mistake(f"{value.line}: {name}: '{value.label}' is there twice")
        labels.add(value.label)
    return values


def seeds_of(node: yaml.Node) -> list[int]:
    """The numbers from 1 on for a single number, or those of a list."""
    numbers = []
    for text in texts_of(node, "seeds"):
        if not re.fullmatch(r"[0-9]{1,18}", text):
            raise mistake(node, f"seeds: '{text}' is not a whole number")
        numbers.append(int(text))
    if isinstance(node, yaml.ScalarNode):
        if numbers[0] > MOST_SEEDS:
            raise mistake(node, f"seeds: expected at most {MOST_SEEDS}")
        numbers = list(range(1, numbers[0] + 1))
    if not numbers or len(set(numbers)) < len(numbers):
        raise mistake(node, "seeds: expected how many there are, or a list of different ones")
    return numbers


def plot_of(node: yaml.Node | None, options: dict[str, list[Value]]) -> Plot:
    """If the file leaves it open, x is the first option that varies, and the third one has panels."""
    given = entries(node, "plot", PLOT_KEYS) if node else {}
    vary = [name for name, values in options.items() if len(values) > 1]
    watched = [name for name in ("detector",) if name not in vary and {"detector", "act-on"} & set(options)]
    places = {}
    for place in ("x", "panels"):
        if place in given:
            places[place] = text_of(given[place], place)
            if places[place] not in vary + watched:
                expected = ", ".join(vary + watched) or "no such key, since nothing varies"
                raise mistake(given[place], f"plot: '{places[place]}' does not vary, expected {expected}")
    if "x" in places and places["x"] == places.get("panels"):
        raise mistake(given["panels"], "plot: expected different options for x and panels")
    free = [name for name in vary if name not in places.values()]
    if "x" not in places:
        places["x"] = free.pop(0) if free else ""
    if "panels" not in places:
        places["panels"] = free[1] if len(free) > 1 else ""
    typed = texts_of(given["y"], "y") if "y" in given else []
    figures = ["mistakes_per_hour" if name == "false_positives_per_hour" else name for name in typed]
    for figure in figures:
        if figure not in FIGURES:
            raise mistake(given["y"], f"plot: unknown figure '{figure}', expected {', '.join(FIGURES)}")
    return Plot(places["x"], figures, places["panels"])


def root_of(text: str, expected: str) -> yaml.Node:
    try:
        root = yaml.compose(text, Loader=yaml.SafeLoader)
    except yaml.MarkedYAMLError as error:
        mark = error.problem_mark or error.context_mark
        raise Mistake(f"{mark.line + 1 if mark else 1}: {error.problem}") from None
    except yaml.YAMLError as error:
        raise Mistake(f"1: {str(error).splitlines()[0]}") from None
    except RecursionError:
        raise Mistake(f"1: {TOO_DEEP}") from None
    if root is None:
        raise Mistake(f"1: the file is empty, expected {expected}")
    return root


def read(text: str) -> Sweep:
    """Raises a Mistake with the line."""
    root = root_of(text, ", ".join(KEYS))
    given = entries(root, "sweep", KEYS)
    if "options" not in given:
        raise mistake(root, "expected 'options' with those of consensus-scenario")
    options = {name: values_of(name, node) for name, node in options_of(given["options"], "options").items()}
    seeds = seeds_of(given["seeds"]) if "seeds" in given else [1]
    runs = len(seeds) * math.prod(map(len, options.values()))
    if runs > MOST_RUNS:
        raise mistake(given["options"], f"options and seeds make {runs} runs, expected at most {MOST_RUNS}")
    own = given.get("program")
    program = Value(text_of(own, "program"), (), own.start_mark.line + 1) if own else None
    return Sweep(options, seeds, plot_of(given.get("plot"), options), program)


def in_force(name: str, chosen: dict[str, Value], shipped: Sequence[Path]) -> Setting | None:
    """An option as the program takes it: from the command line, or else from the INI file."""
    settings = list(settings_of(chosen))
    settings += [Setting(*option, each.line) for each in settings if each.name == "config"
                 for option in options_behind((each.name, each.text), shipped)]
    return next((each for each in settings if each.name == name), None)


def seconds_of(setting: Setting) -> float:
    try:
        time = float(seconds(setting.text))
    except ValueError:
        time = -1
    if time < 0:
        raise Mistake(f"{setting.line}: {setting.name}: '{setting.text}' is not a time such as 20s or 150ms")
    return time


def load_start_in(chosen: dict[str, Value], shipped: Sequence[Path]) -> Setting | None:
    """None if clients begin with the warm-up."""
    start = in_force("load-start", chosen, shipped)
    return None if start and start.text.lower() == "warm-up" else start


def duration_in(chosen: dict[str, Value], sweep: Sweep, shipped: Sequence[Path]) -> Setting | None:
    """None if a user's program has a default of its own."""
    usual = None if sweep.program else Setting("duration", USUAL_DURATION, 1)
    return in_force("duration", chosen, shipped) or usual


def check_times(sweep: Sweep, shipped: Sequence[Path]) -> None:
    """The program cannot judge duration and load-start in a run that ends at once."""
    for chosen in sweep.combinations():
        duration = duration_in(chosen, sweep, shipped)
        start = load_start_in(chosen, shipped)
        end = seconds_of(duration) if duration else math.inf
        if duration and not end:
            raise Mistake(f"{duration.line}: duration: expected a time above 0")
        if start and seconds_of(start) >= end and duration:
            expected = f"expected a time before the end of the run at {duration.text}"
            raise Mistake(f"{start.line}: load-start: {expected}, not '{start.text}'")


def without_times(chosen: dict[str, Value], shipped: Sequence[Path]) -> list[str]:
    """The arguments for a run that ends at once. A late load stays late, which real servers refuse."""
    kept = [each for each in arguments(chosen) if not each.startswith(("--duration=", "--load-start="))]
    warm_up = in_force("warm-up", chosen, shipped)
    if warm_up and seconds_of(warm_up):
        kept = [*(each for each in kept if not each.startswith("--warm-up=")), "--warm-up=1ns"]
    start = load_start_in(chosen, shipped)
    return [*kept, f"--load-start={'1ns' if seconds_of(start) else '0s'}"] if start else kept


def check(sweep: Sweep, complaint: Callable[[list[str]], str], shipped: Sequence[Path] = ()) -> None:
    """Lets the program look at each value, next to the first values of all other options. `shipped` are the
    folders in which the program looks for files that the user does not have."""
    check_times(sweep, shipped)
    first = {name: values[0] for name, values in sweep.options.items()}
    usual = without_times(first, shipped)
    said = complaint(usual)
    if said:
        to_blame = [own for name, own in first.items() if f"--{name}'" in said or f"--{name}:" in said]
        to_blame += [value for value in first.values() if any(f'"{text}"' in said for text in value.given)]
        raise Mistake(f"{to_blame[0].line if to_blame else 1}: {said}")
    for name, values in sweep.options.items():
        if len(values) > MANY_VALUES:
            say(f"Checking {len(values)} values of {name}")
        for value in values[1:]:
            other = without_times({**first, name: value}, shipped)
            said = complaint(other) if other != usual else ""
            if said:
                raise Mistake(f"{value.line}: {said}")


def neighbours_of(chosen: dict[str, Value], sweep: Sweep, kept: str) -> Iterator[dict[str, Value]]:
    """This combination, and those that differ from it in one option other than `kept`."""
    yield chosen
    for name in sweep.varying:
        if name != kept:
            yield from ({**chosen, name: value} for value in sweep.options[name][1:])


def check_effects(sweep: Sweep, trials: Trials, shipped: Sequence[Path] = ()) -> None:
    """Refuses a value that has no effect, whichever value another option has."""
    first = {name: values[0] for name, values in sweep.options.items()}
    durations = (duration_in(chosen, sweep, shipped) for chosen in sweep.combinations())
    longest_s = max(seconds_of(duration) if duration else math.inf for duration in durations)
    for name, values in sweep.options.items():
        for value in values:
            tried = neighbours_of({**first, name: value}, sweep, name)
            runs = (without_times(chosen, shipped) for chosen in tried)
            if said := trials.unused_in_all(arguments({name: value}), runs, longest_s):
                raise Mistake(f"{value.line}: {said}")


def with_stack(options: list[str], shipped: Sequence[Path] = ()) -> list[str]:
    """Runs do without the IP stack wherever that applies, unless an option or its file names a stack."""
    given = [(name, text) for name, _, text in (each.removeprefix("--").partition("=") for each in options)]
    given += [option for each in given for option in options_behind(each, shipped)]
    return options if "stack" in dict(given) else ["--stack=auto", *options]


@lru_cache(maxsize=None)
def _digest_of(path: str, version: tuple[int, ...]) -> str:
    """`version` is only a key of the cache."""
    digest = hashlib.sha256()
    with open(path, "rb") as file:
        while piece := file.read(1 << 20):
            digest.update(piece)
    return digest.hexdigest()


def digest_of(path: str) -> str:
    """Of a file; nothing if there is none."""
    if not os.path.isfile(path):
        return ""
    status = os.stat(path)
    return _digest_of(path, (status.st_ino, status.st_size, status.st_ctime_ns))


def folder_of(options: list[str], build: str) -> str:
    """The name of a run's folder, from all that is known before the run. This includes a file that an
    option names, since ns-3 and a user's own code do not list what they read."""
    values = [option.partition("=")[2] for option in options]
    files = [digest_of(name) for value in values for name in (value, *re.split("[=,:]", value))]
    variables = [os.environ.get(name, "") for name in VARIABLES]
    return hashlib.sha256(json.dumps([build, options, files, variables]).encode()).hexdigest()[:16]
