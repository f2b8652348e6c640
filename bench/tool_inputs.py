# SPDX-License-Identifier: MIT
"""For bench/speed.py --tools: a task for each tool, with an input of any size."""

import random
import subprocess
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import NamedTuple

EPOCH_S = 1_750_000_000
SMALL_CLUSTER = "--nodes=3 --runs=1 --jobs=1"


def round_trips(count: int) -> Iterator[tuple[int, float, float]]:
    """The number, the time of sending and the milliseconds of each ping."""
    draw = random.Random(1)
    return ((number, EPOCH_S + number / 5, 20 + draw.expovariate(0.2)) for number in range(1, count + 1))


@dataclass
class Inputs:
    """Each method returns the path of an input, and makes it unless it is there."""

    folder: Path
    simulator: Path

    def file(self, name: str, lines: Iterable[str]) -> Path:
        path = self.folder / name
        if not path.exists():
            path.write_text("".join(f"{line}\n" for line in lines))
        return path

    def run(self, seconds: int, seed: int = 1) -> Path:
        path = self.folder / f"run-{seconds}-{seed}"
        if not path.exists():
            subprocess.run([self.simulator, "--quiet", "--stack=auto", "--detector=neural", "--random-faults",
                            "--observations", f"--duration={seconds}s", f"--RngRun={seed}", f"--out={path}"],
                           check=True)
        return path

    def data(self, seconds: int) -> str:
        """The options with runs for training and for validation."""
        return " ".join(f"--data={self.run(seconds, seed)}" for seed in (1, 2))

    def recording(self, count: int) -> Path:
        rows = (f"1,2,{number},{at:.3f},{at + ms / 2000:.6f}" for number, at, ms in round_trips(count))
        return self.file(f"heartbeats-{count}.csv", ["observer,target,seq,sent_s,arrived_s", *rows])

    def ping_table(self, count: int) -> Path:
        rows = (f"{at:.3f},{ms:.3f}" for _, at, ms in round_trips(count))
        return self.file(f"pings-{count}.csv", ["time_s,rtt_ms", *rows])

    def ping_log(self, count: int, hosts: int = 1) -> Path:
        lines = []
        for host in (f"192.0.2.{number + 1}" for number in range(hosts)):
            lines.append(f"PING {host} ({host}) 56(84) bytes of data.")
            lines += [f"[{at + ms / 1000:.6f}] 64 bytes from {host}: icmp_seq={number % 65536} ttl=57 "
                      f"time={ms:.1f} ms" for number, at, ms in round_trips(count // hosts)]
        return self.file(f"ping-{count}-{hosts}.log", lines)

    def table_with_empty_lines(self, count: int) -> Path:
        lines = ["from,to,rtt_ms", "a,b,10", *[""] * count, "a,c,20", "b,c,25"]
        return self.file(f"empty-{count}.csv", lines)

    def gc_log(self, count: int) -> Path:
        return self.file(f"gc-{count}.log", (
            f"[{2 * number + 1}.000s][info][gc] GC({number}) Pause Young (Normal) (G1 Evacuation Pause) "
            f"120M->20M(400M) {ms:.3f}ms" for number, _, ms in round_trips(count)))

    def jepsen_history(self, count: int) -> Path:
        return self.file(f"history-{count}.edn", (
            f"{{:type :{kind}, :f :write, :value {number}, :process {number % 5}}}"
            for number in range(count) for kind in ("invoke", "ok")))

    def sweep(self, seeds: int) -> Path:
        return self.file(f"sweep-{seeds}.yaml", ["options: {duration: 20s, fault: host-crash@5s}",
                                                 f"seeds: {seeds}"])


class Task(NamedTuple):
    tool: str
    usual: int  # size of the input
    unit: str
    arguments: Callable[[Inputs, int], str]  # for a size


# watch-hosts and measure-network run in real time, so they have no task.
TASKS = [
    Task("consensus-scenario", 60, "s", lambda _, size: f"--stack=auto --detector=neural --duration={size}s"),
    Task("consensus-scenario", 60, "s of warm-up, with a report", lambda _, size: (
        f"--stack=auto --request-rate=200 --warm-up={size}s --duration=10s --report --out=run")),
    Task("compare", 30, "s of each warm-up and run",
         lambda _, size: f"{SMALL_CLUSTER} --warm-up={size}s --duration={size}s"),
    Task("compare", 30_000, "heartbeats", lambda made, size: f"--jobs=1 --recording={made.recording(size)}"),
    Task("adapt", 3, "minutes, quick", lambda _, size: (
        f"{SMALL_CLUSTER} --quick --warm-up=10s --duration=60s --minutes={size} --out=adapted.ncm")),
    Task("sweep", 10, "runs", lambda made, size: f"--jobs=1 {made.sweep(size)}"),
    Task("timeline", 120, "s", lambda made, size: f"{made.run(size)}"),
    Task("run-report", 120, "s", lambda made, size: f"{made.run(size)}"),
    Task("check-history", 120, "s", lambda made, size: f"{made.run(size)}/history.ndjson"),
    Task("train-detector", 120, "s of two runs",
         lambda made, size: f"{made.data(size)} --type=streaming --epochs=1 --out=trained.ncm"),
    Task("train-forecast", 10, "networks", lambda _, size: (
        f"--model=models/core.ncm --random-networks={size} --steps={8 * size} --threads=1 --out=new.ncm")),
    Task("adapt-detector", 120, "s of two runs",
         lambda made, size: f"{made.data(size)} --model=neural --epochs=1 --out=adapted.ncm"),
    Task("evaluate-detector", 120, "s of two runs",
         lambda made, size: f"{made.data(size)} --model=models/vitals.ncm --out=scores"),
    Task("replay-detectors", 30_000, "heartbeats",
         lambda made, size: f"--recording={made.recording(size)} --detector=neural,fixed-timeout"),
    Task("compare-silences", 3000, "heartbeats", lambda made, size: f"{made.recording(size)}"),
    Task("election-trials", 100, "trials", lambda _, size: f"--stack=auto --trials={size}"),
    Task("import-network", 30_000, "lines of ping", lambda made, size: f"--source=a {made.ping_log(size)}"),
    Task("import-network", 100, "empty lines", lambda made, size: f"{made.table_with_empty_lines(size)}"),
    Task("import-recording", 30_000, "pings of a table", lambda made, size: f"{made.ping_table(size)}"),
    Task("import-recording", 30_000, "lines of ping", lambda made, size: f"{made.ping_log(size)}"),
    Task("import-pauses", 3000, "collections", lambda made, size: f"{made.gc_log(size)}"),
    Task("import-history", 3000, "operations", lambda made, size: f"{made.jepsen_history(size)}"),
    Task("recommend-timeouts", 30_000, "lines of ping", lambda made, size: f"{made.ping_log(size, hosts=2)}"),
]
