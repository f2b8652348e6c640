# SPDX-License-Identifier: MIT
"""What the parts of an adaptation share: the original model, disjoint data, and a folder of kept steps."""

import dataclasses
import math
import shutil
import subprocess
import sys
from collections.abc import Callable, Iterable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from typing import NamedTuple

import pandas as pd

from neural_consensus.adapt.holds import Holds
from neural_consensus.compare.comparison import Comparison
from neural_consensus.compare.engine import Engine
from neural_consensus.compare.runs import Run, Sample, samples_of
from neural_consensus.programs import program
from neural_consensus.progress import say
from neural_consensus.sweep import used_files
from neural_consensus.sweep.runner import Job, Runner


class Stage(NamedTuple):
    """Stages share no seed, with each other or with `compare`. Only the holds and the choice share the times
    of a recording."""

    name: str
    first_seed: int
    stretch: tuple[float, float]  # shares of a recording


TRAINING = Stage("training", 700_000, (0, 0.5))
HOLDS = Stage("holds", 750_000, (0.5, 0.75))
CHOICE = Stage("choice", 800_000, (0.5, 0.75))
TEST = Stage("test", 900_000, (0.75, 1))
STRETCH_OPTIONS = ("stretch", "stalls-stretch")  # cut a recorded network, and files of pauses
NO_CLASSES = ",classes=0"  # a key of the detector, which saves time and leaves its traffic as it is


@dataclass(frozen=True)
class Workshop:
    original: Path
    detector: str  # neural or lstm
    comparison: Comparison  # the networks, and the sizes of held-out runs
    servers: Mapping[str, int]  # their number, by case
    minutes: float  # of each network, that each part is trained on
    runner: Runner

    @property
    def target(self) -> float:
        return self.comparison.cases[0].target

    @property
    def other_forecast(self) -> str | None:
        """The file whose forecast the user has put in place of the model's."""
        return self.comparison.cases[0].value_of("ns3::NeuralFailureDetector::Forecast")

    @property
    def shared_forecast(self) -> str:
        """The key with which classifiers name one forecast, so that they share their suspicions."""
        return f",forecast={self.other_forecast or self.original}"

    @property
    def watcher(self) -> str:
        """The detector of the runs that are trained on."""
        return self.text_of(self.original)

    @property
    def trainer(self) -> str:
        return program("adapt-detector")

    @property
    def suffix(self) -> str:
        return ".ncm"

    def text_of(self, model: Path) -> str:
        return f"{self.detector}:model={model}"

    def at(self, stage: Stage, runs: int) -> Comparison:
        stretches = ["--{}={:g}:{:g}".format(name, *stage.stretch) for name in STRETCH_OPTIONS]
        cases = [dataclasses.replace(case, options=(*case.options, *stretches))
                 for case in self.comparison.cases]
        first = stage.first_seed + self.comparison.seeds.start
        return dataclasses.replace(self.comparison, cases=tuple(cases), seeds=range(first, first + runs))

    def training_samples(self, longest_s: float, warm_up_s: float, multiple: int = 1) -> list[Sample]:
        """Their number in each case is a multiple of `multiple`."""
        runs = multiple * math.ceil(60 * self.minutes / longest_s / multiple)
        return samples_of(dataclasses.replace(self.at(TRAINING, runs), warm_up_s=warm_up_s,
                                              duration_s=round(60 * self.minutes / runs, 1)))

    def job_of(self, sample: Sample, *more: str) -> Job:
        """For a run that is trained on."""
        detector = f"--detector={self.watcher}{NO_CLASSES}"
        options = sample.options_of([detector, *more], sample.comparison.duration_s)
        place = self.runner.place_of(options, "training")
        return Job(f"{sample.case.name}, seed {sample.seed}", options, place,
                   [sys.executable, "-m", "neural_consensus.adapt.keep"])

    def trained(self, part: str, recipes: Sequence[Sequence[str]], jobs: Sequence[Job] = ()) -> list[Path]:
        """A model for each recipe of adapt-detector. The large files of `jobs` go afterwards."""
        trainer = self.trainer
        commands = {}
        for recipe in recipes:
            has_seed = any(option.startswith("--seed=") for option in recipe)
            seed = [] if has_seed else [f"--seed={self.comparison.seeds.start}"]
            options = [f"--model={self.original}", *seed, *recipe]
            # The files of runs come and go, so their places stand for them.
            key = self.runner.place_of(options[:1] if jobs else options, " ".join([trainer, *options])).name
            commands[self.runner.folder / f"{part}-{key}{self.suffix}"] = options
        missing = [model for model in commands
                   if not (model.exists() and self.runner.may_reuse(model.with_suffix("")))]
        if missing:
            if jobs and self.runner.complete(f"{part.capitalize()}, training data", list(jobs)):
                sys.exit(1)
            say(f"{part.capitalize()}: fine-tuning")
            with ThreadPoolExecutor(self.runner.threads) as pool:
                list(pool.map(lambda model: self._train(model, commands[model], jobs), missing))
        for job in jobs:
            shutil.rmtree(job.place, ignore_errors=True)
        return list(commands)

    def _train(self, model: Path, options: Sequence[str], jobs: Sequence[Job]) -> None:
        """A folder of the model's name records what the training has used. In place of the data, which are
        removed, it has what their runs have used."""
        place = model.with_suffix("")
        model.unlink(missing_ok=True)
        trained = place / f"model{self.suffix}"
        self.run_training(trained, options, used_files.begin(place))
        states = {name: state for name, state in used_files.states_in(place).items()
                  if not Path(name).is_relative_to(self.runner.folder)}
        for job in reversed(jobs):  # the oldest state of a file counts
            states |= used_files.states_in(job.place)
        used_files.keep(place, states)
        self.move(trained, model)

    def run_training(self, model: Path, options: Sequence[str], environment: Mapping[str, str]) -> None:
        adapt_detector(*options, f"--out={model}", environment=environment)

    def move(self, model: Path, file: Path) -> None:
        model.rename(file)

    def halfway_back(self, tuned: Path) -> Path:
        """The model whose classifier has the mean of the fine-tuned and the original weights."""
        model = tuned.with_stem(f"{tuned.stem}-halfway")
        adapt_detector(f"--model={tuned}", f"--average-with={self.original}", f"--out={model}")
        return model

    def with_holds(self, model: Path, holds: Holds) -> Path:
        """The model with these holds in place of its own for their causes."""
        if not holds:
            return model
        key = self.runner.place_of([f"--model={model}"], f"holds {sorted(holds.items())}").name
        held = self.runner.folder / f"held-{key}{self.suffix}"
        if not held.exists():  # a new file would outdate the runs that have read it
            self.write_with_holds(model, holds, held)
        return held

    def write_with_holds(self, model: Path, holds: Holds, file: Path) -> None:
        adapt_detector(f"--model={model}", *(f"--hold={cause}={each:g}" for cause, each in holds.items()),
                       f"--out={file}")

    def scores(self, label: str, stage: Stage, models: Mapping[str, Path],
               runs_of: Callable[[Sample], Iterable[Run]], keys: str = "") -> pd.DataFrame:
        """Of models on the same seeds. `models` has their files by name, and each gets these `keys`."""
        detectors = {name: self.text_of(file) + keys for name, file in models.items()}
        comparison = dataclasses.replace(self.at(stage, len(self.comparison.seeds)), detectors=detectors)
        engine = Engine(comparison, self.runner)
        engine.simulate(f"{label.capitalize()}, {stage.name}",
                        [run for sample in engine.samples for run in runs_of(sample)])
        scores = engine.scores.assign(observers=max(self.servers.values()) - 1)
        # Several names may stand for one file.
        named = [scores[scores.detector == text].assign(detector=name) for name, text in detectors.items()]
        return pd.concat([*named, scores[~scores.detector.isin(detectors.values())]], ignore_index=True)


def adapt_detector(*options: str, environment: Mapping[str, str] | None = None) -> None:
    quiet = [] if sys.stderr.isatty() else ["--quiet"]
    command = [program("adapt-detector"), *quiet, *options]
    if status := subprocess.run(command, stdout=subprocess.DEVNULL, env=environment).returncode:
        sys.exit(status)  # it has said why
