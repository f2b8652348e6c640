# SPDX-License-Identifier: MIT
"""The runs of the acceptance of which only the incidents count."""

from collections.abc import Iterator
from typing import NamedTuple

from neural_consensus.compare import cases
from neural_consensus.compare.comparison import Case
from neural_consensus.recording import RADIOS
from workflow.shared.presets import Settings, case_of

SHORT_WARM_UP_S = 15
BEFORE_FAULT_S, AFTER_FAULT_S = 3, 5


class Trial(NamedTuple):
    group: str
    case: Case
    seed: int
    hours: float = 0  # of a healthy run


def recordings_of(settings: Settings) -> list[Case]:
    """Those whose files are at hand."""
    return [Case(name, tuple(option.format(data=settings["data"]) for option in text.split()))
            for name, text in settings["recordings"].items()
            if text and (settings["data"] or "{data}" not in text)]


def healthy_trials(settings: Settings, seeds: range) -> Iterator[Trial]:
    groups = {f"healthy {group}": cases.of_file(group) for group in settings["healthy_cases"]}
    groups |= {"healthy unusual": [case_of(name, text) for name, text in settings["unusual"].items() if text],
               "recordings": recordings_of(settings),
               "validators": [case_of("validators", settings["validators"])]}
    times = (f"--warm-up={settings['warm_up_s']}s", f"--duration={settings['healthy_s']}s")
    for group, own in groups.items():
        for case in own:
            for seed in seeds:
                yield Trial(group, Case(case.name, case.options + times), seed, settings["healthy_s"] / 3600)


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


def trials_on_radios(settings: Settings, seeds: range) -> Iterator[Trial]:
    """Faults of links on recorded networks, where a model that is calm may also be blind."""
    for case in recordings_of(settings):
        for fault in settings["link_faults"] if (case.value_of("topology") or "").startswith(RADIOS) else []:
            options = case.options + options_of(fault, settings["warm_up_s"], settings["fault_s"])
            for seed in seeds_of_probe(settings, seeds):
                yield Trial("recorded links", Case(f"{fault} on {case.name}", options), seed)


def trials_beside_oracle(settings: Settings, seeds: range) -> Iterator[Trial]:
    """Random faults on the standard cases, with many of those that are easily missed."""
    options = (*settings["faint"].split(), "--oracle", "--incidents", f"--warm-up={settings['warm_up_s']}s",
               f"--duration={settings['duration_s']}s")
    for case in cases.of_file("standard") if settings["faint"] else []:
        for seed in seeds:
            yield Trial("faint", Case(case.name, case.options + options, seed_key=f"faint {case.name}"), seed)
