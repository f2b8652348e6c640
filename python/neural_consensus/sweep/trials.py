# SPDX-License-Identifier: MIT
"""Lets the simulator judge options before the first run, in runs that end at once."""

import math
import re
import subprocess
import tempfile
from collections.abc import Iterable, Sequence

# The runs of a sweep or a comparison share options, of which some runs may have no use.
ALLOW_UNUSED = "--allow-unused"
CAUSE = r"^(?!terminate called without).*\S"  # of a failed run; ns-3 aborts with that line after its own
NO_EFFECT = " has no effect: "
TOO_LATE = "after the end of the run"
LATE_START = re.compile(rf"at (\S+) s, {TOO_LATE}")
UNUSED_OPTION = re.compile(rf"(--(?!ns3::)\S+){NO_EFFECT}")  # a moment is too short to judge attributes


def is_about(line: str, options: Sequence[str], duration_s: float) -> bool:
    """Whether the simulator's line says that one of the options has no effect, even in a run this long."""
    found, late = UNUSED_OPTION.search(line), LATE_START.search(line)
    if not found or (late and float(late[1]) < duration_s):
        return False
    return any(found[1] in (option, option.partition("=")[0]) for option in options)


class Trials:
    """Makes each run only once. Its files are kept only in a folder `out`."""

    def __init__(self, program: str, out: str = "") -> None:
        self.program, self.out = program, out
        self._results: dict[tuple[str, ...], tuple[int, list[str]]] = {}

    def _result_of(self, options: Sequence[str]) -> tuple[int, list[str]]:
        """The exit status, and the lines of errors and warnings."""
        key = tuple(options)
        if key not in self._results:
            with tempfile.TemporaryDirectory() as folder:
                out = self.out or folder
                command = [self.program, "--quiet", ALLOW_UNUSED, "--duration=1ms", f"--out={out}", *key]
                done = subprocess.run(command, capture_output=True, text=True)
            lines = [line.removeprefix("consensus-scenario: ") for line in done.stderr.strip().splitlines()]
            self._results[key] = done.returncode, lines
        return self._results[key]

    def complaint(self, options: Sequence[str]) -> str:
        """Why the program cannot use these options, or nothing."""
        status, lines = self._result_of(options)
        if not status:
            return ""
        lines = [line for line in lines if re.search(CAUSE, line)]
        return lines[-1] if lines else f"{self.program} ended with status {status}"

    def unused_in_all(self, asked: Sequence[str], runs: Iterable[Sequence[str]],
                      duration_s: float = math.inf) -> str:
        """Why one of the `asked` options has no effect in any of these runs, or nothing. The longest of
        them will last `duration_s`."""
        left: list[str] | None = None
        for options in runs:
            said = [line for line in self._result_of(options)[1] if is_about(line, asked, duration_s)]
            left = said if left is None else [line for line in left if line in said]
            if not left:
                break
        return left[0] if left else ""
