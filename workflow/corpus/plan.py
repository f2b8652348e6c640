"""Which runs a corpus is made of: follows from the configuration alone."""

import hashlib
import json
import random
from typing import Any

from workflow.generator.training import draw_training_run
from workflow.shared.settings import families_of, overlaid

SPLITS = ["train", "validation", "test"]
OPEN_SPLITS = SPLITS[:2]  # the shards of the others lie in a folder lockbox/ of their own
PARTS = ["faults", "fault-free", "degradations"]
# Seeds of a family, a part and a split never meet those of another.
SEEDS_OF_FAMILY = 100_000
SEEDS_OF_PART = 30_000
SEEDS_OF_SPLIT = 10_000
RADIOS = "--topology=radios:"


def count_of(runs, family, settings):
    """At least one where there are to be any."""
    if runs == 0:
        return 0
    count = runs * family.get("share", 1) * settings["scale"]
    return max(1, int(count + 0.5))


def drawn_options(ranges, seed):
    """Options that each run of a family draws for itself, log-uniform: as low, high, unit."""
    source = random.Random(seed)
    return [f"--{name}={low * (high / low) ** source.random():.4g}{unit}" for name, (low, high, unit) in ranges.items()]


def options_in_turn(settings: dict[str, Any], family: dict[str, Any], part: str, seed: int, place: int,
                    turn: int) -> list[str]:
    """The runs of a family that is not drawn take turns in sizes and mixes of faults."""
    clusters = family.get("clusters", settings["clusters"])
    options = [family["network"], clusters[turn % len(clusters)], settings["parts"][part]["options"]]
    options += drawn_options(family.get("draws", {}), seed)
    if part == "faults":
        if "--random-faults" not in settings["parts"][part]["options"] and "generator" in settings:
            options.append("--random-faults")  # a family of the user's beside the drawn ones
        # In steps of two, so that sizes and mixes are not tied to each other.
        mixes = settings["fault_mixes"]
        options += [f"--fault-gap={family['fault_gap']}", mixes[(turn * 2 + place) % len(mixes)]]
    if part != "fault-free":
        options.append(settings["fault_lanes"][turn % len(settings["fault_lanes"])])
    return options


def runs_of(settings):
    """All runs, each with its name, part, family, split, seed, and the options that make it."""
    runs = []
    for place, name in enumerate(families_of(settings)):
        family = settings["catalogue"][name]
        for part, plan in settings["parts"].items():
            turn = place  # so that all sizes, and all mixes of faults, occur in each split of some family
            for split, number in plan["runs"].items():
                first = (
                    settings["first_seed"]
                    + family["number"] * SEEDS_OF_FAMILY
                    + PARTS.index(part) * SEEDS_OF_PART
                    + SPLITS.index(split) * SEEDS_OF_SPLIT
                    + 1
                )
                is_drawn = family.get("drawn") and part == "faults"
                shapes = [family] * count_of(number, family, settings)
                if is_drawn:
                    shapes += [settings["long"]] * round(len(shapes) * settings["long"]["share"])
                for seed, shape in enumerate(shapes, first):
                    duration = shape.get("run_s", settings["run_s"])
                    if is_drawn:
                        generator = overlaid(settings["generator"], shape.get("generator", {}))
                        topologies = family.get("topologies", [name])
                        topology = topologies[seed % len(topologies)]
                        options = [*draw_training_run(generator, topology, duration, seed), plan["options"]]
                    else:
                        options = options_in_turn(settings, family, part, seed, place, turn)
                    options.append(f"--duration={duration}s --RngRun={seed}")
                    runs.append(
                        {
                            "name": f"{'' if split in OPEN_SPLITS else 'lockbox/'}{part}/{name}-{seed}",
                            "part": part,
                            "family": name,
                            "split": split,
                            "seed": seed,
                            "duration_s": float(duration),
                            "options": " ".join(option for option in options if option),
                        }
                    )
                    turn += 1
    return runs


def radios_in(options: list[str]) -> list[str]:
    """The files of recorded radios that a run reads."""
    return [option.removeprefix(RADIOS) for option in options if option.startswith(RADIOS)]


def digest_of(settings):
    """Of the generator's configuration: what is made is the same where this is the same."""
    return hashlib.sha256(json.dumps(settings, sort_keys=True).encode()).hexdigest()
