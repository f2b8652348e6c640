# SPDX-License-Identifier: MIT
"""A system of your own on the simulated networks. This one keeps all values on server 1:

    build/bin/consensus-scenario --servers=examples/a-system-of-your-own.py --topology=wan
"""

from system import Client, Refused, Status, System, open_stream

# Stands for your program: answers each line with what the line asks for.
SERVER = """
import socketserver, sys
values = {}
class Lines(socketserver.StreamRequestHandler):
    def handle(self):
        for line in self.rfile:
            word, *rest = line.decode().split()
            if word == "set":
                values[rest[0]] = rest[1]
            answer = values.get(rest[0], "-") if rest else str(len(values))
            self.wfile.write(answer.encode() + b"\\n")
socketserver.ThreadingTCPServer.allow_reuse_address = True
socketserver.ThreadingTCPServer((sys.argv[1], 7000), Lines).serve_forever()
"""


class LineClient(Client):
    def __init__(self, host: int, timeout: float) -> None:
        self.stream = open_stream(host, 7000, timeout)

    def ask(self, line: str) -> str:
        self.stream.sendall(line.encode() + b"\n")
        return self.stream.makefile().readline().strip()

    def write(self, key: str, value: str) -> None:
        if self.ask(f"set {key} {value}") != value:
            raise OSError("closed")

    def read(self, key: str) -> str:
        value = self.ask(f"get {key}")
        return "" if value == "-" else value

    def close(self) -> None:
        self.stream.close()


class OwnSystem(System):
    def commands(self, host: int) -> list[list[str]]:
        return [["python3", "-c", SERVER, self.address(host)]]

    def status(self, host: int) -> Status:
        client = LineClient(host, 1)
        entries = int(client.ask("count"))
        client.close()
        return Status(1, entries, entries, "leader" if host == 1 else "follower")

    def connect(self, host: int, timeout: float) -> Client:
        if host != 1:
            raise Refused("only server 1 has the values")
        return LineClient(host, timeout)
