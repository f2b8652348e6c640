# SPDX-License-Identifier: MIT
"""What an adapter tells of a consensus system, so that it can run on simulated networks.

An adapter is one Python file with a subclass of System; doc/real-systems/real-servers.md explains it,
etcd.py is a short example. Hosts are numbered: servers 1 to `servers`, then the clients.
"""

from __future__ import annotations

import socket
import time
from dataclasses import dataclass
from pathlib import Path
from typing import ClassVar


@dataclass(frozen=True)
class Status:
    """How far a server is, in words that fit every protocol that agrees on a log.

    Entries are counted across all attempts: a server whose `settled` falls looks byzantine.
    """

    attempt: int  # at having a leader: a term, an epoch
    last: int  # the last entry that the server holds, or `settled` where the server doesn't tell
    settled: int  # the last entry that it knows to be agreed on
    role: str  # leader, follower, candidate or learner


class Refused(Exception):
    """The server did not do it, and never will: a client asks another one."""


class Client:
    """A connection to one server. Any other exception than Refused means: nobody knows."""

    def write(self, key: str, value: str) -> None:
        """Returns once the write is committed."""
        raise NotImplementedError

    def read(self, key: str) -> str:
        """Returns the latest committed value, "" without one; only where System.reads."""
        raise NotImplementedError

    def close(self) -> None:
        """Ends the connection, at once."""


class System:
    """One cluster. Every method may be called in a process of its own."""

    programs: ClassVar[dict[str, str]] = {}  # that it needs, with their Debian packages
    files: ClassVar[dict[str, str]] = {}  # the same for files
    reads: ClassVar[bool] = True  # whether read() is linearizable
    start_limit: ClassVar[float] = 60  # seconds until a cluster has formed
    sizes: ClassVar[range] = range(1, 255)  # numbers of servers that make a cluster
    settings: ClassVar[dict[str, int]] = {}  # that users may change, with their defaults

    def __init__(self, servers: int, folder: Path, settings: dict[str, int]) -> None:
        self.servers = servers
        self.folder = folder  # for configurations and the like
        self.chosen = {**self.settings, **settings}

    def disk(self, host: int) -> Path:
        """A folder for all that a server writes; faults can make it slow."""
        return self.folder / f"s{host}"

    def ended(self, host: int) -> Path:
        """A file that is there once a server has ended by itself: the last line that it printed."""
        return self.folder / f"ended{host}"

    @staticmethod
    def address(host: int) -> str:
        """The IP address of a host."""
        return f"10.99.0.{host}"

    @property
    def hosts(self) -> range:
        """The numbers of all servers."""
        return range(1, self.servers + 1)

    def prepare(self) -> None:
        """Writes configurations and the like, before the first server starts."""

    def commands(self, host: int) -> list[list[str]]:
        """The programs that make up a server, in the foreground; the same after a crash."""
        raise NotImplementedError

    def status(self, host: int) -> Status:
        """Asks a server how far it is; raises where it doesn't answer."""
        raise NotImplementedError

    def form(self) -> None:
        """Does what a new cluster needs once its servers run, such as creating a table."""

    def connect(self, host: int, timeout: float) -> Client:
        """Opens a connection whose calls raise after `timeout` seconds without an answer."""
        raise NotImplementedError

    def hand_over(self, leader: int, to: int) -> None:
        """Asks a leader to let another server lead."""
        raise Refused("this system has no way to transfer leadership")

    def leader(self) -> int:
        """The server that leads, 0 if none does."""
        best = (-1, 0)
        for host in self.hosts:
            try:
                status = self.status(host)
            except Exception:  # an adapter may raise what it likes
                continue
            if status.role == "leader":
                best = max(best, (status.attempt, host))
        return best[1]

    def await_leader(self) -> int:
        """The server that leads, once all servers answer and one does."""
        deadline = time.monotonic() + self.start_limit
        while time.monotonic() < deadline:
            for host in self.hosts:
                if self.ended(host).exists():
                    raise OSError(f"server {host} ended: {self.ended(host).read_text()}")
            try:
                statuses = [self.status(host) for host in self.hosts]
            except Exception:  # an adapter may raise what it likes
                time.sleep(0.1)
                continue
            if any(status.role == "leader" for status in statuses):
                return self.leader()
            time.sleep(0.1)
        raise TimeoutError(f"no leader after {self.start_limit:g} s")


def open_stream(host: int, port: int, timeout: float) -> socket.socket:
    """A TCP connection to a server, without Nagle's algorithm."""
    stream = socket.create_connection((System.address(host), port), timeout=timeout)
    stream.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    return stream
