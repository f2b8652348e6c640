# SPDX-License-Identifier: MIT
"""The command neural-consensus, which lists and runs all tools."""

import gc
import importlib
import os
import sys
from pathlib import Path

from neural_consensus import __version__
from neural_consensus.messages import stop

# By group and name, the module of a tool, or nothing for a C++ program, and what it does.
GROUPS = {
    "Main tools": {
        "consensus-scenario": ("", "simulate Raft or Tendermint with faults and failure detectors"),
        "compare": ("compare.main", "compare the neural detectors with timeouts on your network"),
        "adapt": ("adapt.main", "adapt the neural detector to your network, if that makes it better"),
        "transfer": ("transfer.main", "measure how models carry over to other networks, by minutes of data"),
        "sweep": ("sweep.main", "simulate all combinations of options in a file, and draw them"),
    },
    "Look at a run": {
        "timeline": ("timeline", "draw a run, server by server"),
        "run-report": ("", "show runs or a sweep in a browser"),
        "check-history": ("", "check whether a history of client operations is linearizable"),
    },
    "Train and score models": {
        "train-detector": ("", "train the classifier of a neural failure detector"),
        "train-forecast": ("", "train the forecast of a neural failure detector"),
        "adapt-detector": ("", "fine-tune a model on recorded runs, without a test"),
        "evaluate-detector": ("", "score the classifier of a neural failure detector"),
    },
    "Further experiments": {
        "replay-detectors": ("", "run failure detectors on a recording of heartbeats"),
        "compare-silences": ("compare_silences", "compare recorded and simulated gaps between heartbeats"),
        "election-trials": ("", "measure how long Raft is without a leader"),
    },
    "Import your files": {
        "import-network": ("import_network", "convert a topology, latencies or pings into a network"),
        "import-recording": ("import_recording", "convert probes or pings into a recording"),
        "import-pauses": ("import_pauses", "convert the log of a JVM into a table of pauses"),
        "import-history": ("import_history", "convert a history of Jepsen"),
    },
    "Real hosts": {
        "watch-hosts": ("", "exchange heartbeats with hosts, record them, and say which are silent"),
        "measure-network": ("measure_network", "ping hosts, and print a network or a recording"),
        "recommend-timeouts": ("timeouts.main", "say which timeouts suit a cluster, from measurements"),
    },
}
TOOLS = {name: tool for tools in GROUPS.values() for name, tool in tools.items()}


def listing() -> str:
    lines = ["Usage: neural-consensus TOOL [OPTION...]"]
    for group, tools in GROUPS.items():
        lines += ["", f"{group}:", *(f"  {name:20}{about}" for name, (_, about) in tools.items())]
    return "\n".join([*lines, "", "Each tool has --help and --version, and so has this command."])


def answer_help(tool: str) -> None:
    """Ends the program if it is asked for help that needs none of the tool's libraries."""
    name = tool.replace("-", "_")
    if {"-h", "--help"} & set(sys.argv) and Path(__file__).with_name("usage").joinpath(f"{name}.py").exists():
        importlib.import_module(f"neural_consensus.usage.{name}").parser().parse_known_args()


def run_module(module: str) -> None:
    """In a checkout, a library that is missing is installed first, unless Python is an environment's."""
    import runpy

    # Parallelism comes from processes: a second pool of threads in each would only get in the way.
    os.environ.update(OPENBLAS_NUM_THREADS="1", OMP_NUM_THREADS="1")
    gc.set_threshold(50_000)  # or it searches the objects of pandas and matplotlib many times while they load
    for is_last in (False, True):
        try:
            runpy.run_module(f"neural_consensus.{module}", run_name="__main__")
            return
        except MemoryError:
            stop("out of memory: expected a smaller input, or a machine with more memory")
        except OSError as error:  # a file is missing, the disk is full, the folder is read-only
            stop(f"{error.filename}: {error.strerror}" if error.filename and error.strerror else str(error))
        except ModuleNotFoundError as missing:
            from neural_consensus import programs

            library = (missing.name or "").partition(".")[0]
            if sys.prefix != sys.base_prefix or Path(sys.prefix, "conda-meta").exists():
                stop(f"needs the Python library {library}: install it in the environment {sys.prefix}")
            if is_last or not programs.fetch("install-deps.sh", "tools"):
                stop(f"needs the Python library {library}: install Debian's python3-{library}, or this "
                     "package with pip")


def main() -> None:
    """Imports what only some calls need where they need it, so that --help is quick."""
    tool, *arguments = sys.argv[1:] or ["--help"]
    called = f"neural-consensus {tool}" if tool in TOOLS else "neural-consensus"
    sys.argv = [called, *arguments]
    if tool in ("-h", "--help", "help"):
        print(listing())
    elif tool == "--version" or (tool in TOOLS and "--version" in arguments):
        print(f"{called} {__version__}")
    elif tool not in TOOLS:
        import difflib

        meant = "".join(f" ({name}?)" for name in difflib.get_close_matches(tool, TOOLS, 1))
        stop(f"no tool {tool!r}{meant}: --help lists them")
    elif TOOLS[tool][0]:
        answer_help(tool)
        run_module(TOOLS[tool][0])
    else:
        from neural_consensus import programs

        os.execv(programs.program(tool), [tool, *arguments])


if __name__ == "__main__":
    main()
