# SPDX-License-Identifier: MIT
"""etcd, a key-value store on Raft. Tried with Debian's etcd-server 3.4.23."""

from __future__ import annotations

import base64
import http.client
import json
from typing import Any

from system import Client, Refused, Status, System


def encoded(text: str) -> str:
    """Text as etcd's JSON interface wants it."""
    return base64.b64encode(text.encode()).decode()


class Connection:
    """Asks one server in JSON, over a connection that stays open."""

    def __init__(self, host: int, timeout: float) -> None:
        self.http = http.client.HTTPConnection(System.address(host), 2379, timeout=timeout)

    def ask(self, path: str, body: dict[str, Any]) -> dict[str, Any]:
        """The answer to a request."""
        return self.request("POST", "/v3" + path, json.dumps(body))

    def request(self, method: str, path: str, body: str | None = None) -> dict[str, Any]:
        """The answer over HTTP; closes the connection where there is none."""
        try:
            self.http.request(method, path, body)
            answer = self.http.getresponse()
            text = answer.read()
        except ConnectionRefusedError:  # so that a client knows that nothing was done
            self.http.close()
            raise
        except (OSError, http.client.HTTPException) as error:
            self.http.close()
            raise OSError(str(error)) from error
        if answer.status != 200:
            raise OSError(f"{answer.status}: {text.decode(errors='replace')}")
        return dict(json.loads(text))


class EtcdClient(Client):
    """Reads and writes through any server; a follower passes writes on to the leader."""

    def __init__(self, host: int, timeout: float) -> None:
        self.connection = Connection(host, timeout)

    def write(self, key: str, value: str) -> None:
        self.connection.ask("/kv/put", {"key": encoded(key), "value": encoded(value)})

    def read(self, key: str) -> str:
        found = self.connection.ask("/kv/range", {"key": encoded(key)}).get("kvs")
        return base64.b64decode(found[0].get("value", "")).decode() if found else ""

    def close(self) -> None:
        self.connection.http.close()


class Etcd(System):
    """A cluster of etcd servers."""

    programs = {"etcd": "etcd-server"}
    # ms, and an election comes after 1 to 2 times that; pre-vote is on from 3.5 on
    settings = {"heartbeat": 100, "election": 1000, "pre-vote": 0}

    def __init__(self, *arguments: Any) -> None:
        super().__init__(*arguments)
        self.connections: dict[int, Connection] = {}

    def commands(self, host: int) -> list[list[str]]:
        peers = f"http://{self.address(host)}:2380"
        clients = f"http://{self.address(host)}:2379"
        cluster = ",".join(f"s{each}=http://{self.address(each)}:2380" for each in self.hosts)
        return [["etcd", f"--name=s{host}", f"--data-dir={self.disk(host)}/data",
                 f"--listen-peer-urls={peers}", f"--initial-advertise-peer-urls={peers}",
                 f"--listen-client-urls={clients}", f"--advertise-client-urls={clients}",
                 f"--initial-cluster={cluster}", "--log-level=warn",
                 f"--pre-vote={'true' if self.chosen['pre-vote'] else 'false'}",
                 f"--heartbeat-interval={self.chosen['heartbeat']}",
                 f"--election-timeout={self.chosen['election']}"]]

    def raft(self, host: int) -> dict[str, Any]:
        """What a server's Raft says about itself, all of the same moment."""
        if host not in self.connections:
            self.connections[host] = Connection(host, 1)
        return dict(self.connections[host].request("GET", "/debug/vars")["raft.status"])

    def status(self, host: int) -> Status:
        said = self.raft(host)
        role = {"StateLeader": "leader", "StateFollower": "follower"}.get(said["raftState"], "candidate")
        # Only a leader tells its last entry, beside those that the others have.
        own = said["progress"].get(said["id"], {"match": said["commit"]})
        return Status(said["term"], max(own["match"], said["commit"]), said["commit"], role)

    def connect(self, host: int, timeout: float) -> Client:
        return EtcdClient(host, timeout)

    def hand_over(self, leader: int, to: int) -> None:
        target = str(int(self.raft(to)["id"], 16))
        try:
            Connection(leader, 5).ask("/maintenance/transfer-leadership", {"targetID": target})
        except OSError as error:
            raise Refused(str(error)) from error
