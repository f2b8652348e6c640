"""Makes a heartbeats.csv for replay-detectors --recording=FILE of a recording in another form, or of ping.

The import tools share these rules, whose code is in importers/.

Times. The tools read dates in the spellings that `dateutil` knows, also in front of the lines of a log. With
points, the day comes first. With slashes, a date has to tell the order, as `31/05/2025` does. It may be in
any row for `import-network`, and in the first 1,000 rows of round trips for `import-recording`. In logs and
in tables of arrivals, it has to be the first date. Names of time zones count relative to the first one.
Numbers without a unit are times since 1970 if they are large enough. Otherwise they are seconds only if the
pings of a path are less than 10 apart on average.

Statuses. A ping is lost if its status is a word such as `Timeout` or `offline`, if a column such as `timeout`
is true, or if one such as `success`, `ping_ok` or `connected` is false. It is also lost if its latency is -1.
A latency of 0 means a loss unless the other latencies are hardly more.

Losses. Counts such as `sent` and `received` decide what a bare number in a column of losses means. Without
them, a column `lost` may count the lost rows so far. A 1 beside a latency marks a loss only if that latency
is a timeout, which exceeds all others. For `import-recording`, a row that sums up several pings is lost only
if all of them are.

Logs. The answers of a log of `ping` wait in a temporary file, so a long run needs no more memory than a short
one. `import-network` holds a table in memory. Windows sends a ping every second, and waits for a lost one, so
only a log with times shows how long an outage lasts. An unknown sentence in such a log is a lost ping only if
the summary counts it. The tools also read the output of ns-3's `Ping` and `V4Ping`, if only one application
at a time pings each address.

Graphs. The tools keep only the fastest of parallel links, and only the largest connected part of a graph.
Measured traffic, such as `throughput`, is a link's rate only if `--rate` names it.
"""

from argparse import Namespace
from collections.abc import Iterator
from typing import TextIO

from neural_consensus.importers.heartbeats import heartbeats
from neural_consensus.importers.output import converted
from neural_consensus.importers.ping import Log, is_ping
from neural_consensus.importers.ping_heartbeats import PingRecording
from neural_consensus.messages import Refusal, prepare_output, refusing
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
