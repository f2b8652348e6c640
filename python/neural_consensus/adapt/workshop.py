# SPDX-License-Identifier: MIT
"""What the parts of an adaptation share: the original model, disjoint data, and a folder of kept steps."""

import dataclasses
import math
import shutil
import sys
from collections.abc import Callable, Iterable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from typing import NamedTuple

import pandas as pd

from neural_consensus.adapt.python_file import is_python
from neural_consensus.adapt.recipes import Recipe
from neural_consensus.compare.comparison import Comparison
from neural_consensus.compare.engine import Engine
from neural_consensus.compare.runs import Run, Sample, samples_of
from neural_consensus.progress import say, show
from neural_consensus.sweep import used_files
from neural_consensus.sweep.runner import Job, Runner


class Stage(NamedTuple):
    """Stages share no time of a recording, and no seed with each other or with `compare`."""

    name: str
    first_seed: int
    stretch: tuple[float, float]  # shares of a recording


TRAINING = Stage("training", 700_000, (0, 0.5))
CHOICE = Stage("choice", 800_000, (0.5, 0.75))
TEST = Stage("test", 900_000, (0.75, 1))
STRETCH_OPTIONS = ("stretch", "stalls-stretch")  # cut a recorded network, and files of pauses
NO_CLASSES = ",classes=0"  # a key of the detector, which saves time and leaves its traffic as it is
BY_FORECAST = ",suspect-by=forecast"  # likewise, which keeps a model in Python from raising suspicions
REHEARSAL_CACHE = "neural-consensus/rehearsal/"  # in the paths of adapt-detector's own runs
MOST_PAIR_MINUTES = 1200  # of features on each network, which take 0.9 GB


class Training(NamedTuple):
    """Of one model."""

    recipe: Recipe
    data: Sequence[str]  # the options that name them
    jobs: Sequence[Job] = ()  # the runs that make them


def remove(jobs: Iterable[Job]) -> None:
    for job in jobs:
        shutil.rmtree(job.place, ignore_errors=True)


@dataclass(frozen=True)
class Workshop:
    original: Path
    detector: str  # neural or lstm
    comparison: Comparison  # the networks, and the sizes of held-out runs
    servers: Mapping[str, int]  # their number, by case
    minutes: float  # of each network, that each part is trained on
    runner: Runner
    subject: str = ""  # begins each line of progress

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
        return "" if is_python(self.original) else f",forecast={self.other_forecast or self.original}"

    @property
    def watcher(self) -> str:
        """The detector of the runs that are trained on. A model in Python has the pretrained forecast, which
        needs no time to load the model's libraries."""
        return "neural:suspect-by=forecast" if is_python(self.original) else self.text_of(self.original)

    @property
    def seed_option(self) -> str:
        return f"--seed={self.comparison.seeds.start}"

    def text_of(self, model: Path) -> str:
        return f"{self.detector}:model={model}" + BY_FORECAST * is_python(model)

    def label_of(self, part: str) -> str:
        return f"{self.subject}: {part}" if self.subject else part.capitalize()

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
        pairs = str(int(MOST_PAIR_MINUTES / self.minutes))
        place = self.runner.place_of(options, f"training {pairs}")
        return Job(f"{sample.case.name}, seed {sample.seed}", options, place,
                   [sys.executable, "-m", "neural_consensus.adapt.keep", pairs])

    def file_of(self, part: str, training: Training) -> Path:
        recipe, data, jobs = training
        # The files of runs come and go, so their places stand for them.
        files = [f"--model={recipe.start}", *([] if jobs else data)]
        words = [recipe.trainer, recipe.device.name, self.seed_option, *recipe.options, *data]
        key = self.runner.place_of(files, " ".join(words)).name
        return self.runner.folder / "models" / f"{part}-{key}{recipe.suffix}"

    def trained(self, part: str, trainings: Sequence[Training], spared: Sequence[Job] = ()) -> list[Path]:
        """Their models, trained side by side. The large files of their runs go afterwards, unless these are
        `spared`."""
        label = self.label_of(part)
        models = [self.file_of(part, training) for training in trainings]
        missing = {model: training for model, training in zip(models, trainings)
                   if not (model.exists() and self.runner.may_reuse(model.with_suffix("")))}
        if missing:
            needed = {job.place: job for recipe, _, jobs in missing.values()
                      for job in (*jobs, *recipe.rehearsed)}
            if needed and self.runner.complete(f"{label}, training data", list(needed.values())):
                sys.exit(1)
            say(f"{label}: training")
            more = [self.seed_option] + ["--quiet"] * (len(missing) > 1 or not sys.stderr.isatty())
            with ThreadPoolExecutor(self.runner.threads) as pool:
                done = pool.map(lambda model: self._train(model, missing[model], more), missing)
                show(f"{label}, training", (f"{n} of {len(missing)} steps" for n, _ in enumerate(done, 1)))
        remove(job for training in trainings for job in training.jobs if job not in spared)
        return models

    def _is_lasting(self, file: str) -> bool:
        """Runs come and go. Those to rehearse follow from the programs, and a training may just have made
        them."""
        return REHEARSAL_CACHE not in file and not Path(file).is_relative_to(self.runner.folder)

    def _train(self, model: Path, training: Training, more: Sequence[str]) -> None:
        """A folder of the model's name records what the training has used. In place of the data, which are
        removed, it has what their runs have used."""
        recipe, data, jobs = training
        place = model.with_suffix("")
        model.parent.mkdir(exist_ok=True)
        model.unlink(missing_ok=True)
        trained = place / f"model{recipe.suffix}"
        recipe.train(trained, data, more, used_files.begin(place))
        states = used_files.states_in(place, self._is_lasting)
        for job in reversed(jobs):  # the oldest state of a file counts
            states |= used_files.states_in(job.place)
        used_files.keep(place, states)
        recipe.move(trained, model)

    def scores(self, part: str, stage: Stage, models: Mapping[str, Path],
               runs_of: Callable[[Sample], Iterable[Run]], keys: str = "",
               baselines: Sequence[str] = ()) -> pd.DataFrame:
        """Of models and baselines on the same seeds. `models` has their files by name, and each gets these
        `keys`."""
        detectors = {name: self.text_of(file) + keys for name, file in models.items()}
        detectors |= {baseline: baseline for baseline in baselines}
        comparison = dataclasses.replace(self.at(stage, len(self.comparison.seeds)), detectors=detectors)
        engine = Engine(comparison, self.runner)
        engine.simulate(f"{self.label_of(part)}, {stage.name}",
                        [run for sample in engine.samples for run in runs_of(sample)])
        scores = engine.scores.assign(observers=max(self.servers.values()) - 1)
        # Several names may stand for one file.
        named = [scores[scores.detector == text].assign(detector=name) for name, text in detectors.items()]
        return pd.concat([*named, scores[~scores.detector.isin(detectors.values())]], ignore_index=True)
