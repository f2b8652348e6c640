# SPDX-License-Identifier: MIT
"""The help and the options of import-pauses."""

from argparse import BooleanOptionalAction

from neural_consensus.importers.options import Parser

DESCRIPTION = """\
Converts the GC log of a JVM into a table of pauses for consensus-scenario --host-stalls=FILE
(doc/how-to/host-pauses.md). It reads HotSpot's logs: -Xlog:gc* from Java 9 on, and
-XX:+PrintGCDetails -XX:+PrintGCTimeStamps up to Java 8. They may be compressed with gzip, or
wrapped in the JSON lines of Docker or journalctl."""

EXAMPLES = """\
examples, each after neural-consensus:
  a log                         import-pauses gc.log > pauses.csv
  a rotated log                 import-pauses gc.log* > pauses.csv
  with readings of the heap     jstat -gcutil -t PID 100ms > heap.txt
                                import-pauses gc.log --readings=heap.txt > pauses.csv

All files form one log, sorted by their timestamps, and the table's times count from its first row.
If the JVM restarted, the table leaves out its downtime. Give the files of such a log oldest first,
unless they have dates.

A collection lasts as long as its real= time if that is over 0.1 s longer than its logged duration.
A note counts and names the lines that look like a pause but could not be parsed.

Exit status: 0, or 2 where something has to be put right
"""


def parser() -> Parser:
    usage = Parser(DESCRIPTION, EXAMPLES, takes_several=True)
    add = usage.add_argument
    add("--readings", metavar="FILE", help="output of jstat -gcutil -t for the same JVM")
    add("--all-stops", action=BooleanOptionalAction, default=True,
        help="count safepoints, allocation stalls and pauses reported by JvmPauseMonitor, "
             "or only collections")
    return usage
