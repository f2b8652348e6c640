# SPDX-License-Identifier: MIT
"""The options of adapt, and which parts of the model they allow to adapt."""

import argparse
import json
import math
import subprocess
import tempfile
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Any

import pandas as pd

from neural_consensus.adapt import probe
from neural_consensus.adapt.adaptation import Outcome, rejection
from neural_consensus.adapt.decisions import LEAST_FALSE_POSITIVES
from neural_consensus.adapt.device import Device, complaint_about, device_of
from neural_consensus.adapt.parts import CLASSIFIER, FORECAST, Classifier, Forecast, Part
from neural_consensus.adapt.python_file import is_adapted_file, is_python, weights_of
from neural_consensus.adapt.python_model import check_methods
from neural_consensus.adapt.recorded import RecordedForecast, read_recordings
from neural_consensus.adapt.workshop import BY_FORECAST, CHOICE, STRETCH_OPTIONS, Workshop
from neural_consensus.compare import options as of_compare
from neural_consensus.compare.comparison import Case, Comparison
from neural_consensus.messages import Refusal, note, stop
from neural_consensus.model_file import MAGIC
from neural_consensus.programs import shipped, shipped_with
from neural_consensus.recording import RADIOS, read_recording
from neural_consensus.sweep.inputs import options_behind
from neural_consensus.sweep.plan import digest_of
from neural_consensus.sweep.runner import Runner, has_other_results
from neural_consensus.sweep.trials import ALLOW_UNUSED
from neural_consensus.usage.adapt import parser

OF_REPLAYS = {"trace_start_s", "radio_start_1_s"}  # parameters of networks that replay a measurement


def is_model(path: Path) -> bool:
    with path.open("rb") as file:
        return file.read(len(MAGIC)) == MAGIC


def out_of_python_model(out: Path) -> Path:
    """The simulator knows a model in Python by its suffix."""
    file = out if is_python(out) else Path(f"{out}.py")
    for path in (file, weights_of(file)):
        if path.exists() and not is_adapted_file(file):
            stop(f"--out: {path} exists, and is not from adapt: expected another file")
    if file != out:
        note(f"the result is a model in Python, so its file is {file}")
    return file


def parse(words: Sequence[str] | None = None) -> argparse.Namespace:
    options = parser()
    given = of_compare.parse(options, words)
    if given.quick:
        options.set_defaults(minutes=30, runs=3)
        given = of_compare.parse(options, words)
    if given.quick and given.recording:
        options.error("argument --recording: only the forecast learns from it, which --quick leaves out; for "
                      "the classifier, give --topology=radios:FILE")
    given.random_faults = True  # a classifier forgets the classes that its training lacks
    if not 1 <= given.minutes <= 1000:
        options.error("argument --minutes: expected 1 to 1000")
    if given.out.is_dir():
        options.error("argument --out: expected a file, such as mine.ncm")
    if is_python(Path(given.model)):
        given.out = out_of_python_model(given.out)
    elif given.out.is_file() and not is_model(given.out):
        options.error(f"argument --out: {given.out} exists, and is no model file")
    for name in ("out", "model", "work"):
        if "," in str(getattr(given, name)):
            options.error(f"argument --{name}: expected no comma, which ends a key of --detector")
    return given


def detector_of(model: str) -> str:
    """As --detector takes it."""
    text = model if model in ("neural", "lstm") else f"neural:model={model}"
    return text + BY_FORECAST * is_python(Path(model))


def summary_of(case: Case, given: argparse.Namespace, detector: str) -> dict[str, Any]:
    """Of a run that ends at once. Options that cannot be used end the program."""
    config = case.value_of("config") or ""
    for name in (*STRETCH_OPTIONS, "detector"):  # the detectors of a preset give way
        if any(option.startswith(f"--{name}=") for option in case.options):
            stop(f"--{name}: this tool sets this option itself")
        if dict(options_behind(("config", config), shipped_with(given.simulator))).get(name):
            stop(f"{config}: {name}: this tool sets this option itself")
    own_faults = [option for option in of_compare.faults_of(given) if option != "--random-faults"]
    of_compare.check(case, given, [detector], own_faults)
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run([given.simulator, *case.options, f"--detector={detector}", "--duration=1ms",
                        "--stalls-stretch=0:1", ALLOW_UNUSED, f"--out={folder}"],
                       check=True, capture_output=True)
        return json.loads(Path(folder, "summary.json").read_bytes())


def model_in(summary: dict[str, Any], simulator: str) -> Path:
    """The file that the run has used. A shipped one and one of the user's may have the same name."""
    name, model = max(summary["models"].items(), key=lambda item: is_python(Path(item[0])))
    for folder in [Path(), *shipped_with(simulator)]:
        if digest_of(str(folder / name)) == model["sha256"]:
            return folder / name
    stop(f"cannot find the simulator's {name}: name its file with --model")


def trainable(model: Path, option: str, device: str) -> Path:
    """The model that this option names, unless it cannot be trained further, which ends the program."""
    if is_python(model):
        check_methods(model, device)
    elif not is_model(model):
        stop(f"{option}: expected {model} to be a model file, as train-detector writes it, or a model in "
             "Python")
    return model


def is_measured(summary: dict[str, Any]) -> bool:
    """Whether its network replays a recording or a trace."""
    return bool(OF_REPLAYS & set(summary["network"]["parameters"]))


def heartbeats_behind(cases: tuple[Case, ...]) -> pd.DataFrame | None:
    """Of a single network that replays a recording."""
    file = shipped(Path((cases[0].value_of("topology") or "").removeprefix(RADIOS)))
    try:
        return read_recording(file) if len(cases) == 1 and file.is_file() else None
    except Refusal:  # it is a trace
        return None


def files_of_pauses(summaries: Iterable[dict[str, Any]]) -> dict[str, float]:
    """The seconds that each file lasts."""
    return {file: time_s for each in summaries for file, time_s in each.get("stalls_stretch_s", {}).items()}


def lack_of_pauses(files: dict[str, float], target: float) -> str:
    """Why these are too short for the forecast, or nothing. Further runs would only repeat their pauses."""
    begin, end = CHOICE.stretch
    hours = LEAST_FALSE_POSITIVES / target / (end - begin)
    for file, time_s in files.items():
        if time_s < 3600 * hours:
            return (f"the {round(time_s / 60, 1):g} minutes of {file} prove nothing. To decide, it takes "
                    f"the pauses of about {math.ceil(hours)} hours")
    return ""


def obstacle_in(summaries: Iterable[dict[str, Any]], detector: str) -> str:
    """Why no part can be adapted, or nothing."""
    for summary in summaries:
        if summary["detectors"][detector]["decider"] != "forecast":
            return "this model's classifier decides on suspicions, so only adapt-detector can fine-tune it"
    return ""


def forecast_of(workshop: Workshop, given: argparse.Namespace, summaries: dict[str, dict[str, Any]],
                recorded: pd.DataFrame | None) -> Part | Outcome:
    """Simulations repeat a recorded network, and a forecast would learn the repetition."""
    if given.quick:
        return Outcome(FORECAST, False, "--quick leaves it out")
    if workshop.other_forecast:
        return Outcome(FORECAST, False, "the attribute Forecast takes its place")
    if is_python(workshop.original):
        return Outcome(FORECAST, False, "a model in Python uses the pretrained one")
    if recorded is not None:
        beats = recorded
    elif any(map(is_measured, summaries.values())):
        beats = heartbeats_behind(workshop.comparison.cases)
    elif reason := lack_of_pauses(files_of_pauses(summaries.values()), workshop.target):
        return Outcome(FORECAST, False, reason)
    else:
        return Forecast(workshop)
    if beats is None:
        return Outcome(FORECAST, False, "on a measured network, it needs the heartbeats as --recording")
    part = RecordedForecast(workshop, beats)
    return rejection(part, lack) if (lack := part.lack()) else part


def probe_faults(case: Case, given: argparse.Namespace, servers: int) -> list[str]:
    """Those that the servers of this case can have. Tendermint refuses some lies, for example."""
    def are_possible(*faults: str) -> bool:
        return not of_compare.complaint_about(case, given, *probe.options_of(faults, servers))

    return list(probe.FAULTS if are_possible(*probe.FAULTS) else filter(are_possible, probe.FAULTS))


def obstacle_to_classifier(cases: Sequence[Case], given: argparse.Namespace, needs_libtorch: bool) -> str:
    """Why no classifier can be trained on these cases, or nothing."""
    for case in cases:
        if complaint := of_compare.complaint_about(case, given, *of_compare.faults_of(given)):
            return f"it learns from random faults, which {case.name} cannot have ({complaint})"
    if needs_libtorch and complaint_about(Device()):
        return "its training needs LibTorch, which this build lacks"
    return ""


def classifier_of(workshop: Workshop, given: argparse.Namespace, has_pauses: bool,
                  device: Device) -> Part | Outcome:
    cases = workshop.comparison.cases
    if given.recording and not (given.program or given.cases or cases[0].value_of("topology") or has_pauses):
        return Outcome(CLASSIFIER, False, "a recording has no faults to learn from")
    if obstacle := obstacle_to_classifier(cases, given, not is_python(workshop.original)):
        return Outcome(CLASSIFIER, False, obstacle)
    probes = {case.name: probe_faults(case, given, workshop.servers[case.name]) for case in cases}
    return Classifier(workshop, probes, given.quick, device=device)


def plan_of(given: argparse.Namespace) -> tuple[Workshop, list[Part | Outcome]]:
    """A part that cannot be adapted already has its outcome."""
    device = device_of(given, needs_libtorch=not is_python(Path(given.model)))
    cases = of_compare.cases_of(given)
    text = detector_of(given.model)
    summaries = {case.name: summary_of(case, given, text) for case in cases}
    of_compare.refuse_unused(cases, given, [text])
    original = trainable(model_in(summaries[cases[0].name], given.simulator), "--model", given.device)
    if original.resolve() == given.out.resolve():
        stop(f"--out: expected another file than the original, {given.out}")
    if has_other_results(given.work):
        stop(f"{given.work} has other results: name another folder with --work")
    comparison = Comparison(cases=tuple(cases), detectors={},
                            seeds=range(given.seed, given.seed + given.runs),
                            warm_up_s=given.warm_up, duration_s=given.duration,
                            faults=of_compare.faults_of(given))
    servers = {case: int(summary["options"]["nodes"]) for case, summary in summaries.items()}
    recorded = read_recordings(given.recording) if given.recording else None  # before anything is written
    workshop = Workshop(original, text.partition(":")[0], comparison, servers, given.minutes,
                        Runner(given.work, given.simulator, given))
    if reason := obstacle_in(summaries.values(), workshop.detector):
        return workshop, [Outcome(part, False, reason) for part in (FORECAST, CLASSIFIER)]
    has_pauses = bool(files_of_pauses(summaries.values()))
    forecast = forecast_of(workshop, given, summaries, recorded)
    return workshop, [forecast, classifier_of(workshop, given, has_pauses, device)]
