# SPDX-License-Identifier: MIT
"""Runs watch-hosts on simulated networks: consensus-scenario --servers=workflow/watched_hosts/watch_hosts.py.

The program is looked for in PATH. Recordings stay where WATCH_HOSTS_RECORDINGS says, a folder that is there.
"""

from __future__ import annotations

import os
from pathlib import Path

from system import Client, Refused, Status, System


class WatchHosts(System):
    """Each host watches all others; nobody leads, but the first host says so to start the run."""

    programs = {"watch-hosts": "watch-hosts"}
    settings = {"period": 100}  # ms, of heartbeats

    def prepare(self) -> None:
        (self.folder / "key").touch(0o600)
        (self.folder / "key").write_text("a secret that all simulated hosts share")

    def recording(self, host: int) -> Path:
        """Goes on after a crash."""
        kept = os.environ.get("WATCH_HOSTS_RECORDINGS")
        return (Path(kept) if kept else self.disk(host)) / f"{host}.rec"

    def commands(self, host: int) -> list[list[str]]:
        others = [self.address(each) for each in self.hosts if each != host]
        # Until the run begins, the hosts are next to each other: that is no path to learn from.
        return [["sh", "-c", 'sleep 4; exec "$@"', "sh", "watch-hosts", f"--key={self.folder / 'key'}",
                 f"--listen={self.address(host)}:9700", f"--name={self.address(host)}",
                 f"--record={self.recording(host)}", "--json", f"--period={self.chosen['period']}ms",
                 *others]]

    def status(self, host: int) -> Status:
        return Status(1, 0, 0, "leader" if host == 1 else "follower")

    def connect(self, host: int, timeout: float) -> Client:
        raise Refused("it stores nothing")
