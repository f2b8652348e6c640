# SPDX-License-Identifier: MIT
"""The help and the options of transfer."""

from pathlib import Path

from neural_consensus.importers.options import Options
from neural_consensus.usage.adapt import add_device
from neural_consensus.usage.compare import add_run_options

HELP = """\
Measures how a model carries over to other networks. It trains a model on each network of --from. On each
target, it then tests every source as it is, and after fine-tuning on each number of labelled minutes.
The pretrained model and a model from scratch are always among the sources, and the alert rules or the best
timeout are the baseline. The pretrained classifier is also fine-tuned on as many healthy minutes, as the
source unlabelled. The targets are the networks of --topology and --cases, or that of --program.
doc/how-to/transfer.md has the method. For example:

  neural-consensus transfer --from=lan,starlink --topology=lte,internet --minutes=5,15,60
  neural-consensus transfer --quick --from=lan,wan,lte --topology=lan,wan,lte --format=pdf
  neural-consensus transfer --from=mine.py,other.ncm --topology=radios:heartbeats.csv
  neural-consensus transfer --part=forecast --from=lan --topology=starlink"""
AFTER = """\
It writes to --out:
  transfer.md   the answer and its table
  transfer.csv  source,target,minutes,figure,value,low,high; 0 minutes is the unchanged source
  curve.png     for each target, the figures against the minutes
  matrix.png    sources against targets, unchanged and after the fewest minutes

A model in Python needs the methods fit(), save() and load() (doc/how-to/own-model.md).
Of recordings and files of pauses, the first half trains and the last quarter tests. A classifier is tested
for twice the --duration without faults, and for three times as long with random ones. The training data take
up to 2 GB, and are removed as soon as they are used.
With --slurm, replays and trainings on the processor stay on this machine.
All other options are those of consensus-scenario, and apply to sources and targets alike. Complete steps are
kept, so call it again after an interruption. Exit status: 0, 1 if runs failed, 2 for an error in the
options, 130 after an interruption."""


def parser() -> Options:
    options = Options(HELP, AFTER)
    add = options.add_argument
    add("--from", dest="sources", action="append", default=[], metavar="SOURCES",
        help="networks as for --topology, names of --cases, files of cases, model files, models in Python, "
             "or lstm for that pretrained model")
    add("--minutes", default="5,15,60", metavar="LIST",
        help="of the target, to fine-tune on and to train from scratch on (default: 5,15,60)")
    add("--source-minutes", type=float, metavar="N",
        help="to train on for each network of --from (default: the most of --minutes)")
    add("--part", choices=("classifier", "forecast"), default="classifier",
        help="classifier: the faults diagnosed, and the incidents of a healthy hour (default); forecast: the "
             "detection time at equal false positives")
    add("--recording", action="append", default=[], metavar="FILE",
        help="heartbeats as a target of --part=forecast, any number")
    add("--runs", type=int, default=3, metavar="N",
        help="seeds, each with its own data, trainings and tests (default: 3)")
    add("--quick", action="store_true",
        help="a first look: the defaults are then --minutes=2,8 --runs=1, and for the classifier "
             "--warm-up=2min --duration=5min")
    options.add_format()
    add("--out", type=Path, default="results/transfer", metavar="DIR", help="default: results/transfer")
    add_device(options)
    add_run_options(options, duration_min=10)
    return options
