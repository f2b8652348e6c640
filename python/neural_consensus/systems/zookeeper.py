# SPDX-License-Identifier: MIT
"""ZooKeeper, which agrees by Zab. Tried with Debian's zookeeper 3.8.0."""

from __future__ import annotations

import re
import struct
from dataclasses import replace
from typing import Any

from system import Client, Refused, Status, System, open_stream

CREATE, GET, SET = 1, 4, 5
NO_NODE, NODE_EXISTS = -101, -110
ZXID = struct.Struct(">II")  # the epoch of a transaction, and a counter that begins again in each
SESSION_MS = 3600000  # without a request: a client that rests for long is no fault


def text(value: str) -> bytes:
    """A string or bytes, after their length."""
    return struct.pack(">i", len(value)) + value.encode()


class ZooKeeperError(OSError):
    """A request that was refused, with ZooKeeper's code."""


class ZooKeeperClient(Client):
    """A session with one server."""

    def __init__(self, host: int, timeout: float) -> None:
        self.stream = open_stream(host, 2181, timeout)
        self.requests = 0
        self.send(struct.pack(">iqiqi16s?", 0, 0, SESSION_MS, 0, 16, b"", False))
        if struct.unpack_from(">q", self.receive(), 8)[0] == 0:
            raise Refused("no session")

    def send(self, message: bytes) -> None:
        """Writes a message after its length."""
        self.stream.sendall(struct.pack(">i", len(message)) + message)

    def receive(self) -> bytes:
        """The next message."""
        return self.exactly(struct.unpack(">i", self.exactly(4))[0])

    def exactly(self, count: int) -> bytes:
        """So many bytes."""
        data = b""
        while len(data) < count:
            more = self.stream.recv(count - len(data))
            if not more:
                raise ConnectionError("closed")
            data += more
        return data

    def call(self, operation: int, body: bytes) -> bytes:
        """The answer to a request, without its header."""
        self.requests += 1
        self.send(struct.pack(">ii", self.requests, operation) + body)
        while True:
            answer = self.receive()
            request, _, error = struct.unpack_from(">iqi", answer)
            if request == self.requests:
                break
        if error:
            raise ZooKeeperError(error, "refused")
        return answer[16:]

    def write(self, key: str, value: str) -> None:
        path = text("/" + key)
        for _ in range(2):
            try:
                self.call(SET, path + text(value) + struct.pack(">i", -1))
                return
            except ZooKeeperError as error:
                if error.errno != NO_NODE:
                    raise
            try:
                everybody = struct.pack(">ii", 1, 31) + text("world") + text("anyone")
                self.call(CREATE, path + text(value) + everybody + struct.pack(">i", 0))
                return
            except ZooKeeperError as error:
                if error.errno != NODE_EXISTS:  # another client was quicker
                    raise
        raise OSError("neither there nor missing")

    def read(self, key: str) -> str:
        # Neither GET nor SYNC asks a majority: a leader that was cut off answers both with old values
        # (ZOOKEEPER-1675). It commits no write, so there is one here.
        self.write("ready", "yes")
        try:
            answer = self.call(GET, text("/" + key) + b"\0")
        except ZooKeeperError as error:
            if error.errno != NO_NODE:
                raise
            return ""
        return answer[4:4 + struct.unpack_from(">i", answer)[0]].decode()

    def close(self) -> None:
        self.stream.close()


class ZooKeeper(System):
    """A ZooKeeper ensemble."""

    programs = {"java": "default-jre-headless"}
    files = {"/usr/share/java/zookeeper.jar": "zookeeper"}
    # Followers wait `sync` ticks for a leader, and `init` ticks to synchronise. The others are in ms.
    settings = {"tick": 2000, "sync": 5, "init": 10, "min-session": -1, "max-session": SESSION_MS}

    def __init__(self, *arguments: Any) -> None:
        super().__init__(*arguments)
        self.latest: dict[int, Status] = {}
        self.epoch_lengths: dict[int, int] = {}
        self.bytes_read = 0  # of the list of zxids

    def prepare(self) -> None:
        members = "".join(f"server.{host}={self.address(host)}:2888:3888\n" for host in self.hosts)
        for host in self.hosts:
            (self.disk(host) / "myid").write_text(f"{host}\n")
            (self.folder / f"s{host}.cfg").write_text(
                f"tickTime={self.chosen['tick']}\ninitLimit={self.chosen['init']}\n"
                f"syncLimit={self.chosen['sync']}\ndataDir={self.disk(host)}\n"
                f"clientPort=2181\nclientPortAddress={self.address(host)}\n"
                f"minSessionTimeout={self.chosen['min-session']}\n"
                f"maxSessionTimeout={self.chosen['max-session']}\n"
                f"admin.enableServer=false\n{members}")

    def commands(self, host: int) -> list[list[str]]:
        return [["java", "-Xmx128m", "-XX:+UseSerialGC",
                 "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn", "-cp",
                 "/usr/share/java/zookeeper.jar:/usr/share/java/slf4j-simple.jar",
                 "org.apache.zookeeper.server.quorum.QuorumPeerMain",
                 f"{self.folder}/s{host}.cfg"]]

    def status(self, host: int) -> Status:
        with open_stream(host, 2181, 1) as stream:
            stream.sendall(b"srvr")
            said = b""
            while more := stream.recv(4096):
                said += more
        zxid = re.search(rb"Zxid: 0x([0-9a-f]+)", said)
        mode = re.search(rb"Mode: (\w+)", said)
        if not zxid or not mode:  # it looks for a leader
            if host not in self.latest:
                raise ValueError(said.decode(errors="replace"))
            return replace(self.latest[host], role="candidate")
        epoch, counter = divmod(int(zxid[1], 16), 1 << 32)
        last = self.log_index(epoch, counter)  # that is committed; it tells no other
        role = "leader" if mode[1] in (b"leader", b"standalone") else "follower"
        self.latest[host] = Status(epoch, last, last, role)
        return self.latest[host]

    def log_index(self, epoch: int, counter: int) -> int:
        """Counts on across epochs, since detectors take a log that shrinks for a lie.

        All servers of the run add their zxids to one list, which outlasts their crashes. It has no
        lock, because a paused server would keep it.
        """
        with open(self.folder / "zxids", "a+b") as file:
            if counter > self.epoch_lengths.get(epoch, 0):
                file.write(ZXID.pack(epoch, counter))
            file.seek(self.bytes_read)
            added = file.read()
        self.bytes_read += len(added)
        for seen, length in ZXID.iter_unpack(added):
            self.epoch_lengths[seen] = max(length, self.epoch_lengths.get(seen, 0))
        return counter + sum(length for seen, length in self.epoch_lengths.items() if seen < epoch)

    def connect(self, host: int, timeout: float) -> Client:
        return ZooKeeperClient(host, timeout)
