"""Makes a recording of heartbeats from the files of a public measurement.

python3 -m workflow.recordings.sources FORM FOLDER PATTERN RECORDING

Of the files in FOLDER it reads those whose path matches the regular expression PATTERN. Their runs follow one
another, a period apart.
"""

from __future__ import annotations

import json
import math
import re
import subprocess
import sys
from collections.abc import Callable, Iterator
from pathlib import Path

LARGEST = 4 << 20  # bytes; the study was made without the longer logs
ANSWER = re.compile(r"^(\S+ \S+) +\d+ +(\d+) .* icmp_seq=(\d+) (ttl=\d+ time=\S+ ms)\s*$")


def logcat(files: list[Path]) -> Iterator[str]:
    """Answers to ping in logs of Android, of 2022. Some logs repeat lines of others, and between two of them
    ping went on unseen, so each begins a new run."""
    seen = set()
    for file in sorted(files, key=lambda path: path.name):
        thread, first = None, 0
        for line in file.read_text(errors="replace").splitlines():
            answer = ANSWER.match(line)
            if not answer or line in seen:
                continue
            seen.add(line)
            number = int(answer[3])
            if answer[2] != thread:
                thread, first = answer[2], number
                yield "PING host (192.0.2.1)"
            if number >= first:
                yield f"[2022-{answer[1]}] 46 bytes from 192.0.2.1: icmp_seq={number - first + 1} {answer[4]}"


def echoes(files: list[Path]) -> Iterator[str]:
    """Tables that begin with the times of sending and of the echo, in ms. A pause of the sender is closed."""
    period, pause, merged_columns = 55, 1000, 12
    runs = [[line.split() for line in file.read_text().splitlines()[1:] if line.strip()] for file in files]
    yield "sent_ms,arrived_ms"
    last = -period
    for run in sorted(run for run in runs if len(run[0]) != merged_columns):
        shift = None
        for sent, arrived in ((round(float(row[0])), round(float(row[1]))) for row in run):
            if shift is None or sent + shift > last + pause:
                shift = last + period - sent
            last = sent + shift
            yield f"{last},{arrived + shift}"


def ros(files: list[Path]) -> Iterator[str]:
    """Messages of ROS 2, a line of JSON each. Missing numbers were lost."""
    period, skew = 0.5, 0.1  # the clocks differ by less
    yield "sent_s,arrived_s"
    last = -period
    for file in files:
        shift, before = None, 0
        for message in map(json.loads, file.read_text().splitlines()):
            number, sent = message["payload"]["seqnum"], int(message["payload"]["src_timestamp_ns"]) / 1e9
            if shift is None:
                shift, before = last + period - sent, number - 1
            for lost in range(1, number - before):
                yield f"{last + lost * period:.6f},"
            last, before = sent + shift, number
            yield f"{last:.6f},{message['timestamp'] / 1e9 + shift + skew:.6f}"


def waiting(files: list[Path]) -> Iterator[str]:
    """Lines with the end of a ping in s, its number, and its round trip in ms, which is negative for a loss.
    The logger waited after most losses, and these waits are cut out."""
    wait, waited, before = 5, 0, math.inf
    (file,) = files
    yield "sent_s,arrived_s"
    for logged, _, round_trip in (map(float, line.split()) for line in file.read_text().splitlines()):
        waited += wait * (round_trip < 0 and logged - before >= wait)
        before, end = logged, logged - waited
        yield f"{end:.4f}," if round_trip < 0 else f"{end - round_trip / 1000:.4f},{end:.4f}"


def answers(files: list[Path]) -> Iterator[str]:
    """Lines with the time of an answer in ns, and its round trip in ms, many a period. Each period takes the
    first ping that was sent at its beginning, and is lost if there is none."""
    period, beginning = 100, 30  # ms
    (file,) = files
    rows = [line.split(",") for line in file.read_text().splitlines()]
    pings = sorted((int(end) / 1e6 - float(round_trip), float(round_trip)) for end, round_trip in rows)
    round_trips: dict[int, float] = {}
    for sent, round_trip in pings:
        number, offset = divmod(sent - pings[0][0], period)
        if offset < beginning:
            round_trips.setdefault(int(number), round_trip)
    yield "sent_ms,arrived_ms"
    for sent in range(0, (max(round_trips) + 1) * period, period):
        yield f"{sent},{sent + round_trips[sent // period]}" if sent // period in round_trips else f"{sent},"


def requests(files: list[Path]) -> Iterator[str]:
    """Round trips in ms, each of a request that followed the last answer. Five hours of the day are kept."""
    hour, hours = 3_600_000, range(0, 24, 5)
    (file,) = files
    yield "sent_ms,arrived_ms"
    elapsed = kept = 0
    for round_trip in map(int, file.read_text().split()):
        if elapsed // hour in hours:
            yield f"{kept},{kept + round_trip}"
            kept += round_trip
        elapsed += round_trip


# Logs of ping need none.
CONVERTERS: dict[str, Callable[[list[Path]], Iterator[str]]] = {
    "logcat": logcat, "echoes": echoes, "ros": ros, "waiting": waiting, "answers": answers,
    "requests": requests,
}


def chosen(folder: Path, pattern: str) -> list[Path]:
    files = [
        path for path in sorted(folder.rglob("*"))
        if path.is_file() and re.search(pattern, path.relative_to(folder).as_posix())
        and path.stat().st_size < LARGEST
    ]
    if not files:
        raise SystemExit(f"{folder}: no file, expected some that match {pattern}")
    return files


def main() -> None:
    form, folder, pattern, recording = sys.argv[1:]
    files = chosen(Path(folder), pattern)
    if form == "ping":
        text, inputs = "", [str(file) for file in files if b"ttl=" in file.read_bytes()]
    else:
        text, inputs = "\n".join(CONVERTERS[form](files)) + "\n", ["/dev/stdin"]
    with open(recording, "w") as out:
        importer = [sys.executable, "-m", "neural_consensus.import_recording", "--observer=1", "--target=2",
                    *inputs]
        sys.exit(subprocess.run(importer, input=text, text=True, stdout=out).returncode)


if __name__ == "__main__":
    main()
