# SPDX-License-Identifier: MIT
"""The help and the options of adapt."""

from pathlib import Path

from neural_consensus.importers.options import Options
from neural_consensus.usage.compare import add_run_options

HELP = """\
Adapts the neural detector to your network. It fine-tunes the forecast and the classifier, and keeps
each of them only if held-out runs show a gain: sooner detection for the forecast, and for the
classifier more correct diagnoses of random faults, or fewer needless incidents in a healthy cluster.
doc/how-to/adapt.md has the rules. For example:

  neural-consensus adapt --topology=starlink --out=starlink.ncm
  neural-consensus adapt --topology=mine.csv --nodes=3 --model=lstm --out=mine.ncm
  neural-consensus adapt --quick --topology=radios:heartbeats.csv --out=phones.ncm
  neural-consensus adapt --host-stalls=pauses.csv --out=jvm.ncm
  neural-consensus adapt --recording=server-1.rec --out=ours.ncm
  neural-consensus adapt --topology=shifting --model=mine.py --out=adapted.py"""
AFTER = """\
An incident is needless if it is false, or about the network's own natural slowness. With radios:, each
server is behind one recorded radio; without it, each pair replays the file by itself.
A model in Python needs the methods fit(), save() and load() (doc/how-to/own-model.md). Its file stays as it
is: --out runs it with the weights in the folder FILE.weights.
Recordings and files of pauses are split by time: half trains, a quarter chooses, and a quarter tests.
Runs with faults always have random ones, beside any of your own. The runs that judge the classifier last
twice the --duration without faults, and three times as long with them.
With --slurm, replays and trainings on the processor stay on this machine.
All other options are those of consensus-scenario. Complete steps are kept, so call it again after an
interruption. Exit status: 0 also if the model stays as it was, 1 if runs failed, 2 for an error in the
options, 130 after an interruption."""


def add_device(options: Options) -> None:
    options.add_argument("--device", choices=("cpu", "cuda"), default="cpu",
                         help="where classifiers train (default: cpu); with --slurm and cuda, each training "
                              "is a job that asks for a GPU")


def parser() -> Options:
    options = Options(HELP, AFTER)
    add = options.add_argument
    add("--out", type=Path, required=True, metavar="FILE",
        help="the model to write; with its card FILE.md, its figures FILE.csv and its picture FILE.png")
    options.add_format()
    add("--model", default="neural", metavar="NAME",
        help="to start from: neural (default), lstm, a model file, or a model in Python")
    add("--recording", action="append", default=[], metavar="FILE",
        help="heartbeats of healthy hosts for the forecast, any number; the classifier needs a network")
    add("--minutes", type=float, default=60, metavar="N",
        help="simulated on each network to train each part (default: 60)")
    add("--runs", type=int, default=6, metavar="N", help="seeds to choose, and to test (default: 6)")
    add("--quick", action="store_true",
        help="fine-tune only the classifier, and test it once; the defaults are then --minutes=30 --runs=3")
    add("--work", type=Path, default="results/adapt", metavar="DIR", help="for runs (default: results/adapt)")
    add_device(options)
    add_run_options(options)
    options.set_defaults(question=[])
    return options
