# SPDX-License-Identifier: MIT
"""The options of compare. The simulator checks those that are its own before the first run."""

import argparse
import re
from pathlib import Path

from neural_consensus.importers.options import Options
from neural_consensus.importers.program import note, stop
from neural_consensus.programs import program
from neural_consensus.sweep import plan
from neural_consensus.sweep.inputs import options_behind
from neural_consensus.sweep.runner import own_program, shipped_with
from neural_consensus.texts import seconds

HELP = """\
Compares the neural detectors with timeouts and phi accrual on simulated networks. It prints how fast and
how accurate they are, how well they classify failures and warn of crashes, and how long clients wait.
doc/evaluation.md has the method. For example:

  neural-consensus compare --topology=lan,internet --nodes=7 --loss=0.01"""
AFTER = """\
All other options are those of consensus-scenario, except --act-on: each detector acts in turn. The options
above override those of --config. Complete runs are kept, so call it again after an interruption.
Exit status: 0, 1 if runs failed, 2 for an error in the options, 130 after an interruption."""
REFUSED = dict.fromkeys(["fault", "fault-file", "random-faults", "detector"], "expected on the command line")
REFUSED["act-on"] = "each detector acts in turn, so add yours with --detector"


def parser() -> Options:
    options = Options(HELP, AFTER)
    add = options.add_argument
    add("--topology", action="append", metavar="NAMES", help="one or several, as lan,wan (default: lan)")
    add("--runs", type=int, default=3, metavar="N", help="seeds (default: 3, a quick look; 20 for a claim)")
    add("--timeout", type=seconds, default=0.5, metavar="TIME", help="one for all networks (default: 500ms)")
    add("--detector", action="append", default=[], metavar="NAMES", help="further ones, as neural:model=FILE")
    add("--program", metavar="FILE", help="one of your own with ConsensusScenarioMain(), as the simulator")
    add("--warm-up", type=seconds, default=600, metavar="TIME", help="before each run (default: 10min)")
    add("--duration", type=seconds, default=300, metavar="TIME",
        help="of the healthy runs and of those with random faults (default: 5min)")
    add("--fault", action="append", default=[], help="to classify and predict, in place of random faults")
    add("--fault-file", metavar="FILE", help="the same from a file")
    add("--random-faults", action="store_true", help="random faults beside your own")
    add("--fault-gap", default="5s", metavar="TIME", help="mean pause between random faults (default: 5s)")
    add("--seed", "--RngRun", type=int, default=1, metavar="N", help="first seed (default: 1)")
    add("--jobs", type=int, metavar="N", help="runs at a time (default: the cores)")
    add("--out", type=Path, default="results/compare", metavar="DIR", help="default: results/compare")
    options.set_defaults(slurm=False, per_job=1)
    return options


def detectors_in(texts: list[str]) -> list[str]:
    """A comma begins the next detector, unless a key follows it."""
    return [each for text in texts for each in re.split(r",(?![^,:]*=)", text)]


def networks_in(texts: list[str]) -> dict[str, list[str]]:
    """The option of each network by its name. Commas also occur in wan:REGION,... and in names of files."""
    names = [each for text in texts for each in ([text] if Path(text).is_file() else
                                                 re.findall(r"[^,:]*:.*|[^,]+", text) or [text])]
    return {name: [f"--topology={name}"] for name in names}


def parse() -> argparse.Namespace:
    options = parser()
    given, others = options.parse_known_args()
    for name in ("runs", "timeout", "duration", "warm_up", "jobs"):
        if getattr(given, name) is not None and not 0 < getattr(given, name) < float("inf"):
            options.error(f"argument --{name.replace('_', '-')}: expected a value above 0")
    own = given.program
    given.program = own_program(own) if own else program("consensus-scenario")
    if not given.program:
        stop(f"--program: expected '{own}' to be a program: build it first")

    words = [part for word in others for part in word.split("=", 1)]
    named = [(name[2:], value) for name, value in zip(words, [*words[1:], ""]) if name.startswith("--")]
    behind = [each for option in named for each in options_behind(option, shipped_with(given.program))]
    for name, value in named + behind if "config" in dict(named) else named:  # presets have detectors
        if name in REFUSED and value not in ("", "false", "0"):
            stop(f"{name}={value}: {REFUSED[name]}")
    usual = dict(behind).get("topology", Path(own).name if own else "lan")
    given.networks = networks_in(given.topology) if given.topology else {usual: []}
    given.seeds, given.others = range(given.seed, given.seed + given.runs), others
    faults = [f"--fault={text}" for text in given.fault]
    faults += [f"--fault-file={given.fault_file}"] if given.fault_file else []
    given.faults = [*faults, f"--fault-gap={given.fault_gap}"]
    given.faults += ["--random-faults"] if given.random_faults or not faults else []

    def complaint(*more: str) -> str:
        return plan.complaint_of(given.program)([*others, "--warm-up=1ns", f"--seed={given.seed}", *more])

    first = next(iter(given.networks.values()))
    no_lstm, no_acting = complaint(*first, "--detector=lstm"), complaint(*first, "--act-on=none")
    no_acting = "there are no clients" if dict(behind + named).get("clients") == "0" else no_acting
    built_in = ["neural"] if no_lstm else ["neural", "lstm"]
    given.detector, given.acts = list(dict.fromkeys(built_in + detectors_in(given.detector))), not no_acting
    for network in given.networks.values():
        if said := complaint(*network, *given.faults, f"--detector={','.join(given.detector)}"):
            stop(said)
    for left_out, cause in (("lstm", no_lstm), ("the clients' waits", no_acting)):
        if cause:
            note(f"without {left_out}: {cause}")
    return given
