# SPDX-License-Identifier: MIT
"""Adapts a model in Python: it trains itself, and is judged as any other classifier."""

import json
import os
import shutil
import subprocess
import tempfile
from collections.abc import Mapping, Sequence
from pathlib import Path

from neural_consensus import model_inputs
from neural_consensus.adapt.holds import Holds
from neural_consensus.adapt.parts import FINE_TUNED, Classifier, Models
from neural_consensus.adapt.python_file import PythonModel, weights_of
from neural_consensus.adapt.workshop import TEST, Workshop
from neural_consensus.importers.program import stop
from neural_consensus.sweep import used_files

HOST = Path(model_inputs.__file__).with_name("model_host.py")
TRAINER = HOST.with_name("model_trainer.py")
BY_FORECAST = ",suspect-by=forecast"


def run_trainer(model: Path, folder: Path, runs: Sequence[str] = (),
                environment: Mapping[str, str] = os.environ) -> str:
    """Saves the weights in the folder, and returns the name of the class. The simulator starts the same
    Python, with the same seed of its hashes."""
    done = subprocess.run(["python3", "-Bu", str(TRAINER), str(model), str(folder / "weights"), *runs],
                          stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True,
                          env={"PYTHONHASHSEED": "0", **environment})
    if done.returncode or not done.stdout:
        stop(f"model {model}: {done.stdout or f'its Python ended with the status {done.returncode}'}")
    return done.stdout


def check_methods(model: Path) -> str:
    """Ends the program if the model cannot be trained, saved or loaded. Returns the name of its class."""
    with tempfile.TemporaryDirectory() as folder:
        return run_trainer(model, Path(folder))


class PythonWorkshop(Workshop):
    @property
    def trainer(self) -> str:
        return str(TRAINER)

    @property
    def suffix(self) -> str:
        return ".py"

    @property
    def shared_forecast(self) -> str:
        return ""

    @property
    def watcher(self) -> str:
        """It has the same forecast, and needs no time to load the model's libraries."""
        return "neural:suspect-by=forecast"

    def text_of(self, model: Path) -> str:
        return super().text_of(model) + BY_FORECAST

    def run_training(self, model: Path, options: Sequence[str], environment: Mapping[str, str]) -> None:
        """The record of what the model has read leaves out the runs and the new weights, which are moved."""
        place, weights = model.parent, weights_of(model)
        shutil.rmtree(weights, ignore_errors=True)
        weights.mkdir()
        (place / used_files.LIST).write_bytes(os.fsencode(f"{Path.cwd()}\0{HOST}\0"))
        record = place.absolute() / "model-inputs.ndjson"
        record.write_bytes(b"")
        runs = [option.removeprefix("--data=") for option in options if option.startswith("--data=")]
        name = run_trainer(self.original, weights, runs, {**environment, model_inputs.VARIABLE: str(record)})
        passing = (str(weights), *(str(Path(run).absolute()) for run in runs))
        lines = record.read_text().splitlines(keepends=True)
        record.write_text("".join(line for line in lines if not json.loads(line)[1].startswith(passing)))
        original = PythonModel.of(self.original)
        model.write_bytes(PythonModel(original.source, original.name or name, weights).content_at(model))

    def write_with_holds(self, model: Path, holds: Holds, file: Path) -> None:
        plain = PythonModel.of(model)
        if plain.weights:
            shutil.rmtree(weights_of(file), ignore_errors=True)
            shutil.copytree(plain.weights, weights_of(file))
        held = plain._replace(name=plain.name or check_methods(model), holds={**plain.holds, **holds})
        file.write_bytes(held.content_at(file))

    def move(self, model: Path, file: Path) -> None:
        content = PythonModel.of(model).content_at(file)
        shutil.rmtree(weights_of(file), ignore_errors=True)
        weights_of(model).rename(weights_of(file))
        model.write_bytes(content)
        model.rename(file)


class PythonClassifier(Classifier):
    def trained_candidates(self) -> Models:
        """There is none halfway back, since only the model knows the form of its weights."""
        return {FINE_TUNED: self.train_with([[]])[0]}


class QuickPythonClassifier(PythonClassifier):
    first_stage = TEST
