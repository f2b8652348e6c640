# SPDX-License-Identifier: MIT
"""The help and the options of sweep."""

from pathlib import Path

from neural_consensus.importers.options import Options
from neural_consensus.sweep import job_options

HELP = """\
Simulates all combinations of options and seeds that a file lists, and plots the results.

  options:                      # of consensus-scenario, without dashes
    topology: [lan, wan]        # a list: each value is combined with those of all other options
    duration: 20s
    random-faults: true         # a switch
    fault:                      # values with names, for tables and picture
      none: []                  # the option is not given
      two crashes: [host-crash@5s+3s:node=2, host-crash@12s+3s:node=3]   # it is given twice
    cluster:                    # a name of your own, for options that change together
      small: {nodes: 3, election-timeout: 300ms}
      large: {nodes: 9, election-timeout: 1s..1.5s}
  seeds: 10                     # 1 to 10; or a list, as [3, 14]
  plot:                         # all of it may be left out
    x: topology                 # an option that varies
    panels: fault               # another one, with a panel for each value; all others have colours
    y: [failover_s, uptime]
  program: build/bin/a-swarm    # one of your own with ConsensusScenarioMain(); may be left out

Files that options name are looked up from the folder in which it works. A sweep with `program` or
the option `protocol` also checks each run's history, for the column `linearizable`."""
AFTER = """\
results/NAME/, after the name of the file, gets runs.csv (a row for each run), means.csv and means.md (means
over the seeds with intervals of 95 %) and means.png. Runs that are complete are kept: call it again after an
interruption, after failed runs, or with more values or seeds in the file. Exit status: 0 if all runs are
complete, 1 if some failed, 2 for an error in the file or in the options or where the results cannot be
written, 130 after an interruption."""


def parser() -> Options:
    options = Options(HELP, AFTER)
    add = options.add_argument
    add("file", type=Path, metavar="FILE.yaml", help="what to run, as above")
    add("--folder", default=".", metavar="DIR", help="folder to work in (default: this one)")
    add("--rerun", action="store_true", help="make all runs again, also those that are kept")
    options.add_format()
    job_options.add_to(options)
    return options
