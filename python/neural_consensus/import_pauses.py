# SPDX-License-Identifier: MIT
"""Makes a table of pauses for consensus-scenario --host-stalls=FILE of the log of a JVM."""

from argparse import BooleanOptionalAction

from neural_consensus.importers.jstat import readings_of
from neural_consensus.importers.jvm_log import read_pauses
from neural_consensus.importers.jvm_timeline import Row, merged, rows_of
from neural_consensus.importers.options import Parser
from neural_consensus.importers.output import converted
from neural_consensus.importers.program import Refusal, note, prepare_output, refusing
from neural_consensus.importers.text import read_text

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


def with_readings(rows: list[Row], file: str, is_uptime: bool) -> list[Row]:
    """Only the time of the readings is kept: before and after it, the heap would seem to stand still."""
    readings = readings_of(read_text(file))
    if not is_uptime:
        raise Refusal("readings, expected a log of one life of the JVM with its uptime")
    if readings[-1].start < rows[0].start or readings[0].start > rows[-1].start:
        raise Refusal("readings of another time, expected those of the time of the log")
    if not any(reading.young_before for reading in readings):
        note(f"the readings of {file} are not used, since their young heap (E) is always 0: from Java 25 on, "
             "jstat may see the heap only at collections (JDK-8241678)")
        return rows
    return [row for row in rows if readings[0].start <= row.start <= readings[-1].start] + readings


def main() -> None:
    parser = Parser(DESCRIPTION, EXAMPLES, takes_several=True)
    parser.add_argument("--readings", metavar="FILE", help="output of jstat -gcutil -t for the same JVM")
    parser.add_argument("--all-stops", action=BooleanOptionalAction, default=True,
                        help="count safepoints, allocation stalls and pauses reported by JvmPauseMonitor, "
                             "or only collections")
    options = parser.parse_args()
    with converted(options.out, *options.file, *filter(None, [options.readings])) as out:
        pauses = read_pauses(options.file)
        pauses = [pause for pause in pauses if pause.is_collection or options.all_stops]
        with refusing(options.file[0]):
            if not any(pause.time.is_known for pause in pauses):
                raise Refusal("no collection with a time, expected one, or --all-stops for the other stops")
        rows = rows_of(pauses)
        is_uptime = all(row.start == pause.time.uptime for row, pause in zip(rows, pauses)
                        if pause.is_collection and pause.time.is_known)
        rows = merged(rows) if options.all_stops else rows
        if options.readings:
            with refusing(options.readings):
                rows = with_readings(rows, options.readings, is_uptime)
        rows.sort(key=lambda row: row.start)
        print("start_s,pause_s,young_before,old_after", file=out)
        for row in rows:
            shares = ["" if share is None else f"{share:.4f}" for share in (row.young_before, row.old_after)]
            print(f"{row.start - rows[0].start:.4f},{row.length:.6f}", *shares, sep=",", file=out)


if __name__ == "__main__":
    prepare_output()
    main()
