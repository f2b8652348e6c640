# SPDX-License-Identifier: MIT
"""Runs a user's model (doc/how-to/own-model.md) for a simulation: python3 model_host.py FILE.

It needs only the standard library, since it runs in the user's own Python. python-scorer.cc is the other
side. Messages go through descriptor 3, each after its length. An answer begins with + or, for an error, -.
The first answer is the JSON of describe(). Then each request has a batch: all its features, all its states,
and for a central monitor each observer and peer. The answer has the OUTPUTS of each pair, as floats;
causes that it has not given are NaN.
"""

import array
import builtins
import importlib.machinery
import importlib.util
import inspect
import json
import math
import numbers
import os
import random
import signal
import struct
import sys
import traceback
import types
from typing import Any, BinaryIO, Dict, List, Set

SOCKET = 3
LENGTH = struct.Struct("I")
CLASSES = ["healthy", "pre-failure", "crashed", "byzantine", "partitioned", "slow"]
CAUSES = ["processor", "memory", "disk", "link"]
OUTPUTS = ("classes", "causes", "anomaly", "state")
MODULE = "own_model"
PACKAGE = os.path.join(os.path.dirname(os.path.realpath(__file__)), "__init__.py")
PATH_VARIABLE = "NC_MODEL_FILE"  # tells the workers of a process pool where the module is


class Refusal(Exception):
    """The model does not offer what is asked of it."""


class ModelFinder:
    """Lets a worker that was not forked import the model, when it gets one of its functions. It also finds
    this package, whose parent folder may hold the libraries of another Python."""

    @staticmethod
    def find_spec(name: str, *_: Any) -> Any:
        file = {MODULE: os.environ.get(PATH_VARIABLE, ""), "neural_consensus": PACKAGE}.get(name, "")
        return importlib.util.spec_from_file_location(name, file) if os.path.isfile(file) else None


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


def asked_by(method: Any, usual: int, *names: str) -> List[str]:
    """Those of these arguments that it has parameters for, behind so many usual ones."""
    return [name for name in names if name in list(inspect.signature(method).parameters)[usual:]]


def whole_number(model: Any, name: str, least: int, most: int, unit: str) -> int:
    value = getattr(model, name, least)
    if not isinstance(value, numbers.Integral) or not least <= int(value) <= most:
        raise Refusal(f"{name} is {value!r}: expected a whole number of {unit}, {least} to {most}")
    return int(value)


def describe(model: Any) -> Dict[str, Any]:
    features = getattr(model, "features", "")
    if isinstance(features, str) or not all(str(name).isidentifier() for name in features):
        raise Refusal("expected an attribute features, a list of columns of observations.csv")
    window = whole_number(model, "window", 1, 1000, "ticks")
    timeout = getattr(model, "timeout", 60)
    if not isinstance(timeout, numbers.Real) or not 0 < float(timeout) <= 1e6:
        raise Refusal(f"timeout is {timeout!r}: expected seconds, above 0 and up to 1000000")
    holds = getattr(model, "holds_s", {})
    if not isinstance(holds, dict):
        raise Refusal(f"holds_s is {holds!r}: expected seconds by cause, such as {{'link': 4}}")
    asks = asked_by(model.score, 1, "state", "observers", "peers")
    if "state" in asks and not hasattr(model, "state_size"):
        raise Refusal("score() takes a state: expected an attribute state_size")
    state_size = whole_number(model, "state_size", 0, 65536, "values") if "state" in asks else 0
    return {"features": list(map(str, features)), "window": window, "ticks": 1 if state_size else window,
            "timeout": float(timeout), "state_size": state_size, "asks": asks,
            "is_central": bool({"observers", "peers"} & set(asks)),
            "diagnoses_like": str(getattr(model, "diagnoses_like", "")),
            "reports_like": str(getattr(model, "reports_like", "")),
            "holds_s": [[str(cause), str(hold_s)] for cause, hold_s in holds.items()]}


def in_order_of(expected: List[str], frame: Any) -> Any:
    """The rows of a data frame. Columns that have the expected names may have any order, and be missing."""
    names = [str(name).lower().replace("_", "-") for name in frame.columns]
    rows = frame.to_numpy()
    if names == [str(number) for number in range(len(names))]:
        return rows
    if not set(names) <= set(expected) or len(set(names)) < len(names):
        raise Refusal(f"score() returned the columns {', '.join(map(str, frame.columns))}: expected some of "
                      f"{', '.join(expected)}, each once")
    return [[row[names.index(name)] if name in names else 0 for name in expected] for row in rows]


def table_of(name: str, answer: Any, peers: int, state_size: int) -> List["array.array[float]"]:
    """One of the OUTPUTS, with a row for each pair."""
    columns = {"classes": CLASSES, "causes": CAUSES}.get(name, [])
    width = 1 if name == "anomaly" else len(columns) or state_size
    if answer is None and (name in ("causes", "anomaly") or width == 0):
        return [array.array("f", [math.nan if name == "causes" else 0] * width)] * peers
    if columns and hasattr(answer, "columns"):
        answer = in_order_of(columns, answer)
    table = answer.tolist() if hasattr(answer, "tolist") else answer
    try:
        rows = [array.array("f", [each] if name == "anomaly" else list(each)) for each in table]
        if len(rows) == peers and all(len(row) == width for row in rows):
            return rows
    except TypeError:
        pass
    got = f"the shape {list(answer.shape)}" if hasattr(answer, "shape") else f"{answer!r:.60}"
    shape = [peers] if name == "anomaly" else [peers, width]
    what = f"the probabilities of {', '.join(columns)}" if columns else f"its {name}"
    raise Refusal(f"score() returned {got}: expected {shape}, for each peer {what}")


def score(model: Any, form: Dict[str, Any], request: bytes, numpy: Any) -> bytes:
    """The answer to a request. `form` is that of describe(). Without NumPy, the model gets nested lists."""
    size, width = form["state_size"], len(form["features"])
    row = [form["ticks"], width] if hasattr(model, "window") and not size else [width]
    words = memoryview(request).cast("f")
    peers = len(words) // (form["ticks"] * width + size + 2 * form["is_central"])
    rows_end = peers * form["ticks"] * width
    rows = words[:rows_end].cast("B").cast("f", [peers, *row])
    ids = memoryview(request).cast("i")[rows_end + peers * size:]
    further = {"state": [words[rows_end + i * size:][:size] for i in range(peers if form["asks"] else 0)],
               "observers": ids[::2], "peers": ids[1::2]}

    def given(values: Any) -> Any:
        if numpy:
            return numpy.array(values)
        return [each.tolist() for each in values] if isinstance(values, list) else values.tolist()

    answer = model.score(given(rows), **{name: given(further[name]) for name in form["asks"]})
    outputs = answer if isinstance(answer, dict) else {"classes": answer}
    if unknown := set(outputs) - set(OUTPUTS):
        raise Refusal(f"score() returned the key {min(map(str, unknown))}: expected {', '.join(OUTPUTS)}")
    tables = [table_of(name, outputs.get(name), peers, size) for name in OUTPUTS]
    return b"".join(part for parts in zip(*tables) for part in parts)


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
        form = describe(model)
        send(answers, b"+" + json.dumps(form).encode())
        for length in iter(lambda: requests.read(LENGTH.size), b""):
            send(answers, b"+" + score(model, form, requests.read(*LENGTH.unpack(length)), numpy))
    except BaseException as error:  # also sys.exit() in the model
        send(answers, b"-" + " ".join(cause_of(error, path).split()).encode(errors="replace"))


def main(path: str) -> None:
    watchdog = start_watchdog()
    signal.signal(signal.SIGTTOU, signal.SIG_IGN)  # or `stty tostop` would stop a model that prints
    os.environ[PATH_VARIABLE] = os.path.abspath(path)
    record_inputs()
    sys.meta_path.insert(0, ModelFinder)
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
