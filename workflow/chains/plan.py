# SPDX-License-Identifier: MIT
"""What the simulations of the study `chains` are told."""

from typing import Any

# What is known of a chain by the shipped detectors.
WAYS = {
    "home": "on Raft", "shipped": "on Tendermint, pretrained", "healthy": "after ten healthy minutes",
    "episodes": "after 20 labelled failures of each kind", "trained": "trained on Tendermint alone",
}
SPLITS = ["train", "test", "healthy"]
WARM_UP_S = 40  # before the first fault
VOTES = "cosmos-sdk:window=2,missed=2"  # no vote in the last two blocks


def run_options(settings: dict[str, Any], run: Any) -> str:
    """A run with random faults, or without any."""
    seed = settings["first_seed"] + 10000 * settings["networks"][run.chain_network]
    seed += 1000 * SPLITS.index(run.chain_split)
    seed += int(run.chain_place)
    faults = "" if run.chain_split == "healthy" else "--random-faults"
    length = settings["healthy_s" if run.chain_split == "healthy" else "run_s"]
    return " ".join([settings["options"], settings["protocols"][run.chain_protocol],
                     f"--topology={run.chain_network}", f"--duration={length}s", f"--RngRun={seed}", faults])


def watch_options(settings: dict[str, Any], preset: str) -> str:
    """A chain that is healthy at first; then one validator after the other crashes."""
    watch = settings["watch"]
    lasts = watch["presets"][preset]
    first = WARM_UP_S + watch["healthy_s"]
    faults = [
        f"--fault=host-crash@{first + 2 * lasts * place}s+{lasts}s:node={2 + place}"
        for place in range(watch["crashes"])
    ]
    detectors = [f"--detector={name}" for name in watch["detectors"]]
    return " ".join([f"--preset={preset}", f"--duration={first + 2 * lasts * watch['crashes']}s",
                     f"--RngRun={settings['first_seed'] + 90000}", watch["options"], *detectors, *faults])


def votes_options(settings: dict[str, Any], network: str) -> str:
    """Cut links, crashes and hanging disks, in turns."""
    votes = settings["votes"]
    crash, stall = "host-crash@{span}:node={node}", "disk-stall@{span}:node={node}"
    kinds = ["partition@{span}:cut={node}-{next}", crash, stall]
    faults = []
    for place in range(len(kinds) * votes["faults"]):
        node = 1 + place // len(kinds) % 7
        span = f"{WARM_UP_S + place * votes['gap_s']}s+{votes['fault_s']}s"
        faults.append("--fault=" + kinds[place % len(kinds)].format(span=span, node=node, next=1 + node % 7))
    duration = WARM_UP_S + len(faults) * votes["gap_s"]
    seed = settings["first_seed"] + 81000 + settings["networks"][network]
    return " ".join([settings["options"], settings["protocols"]["tendermint"], f"--topology={network}",
                     f"--duration={duration}s", f"--RngRun={seed}", "--detector=phi-gaussian",
                     f"--detector={VOTES}", "--detector=neural:model=models/core.ncm",
                     "--detector=neural:model=models/witness.ncm", *faults])
