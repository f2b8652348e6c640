# SPDX-License-Identifier: MIT
"""The help and the options of compare."""

from pathlib import Path

from neural_consensus.importers.options import Options
from neural_consensus.sweep import job_options
from neural_consensus.texts import seconds

USUAL_FAULT_GAP = "5s"
HELP = """\
Compares the neural detectors, or your own, with timeouts, phi accrual and alert rules. It asks four
questions:

  speed     How soon is a crash detected, and with how many false positives?
  classes   Is a fault diagnosed correctly, how many incidents are false, and what does the classifier add?
  warnings  Is a crash announced when a resource runs out?
  waits     How long do clients wait when their leader crashes, or runs out of a resource?

doc/results/method.md has the method. For example:

  neural-consensus compare --topology=lan,internet --nodes=7 --loss=0.01
  neural-consensus compare --cases=standard --question=speed
  neural-consensus compare --reference=chen-nfd-e:alpha=20ms/50ms/100ms --without=neural,lstm,alert-rules"""
AFTER = """\
All other options are those of consensus-scenario, except --act-on: each detector acts in turn. They
override those of --cases and --config. Complete runs are kept, so call it again after an interruption.
--ns3::NeuralFailureDetector::Mistakes=N sets the false-positive target of all detectors (default: 3).
Exit status: 0, 1 if runs failed, 2 for an error in the options, 130 after an interruption."""


def add_run_options(options: Options, duration_min: int = 5) -> None:
    """Those that adapt and transfer have, too."""
    add = options.add_argument
    add("--topology", action="append", default=[], metavar="NAMES",
        help="one or several, as lan,wan, beside those of --cases (default: lan)")
    add("--cases", action="append", default=[], metavar="FILE",
        help="networks with options of their own, in lines such as 'lossy: {topology: wan, loss: 0.01}'; "
             "'standard', 'rough' or 'congested' for that file in configs/cases")
    add("--program", metavar="FILE", help="one of your own with ConsensusScenarioMain(), as the simulator")
    add("--warm-up", type=seconds, default=600, metavar="TIME",
        help="before each run (default: 10min); adapt and transfer give a classifier at most 310s")
    add("--duration", type=seconds, default=60 * duration_min, metavar="TIME",
        help=f"of the healthy runs and of those with random faults (default: {duration_min}min)")
    add("--fault", action="append", default=[], help="to classify and predict; compare then has no others")
    add("--fault-file", metavar="FILE", help="the same from a file")
    add("--random-faults", action="store_true", help="random faults beside your own")
    add("--fault-gap", default=USUAL_FAULT_GAP, metavar="TIME",
        help=f"mean pause between random faults (default: {USUAL_FAULT_GAP})")
    add("--seed", "--RngRun", type=int, default=1, metavar="N", help="first seed (default: 1)")
    add("--rerun", action="store_true", help="make all runs again, also those that are kept")
    job_options.add_to(options)


def parser() -> Options:
    options = Options(HELP, AFTER)
    add = options.add_argument
    add_run_options(options)
    add("--recording", action="append", default=[], metavar="FILE",
        help="heartbeats or a log of ping, in place of simulations; any number. It answers the question of "
             "speed: its first half tunes, and its second half is scored")
    add("--question", action="append", default=[], metavar="NAMES",
        help="only these, of speed, classes, warnings, waits (default: all)")
    add("--runs", type=int, default=3, metavar="N", help="seeds (default: 3, a quick look; 20 for a claim)")
    add("--timeout", type=seconds, default=0.5, metavar="TIME", help="one for all networks (default: 500ms)")
    add("--detector", action="append", default=[], metavar="NAMES",
        help="further ones, as neural:model=FILE; one with lists, as mine:margin=20/50/100, is tuned like "
             "the baselines; LABEL=DETECTOR gives the first one a short name")
    add("--reference", metavar="DETECTOR",
        help="the one that the answer is about, also as LABEL=DETECTOR (default: neural, or without it the "
             "first of --detector)")
    add("--without", action="append", default=[], metavar="NAMES",
        help="saves time by leaving out any of neural, lstm, alert-rules")
    add("--frontier", action="store_true",
        help="draw neural and lstm as curves over false-positives, with runs for five values of that key")
    options.add_format()
    add("--brief", action="store_true", help="print one table and the answers (default on a terminal)")
    add("--verbose", action="store_true", help="print all tables and notes (default in a pipe or file)")
    add("--out", type=Path, default="results/compare", metavar="DIR", help="default: results/compare")
    return options
