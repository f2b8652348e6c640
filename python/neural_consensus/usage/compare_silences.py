# SPDX-License-Identifier: MIT
"""The help and the options of compare-silences."""

from neural_consensus.importers.options import Options

DESCRIPTION = """\
Reads a recording of heartbeats, or of their round trips, and simulates heartbeats between two hosts in
a network of the project for as long. Prints for both how long their silences are, what comes before and
after them, and the detection times at several rates of false positives."""

EXAMPLES = """\
examples, each after neural-consensus:
  compare-silences drive.csv.gz --topology=lte-driving --out=results/silences
  compare-silences monday.csv --with=tuesday.csv

FILE is a heartbeats.csv, another table or a log of ping that import-recording reads without
options, also gzipped."""


def parser() -> Options:
    options = Options(DESCRIPTION, EXAMPLES)
    add = options.add_argument
    add("file", nargs="?", metavar="FILE", help="recording of a real network")
    add("--recording", metavar="FILE", help="the same as FILE")
    add("--topology", default="lte-driving", help="network to simulate (default: %(default)s)")
    add("--with", dest="other", metavar="FILE", help="another recording, instead of a simulation")
    add("--seed", type=int, default=1, help="of the simulation (default: 1)")
    add("--out", metavar="DIR", help="folder for the table as silences.csv, and silences.png")
    return options
