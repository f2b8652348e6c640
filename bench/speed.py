#!/usr/bin/python3
# SPDX-License-Identifier: MIT
"""Measures the processor time and memory of whole runs of consensus-scenario, and prints the tables of
doc/results/cost.md. It takes about 20 minutes."""

import argparse
import subprocess
import sys
import tempfile
import time
from dataclasses import dataclass
from pathlib import Path

NETWORKS = ("lan", "internet")
SECONDS = 600
# What is measured, and the options for it. Earlier builds can't leave out the classes.
RUNS = {
    "`fixed-timeout`, no clients": "--clients=0 --detector=fixed-timeout",
    "`neural:classes=0`, no clients": "--clients=0 --detector=neural:classes=0 --profile=core",
    "`neural`, `vitals`, one client": "--detector=neural --profile=vitals",
}
PAUSES = "".join(f"pause@{5 + i * 1.25:.2f}s+0.05s:node={i % 5 + 1},exact=1\n" for i in range(1400))
IDLE_MODEL = """
class Idle:
    features = ["time_since_last_message"]

    def score(self, rows):
        return [[1, 0, 0, 0, 0, 0]] * len(rows)
"""
DURATIONS = (60, 120, 1200, 86400)


@dataclass
class Cost:
    seconds: float  # of the processor
    mebibytes: float


def cost_of(program: Path, options: str) -> Cost:
    # GNU time, since a child of Python counts Python's memory as its own.
    done = subprocess.run(["/usr/bin/time", "--format=%U %S %M", program, "--quiet", *options.split()],
                          capture_output=True, text=True)
    if done.returncode != 0:
        print(f"speed.py: {program} {options}: {done.stderr.splitlines()[0]}", file=sys.stderr)
        sys.exit(2)
    user, system, kibibytes = map(float, done.stderr.splitlines()[-1].split())
    return Cost(user + system, kibibytes / 1024)


def side_by_side(runs: list[tuple[Path, str]], repeats: int) -> list[Cost]:
    """The least cost of each run, since other work on the machine only adds to it. The runs take turns."""
    rounds = []
    for done in range(repeats):
        start = time.monotonic()
        rounds.append([cost_of(*run) for run in runs])
        if sys.stderr.isatty():
            left = (time.monotonic() - start) * (repeats - done - 1)
            print(f"\r\033[Knext row in {left:.0f} s" if left else "\r\033[K", end="", file=sys.stderr)
    return [min(costs, key=lambda cost: cost.seconds) for costs in zip(*rounds)]


def print_row(*cells: str) -> None:
    print(f"| {' | '.join(cells)} |", flush=True)


def print_head(words: list[str], numbers: list[str]) -> None:
    print()
    print_row(*words, *numbers)
    print("|" + "---|" * len(words) + "---:|" * len(numbers))


def print_speeds(program: Path, before: Path | None, repeats: int) -> None:
    """In simulated seconds per second of the processor."""
    print_head(["run", "network"], ["before"] * bool(before) + ["`ip`", "`direct`", "gain"])
    for name, options in RUNS.items():
        for network in NETWORKS:
            common = f"{options} --topology={network} --duration={SECONDS}s"
            runs = [(before, common.replace(":classes=0", ""))] if before else []
            runs += [(program, f"{common} --stack={stack}") for stack in ("ip", "direct")]
            speeds = [SECONDS / cost.seconds for cost in side_by_side(runs, repeats)]
            print_row(name, f"`{network}`", *(f"{speed:,.0f}" for speed in speeds),
                      f"{speeds[-1] / speeds[0]:.1f}")


def print_pauses(program: Path, repeats: int) -> None:
    print_head(["network", "stack"], ["no faults, s", "1,400 pauses, s", "ratio"])
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "pauses").write_text(PAUSES)
        for network in NETWORKS:
            for stack in ("ip", "direct"):
                common = f"--topology={network} --stack={stack} --request-rate=10 --duration=1800s"
                common += f" --out={folder}/run"
                runs = [(program, common), (program, f"{common} --fault-file={folder}/pauses")]
                calm, paused = (cost.seconds for cost in side_by_side(runs, repeats))
                print_row(f"`{network}`", f"`{stack}`", f"{calm:.2f}", f"{paused:.2f}",
                          f"{paused / calm:.2f}")


def print_growth(program: Path) -> None:
    print_head(["`fixed-timeout`, `lan`, `direct`"], [f"{seconds:,} s" for seconds in DURATIONS])
    for name, clients in (("no clients", 0), ("one client", 1)):
        common = f"--stack=direct --detector=fixed-timeout --clients={clients}"
        costs = side_by_side([(program, f"{common} --duration={seconds}s") for seconds in DURATIONS], 1)
        print_row(name, *(f"{cost.seconds:.2f} s, {cost.mebibytes:.0f} MiB" for cost in costs))


def print_sizes(program: Path) -> None:
    """Runs of the two sizes have 200,000 and 594,000 heartbeats."""
    print_head(["detector"], ["5 servers", "100 servers"])
    for name, options in (("`fixed-timeout`", "--detector=fixed-timeout"),
                          ("`neural`, `core`", "--detector=neural --profile=core"),
                          ("`neural`, `vitals`", "--detector=neural --profile=vitals")):
        cells = []
        for servers, seconds in ((5, 1000), (100, 6)):
            size = f"--nodes={servers} --duration={seconds}s"
            cost = cost_of(program, f"--stack=direct --clients=0 {size} {options}")
            heartbeats = servers * (servers - 1) * seconds * 10
            cells.append(f"{1e6 * cost.seconds / heartbeats:.0f} us, {cost.mebibytes:.0f} MiB")
        print_row(name, *cells)


def print_models(program: Path, before: Path | None, repeats: int) -> None:
    """Five servers and a client. GNU time counts the process of the model in Python, too."""
    print_head(["detector"], ["60 s", "600 s", "600 s with `--out`"])
    lstm = Path(__file__).parents[1] / "models/lstm.ncm"
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "idle.py").write_text(IDLE_MODEL)
        runs = {"`neural`": (program, "neural"), "`lstm`": (program, "lstm"),
                "a model in Python that does nothing": (program, f"neural:model={folder}/idle.py")}
        if before:
            runs["the LSTM, before"] = (before, f"neural:model={lstm},threshold=0.5")
        columns = [side_by_side([(build, f"--detector={text} {more}") for build, text in runs.values()],
                                repeats)
                   for more in ("--duration=60s", "--duration=600s", f"--duration=600s --out={folder}/run")]
    for name, costs in zip(runs, zip(*columns)):
        print_row(name, *(f"{cost.seconds:.2f} s" for cost in costs))


def print_warm_up(program: Path, repeats: int) -> None:
    """A warm-up of `neural`, beside a run of that length without classes and clients."""
    print_head(["network", "warm-up"], ["time, s", "`neural:classes=0`, no clients, s", "ratio"])
    for network in NETWORKS:
        for length in ("10min", "30min"):
            runs = [(program, f"--topology={network} {options}")
                    for options in (f"--detector=neural --warm-up={length} --duration=1s",
                                    f"--detector=neural:classes=0 --clients=0 --duration={length}")]
            warm, plain = (cost.seconds for cost in side_by_side(runs, repeats))
            print_row(f"`{network}`", length, f"{warm:.2f}", f"{plain:.2f}", f"{warm / plain:.2f}")


def print_diagnosis(program: Path, before: Path | None, repeats: int) -> None:
    """Runs with dense faults, whose incidents are merged and judged."""
    print_head(["duration"], ["before, s"] * bool(before) + ["time, s"])
    for seconds in (300, 3000):
        options = ("--stack=direct --topology=internet --detector=neural --random-faults --fault-gap=5s "
                   f"--duration={seconds}s")
        costs = side_by_side([(build, options) for build in (before, program) if build], repeats)
        print_row(f"{seconds:,} s", *(f"{cost.seconds:.2f}" for cost in costs))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--programs", type=Path, default=Path(__file__).parents[1] / "build/bin",
                        metavar="DIR", help="of the build to measure (default: build/bin)")
    parser.add_argument("--before", type=Path, metavar="DIR",
                        help="programs of an earlier build; the gain is then over these, else over `ip`")
    parser.add_argument("--repeats", type=int, default=5, choices=range(1, 100), metavar="N",
                        help="of each run (default: 5)")
    parser.add_argument("--sizes", action="store_true",
                        help="measures only what a heartbeat costs among 5 and among 100 servers")
    parser.add_argument("--models", action="store_true",
                        help="measures only runs with neural, lstm and a model in Python")
    parser.add_argument("--warm-up", action="store_true", help="measures only what a warm-up costs")
    parser.add_argument("--diagnosis", action="store_true", help="measures only runs with many incidents")
    given = parser.parse_args()
    program = given.programs / "consensus-scenario"
    if given.diagnosis:
        print_diagnosis(program, given.before and given.before / "consensus-scenario", given.repeats)
        return
    if given.warm_up:
        print_warm_up(program, given.repeats)
        return
    if given.models:
        print_models(program, given.before and given.before / "consensus-scenario", given.repeats)
        return
    print_sizes(program)
    if given.sizes:
        return
    print_speeds(program, given.before and given.before / "consensus-scenario", given.repeats)
    print_pauses(program, given.repeats)
    print_growth(program)


if __name__ == "__main__":
    main()
