# SPDX-License-Identifier: MIT
"""Records the life of a real JVM: one ZooKeeper server with a small heap, under a load that changes.

It writes the log of the collector, and what `jstat` reads of the heap ten times a second.
"""

import random
import socket
import struct
import subprocess
import tempfile
import time
from pathlib import Path
from typing import BinaryIO

CREATE, SET, LIST, MULTI = 1, 5, 8, 14
FOLDERS, ENTRIES = 400, 1000  # small nodes that stay, so that a full collection has work
VALUES = 600  # large nodes that are written again and again, and fill the old heap
EVERYBODY = struct.pack(">iii5si6s", 1, 31, 5, b"world", 6, b"anyone")


def sized(value: bytes) -> bytes:
    """Bytes after their length."""
    return struct.pack(">i", len(value)) + value


class Session:
    """A client of ZooKeeper that sends one request at a time."""

    def __init__(self, port: int) -> None:
        self.socket = socket.create_connection(("127.0.0.1", port), timeout=120)
        self.answers: BinaryIO = self.socket.makefile("rb")
        self.exchange(struct.pack(">iqiqi16s?", 0, 0, 600000, 0, 16, b"", False))

    def exchange(self, message: bytes) -> bytes:
        """The answer to a message."""
        self.socket.sendall(sized(message))
        return self.answers.read(struct.unpack(">i", self.answers.read(4))[0])

    def call(self, operation: int, body: bytes) -> None:
        """Carries a request out."""
        if error := struct.unpack_from(">iqi", self.exchange(struct.pack(">ii", 1, operation) + body))[2]:
            raise OSError(f"ZooKeeper refuses a request with code {error}")

    def create(self, paths: list[str]) -> None:
        """Creates empty nodes in one transaction."""
        each = [struct.pack(">i?i", CREATE, False, -1) + sized(path.encode()) + sized(b"") + EVERYBODY
                + struct.pack(">i", 0) for path in paths]
        self.call(MULTI, b"".join(each) + struct.pack(">i?i", -1, True, -1))


def connect(port: int) -> Session:
    """A session, once the server has started."""
    for _ in range(120):
        try:
            return Session(port)
        except (OSError, struct.error):
            time.sleep(0.5)
    raise OSError("ZooKeeper did not start")


def load(session: Session, seconds: float, data: Path, seed: int) -> None:
    """Writes and lists at random times. Rate and mix of the requests change about once a minute."""
    draws = random.Random(seed)
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        rate, writes = 5 * 10 ** draws.random(), draws.uniform(0.3, 1)
        change = min(end, time.monotonic() + draws.expovariate(1 / 60))
        while time.monotonic() < change:
            time.sleep(draws.expovariate(rate))
            if draws.random() < writes:
                value = bytes(draws.randrange(20000, 160000))
                session.call(SET, sized(b"/v%d" % draws.randrange(VALUES)) + sized(value) + b"\xff" * 4)
            else:
                session.call(LIST, sized(b"/f%d" % draws.randrange(FOLDERS)) + b"\0")
        for old in sorted(data.glob("version-2/*"), key=lambda file: file.stat().st_mtime)[:-3]:
            old.unlink()


def record(collector: str, seconds: float, log: Path, readings: Path, seed: int) -> None:
    """Runs ZooKeeper with a collector (Parallel, Serial or G1) for so long."""
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    with tempfile.TemporaryDirectory() as folder, readings.open("w") as out:
        data = Path(folder)
        (data / "zoo.cfg").write_text(
            f"tickTime=30000\ndataDir={data}\nclientPort={port}\nclientPortAddress=127.0.0.1\n"
            "admin.enableServer=false\nforceSync=no\nsnapSizeLimitInKb=1000000\n")
        server = subprocess.Popen(
            ["java", "-Xms400m", "-Xmx400m", f"-XX:+Use{collector}GC", f"-Xlog:gc*:file={log}::filecount=0",
             "-Dorg.slf4j.simpleLogger.defaultLogLevel=error", "-cp",
             "/usr/share/java/zookeeper.jar:/usr/share/java/slf4j-simple.jar",
             "org.apache.zookeeper.server.ZooKeeperServerMain", str(data / "zoo.cfg")])
        try:
            session = connect(port)
            with subprocess.Popen(["jstat", "-gcutil", "-t", str(server.pid), "100ms"], stdout=out) as jstat:
                try:
                    session.create([f"/v{number}" for number in range(VALUES)])
                    for number in range(FOLDERS):
                        session.create([f"/f{number}", *(f"/f{number}/{entry}" for entry in range(ENTRIES))])
                    load(session, seconds, data, seed)
                finally:
                    jstat.terminate()
        finally:
            server.kill()
            server.wait()


if "snakemake" in globals():
    record(snakemake.wildcards.collector, snakemake.params.seconds, Path(snakemake.output.log),
           Path(snakemake.output.readings), snakemake.params.seed)
