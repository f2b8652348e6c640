# SPDX-License-Identifier: MIT
"""Makes a table of pauses for consensus-scenario --host-stalls=FILE of the log of a JVM."""

from neural_consensus.importers.gc_log import Pause, pauses_of, readings_of
from neural_consensus.importers.options import Parser
from neural_consensus.importers.output import output
from neural_consensus.importers.program import Refusal, note, prepare_output, refusing
from neural_consensus.importers.text import read_text

DESCRIPTION = """\
Reads the log of a JVM's garbage collector, and prints its pauses as a table for
consensus-scenario --host-stalls=FILE (doc/host-stalls.md). It knows the logs of HotSpot:
-Xlog:gc* from Java 9 on, and -XX:+PrintGCDetails -XX:+PrintGCTimeStamps until Java 8.
Other stops of the JVM than collections are left out."""

EXAMPLES = """\
examples, each after neural-consensus:
  a log                         import-pauses gc.log > pauses.csv
  rotated logs, oldest first    import-pauses gc.log.0 gc.log.1 gc.log > pauses.csv
  with readings of the heap     jstat -gcutil -t PID 100ms > heap.txt
                                import-pauses gc.log --readings=heap.txt > pauses.csv

Times count from the first row. Where the time of a log goes back, as after a restart of the JVM,
the rest follows without the time between.

Exit status: 0, or 2 where something has to be put right
"""

OVERLAP = 1  # second by which a collection may be logged after a later one


def in_order(pauses: list[Pause]) -> list[Pause]:
    """Puts the lives of a JVM one after the other."""
    ordered = [pauses[0]]
    shift = 0.0
    for before, pause in zip(pauses, pauses[1:]):
        if pause.start + pause.length < before.start - OVERLAP:
            note("the time goes back from {:.3f} to {:.3f} s, so the rest follows at once",
                 before.start, pause.start)
            shift += before.start + before.length + 1 - pause.start
        ordered.append(pause._replace(start=pause.start + shift))
    return ordered


def main() -> None:
    parser = Parser(DESCRIPTION, EXAMPLES, takes_several=True)
    parser.add_argument("--readings", metavar="FILE", help="what jstat -gcutil -t printed for the same JVM")
    options = parser.parse_args()
    with output(options.out, *options.file, *filter(None, [options.readings])) as out:
        pauses = []
        for file in options.file:
            with refusing(file):
                pauses += pauses_of(read_text(file))
                if len({pause.is_uptime for pause in pauses}) > 1:
                    raise Refusal("dates and times since the start of the JVM, expected one kind of time")
        rows = in_order(pauses)
        if options.readings:
            with refusing(options.readings):
                readings = readings_of(read_text(options.readings))
                if rows != pauses or not all(pause.is_uptime for pause in pauses):
                    raise Refusal("readings, expected a log of one life of the JVM with its uptime")
                if readings[-1].start < pauses[0].start or readings[0].start > pauses[-1].start:
                    raise Refusal("readings of another time, expected those of the time of the log")
                # Before and after the readings, the heap would seem to stand still.
                rows = [each for each in rows if readings[0].start <= each.start <= readings[-1].start]
                rows += readings
        rows.sort(key=lambda row: row.start)
        print("start_s,pause_s,young_before,old_after", file=out)
        for row in rows:
            shares = ["" if share is None else f"{share:.4f}" for share in (row.young_before, row.old_after)]
            print(f"{row.start - rows[0].start:.4f},{row.length:.6f}", *shares, sep=",", file=out)


if __name__ == "__main__":
    prepare_output()
    main()
