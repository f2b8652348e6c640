"""Runs a long command and shows one line instead of its output: how far it is, and the time left.

    scripts/progress.py "Building" cmake --build build

It understands ninja ("[3/40] ...") and Snakemake ("3 of 40 steps"). Where the output is no terminal it
prints a line for each tenth. If the command fails, all that it said follows.
"""

import re
import subprocess
import sys
import time
from collections.abc import Callable, Iterable, Iterator

from neural_consensus.importers.output import output

STEPS = re.compile(r"^\[(\d+)/(\d+)\]|^(\d+) of (\d+) steps")
TENTHS = 10


def spoken(seconds: float) -> str:
    minutes, rest = divmod(round(seconds), 60)
    if minutes >= 60:
        return f"{minutes // 60} h {minutes % 60:02} min"
    return f"{minutes} min {rest:02} s" if minutes else f"{rest} s"


def line_for(label: str, done: int, steps: int, elapsed: float) -> str:
    """Steps differ in length, so the time left is a guess from the mean of those that are done."""
    left = f", about {spoken(elapsed * (steps - done) / done)} left" if 0 < done < steps else ""
    return f"{label}: {done} of {steps} steps{left}"


def say(text: str, end: str = "\n") -> None:
    with output() as out:
        print(text, end=end, file=out)


def show(label: str, lines: Iterable[str], remark: Callable[[int], str] | None = None) -> None:
    """Shows how far a command is that says these lines. `remark` may have a line for a number of steps."""
    is_terminal = sys.stdout is not None and sys.stdout.isatty()
    began = time.monotonic()
    last_tenth = -1
    for line in lines:
        found = STEPS.match(line)
        if not found:
            continue
        done, steps = (int(number) for number in found.groups() if number)
        shown = line_for(label, done, steps, time.monotonic() - began)
        tenth = done * TENTHS // steps
        if remark and (text := remark(done)):
            say("\r\033[K" * is_terminal + text)
        if is_terminal:
            say(f"\r\033[K{shown}", end="")
        elif tenth > last_tenth:
            say(shown)
        last_tenth = tenth
    if is_terminal:
        say("\r\033[K", end="")


def kept(lines: Iterable[str], said: list[str]) -> Iterator[str]:
    for line in lines:
        said.append(line)
        yield line


def follow(label: str, command: list[str]) -> int:
    """Runs the command; returns its exit status."""
    began = time.monotonic()
    said: list[str] = []
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as process:
        assert process.stdout is not None
        try:
            show(label, kept(process.stdout, said))
        except KeyboardInterrupt:  # the command has got it, too, and tidies up
            process.communicate()
            say(f"\n{label}: interrupted; the next call goes on from here")
            return 130
    if process.returncode != 0:
        print("".join(said), file=sys.stderr)
    end = "failed" if process.returncode else "done"
    say(f"{label}: {end} after {spoken(time.monotonic() - began)}")
    return process.returncode


if __name__ == "__main__":
    if len(sys.argv) < 3:
        print('progress.py: expected a label and a command: progress.py "Building" ninja', file=sys.stderr)
        sys.exit(2)
    sys.exit(follow(sys.argv[1], sys.argv[2:]))
