#!/usr/bin/python3
# SPDX-License-Identifier: MIT
"""Measures the processor time and memory of whole runs of consensus-scenario, and prints the tables of
doc/results/cost.md. It takes about 20 minutes. With --tools, it measures each tool instead."""

import argparse
import resource
import subprocess
import sys
import tempfile
import time
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from tool_inputs import TASKS, Inputs

ROOT = Path(__file__).resolve().parents[1]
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
HELP_REPEATS = 5  # at least, since these times are short


@dataclass
class Cost:
    seconds: float  # of the processor
    mebibytes: float


@dataclass
class Checkout:
    root: Path
    programs: Path

    def cost_of(self, tool: str, arguments: str) -> Cost:
        """In an empty folder, where the tool finds no runs to use again."""
        with tempfile.TemporaryDirectory() as folder:
            return cost_of_command(["env", f"--chdir={folder}", f"NC_PROGRAMS={self.programs}",
                                    self.root / "scripts/neural-consensus", tool, *arguments.split()])


def cost_of_command(command: Sequence[str | Path]) -> Cost:
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    # GNU time, since a child of Python counts Python's memory as its own.
    done = subprocess.run(["/usr/bin/time", "--quiet", "--format=%M", *command], stdout=subprocess.DEVNULL,
                          stderr=subprocess.PIPE, text=True)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    *said, kibibytes = done.stderr.splitlines()
    if done.returncode != 0:
        print(f"speed.py: {' '.join(map(str, command))}:", *said[-1:], file=sys.stderr)
        sys.exit(2)
    return Cost(after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime, int(kibibytes) / 1024)


def cost_of(program: Path, options: str) -> Cost:
    return cost_of_command([program, "--quiet", *options.split()])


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
    lstm = ROOT / "models/lstm.ncm"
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


def least_costs(runs: Sequence[tuple[Checkout, str, str]], repeats: int) -> list[Cost]:
    """As side_by_side(), for a tool and its arguments."""
    rounds = [[checkout.cost_of(tool, words) for checkout, tool, words in runs] for _ in range(repeats)]
    return [min(costs, key=lambda cost: cost.seconds) for costs in zip(*rounds)]


def print_help_times(checkouts: Sequence[Checkout], tools: Sequence[str], repeats: int) -> None:
    print_head(["`--help` of"], ["before, ms", "time, ms"][-len(checkouts):])
    for tool in tools:
        costs = least_costs([(checkout, tool, "--help") for checkout in checkouts], repeats)
        print_row(f"`{tool}`", *(f"{1000 * cost.seconds:.0f}" for cost in costs))


def print_tools(checkouts: Sequence[Checkout], tools: Sequence[str], scale: float, repeats: int) -> None:
    """Each checkout reads the runs of its own simulator."""
    has_before = len(checkouts) > 1
    print_head(["tool", "usual input"], ["usual, before", "ten times, before"] * has_before
               + ["usual", "ten times"] + ["gain at ten times"] * has_before)
    with tempfile.TemporaryDirectory() as folder:
        inputs = [Inputs(Path(tempfile.mkdtemp(dir=folder)), checkout.programs / "consensus-scenario")
                  for checkout in checkouts]
        for task in (task for task in TASKS if task.tool in tools):
            size = max(round(scale * task.usual), 1)
            costs = least_costs([(checkout, task.tool, task.arguments(made, factor * size))
                                 for checkout, made in zip(checkouts, inputs) for factor in (1, 10)], repeats)
            print_row(f"`{task.tool}`", f"{size:,} {task.unit}",
                      *(f"{cost.seconds:.2f} s, {cost.mebibytes:.0f} MiB" for cost in costs),
                      *[f"{costs[1].seconds / costs[-1].seconds:.1f}"] * has_before)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--programs", type=Path, default=ROOT / "build/bin",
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
    tools = [*dict.fromkeys(task.tool for task in TASKS), "watch-hosts", "measure-network"]
    parser.add_argument("--tools", nargs="*", choices=tools, metavar="TOOL",
                        help="measures only these tools, or all: their --help, a usual input and ten times "
                             "as much. With --before=OTHER/build/bin, the tools of that checkout run too")
    parser.add_argument("--scale", type=float, default=1, metavar="X",
                        help="for --tools, a factor for the size of all inputs (default: 1)")
    given = parser.parse_args()
    if given.tools is not None:
        checkouts = [Checkout(ROOT, given.programs.absolute())]
        if given.before:
            checkouts.insert(0, Checkout(given.before.resolve().parents[1], given.before.resolve()))
        print_help_times(checkouts, given.tools or tools, max(given.repeats, HELP_REPEATS))
        print_tools(checkouts, given.tools or tools, given.scale, given.repeats)
        return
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
