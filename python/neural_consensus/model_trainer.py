# SPDX-License-Identifier: MIT
"""Trains a user's model further for adapt:

    python3 model_trainer.py FILE WEIGHTS DEVICE [MINUTES REHEARSAL RUN...]

The runs last so many minutes together, and REHEARSAL is a folder of further runs.
Like model_host.py, it runs in the user's own Python. Without runs, it only tries to save and load. It writes
the name of the model's class to standard output, or else an error in one line, with the exit status 2.
"""

import importlib
import importlib.util
import os
import sys
from typing import Any, List

METHODS = {"fit": "fit(windows, labels, weights)", "save": "save(path)", "load": "load(path)"}
FEW_MINUTES = 4  # as in fine-tuning.cc
SAMPLE = 200  # windows on which scores are compared


def module_of_package(name: str) -> Any:
    """The package is loaded by its path, since its folder may also hold the libraries of another Python."""
    if "neural_consensus" not in sys.modules:
        file = os.path.join(os.path.dirname(os.path.abspath(__file__)), "__init__.py")
        spec: Any = importlib.util.spec_from_file_location("neural_consensus", file)
        sys.modules[spec.name] = importlib.util.module_from_spec(spec)
        spec.loader.exec_module(sys.modules[spec.name])
    return importlib.import_module(f"neural_consensus.{name}")


host = module_of_package("model_host")


def load(model: Any, weights: str) -> None:
    try:
        model.load(weights)
    except FileNotFoundError as error:
        written = sorted(os.listdir(os.path.dirname(weights)))
        if error.filename != weights or not written:
            raise
        raise host.Refusal(f"save(path) wrote {', '.join(written)}, but load(path) reads "
                           f"{os.path.basename(weights)}: expected one name in both (NumPy adds a suffix, "
                           "unless it gets an open file)") from None


def sample_of(windows: Any, form: Any, numpy: Any) -> bytes:
    """A request on which scores are compared. A central monitor gets two servers that watch each other."""
    rows = windows[::max(len(windows) // SAMPLE, 1)][:2 if form["is_central"] else None]
    last = rows.reshape(len(rows), -1, len(form["features"]))[:, -form["ticks"]:]
    pairs = numpy.array([1, 2, 2, 1] * form["is_central"], numpy.int32)
    return bytes(last.tobytes() + bytes(4 * len(rows) * form["state_size"]) + pairs.tobytes())


def with_rehearsal(data: Any, target_runs: int, minutes: float, numpy: Any) -> Any:
    """The later runs count as much as in adapt-detector's rehearsal. Many a fit() ignores the weights, so
    their windows are thinned to that share, if there are enough."""
    is_target = data.windows.runs < target_runs
    wanted = is_target.sum() * (1 + FEW_MINUTES / max(minutes, 1))
    rehearsed = numpy.random.RandomState(1).permutation(numpy.flatnonzero(~is_target))[:round(wanted)]
    data.weights[rehearsed] *= wanted / len(rehearsed)
    return data.part(numpy.union1d(numpy.flatnonzero(is_target), rehearsed))


def train(path: str, weights: str, device: str, arguments: List[str]) -> str:
    module = host.import_seeded(path)
    model = host.make_model(module)
    if missing := [call for name, call in METHODS.items() if not callable(getattr(model, name, None))]:
        raise host.Refusal(f"to adapt it, add to the class {type(model).__name__}: {', '.join(missing)}")
    numpy = importlib.import_module("numpy")
    asks = host.asked_by(model.fit, 3, "device", "clusters")
    if device != "cpu" and "device" not in asks:
        raise host.Refusal(f"--device={device}: expected fit() to have a parameter device")
    if arguments:
        minutes, rehearsal, *runs = arguments
        read, form = module_of_package("data").load, host.describe(model)
        data = read(*runs, rehearsal, features=form["features"], all_windows=True,
                    window=getattr(model, "window", None))
        data = with_rehearsal(data, len(runs), float(minutes), numpy)
        wants_runs = "clusters" in asks
        clusters = read(*runs, rehearsal, features=form["features"], clusters=True) if wants_runs else None
        sample = sample_of(data.windows, form, numpy)
        before = host.score(model, form, sample, numpy)
        model.fit(*data, **{name: {"device": device, "clusters": clusters}[name] for name in asks})
    model.save(weights)
    loaded = host.make_model(module)
    load(loaded, weights)
    if arguments and (host.score(loaded, form, sample, numpy) == before
                      != host.score(model, form, sample, numpy)):
        raise host.Refusal("after save() and load(), it scores as before fit(): expected load(path) to "
                           "change the object on which it is called")
    return str(type(model).__name__)


def main(path: str, weights: str, device: str, *arguments: str) -> None:
    with os.fdopen(os.dup(1), "w") as answer:
        os.dup2(2, 1)  # what the model prints
        os.environ[host.PATH_VARIABLE] = os.path.abspath(path)
        host.record_inputs()
        try:
            answer.write(train(path, weights, device, list(arguments)))
        except KeyboardInterrupt:
            sys.exit(130)
        except BaseException as error:  # also sys.exit() in the model
            source = getattr(sys.modules.get(host.MODULE), "__file__", path)
            answer.write(" ".join(host.cause_of(error, source).split()))
            sys.exit(2)


if __name__ == "__main__":
    main(*sys.argv[1:])
elif __name__ == "__mp_main__":
    sys.meta_path.append(host.ModelFinder)
