# SPDX-License-Identifier: MIT
"""OVSDB, the database of Open vSwitch and OVN, on a Raft of its own. Tried with Debian's
openvswitch-common 3.1.0."""

from __future__ import annotations

import json
import re
import socket
import subprocess
import time
from typing import Any

from system import Client, Refused, Status, System, open_stream

SCHEMA = {"name": "KV", "version": "1.0.0", "tables": {
    "kv": {"isRoot": True, "indexes": [["key"]],
           "columns": {"key": {"type": "string"}, "value": {"type": "string"}}}}}


class JsonStream:
    """JSON-RPC, as the database and its control socket speak it."""

    def __init__(self, stream: socket.socket) -> None:
        self.stream = stream
        self.text = ""
        self.requests = 0

    def call(self, method: str, params: list[Any]) -> Any:
        """The result of a request."""
        self.requests += 1
        self.send({"method": method, "params": params, "id": self.requests})
        while True:
            message = self.receive()
            if message.get("method") == "echo":  # are we alive?
                self.send({"result": message["params"], "error": None, "id": message["id"]})
            elif message.get("id") == self.requests:
                if message.get("error"):
                    raise OSError(str(message["error"]))
                return message["result"]

    def send(self, message: dict[str, Any]) -> None:
        """Writes a message."""
        self.stream.sendall(json.dumps(message).encode())

    def receive(self) -> dict[str, Any]:
        """The next message."""
        while True:
            try:
                message, end = json.JSONDecoder().raw_decode(self.text)
                self.text = self.text[end:].lstrip()
                return dict(message)
            except ValueError:
                more = self.stream.recv(65536)
                if not more:
                    raise ConnectionError("closed") from None
                self.text += more.decode()


class OvsdbClient(Client):
    """Reads and writes through the leader, as OVSDB's own clients do."""

    def __init__(self, host: int, timeout: float) -> None:
        self.database = JsonStream(open_stream(host, 6640, timeout))

    def transact(self, *steps: dict[str, Any]) -> list[dict[str, Any]]:
        """The results of a transaction, if this server leads."""
        row = self.database.call("transact", ["_Server", {
            "op": "select", "table": "Database", "where": [["name", "==", "KV"]],
            "columns": ["leader"]}])[0]["rows"][0]
        if not row["leader"]:
            raise Refused("no leader")
        results = self.database.call("transact", ["KV", *steps])
        for result in results:
            if result and result.get("error"):
                raise OSError(str(result))
        return list(results)

    def write(self, key: str, value: str) -> None:
        where = [["key", "==", key]]
        changed = self.transact({"op": "update", "table": "kv", "where": where,
                                 "row": {"value": value}})
        if changed[0]["count"] == 0:
            self.transact({"op": "insert", "table": "kv", "row": {"key": key, "value": value}})

    def read(self, key: str) -> str:
        # A leader that was replaced could still answer. It commits no write, so there is one here.
        rows = self.transact(
            {"op": "select", "table": "kv", "where": [["key", "==", key]], "columns": ["value"]},
            {"op": "update", "table": "kv", "where": [["key", "==", "ready"]],
             "row": {"value": str(time.monotonic_ns())}})[0]["rows"]
        return str(rows[0]["value"]) if rows else ""

    def close(self) -> None:
        self.database.stream.close()


class Ovsdb(System):
    """A cluster of ovsdb-server."""

    programs = {"ovsdb-server": "openvswitch-common", "ovsdb-tool": "openvswitch-common"}
    settings = {"election": 1000}  # ms; an election comes up to 1 s after that

    def __init__(self, *arguments: Any) -> None:
        super().__init__(*arguments)
        self.controls: dict[int, JsonStream] = {}

    def prepare(self) -> None:
        schema = self.folder / "kv.ovsschema"
        schema.write_text(json.dumps(SCHEMA))
        for host in self.hosts:
            address = f"tcp:{self.address(host)}:6644"
            database = f"{self.disk(host)}/db"
            command = [f"--election-timer={self.chosen['election']}", "create-cluster", database,
                       str(schema), address] if host == 1 else [
                           "join-cluster", database, "KV", address, f"tcp:{self.address(1)}:6644"]
            subprocess.run(["ovsdb-tool", *command], check=True)

    def commands(self, host: int) -> list[list[str]]:
        (self.folder / f"s{host}.ctl").unlink(missing_ok=True)
        return [["ovsdb-server", f"{self.disk(host)}/db", "--no-chdir",
                 f"--remote=ptcp:6640:{self.address(host)}",
                 f"--unixctl={self.folder}/s{host}.ctl"]]

    def control(self, host: int, method: str, *params: str) -> str:
        """What a server answers to its operator."""
        try:
            if host not in self.controls:
                stream = socket.socket(socket.AF_UNIX)
                stream.settimeout(1)
                stream.connect(f"{self.folder}/s{host}.ctl")
                self.controls[host] = JsonStream(stream)
            return str(self.controls[host].call(method, list(params)))
        except OSError:
            self.controls.pop(host, None)
            raise

    def status(self, host: int) -> Status:
        text = self.control(host, "cluster/status", "KV")
        found = {name: re.search(pattern, text) for name, pattern in (
            ("role", r"Role: (\w+)"), ("term", r"Term: (\d+)"), ("log", r"Log: \[\d+, (\d+)\]"),
            ("open", r"Entries not yet committed: (\d+)"))}
        values = {name: match[1] for name, match in found.items() if match}
        if len(values) < len(found):
            raise ValueError("no member yet")
        last = int(values["log"]) - 1
        return Status(int(values["term"]), last, last - int(values["open"]), values["role"])

    def connect(self, host: int, timeout: float) -> Client:
        return OvsdbClient(host, timeout)

    def hand_over(self, leader: int, to: int) -> None:
        self.control(leader, "cluster/failure-test", "transfer-leadership")
