# SPDX-License-Identifier: MIT
"""Checks the options of compare. The simulator checks those that are its own before the first run."""

import argparse
import dataclasses
import json
import tempfile
from collections.abc import Sequence
from pathlib import Path

from neural_consensus.compare import cases, detectors
from neural_consensus.compare.comparison import QUESTIONS, TARGET_OPTION, Case, Comparison
from neural_consensus.compare.runs import observing
from neural_consensus.compare.scoring.score import label_of
from neural_consensus.compare.settings import SettingList, combinations_of, keys_of, lists_in, with_keys
from neural_consensus.importers.options import Options
from neural_consensus.messages import note, stop
from neural_consensus.programs import program, shipped_with, tree_in_use
from neural_consensus.progress import say
from neural_consensus.sweep import job_options, plan
from neural_consensus.sweep.runner import own_program
from neural_consensus.sweep.trials import Trials
from neural_consensus.texts import seconds
from neural_consensus.usage.compare import USUAL_FAULT_GAP

NOT_IN_CONFIG = ("fault", "fault-file", "random-faults", "detector")
OFF = (None, "", "false", "0")
LONGEST = "10000d"  # of the simulator's times
MOST_CASES = 1000
MANY_CASES = 20  # whose check takes long enough to be announced
MOST_SAMPLES = 100_000  # cases times seeds


def joined(words: list[str]) -> list[str]:
    """Makes `--nodes=3` of `--nodes 3`."""
    options: list[str] = []
    for word in words:
        if options and "=" not in options[-1] and not word.startswith("--"):
            options[-1] += f"={word}"
        else:
            options.append(word)
    return options


def parse(options: Options, words: Sequence[str] | None = None) -> argparse.Namespace:
    """Adds `simulator`, and `others` with the options that are meant for it."""
    given, others = options.parse_known_args(words)
    given.others = joined(others)
    for name in ("timeout", "duration", "warm-up"):
        time_s = vars(given).get(name.replace("-", "_"))
        if time_s is not None and not 0 < time_s <= seconds(LONGEST):
            options.error(f"argument --{name}: expected a time above 0, and at most {LONGEST}")
    if not 1 <= given.runs <= plan.MOST_SEEDS:
        options.error(f"argument --runs: expected 1 to {plan.MOST_SEEDS}")
    job_options.check(options, given)
    if given.seed < 0:
        options.error("argument --seed: expected at least 0")
    given.simulator = own_program(given.program) if given.program else program("consensus-scenario")
    if not given.simulator:
        stop(f"--program: expected '{given.program}' to be a program: build it first")
    if tree_in_use():
        program("replay-detectors")  # now, since a build during the runs could change their libraries
    return given


def questions_of(given: argparse.Namespace) -> tuple[str, ...]:
    asked = [name for text in given.question for name in text.lower().split(",")]
    for name in asked:
        if name not in QUESTIONS:
            stop(f"--question: '{name}' is not one of {', '.join(QUESTIONS)}")
    return tuple(name for name in QUESTIONS if name in asked or not asked)


def faults_of(given: argparse.Namespace) -> tuple[str, ...]:
    faults = [f"--fault={text}" for text in given.fault]
    if given.fault_file:
        faults.append(f"--fault-file={given.fault_file}")
    if given.random_faults or not faults:
        faults.append("--random-faults")
    if "--random-faults" in faults or given.fault_gap != USUAL_FAULT_GAP:
        faults.append(f"--fault-gap={given.fault_gap}")
    return tuple(faults)


def cases_of(given: argparse.Namespace) -> list[Case]:
    named = [case for file in given.cases for case in cases.of_file(file)]
    named += cases.of_topologies(given.topology)
    if len(named) > MOST_CASES:
        stop(f"{len(named)} cases, expected at most {MOST_CASES}")
    if len(named) * given.runs > MOST_SAMPLES:
        stop(f"--runs: expected at most {MOST_SAMPLES // len(named)} with {len(named)} cases")
    if len(named) > MANY_CASES:
        say(f"Checking the options of {len(named)} cases")
    names = [case.name for case in named]
    for name in names:
        if names.count(name) > 1:
            stop(f"two cases have the name {name}")
    folders = shipped_with(given.simulator)
    if named:
        return [cases.with_options(case, given.others, folders) for case in named]
    case = cases.with_options(Case("", ()), given.others, folders)
    usual = Path(given.program).name if given.program else "lan"
    return [dataclasses.replace(case, name=case.value_of("topology") or usual)]


def observing_at_once(texts: Sequence[str]) -> list[str]:
    """A run wants the detectors without keys first."""
    return observing(sorted(dict.fromkeys(texts), key=lambda text: ":" in text))


def options_of_trial(case: Case, given: argparse.Namespace, *more: str) -> list[str]:
    return [*case.options, "--warm-up=1ns", f"--seed={case.rng_run(given.seed)}", *more]


def complaint_about(case: Case, given: argparse.Namespace, *more: str, folder: str = "") -> str:
    """What the simulator refuses, or nothing. A `folder` keeps the files of its short run."""
    return Trials(given.simulator, folder).complaint(options_of_trial(case, given, *more))


def refuse_unused(found: Sequence[Case], given: argparse.Namespace, texts: Sequence[str]) -> None:
    """Ends at an option or fault that has no effect in any case, not even in a run with all faults."""
    faults = faults_of(given)
    runs = (options_of_trial(case, given, *faults, *observing_at_once(texts)) for case in found)
    if given.others or given.fault or given.fault_file:
        if unused := Trials(given.simulator).unused_in_all([*given.others, *faults], runs):
            stop(unused)


def check(case: Case, given: argparse.Namespace, texts: list[str], faults: Sequence[str]) -> None:
    where = f"case {case.name}: " if given.cases else ""
    if case.value_of("act-on") not in OFF:
        stop(f"{where}act-on={case.value_of('act-on')}: each detector acts in turn, so add yours with "
             "--detector")
    if case.value_of("nodes") == "1" or (case.value_of("powers") or "").isdecimal():
        stop(f"{where}a single server has no peer to watch: expected at least 2")
    if case.value_of("config"):
        for name in NOT_IN_CONFIG:
            if case.value_of(name) not in OFF:
                stop(f"{where}{name}={case.value_of(name)}: expected on the command line")
    if complaint := complaint_about(case, given, *faults, *observing_at_once(texts)):
        stop(where + complaint)


def why_no_waits(case: Case, given: argparse.Namespace) -> str:
    if case.value_of("clients") == "0":
        return "there are no clients"
    can_act = not complaint_about(case, given, "--act-on=fixed-timeout")
    return "" if can_act else "these servers cannot act on a detector"


def list_of(text: str, case: Case, given: argparse.Namespace) -> SettingList:
    """With gossip if the detector takes it, unless the user has chosen a quorum."""
    gossiping = with_keys(combinations_of(text)[0], {"gossip": "1"})
    adds_gossip = "gossip" not in keys_of(text) and not complaint_about(case, given, *observing([gossiping]))
    is_replayed = label_of(text) not in detectors.UNLIKE_THEIR_REPLAY
    return SettingList(text, detectors.replayer_of(text, given)[0] if is_replayed else (), adds_gossip)


def suspects_by_classifier(text: str, case: Case, given: argparse.Namespace) -> bool:
    """Whether its classifier raises the suspicions, unless a false-positive target selects a forecast."""
    if label_of(text) not in ("neural", "lstm") or keys_of(text).get("false-positives", "0") != "0":
        return False
    without_target = with_keys(combinations_of(text)[0], {"false-positives": "0"})
    with tempfile.TemporaryDirectory() as folder:
        if complaint_about(case, given, f"--detector={without_target}", folder=folder):
            return False
        (detector,) = json.loads(Path(folder, "summary.json").read_text())["detectors"].values()
    return bool(detector["decider"] == "classifier")


def curves_of(named: dict[str, str], case: Case, given: argparse.Namespace) -> dict[str, SettingList]:
    """Of the detectors that take a false-positive target."""
    curves = {name: curve for name, text in named.items() if (curve := detectors.curve_of(text, case.target))}
    return {name: SettingList(curve) for name, curve in curves.items()
            if not suspects_by_classifier(named[name], case, given)}


def classifier_among(named: dict[str, str]) -> str:
    """The name of the first detector that has one."""
    return next((name for name, text in named.items() if detectors.has_classifier(text)), "")


def comparison_of(given: argparse.Namespace) -> Comparison:
    questions = questions_of(given)
    if given.frontier and "speed" not in questions:
        stop("--frontier: expected with the question speed")
    found = cases_of(given)
    texts = detectors.texts_of(given)
    # A case may rule out lstm or alert-rules, which then gives a note.
    dispensable = [name for name in detectors.BUILT_IN[1:]
                   if name in texts[1:] and name not in detectors.own_in(given)]
    # The target of the comparison must not put a forecast in the place of a model's own suspicions.
    targeted = [case for case in found if case.value_of(TARGET_OPTION)]
    as_run = {text: with_keys(text, {"false-positives": "0"})
              if targeted and suspects_by_classifier(text, targeted[0], given) else text for text in texts}
    settings = [each for text in texts if text not in dispensable for each in combinations_of(as_run[text])]
    faults = faults_of(given) if {"classes", "warnings"} & set(questions) else ()
    for case in found:
        check(case, given, settings, faults)
    for case in found:
        if given.cases and not given.program and case.value_of("topology") is None:
            note(f"the case {case.name} has no option topology, so it runs on lan")

    if "waits" in questions:
        causes = [why_no_waits(case, given) for case in found]
        if questions == ("waits",) and all(causes):
            stop(f"--question=waits: {causes[0]}")
        for cause in filter(None, causes):
            note(f"without the clients' waits: {cause}")
        found = [dataclasses.replace(case, has_waits=not cause) for case, cause in zip(found, causes)]

    with_each_profile = {case.value_of("profile"): case for case in found}.values()
    for name in dispensable:
        if cause := max(complaint_about(case, given, f"--detector={name}") for case in with_each_profile):
            note(f"without {name}: {cause}")
            texts.remove(name)
    refuse_unused(found, given, [combinations_of(as_run[text])[0] for text in texts])
    named = {name: as_run[text] for name, text in detectors.by_name(texts, given).items()}
    return Comparison(cases=tuple(found), detectors=named,
                      seeds=range(given.seed, given.seed + given.runs), questions=questions,
                      timeout_s=given.timeout, warm_up_s=given.warm_up, duration_s=given.duration,
                      faults=faults_of(given),
                      lists=tuple(list_of(text, found[0], given)
                                  for text in named.values() if lists_in(text)),
                      curves=curves_of(named, found[0], given) if given.frontier else {},
                      classifier=classifier_among(named) if "classes" in questions else "")
