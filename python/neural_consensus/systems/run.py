# SPDX-License-Identifier: MIT
"""Runs one part of a real consensus system; consensus-scenario starts it in each host's network.

    run.py ADAPTER SERVERS FOLDER check WANTED     is all there that the system needs? WANTED may be
                                                   empty, or hand-over
    run.py ADAPTER SERVERS FOLDER prepare          files, before the first start
    run.py ADAPTER SERVERS FOLDER serve HOST PROBE a server, and 10 times a second how far it is; unless
                                                   PROBE is empty, also how long its disk takes
    run.py ADAPTER SERVERS FOLDER form             until the cluster takes writes
    run.py ADAPTER SERVERS FOLDER load HOST RATE TIMEOUT SEED    a client
    run.py ADAPTER SERVERS FOLDER hand-over FROM TO

ADAPTER is a file, with settings of the system where there are any: FILE[:KEY=VALUE,...]
"""

from __future__ import annotations

import importlib.util
import inspect
import math
import os
import random
import shutil
import subprocess
import sys
import threading
import time
from pathlib import Path

from system import Client, Refused, System

STATUS_PERIOD = 0.1
PROBE_PERIOD = 0.2
SLOW_WRITE = 0.01  # seconds; on such a disk a server is writing all the time, and so is the probe
KEYS = 16
GIVE_UP = 10.0  # seconds after which a client leaves an operation that every server refuses


def load_adapter(text: str) -> tuple[type[System], dict[str, int]]:
    """The class in a file that describes a system, and its settings: FILE[:key=value,...]."""
    path, _, given = text.partition(":")
    spec = importlib.util.spec_from_file_location("adapter", path)
    if spec is None or spec.loader is None:
        sys.exit(f"{path}: expected a Python file with a subclass of System")
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    found = [each for _, each in inspect.getmembers(module, inspect.isclass)
             if issubclass(each, System) and each.__module__ == "adapter"]
    if len(found) != 1:
        sys.exit(f"{path}: expected one subclass of System, found {len(found)}")
    settings = {}
    for pair in filter(None, given.split(",")):
        key, _, value = pair.partition("=")
        if key not in found[0].settings or not value.isdigit():
            known = ", ".join(f"{name}={default}" for name, default in found[0].settings.items())
            sys.exit(f"{pair}: expected KEY=NUMBER, keys and defaults: {known or 'none'}")
        settings[key] = int(value)
    return found[0], settings


def check(kind: type[System], servers: int, wanted: str) -> None:
    """Ends with what is missing."""
    missing = {package for program, package in kind.programs.items() if not shutil.which(program)}
    missing |= {package for file, package in kind.files.items() if not Path(file).exists()}
    if missing:
        sys.exit("expected these Debian packages: " + " ".join(sorted(missing)))
    if servers not in kind.sizes:
        sys.exit(f"expected {kind.sizes[0]} to {kind.sizes[-1]} servers, not {servers}")
    if wanted == "hand-over" and kind.hand_over is System.hand_over:
        sys.exit("it has no way to transfer leadership, which --act-on needs")


def say(*words: object) -> None:
    """Prints a line in one piece, whichever thread does."""
    os.write(sys.stdout.fileno(), (" ".join(map(str, words)) + "\n").encode())


def probe(disk: Path) -> None:
    """Says when a synced write to a server's disk begins, and how long it took."""
    file = os.open(disk / "probe", os.O_WRONLY | os.O_CREAT)
    while True:
        say("writing")
        start = time.monotonic()
        os.pwrite(file, b".", 0)
        os.fdatasync(file)
        took = time.monotonic() - start
        say("wrote", f"{took:.6f}")
        if took < SLOW_WRITE:
            say("resting")
            time.sleep(PROBE_PERIOD)


def serve(system: System, host: int, probes: bool) -> None:
    """Runs a server's programs, and says how far the server is as long as they live."""
    processes = [subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=sys.stderr)
                 for command in system.commands(host)]
    if probes:
        threading.Thread(target=probe, args=(system.disk(host),), daemon=True).start()
    due = time.monotonic()
    latest = ""
    while all(process.poll() is None for process in processes):
        try:
            status = system.status(host)
            say(status.attempt, status.last, status.settled, status.role)
        except Exception as error:  # it starts, or is too busy to answer
            if str(error) != latest:
                latest = str(error)
                print(f"no status: {latest}", file=sys.stderr, flush=True)
        due = max(due + STATUS_PERIOD, time.monotonic())
        time.sleep(due - time.monotonic() if due > time.monotonic() else 0)
    log = Path(os.readlink("/proc/self/fd/2")).read_text(errors="replace").splitlines()
    system.ended(host).write_text(log[-1] if log else "it printed nothing")
    say("ended")


def form(system: System) -> None:
    """Returns when each server has answered a client."""
    system.await_leader()
    system.form()
    deadline = time.monotonic() + system.start_limit
    for host in system.hosts:
        while True:
            try:
                client = system.connect(host, 5)
                client.write("ready", "yes")
                client.close()
                break
            except Refused:
                break  # it answers
            except Exception as error:
                if time.monotonic() > deadline:
                    raise TimeoutError(f"server {host} takes no write: {error}") from error
                time.sleep(0.2)
    print("ready", flush=True)


class Load:
    """A client's operations, and a line about each: tab-separated, for history.ndjson."""

    def __init__(self, system: System, host: int, timeout: float) -> None:
        self.system = system
        self.host = host
        self.timeout = timeout
        self.lock = threading.Lock()
        self.requests = 0
        self.pending: dict[int, tuple[str, str, str, int]] = {}

    def begin(self, isWrite: bool, key: str) -> tuple[int, str, int]:
        """Notes that an operation starts: its number, what it writes, and when."""
        with self.lock:
            self.requests += 1
            value = f"c{self.host}-{self.requests}" if isWrite else ""
            call = time.monotonic_ns()
            self.pending[self.requests] = ("put" if isWrite else "get", key, value, call)
            return self.requests, value, call

    def work(self, worker: int, rate: float, draw: random.Random) -> None:
        """One operation after the other, at random moments; starts at one server, and goes on to the
        next where there is no answer."""
        server = 1 + worker % self.system.servers
        client: Client | None = None
        due = time.monotonic()
        while True:
            due += draw.expovariate(rate)
            time.sleep(max(0, due - time.monotonic()))
            isWrite = not self.system.reads or draw.random() < 0.5
            key = f"k{draw.randrange(KEYS)}"
            request, value, call = self.begin(isWrite, key)
            known, tries = False, 0
            while time.monotonic_ns() - call < GIVE_UP * 1e9:
                tries += 1
                try:
                    client = client or self.system.connect(server, self.timeout)
                    if isWrite:
                        client.write(key, value)
                    else:
                        value = client.read(key)
                    known = True
                    break
                except Exception as error:  # an adapter may raise what it likes
                    if client:
                        client.close()
                    client = None
                    server = server % self.system.servers + 1
                    if not isinstance(error, (Refused, ConnectionRefusedError)):
                        break
                    time.sleep(0.01)
            with self.lock:
                self.end(request, value, known, tries)

    def end(self, request: int, value: str, known: bool, tries: int) -> None:
        """Writes what became of an operation; with the lock."""
        kind, key, _, call = self.pending.pop(request)
        print(kind, request, key, value, call, time.monotonic_ns(), int(known), tries, sep="\t",
              flush=True)


def load(system: System, host: int, rate: float, timeout: float, seed: int) -> None:
    """Runs a client until its input ends."""
    client = Load(system, host, timeout)
    workers = max(system.servers, math.ceil(rate * timeout)) if rate > 0 else 0
    for worker in range(workers):
        draw = random.Random(seed * 10000 + worker)
        threading.Thread(target=client.work, daemon=True, args=(worker, rate / workers, draw)).start()
    sys.stdin.read()
    with client.lock:  # for good
        for request, (_, _, value, _) in list(client.pending.items()):
            client.end(request, value, False, 1)  # nobody knows what will become of it
        sys.stdout.flush()
        os._exit(0)


def main() -> None:
    """Does what the arguments say."""
    adapter, servers, folder, role, *rest = sys.argv[1:]
    os.environ["PATH"] += ":/usr/sbin:/sbin"  # where Debian has servers, and users don't look
    kind, settings = load_adapter(adapter)
    if role == "check":
        check(kind, int(servers), rest[0])
        return
    system = kind(int(servers), Path(folder), settings)
    if role == "prepare":
        for host in system.hosts:
            system.disk(host).mkdir(exist_ok=True)
        system.prepare()
    elif role == "serve":
        serve(system, int(rest[0]), any(rest[1:]))
    elif role == "form":
        form(system)
    elif role == "load":
        load(system, int(rest[0]), float(rest[1]), float(rest[2]), int(rest[3]))
    elif role == "hand-over":
        system.hand_over(int(rest[0]), int(rest[1]))


if __name__ == "__main__":
    try:
        main()
    except BrokenPipeError:
        sys.exit(1)  # the run has ended
    except (OSError, ValueError, Refused, subprocess.SubprocessError) as error:
        sys.exit(f"{Path(sys.argv[1]).name}: {error}")
