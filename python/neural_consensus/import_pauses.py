# SPDX-License-Identifier: MIT
"""Makes a table of pauses for consensus-scenario --host-stalls=FILE of the log of a JVM."""

from neural_consensus.importers.jstat import readings_of
from neural_consensus.importers.jvm_log import read_pauses
from neural_consensus.importers.jvm_timeline import Row, merged, rows_of
from neural_consensus.importers.output import converted
from neural_consensus.messages import Refusal, note, prepare_output, refusing
from neural_consensus.importers.text import read_text
from neural_consensus.usage.import_pauses import parser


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
    options = parser().parse_args()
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
