"""Makes a heartbeats.csv for replay-detectors --recording=FILE of a recording in another form, or of ping."""

from argparse import Namespace
from collections.abc import Iterator
from typing import TextIO

from neural_consensus.importers.heartbeats import heartbeats
from neural_consensus.importers.output import converted
from neural_consensus.importers.ping import Log, is_ping
from neural_consensus.importers.ping_heartbeats import PingRecording
from neural_consensus.importers.program import Refusal, prepare_output, refusing
from neural_consensus.importers.text import read_log_or_lines
from neural_consensus.usage.import_recording import parser


def main() -> None:
    options = parser().parse_args()
    files = options.file
    with converted(options.out, *files) as out:
        with refusing(files[0]):
            content = read_log_or_lines(files[0], is_ping)
            if not isinstance(content, Log):
                print_table(content, options, out)
                return
            recording = PingRecording(options)
            recording.add(content)
        for file in files[1:]:
            with refusing(file):
                recording.add(read_log(file))
        with refusing(files[0] if len(files) == 1 else f"{files[0]} and {len(files) - 1} more"):
            recording.write(out)


def print_table(lines: Iterator[str], options: Namespace, out: TextIO) -> None:
    if len(options.file) > 1:
        raise Refusal("a table and other files, expected one table, or only logs of ping")
    if options.interval:
        raise Refusal("a table, expected --interval only for logs of ping")
    for line in heartbeats(lines, options, names_unused=True):
        out.write(line + "\n")


def read_log(file: str) -> Log:
    log = read_log_or_lines(file, is_ping)
    if not isinstance(log, Log):
        raise Refusal("no pings, expected a log of ping like the first file")
    return log


if __name__ == "__main__":
    prepare_output()
    main()
