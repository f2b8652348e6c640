# SPDX-License-Identifier: MIT
"""The help and the options of import-recording."""

from neural_consensus.importers.options import LATENCY_UNITS, TIME_UNITS, Parser

DESCRIPTION = """\
Reads a recording of heartbeats or probes, a table with a row for each, and prints it as a
heartbeats.csv for replay-detectors --recording=FILE (doc/reference/files.md). Times keep all their digits,
and memory use does not grow with the file.

It also reads logs of ping, of any system and of ns-3, and of fping. Each ping becomes a heartbeat
that arrives when its answer does, and each host that was pinged a target. Several runs of ping,
in one log or in several, follow one another without the time between them."""

EXAMPLES = """\
examples, each after neural-consensus:
  columns with usual names, such as tx and rx   import-recording probes.csv > heartbeats.csv
  times and round trips, such as time, rtt_ms   import-recording pings.csv > heartbeats.csv
  other names                                   import-recording --sent=t0 --arrived=t1 --unit=us \\
                                                  probes.csv > heartbeats.csv
  probes of several hosts from server 1         import-recording --target=host --observer=1 \\
                                                  probes.csv > heartbeats.csv
  logs of ping                                  import-recording monday.log tuesday.log > heartbeats.csv
  several addresses of one host, as server 3    import-recording --target=3 *.log > heartbeats.csv

A heartbeat was lost where its arrival is empty, or a text such as -, X, NA, nan or lost, or 0 or -1. Times
are numbers, or dates such as 2020-09-13T12:26:40.000100Z. Without a column for the number of a heartbeat,
heartbeats are counted from 0. Names of servers become numbers, which a note on stderr lists.
A row is also lost where a column such as status says Timeout. A note names the columns that are left out.
A latency is a round trip, unless its column has a name with delay, one_way or owd.
In a table of round trips, the time is that of sending. Columns such as lost or received also mark a loss
there, and columns such as from, to or host name the pair. Each of several columns such as rtt_paris and
rtt_oslo is a target. A file that can be read in two ways is refused, with the option that decides.

Exit status: 0, or 2 after an error
"""


def parser() -> Parser:
    usage = Parser(DESCRIPTION, EXAMPLES, takes_several=True)
    add = usage.add_argument
    add("--sent", metavar="COLUMN", help="time at which the heartbeat was sent")
    add("--arrived", metavar="COLUMN", help="time at which it arrived")
    add("--latency", metavar="COLUMN", help="round trip or delay, in place of --arrived")
    add("--seq", metavar="COLUMN", help="number of the heartbeat")
    add("--observer", metavar="COLUMN", help="server that received it; or the number of one for all rows")
    add("--target", metavar="COLUMN", help="server that sent it; or the number of one for all rows")
    add("--unit", choices=LATENCY_UNITS,
        help="unit of latencies, or without them of times, where the file has none")
    add("--time-unit", choices=TIME_UNITS, help="unit of times in a table with latencies")
    add("--lost", metavar="TEXT", help="what stands for the arrival of a lost heartbeat, such as 0")
    add("--loss", metavar="COLUMN", help="share or count of lost packets in a table with latencies")
    usage.add_options_of_pings()
    return usage
