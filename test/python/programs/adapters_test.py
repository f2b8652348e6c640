"""The adapters of real servers, with answers as the servers give them."""

from __future__ import annotations

import struct
import sys
import tempfile
import unittest
from pathlib import Path
from typing import Any
from unittest import mock

sys.path.insert(0, str(Path(__file__).parents[3] / "python/neural_consensus/systems"))

import etcd  # noqa: E402
import zookeeper  # noqa: E402
from system import Status  # noqa: E402


class ZooKeeperLeader(zookeeper.ZooKeeperClient):
    """A connection to a leader with the value "old", which may be cut off from all other servers."""

    def __init__(self, is_cut_off: bool) -> None:
        self.is_cut_off = is_cut_off

    def call(self, operation: int, body: bytes) -> bytes:
        if operation in (zookeeper.CREATE, zookeeper.SET) and self.is_cut_off:
            raise TimeoutError("no majority")
        return struct.pack(">i", 3) + b"old"


class ZooKeeper(unittest.TestCase):
    def test_a_leader_without_a_majority_answers_no_read(self) -> None:
        self.assertEqual(ZooKeeperLeader(is_cut_off=False).read("k1"), "old")
        with self.assertRaises(TimeoutError):
            ZooKeeperLeader(is_cut_off=True).read("k1")

    def test_the_log_goes_on_in_a_new_epoch(self) -> None:
        def status(server: zookeeper.ZooKeeper, host: int, zxid: int) -> Status:
            stream = mock.MagicMock()
            stream.__enter__().recv.side_effect = [b"Zxid: 0x%x\nMode: follower\n" % zxid, b""]
            with mock.patch.object(zookeeper, "open_stream", return_value=stream):
                return server.status(host)

        with tempfile.TemporaryDirectory() as folder:
            ahead, behind, restarted = (zookeeper.ZooKeeper(3, Path(folder), {}) for _ in range(3))
            self.assertEqual(status(ahead, 1, 0x1_0000_0064), Status(1, 100, 100, "follower"))
            self.assertEqual(status(behind, 2, 0x1_0000_0028).settled, 40)
            self.assertGreaterEqual(status(behind, 2, 0x2_0000_0001).settled, 40)
            self.assertEqual(status(ahead, 1, 0x2_0000_0005), Status(2, 105, 105, "follower"))
            self.assertEqual(status(behind, 2, 0x2_0000_0005).settled, 105)
            self.assertEqual(status(ahead, 1, 0x4_0000_0002).settled, 107)
            self.assertEqual(status(restarted, 3, 0x4_0000_0002).settled, 107)
            after_all_crashed = zookeeper.ZooKeeper(3, Path(folder), {})
            self.assertEqual(status(after_all_crashed, 1, 0x5_0000_0001).settled, 108)

    def test_sessions_outlast_a_client_that_rests(self) -> None:
        for tick in (200, 2000, 300000):
            with self.subTest(tick=tick), tempfile.TemporaryDirectory() as folder:
                system = zookeeper.ZooKeeper(1, Path(folder), {"tick": tick})
                system.disk(1).mkdir()
                system.prepare()
                lines = (Path(folder) / "s1.cfg").read_text().splitlines()
                settings = dict(line.split("=", 1) for line in lines)
                longest = int(settings["maxSessionTimeout"])
                self.assertGreaterEqual(longest, zookeeper.SESSION_MS)
                self.assertGreater(longest, 2 * tick)  # the shortest one that it grants


class Etcd(unittest.TestCase):
    def test_tells_what_is_not_committed_yet(self) -> None:
        leader = {"id": "a1", "term": 4, "commit": 17, "raftState": "StateLeader",
                  "progress": {"a1": {"match": 20}, "b2": {"match": 17}}}
        cases: list[tuple[dict[str, Any], Status]] = [
            ({}, Status(4, 20, 17, "leader")),
            ({"raftState": "StateFollower", "progress": {}}, Status(4, 17, 17, "follower")),
            ({"raftState": "StatePreCandidate", "progress": {}}, Status(4, 17, 17, "candidate")),
        ]
        for differs, expected in cases:
            answer = {"memstats": {}, "raft.status": {**leader, **differs}}
            with self.subTest(expected), mock.patch.object(etcd.Connection, "request", return_value=answer):
                self.assertEqual(etcd.Etcd(3, Path(), {}).status(1), expected)


if __name__ == "__main__":
    unittest.main()
