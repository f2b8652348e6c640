# SPDX-License-Identifier: MIT
"""Runs a user's model (doc/how-to/own-model.md) for a simulation: python3 model_host.py FILE.

It needs only the standard library, since it runs in the user's own Python. python-scorer.cc is the other
side. Messages go through descriptor 3, each after its length. An answer begins with + or, for an error, -.
The first answer is "TIMEOUT WINDOW FEATURE... CAUSE=HOLD...". Then each request has the features of a batch
as floats, and its answer the probabilities.
"""

import array
import builtins
import importlib.machinery
import importlib.util
import numbers
import os
import random
import signal
import struct
import sys
import traceback
import types
from typing import Any, BinaryIO, Set

SOCKET = 3
LENGTH = struct.Struct("I")
CLASSES = ["healthy", "pre-failure", "crashed", "byzantine", "partitioned", "slow"]
MODULE = "own_model"
PATH_VARIABLE = "NC_MODEL_FILE"  # tells the workers of a process pool where the module is


class Refusal(Exception):
    """The model does not offer what is asked of it."""


class ModelFinder:
    """Lets a worker that was not forked import the model, when it gets one of its functions."""

    @staticmethod
    def find_spec(name: str, *_: Any) -> Any:
        if name != MODULE:
            return None
        return importlib.util.spec_from_file_location(name, os.environ[PATH_VARIABLE])


def record_inputs() -> None:
    """The recorder is loaded by its path, since the search path is the model's."""
    recorder = types.ModuleType("model_inputs")
    recorder.__file__ = os.path.join(os.path.dirname(os.path.abspath(__file__)), "model_inputs.py")
    importlib.machinery.SourceFileLoader(recorder.__name__, recorder.__file__).exec_module(recorder)
    recorder.record()


def start_watchdog() -> int:
    """Forks a process that ends all of this group when the simulation ends, even if the model hangs."""
    watchdog = os.fork()
    if watchdog == 0:
        os.close(SOCKET)
        os.read(0, 1)  # nothing is ever written
        os.killpg(0, signal.SIGKILL)
    os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
    os.set_inheritable(SOCKET, False)
    return watchdog


def import_seeded(path: str) -> types.ModuleType:
    """Imports the file. The generator of each known library is seeded as soon as it has been imported."""
    seeded: Set[str] = set()
    plain_import = builtins.__import__

    def seeding_import(*arguments: Any, **keywords: Any) -> Any:
        imported = plain_import(*arguments, **keywords)
        for name, function in (("numpy.random", "seed"), ("torch.random", "manual_seed")):
            library = sys.modules.get(name.partition(".")[0])
            if name not in seeded and library and not getattr(library.__spec__, "_initializing", False):
                seeded.add(name)
                getattr(importlib.import_module(name), function)(0)
        return imported

    random.seed(0)
    os.environ.setdefault("OMP_NUM_THREADS", "1")  # sums then keep their order
    sys.path[0], sys.argv = os.path.dirname(os.path.realpath(path)), [path]
    module = sys.modules[MODULE] = types.ModuleType(MODULE)
    module.__file__ = os.path.abspath(path)
    # Objects that the file has pickled as a script name their classes in __main__.
    setattr(sys.modules["__main__"], "__getattr__", lambda name: getattr(module, name))
    builtins.__import__ = seeding_import
    importlib.machinery.SourceFileLoader(MODULE, module.__file__).exec_module(module)
    return module


def make_model(module: types.ModuleType) -> Any:
    found = {each for each in vars(module).values()
             if isinstance(each, type) and each.__module__ == MODULE and hasattr(each, "score")}
    found -= {base for each in found for base in each.__mro__[1:]}
    if len(found) != 1:
        raise Refusal(f"expected one class with a method score(rows), but the file has {len(found)}")
    return found.pop()()


def describe(model: Any) -> str:
    features = getattr(model, "features", "")
    if isinstance(features, str) or not all(str(name).isidentifier() for name in features):
        raise Refusal("expected an attribute features, a list of columns of observations.csv")
    timeout, window = getattr(model, "timeout", 60), getattr(model, "window", 1)
    if not isinstance(window, numbers.Integral) or not 1 <= int(window) <= 1000:
        raise Refusal(f"window is {window!r}: expected a whole number of ticks, 1 to 1000")
    if not isinstance(timeout, numbers.Real) or not 0 < float(timeout) <= 1e6:
        raise Refusal(f"timeout is {timeout!r}: expected seconds, above 0 and up to 1000000")
    holds = getattr(model, "holds_s", {})
    if not isinstance(holds, dict):
        raise Refusal(f"holds_s is {holds!r}: expected seconds by cause, such as {{'link': 4}}")
    return " ".join([str(timeout), str(window), *map(str, features),
                     *(f"{cause}={hold_s}" for cause, hold_s in holds.items())])


def in_order_of_classes(frame: Any) -> Any:
    """The rows of a data frame. Columns that are named after classes may have any order, and be missing."""
    names = [str(name).lower().replace("_", "-") for name in frame.columns]
    rows = frame.to_numpy()
    if names == [str(number) for number in range(len(names))]:
        return rows
    if not set(names) <= set(CLASSES) or len(set(names)) < len(names):
        raise Refusal(f"score() returned the columns {', '.join(map(str, frame.columns))}: expected some of "
                      f"{', '.join(CLASSES)}, each once")
    return [[row[names.index(name)] if name in names else 0 for name in CLASSES] for row in rows]


def score(model: Any, request: bytes, numpy: Any) -> bytes:
    """The probabilities of a batch. Without NumPy, the model gets nested lists."""
    window = int(getattr(model, "window", 1))
    row = [window, len(model.features)] if hasattr(model, "window") else [len(model.features)]
    peers = len(request) // (4 * window * len(model.features))
    rows = memoryview(request).cast("f", [peers, *row])
    answer = model.score(numpy.array(rows) if numpy else rows.tolist())
    if hasattr(answer, "columns"):
        answer = in_order_of_classes(answer)
    table = answer.tolist() if hasattr(answer, "tolist") else answer
    try:
        if len(table) == peers and all(len(each) == len(CLASSES) for each in table):
            return array.array("f", [value for each in table for value in each]).tobytes()
    except TypeError:
        pass
    got = f"the shape {list(answer.shape)}" if hasattr(answer, "shape") else f"{answer!r:.60}"
    raise Refusal(f"score() returned {got}: expected [{peers}, {len(CLASSES)}], for each peer the "
                  f"probabilities of {', '.join(CLASSES)}")


def cause_of(error: BaseException, path: str) -> str:
    """One line, with the last place in the user's file."""
    if isinstance(error, Refusal):
        return str(error)
    lines = [frame.lineno for frame in traceback.extract_tb(error.__traceback__)
             if frame.filename == os.path.abspath(path)]
    python = f" (in {sys.executable})" if isinstance(error, ImportError) else ""
    return f"{f'line {lines[-1]}: ' if lines else ''}{type(error).__name__}: {error}{python}"


def send(answers: BinaryIO, message: bytes) -> None:
    answers.write(LENGTH.pack(len(message)) + message)
    answers.flush()


def serve(path: str, requests: BinaryIO, answers: BinaryIO) -> None:
    try:
        model = make_model(import_seeded(path))
        try:
            numpy = importlib.import_module("numpy")
        except ImportError:
            numpy = None
        send(answers, b"+" + describe(model).encode())
        for length in iter(lambda: requests.read(LENGTH.size), b""):
            send(answers, b"+" + score(model, requests.read(*LENGTH.unpack(length)), numpy))
    except BaseException as error:  # also sys.exit() in the model
        send(answers, b"-" + " ".join(cause_of(error, path).split()).encode(errors="replace"))


def main(path: str) -> None:
    watchdog = start_watchdog()
    signal.signal(signal.SIGTTOU, signal.SIG_IGN)  # or `stty tostop` would stop a model that prints
    os.environ[PATH_VARIABLE] = os.path.abspath(path)
    record_inputs()
    try:
        serve(path, open(SOCKET, "rb", closefd=False), open(SOCKET, "wb", closefd=False))
    except OSError:
        pass  # the simulation has ended
    os.kill(watchdog, signal.SIGKILL)
    os.waitpid(watchdog, 0)


if __name__ == "__main__":
    main(sys.argv[1])
elif __name__ == "__mp_main__":
    record_inputs()
    sys.meta_path.append(ModelFinder)
