# SPDX-License-Identifier: MIT
"""NATS with JetStream, which has a Raft for each stream. Tried with Debian's nats-server 2.9.10."""

from __future__ import annotations

import contextlib
import fcntl
import http.client
import json
import time
from typing import Any

from system import Client, Status, System, open_stream


class NatsClient(Client):
    """Publishes to a stream, and waits until a majority has it."""

    def __init__(self, host: int, timeout: float) -> None:
        self.stream = open_stream(host, 4222, timeout)
        self.file = self.stream.makefile("rb")
        self.requests = 0
        self.inbox = f"_INBOX.{time.monotonic_ns()}"
        self.file.readline()  # what the server can do
        settings = {"verbose": False, "pedantic": False, "no_responders": True, "headers": True}
        self.stream.sendall(f"CONNECT {json.dumps(settings)}\r\nSUB {self.inbox}.* 1\r\n".encode())

    def ask(self, subject: str, data: bytes) -> dict[str, Any]:
        """The answer to a message."""
        self.requests += 1
        inbox = f"{self.inbox}.{self.requests}"
        self.stream.sendall(f"PUB {subject} {inbox} {len(data)}\r\n".encode() + data + b"\r\n")
        while True:
            line = self.file.readline()
            if not line or line.startswith(b"-ERR"):
                raise ConnectionError(line.decode(errors="replace"))
            if line.startswith(b"PING"):
                self.stream.sendall(b"PONG\r\n")
            elif line.startswith((b"MSG", b"HMSG")):
                words = line.split()
                answer = self.file.read(int(words[-1]) + 2)[:-2]
                if words[1].decode() == inbox:
                    if line.startswith(b"HMSG"):
                        raise OSError(answer.decode(errors="replace"))  # nobody is there
                    result = dict(json.loads(answer))
                    if "error" in result:
                        raise OSError(str(result["error"]))
                    return result

    def write(self, key: str, value: str) -> None:
        self.ask(f"s.{key}", value.encode())

    def close(self) -> None:
        self.file.close()
        self.stream.close()


class Nats(System):
    """A cluster of nats-server with one replicated stream."""

    programs = {"nats-server": "nats-server"}
    sizes = range(3, 6)  # a stream has at most five replicas
    reads = False  # the leader answers them without a majority
    start_limit = 120

    def __init__(self, *arguments: Any) -> None:
        super().__init__(*arguments)
        self.monitors: dict[int, http.client.HTTPConnection] = {}
        self.latest = ""  # leader that this server knows
        self.term = 0  # NATS tells none: how many leaders there were

    def prepare(self) -> None:
        for host in self.hosts:
            own = self.address(host)
            routes = ", ".join(f"nats://{self.address(each)}:6222"
                               for each in self.hosts if each != host)
            (self.folder / f"s{host}.conf").write_text(
                f'server_name: s{host}\nlisten: {own}:4222\nhttp: {own}:8222\n'
                f'jetstream {{ store_dir: "{self.disk(host)}", max_mem: 64MB, max_file: 1GB }}\n'
                f'cluster {{ name: c, listen: {own}:6222, no_advertise: true, routes: [{routes}] }}\n')

    def commands(self, host: int) -> list[list[str]]:
        return [["nats-server", "-c", f"{self.folder}/s{host}.conf"]]

    def monitor(self, host: int) -> dict[str, Any]:
        """What a server says about JetStream."""
        connection = self.monitors.setdefault(
            host, http.client.HTTPConnection(self.address(host), 8222, timeout=1))
        try:
            connection.request("GET", "/jsz?streams=true")
            return dict(json.loads(connection.getresponse().read()))
        except (OSError, http.client.HTTPException) as error:
            connection.close()
            raise OSError(str(error)) from error

    def status(self, host: int) -> Status:
        said = self.monitor(host)
        streams = [stream for account in said.get("account_details", [])
                   for stream in account.get("stream_detail", [])]
        cluster = streams[0]["cluster"] if streams else said.get("meta_cluster", {})
        # A server that has just started takes itself for the leader of a group of its own.
        leader = cluster.get("leader", "") if cluster.get("replicas") else ""
        if leader and leader != self.latest:
            self.latest = leader
            self.term = self.count_leaders(leader)
        last = streams[0]["state"]["last_seq"] if streams else 0  # it tells only committed messages
        role = "leader" if leader == f"s{host}" else "follower" if leader else "candidate"
        return Status(self.term, last, last, role)

    def count_leaders(self, latest: str) -> int:
        """How many there were, by a list that all servers of the run keep together."""
        with open(self.folder / "leaders", "a+") as file:
            with contextlib.suppress(OSError):  # without locks, a leader may be counted twice
                fcntl.flock(file, fcntl.LOCK_EX)
            file.seek(0)
            leaders = file.read().split()
            if not leaders or leaders[-1] != latest:
                leaders.append(latest)
                file.write(latest + "\n")
            return len(leaders)

    def form(self) -> None:
        stream = {"name": "S", "subjects": ["s.>"], "num_replicas": self.servers,
                  "storage": "file", "max_msgs": 10000}
        deadline = time.monotonic() + self.start_limit
        while True:
            try:
                NatsClient(1, 5).ask("$JS.API.STREAM.CREATE.S", json.dumps(stream).encode())
                return
            except OSError:
                if time.monotonic() > deadline:
                    raise
                time.sleep(0.5)

    def connect(self, host: int, timeout: float) -> Client:
        return NatsClient(host, timeout)

    def hand_over(self, leader: int, to: int) -> None:
        NatsClient(leader, 5).ask("$JS.API.STREAM.LEADER.STEPDOWN.S", b"")
