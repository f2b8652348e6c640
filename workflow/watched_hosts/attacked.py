# SPDX-License-Identifier: MIT
"""Three hosts with watch-hosts, and three that disturb them, each in a network namespace of its own:
consensus-scenario --servers=workflow/watched_hosts/attacked.py --nodes=6.

All six are named to the three watchers, so their messages get past the kernel's filter. None of the
disturbing hosts knows the key.
"""

from __future__ import annotations

import os
import time
from pathlib import Path

from system import Client, Refused, Status, System

WATCHERS = 3
HERTZ = os.sysconf("SC_CLK_TCK")

# One sends messages with a signature that it guesses, one sends what it got from the watchers, and one sends
# a thousand datagrams a second to each.
DISTURBER = """
import random, socket, struct, sys, time
kind, own, *others = sys.argv[1:]
sockets = []
for other in others:
    each = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    each.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEPORT, 1)
    each.bind((own, 9700))
    each.connect((other, 9700))
    each.setblocking(False)
    sockets.append(each)
heard, number = [b"nothing yet"], 0
while True:
    time.sleep(0.001 if kind == "flood" else 0.01)
    number += 1
    for each in sockets:
        try:
            heard = [*heard[-99:], each.recv(100)]
        except OSError:
            pass
        signed = struct.pack(">4sB3xQQqQQ", b"NCH1", 1 + number % 3, 7, number, time.monotonic_ns(), 0, 0)
        message = {"forge": signed + random.randbytes(16), "replay": random.choice(heard),
                   "flood": random.randbytes(64)}[kind]
        try:
            each.send(message)
        except OSError:
            pass
"""


class Attacked(System):
    """The first three hosts watch all others; the rest disturbs them."""

    programs = {"watch-hosts": "watch-hosts"}
    sizes = range(WATCHERS + 3, WATCHERS + 4)

    def __init__(self, *arguments: object) -> None:
        super().__init__(*arguments)  # type: ignore[arg-type]
        self.measured = 0.0

    def prepare(self) -> None:
        (self.folder / "key").touch(0o600)
        (self.folder / "key").write_text("a secret that only the watchers share")

    def commands(self, host: int) -> list[list[str]]:
        others = [self.address(each) for each in self.hosts if each != host]
        if host > WATCHERS:
            kind = ("forge", "replay", "flood")[host - WATCHERS - 1]
            return [["python3", "-c", DISTURBER, kind, self.address(host), *others[:WATCHERS]]]
        return [["watch-hosts", f"--key={self.folder / 'key'}", f"--listen={self.address(host)}:9700",
                 f"--name={self.address(host)}", "--json", *others]]

    def status(self, host: int) -> Status:
        """Also notes, each ten seconds, how much a watcher uses."""
        kept = os.environ.get("WATCH_HOSTS_RECORDINGS")
        if kept and host <= WATCHERS and time.monotonic() > self.measured + 10:
            self.measured = time.monotonic()
            with (Path(kept) / f"{host}.usage").open("a") as file:
                print(self.measured, *usage(self.address(host)), file=file)
        return Status(1, 0, 0, "leader" if host == 1 else "follower")

    def connect(self, host: int, timeout: float) -> Client:
        raise Refused("it stores nothing")


def usage(address: str) -> tuple[float, float]:
    """Processor time in seconds, and memory in MB, of the watcher at an address."""
    for process in Path("/proc").glob("[0-9]*"):
        words = (process / "cmdline").read_bytes().split(b"\0") if (process / "cmdline").exists() else []
        if words[0:1] == [b"watch-hosts"] and f"--name={address}".encode() in words:
            fields = (process / "stat").read_text().rpartition(")")[2].split()
            pages = int((process / "statm").read_text().split()[1])
            return (int(fields[11]) + int(fields[12])) / HERTZ, pages * os.sysconf("SC_PAGE_SIZE") / 1e6
    return float("nan"), float("nan")
