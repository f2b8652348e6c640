# SPDX-License-Identifier: MIT
"""Checks the options of transfer, and makes an experiment of them."""

import argparse
import math
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any

from neural_consensus.adapt import options as of_adapt
from neural_consensus.adapt.device import Device, device_of
from neural_consensus.adapt.parts import CLASSIFIER, FORECAST, Classifier, Forecast
from neural_consensus.adapt.python_file import is_python
from neural_consensus.adapt.recipes import PROFILE
from neural_consensus.adapt.recorded import RecordedForecast
from neural_consensus.adapt.runs import ALERT_RULES
from neural_consensus.adapt.workshop import Workshop
from neural_consensus.compare import cases
from neural_consensus.compare import options as of_compare
from neural_consensus.compare.comparison import Case, Comparison
from neural_consensus.compare.report.words import short_names
from neural_consensus.importers.options import Options
from neural_consensus.messages import stop
from neural_consensus.programs import shipped_with
from neural_consensus.sweep.runner import Runner, has_other_results
from neural_consensus.transfer import pretraining
from neural_consensus.transfer.experiment import (MOST_RUNS, PRETRAINED, SCRATCH, UNLABELLED, Experiment,
                                                  Network)
from neural_consensus.usage.transfer import parser

MOST_MINUTES = 1000


def minutes_in(text: str, options: Options) -> list[float]:
    """The unchanged sources are always tested, so 0 adds nothing."""
    try:
        minutes = sorted(set(map(float, text.split(","))) - {0})
    except ValueError:
        minutes = []
    if not minutes or not all(1 <= each <= MOST_MINUTES for each in minutes):
        options.error(f"argument --minutes: expected numbers from 1 to {MOST_MINUTES}, such as 5,15,60")
    return minutes


def parse(words: Sequence[str] | None = None) -> argparse.Namespace:
    options = parser()
    given = of_compare.parse(options, words)
    if given.quick:
        options.set_defaults(minutes="2,8", runs=1)
        if given.part == CLASSIFIER:
            options.set_defaults(warm_up=120, duration=300)
        given = of_compare.parse(options, words)
    given.minutes = minutes_in(given.minutes, options)
    if given.source_minutes is None:
        given.source_minutes = given.minutes[-1]
    if not 1 <= given.source_minutes <= MOST_MINUTES:
        options.error(f"argument --source-minutes: expected 1 to {MOST_MINUTES}")
    if given.runs > MOST_RUNS:
        options.error(f"argument --runs: expected 1 to {MOST_RUNS}")
    if given.recording and given.part == CLASSIFIER:
        options.error("argument --recording: expected with --part=forecast; for the classifier, give "
                      "--topology=radios:FILE")
    if given.device != "cpu" and given.part == FORECAST:
        options.error("argument --device: the forecast trains on the processor: expected --part=classifier")
    if "," in str(given.out):
        options.error("argument --out: expected no comma, which ends a key of --detector")
    given.topology += given.recording
    given.random_faults = True
    return given


def is_model(name: str) -> bool:
    path = Path(name)
    return is_python(path) or path.suffix == ".ncm" or (path.is_file() and of_adapt.is_model(path))


def sources_in(given: argparse.Namespace, targets: Sequence[Case]) -> Iterator[Case | str]:
    """Networks, and the names of models."""
    by_name = {case.name: case for case in targets}
    for named in cases.of_topologies(given.sources):
        if named.name in by_name:
            yield by_name[named.name]
        elif named.name == "lstm" or is_model(named.name):
            yield named.name
        elif named.name not in (PRETRAINED, UNLABELLED, SCRATCH, "neural"):
            is_file = named.name in cases.SHORT_NAMES or Path(named.name).suffix in (".yaml", ".yml")
            for case in cases.of_file(named.name) if is_file else [named]:
                yield cases.with_options(case, given.others, shipped_with(given.simulator))


def file_of(model: str, case: Case, given: argparse.Namespace) -> Path:
    """Of a model that the simulator and its training can use."""
    if given.part == FORECAST and is_python(Path(model)):
        stop(f"--from: {model} has no forecast: expected --part=classifier")
    summary = of_adapt.summary_of(case, given, of_adapt.detector_of(model))
    return of_adapt.trainable(of_adapt.model_in(summary, given.simulator), "--from", given.device)


def network_of(case: Case, summary: dict[str, Any], minutes: float, pretrained: Path,
               given: argparse.Namespace, runner: Runner, device: Device) -> Network:
    """`minutes` are the most that it is trained on."""
    comparison = Comparison(cases=(case,), detectors={}, seeds=range(0), warm_up_s=given.warm_up,
                            duration_s=given.duration, faults=of_compare.faults_of(given))
    workshop = Workshop(pretrained, "neural", comparison, {case.name: int(summary["options"]["nodes"])},
                        minutes, runner)
    if given.part == CLASSIFIER:
        return Classifier(workshop, baselines=[ALERT_RULES], device=device)
    if not of_adapt.is_measured(summary):
        return Forecast(workshop)
    if (beats := of_adapt.heartbeats_behind((case,))) is None:
        stop(f"{case.name}: a forecast learns from heartbeats: expected a recording, not a trace")
    part = RecordedForecast(workshop, beats)
    if minutes > (most := math.ceil(part.minutes_before.max())):
        stop(f"{case.name}: its first half has {most} minutes, expected {minutes:g} to train on")
    return part


def experiment_of(given: argparse.Namespace) -> tuple[Experiment, list[str]]:
    """With a sentence for each target on whether the pretrained model knows it."""
    device = device_of(given, needs_libtorch=True)
    targets = of_compare.cases_of(given)
    named = list(sources_in(given, targets))
    networks = [source for source in named if isinstance(source, Case)]
    all_cases = {case.name: case for case in (*targets, *networks)}
    for case in (*targets, *networks):
        if case != all_cases[case.name] or case.name in (PRETRAINED, UNLABELLED, SCRATCH):
            stop(f"the name {case.name} is taken: expected another one for this case")
    summaries = {name: of_adapt.summary_of(case, given, "neural") for name, case in all_cases.items()}
    of_compare.refuse_unused(list(all_cases.values()), given, ["neural"])
    if given.part == CLASSIFIER:
        if obstacle := of_adapt.obstacle_to_classifier(list(all_cases.values()), given, needs_libtorch=True):
            stop(f"no classifier can be trained: {obstacle}")
        for name, summary in summaries.items():
            if (profile := summary["detectors"]["neural"]["profile"]) != PROFILE:
                stop(f"{name} has the profile {profile}: expected {PROFILE}, for a model from scratch")
    pretrained = of_adapt.model_in(summaries[targets[0].name], given.simulator)
    files = {model: file_of(model, targets[0], given) for model in named if isinstance(model, str)}
    if has_other_results(given.out):
        stop(f"{given.out} has other results: name another folder with --out")
    runner = Runner(given.out, given.simulator, given)

    def network(case: Case, minutes: float) -> Network:
        return network_of(case, summaries[case.name], minutes, pretrained, given, runner, device)

    sources: dict[str, Path | Network] = {PRETRAINED: pretrained}
    if given.part == CLASSIFIER:
        sources[UNLABELLED] = pretrained
    for source in named:
        if isinstance(source, Case):
            sources[source.name] = network(source, given.source_minutes)
        else:
            sources[short_names([*files, *all_cases])[source]] = files[source]
    on_targets = {case.name: network(case, given.minutes[-1]) for case in targets}
    experiment = Experiment(given.part, sources, on_targets, given.minutes, given.seed, given.runs)
    return experiment, [pretraining.sentence_on(given.part, experiment.short_names[name], summaries[name])
                        for name in on_targets]
