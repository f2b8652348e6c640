# SPDX-License-Identifier: MIT
"""Lets a model in Python train itself."""

import json
import os
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Mapping, Sequence
from pathlib import Path

from neural_consensus import model_inputs
from neural_consensus.adapt.device import Device
from neural_consensus.adapt.python_file import PythonModel, weights_of
from neural_consensus.adapt.recipes import Recipe
from neural_consensus.messages import stop
from neural_consensus.programs import program
from neural_consensus.sweep import used_files

HOST = Path(model_inputs.__file__).with_name("model_host.py")
TRAINER = HOST.with_name("model_trainer.py")


def run_trainer(model: Path, folder: Path, device: Device, data: Sequence[str] = (),
                environment: Mapping[str, str] = os.environ) -> str:
    """Saves the weights in the folder, and returns the name of the class. `data` are the last arguments of
    model_trainer.py. The simulator starts the same Python, with the same seed of its hashes."""
    done = subprocess.run([*device.launcher, "python3", "-Bu", str(TRAINER), str(model),
                           str(folder / "weights"), device.name, *data],
                          stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True,
                          env={"PYTHONHASHSEED": "0", **environment})
    if done.returncode or not done.stdout:
        stop(f"model {model}: {done.stdout or f'its Python ended with the status {done.returncode}'}")
    return done.stdout


def check_methods(model: Path, device: str) -> None:
    """Ends the program if the model cannot be trained, saved or loaded."""
    with tempfile.TemporaryDirectory() as folder:
        run_trainer(model, Path(folder), Device(device))


def runs_to_rehearse() -> str:
    """Their folder."""
    done = subprocess.run([program("adapt-detector"), "--show-rehearsal"], stdout=subprocess.PIPE, text=True)
    if done.returncode:
        sys.exit(done.returncode)  # it has said why
    return done.stdout.removesuffix("\n")


class PythonRecipe(Recipe):
    """Its one option is the minutes of the data."""

    suffix = ".py"

    @property
    def trainer(self) -> str:
        return str(TRAINER)

    def train(self, model: Path, data: Sequence[str], more: Sequence[str],
              environment: Mapping[str, str]) -> None:
        """The record of what the model has read leaves out the runs and the new weights, which are moved."""
        place, weights = model.parent, weights_of(model)
        shutil.rmtree(weights, ignore_errors=True)
        weights.mkdir()
        (place / used_files.LIST).write_bytes(os.fsencode(f"{Path.cwd()}\0{HOST}\0"))
        record = place.absolute() / "model-inputs.ndjson"
        record.write_bytes(b"")
        runs = [runs_to_rehearse(), *(option.removeprefix("--data=") for option in data)]
        name = run_trainer(self.start, weights, self.device, [*self.options, *runs],
                           {**environment, model_inputs.VARIABLE: str(record)})
        passing = (str(weights), *(str(Path(run).absolute()) for run in runs))
        lines = record.read_text().splitlines(keepends=True)
        record.write_text("".join(line for line in lines if not json.loads(line)[1].startswith(passing)))
        original = PythonModel.of(self.start)
        model.write_bytes(PythonModel(original.source, original.name or name, weights).content_at(model))

    def move(self, model: Path, file: Path) -> None:
        content = PythonModel.of(model).content_at(file)
        shutil.rmtree(weights_of(file), ignore_errors=True)
        weights_of(model).rename(weights_of(file))
        model.write_bytes(content)
        model.rename(file)
