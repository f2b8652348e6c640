# SPDX-License-Identifier: MIT
"""The runs of the acceptance of which only the incidents count."""

from collections.abc import Iterator
from itertools import product
from typing import NamedTuple

from neural_consensus.compare import cases
from neural_consensus.compare.comparison import Case, Comparison
from neural_consensus.recording import RADIOS
from workflow.shared.presets import Settings, case_of, seeds_of

SHORT_WARM_UP_S = 15
BEFORE_FAULT_S, AFTER_FAULT_S = 3, 5


class Trial(NamedTuple):
    group: str
    case: Case
    seed: int
    hours: float = 0  # of a long run


def radios_of(measurement: str) -> str:
    """The file that the study `recordings` makes."""
    return f"results/recordings/radios/{measurement}-times-1.csv"


def long_trials(settings: Settings, part: str) -> Iterator[Trial]:
    """The part is `random`, with the faults of compare, or `healthy`."""
    groups = {"simulated": [case for file in settings["cases"] for case in cases.of_file(file)],
              "recorded": [case_of(name, f"--topology={RADIOS}{radios_of(name)}")
                           for name in settings["recorded"]]}
    options: tuple[str, ...] = (f"--warm-up={settings['warm_up_s']}s", f"--duration={settings['long_s']}s")
    if part == "random":
        options += Comparison.faults
    else:
        groups["unusual"] = [case_of(name, text) for name, text in settings["unusual"].items() if text]
    for group, own in groups.items():
        runs = settings["runs_of_recording" if group == "recorded" else "runs_of_case"]
        for case, seed in product(own, seeds_of(settings, runs)):
            seeded = Case(case.name, case.options + options, seed_key=f"{part} {case.name}")
            yield Trial(f"{part} {group}", seeded, seed, settings["long_s"] / 3600)


def trials_of_noisy_disks(settings: Settings) -> Iterator[Trial]:
    """The disks of five servers turn slow one after the other."""
    disks, turn_s = settings["noisy_disks"], 2 * settings["fault_s"]
    faults = [f"--fault=slow-disk@{5 + turn * turn_s}s+{settings['fault_s']}s:node={turn % 5 + 1}"
              for turn in range(disks["faults"])]
    case = case_of("noisy-disks", disks["options"], f"--warm-up={settings['warm_up_s']}s",
                   f"--duration={len(faults) * turn_s}s", *faults)
    for seed in seeds_of(settings, disks["runs"]):
        yield Trial("noisy disks", case, seed)


def option_of(word: str, length_s: float) -> str:
    """A word of a listed fault is a fault without its times, or an option."""
    kind, colon, keys = word.partition(":")
    return word if word.startswith("--") else f"--fault={kind}@{BEFORE_FAULT_S}s+{length_s}s{colon}{keys}"


def options_of(fault: str, warm_up_s: float, length_s: float) -> tuple[str, ...]:
    """Of a run with one listed fault."""
    return (f"--warm-up={warm_up_s}s", f"--duration={BEFORE_FAULT_S + length_s + AFTER_FAULT_S}s",
            *(option_of(word, length_s) for word in fault.split()))


def seeds_of_probe(settings: Settings, seeds: range) -> range:
    return range(seeds.start, max(seeds.stop, seeds.start + settings["least_probe_runs"]))


def trials_of_faults(settings: Settings, seeds: range) -> Iterator[Trial]:
    for group, length_s, own_seeds in (("listed", settings["fault_s"], seeds_of_probe(settings, seeds)),
                                       ("lasting", settings["lasting_s"], seeds)):
        for fault in settings[group]:
            for topology in [""] if "--topology=" in fault else settings["topologies"]:
                network = [f"--topology={topology}"] if topology else []
                for seed in own_seeds:
                    warm_up_s = SHORT_WARM_UP_S if group == "listed" and seed % 2 else settings["warm_up_s"]
                    options = (*network, *options_of(fault, warm_up_s, length_s))
                    yield Trial(group, Case(fault, options, seed_key=f"{fault} {topology}"), seed)
