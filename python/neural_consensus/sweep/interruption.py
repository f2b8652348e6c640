# SPDX-License-Identifier: MIT
"""Lets a call stop its jobs before it ends on Ctrl-C, SIGTERM or a hang-up."""

import signal
import time
from collections.abc import Callable

GLANCE_S = 0.1  # between two looks for a signal


class Interruption:
    """Within its `with`, a signal only sets `has_come`, and calls `react` once."""

    def __init__(self) -> None:
        self.has_come = False
        self.react: Callable[[], None] = lambda: None
        self._earlier = {number: signal.getsignal(number)
                         for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)}

    def __enter__(self) -> "Interruption":
        # SIGINT needs a handler even where it is ignored, as in the background of a script: the runs would
        # inherit that, and could not be stopped.
        for number, handler in self._earlier.items():
            if number == signal.SIGINT or handler != signal.SIG_IGN:
                signal.signal(number, self._handle)
        return self

    def __exit__(self, *_: object) -> None:
        if not self.has_come:  # otherwise a second Ctrl-C must not cut the cleaning up short
            for number, handler in self._earlier.items():
                signal.signal(number, handler)

    def _handle(self, *_: object) -> None:
        if not self.has_come:
            self.has_come = True
            self.react()

    def sleep(self, seconds: float) -> None:
        """Ends early after a signal."""
        end = time.monotonic() + seconds
        while not self.has_come and time.monotonic() < end:
            time.sleep(GLANCE_S)
