# SPDX-License-Identifier: MIT
"""The help and the options of recommend-timeouts."""

from pathlib import Path

from neural_consensus.importers.options import Options
from neural_consensus.timeouts.systems import SYSTEMS

HELP = """\
Says which timeouts suit a cluster, from measurements of its network: short ones cost needless elections,
long ones cost time without writes after each crash. The advice covers 1.5 times the longest measured silence
of a leader, and lowers nothing from less than 24 hours.

A FILE is one of these, and at least one has to be of the network:
  a recording of watch-hosts      best all files of each server, also rotated ones, with their .host
  a trace of measure-network      or any other one that consensus-scenario --topology=FILE takes
  round-trips:FILE                pings from one host; a log of ping or its import needs no prefix
  a page of etcd's metrics        tells how long its disk stood still; keep the date of the file
  a log of a JVM's collector      tells how long the server itself paused; or a table of import-pauses
  another network                 a matrix, an edge list, or a name as wan:frankfurt,dublin,virginia"""
AFTER = """\
--out gets the table (settings.csv), the picture (settings.png) and a copy of the network (network.csv) for
consensus-scenario --topology=FILE. A file of yours with such a name is renamed, and so is a table that you
have edited. Exit status: 0, or 2 where something has to be put right."""


def parser() -> Options:
    options = Options(HELP, AFTER)
    add = options.add_argument
    add("file", nargs="*", metavar="FILE", help="what was measured, as above")
    add("--recording", action="append", default=[], metavar="FILE", help="the same as FILE")
    add("--system", choices=SYSTEMS, default="etcd", metavar="NAME",
        help=f"{', '.join(SYSTEMS)} (default: etcd, from version 3.5 on)")
    add("--today", default="", metavar="NAME=VALUE,...",
        help="settings of the cluster now, as election-timeout=2s (default: the system's defaults)")
    add("--leave-out", action="append", default=[], metavar="FROM..TO",
        help="a period of the recordings that does not count, such as maintenance: dates, in UTC without a "
             "zone, or seconds; any number")
    add("--a-month", type=float, default=1, metavar="N",
        help="needless elections that are accepted: so many silences a month need no cover (default: 1)")
    add("--check", action="store_true", help="try the answer with real servers on a copy of the network")
    add("--out", type=Path, default=Path("results/timeouts"), metavar="DIR",
        help="folder for table, picture and copy (default: results/timeouts)")
    return options
