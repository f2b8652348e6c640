#!/usr/bin/python3
# SPDX-License-Identifier: MIT
"""Measures Raft's throughput and waits against the offered load, over UDP and TCP, on a clean and on a
lossy link. Five servers on a star of 10 Mbit/s write values of 1,000 bytes. It takes about two minutes."""

import argparse
import itertools
import json
import os
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import matplotlib.pyplot as plt
import pandas as pd

ROOT = Path(__file__).resolve().parents[1]
PROGRAM = Path(os.environ.get("NC_PROGRAMS", ROOT / "build/bin")) / "consensus-scenario"
CLUSTER = ("--topology=star", "--link-rate=10Mbps", "--link-delay=2ms", "--nodes=5", "--warm-up=15s",
           "--duration=30s", "--ns3::RaftClientApplication::ValueSize=1000",
           "--ns3::RaftClientApplication::WriteRatio=1")
WRITES_PER_S = (50, 100, 150, 200, 250, 275, 300, 350, 400)
LOSSES = (0, 0.02)


def measure(transport: str, loss: float, rate: int) -> dict[str, object]:
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run([str(PROGRAM), "--quiet", "--stack=auto", *CLUSTER, f"--transport={transport}",
                        f"--loss={loss}", f"--request-rate={rate}", f"--out={folder}/run"], check=True)
        clients = json.loads(Path(folder, "run/summary.json").read_text())["clients"]
    print(f"{transport}, loss {loss}, {rate} writes/s", file=sys.stderr)
    waits = clients["latency_s"] or {}
    return {"transport": transport, "loss": loss, "offered_per_s": rate,
            "throughput_per_s": clients["throughput_per_s"], "availability": clients["availability"],
            "median_wait_s": waits.get("p50"), "p99_wait_s": waits.get("p99")}


def draw(table: pd.DataFrame, file: Path) -> None:
    figure, (throughput, wait) = plt.subplots(1, 2, figsize=(9, 3.4), layout="constrained")
    for (transport, loss), rows in table.groupby(["transport", "loss"], sort=False):
        style = {"color": "C0" if transport == "udp" else "C1", "linestyle": "--" if loss else "-",
                 "marker": ".", "label": f"{transport.upper()}, {100 * loss:g} % loss"}
        throughput.plot(rows["offered_per_s"], rows["throughput_per_s"], **style)
        wait.plot(rows["offered_per_s"], rows["median_wait_s"], **style)
    throughput.set(xlabel="offered writes/s", ylabel="answered writes/s", ylim=(0, None))
    wait.set(xlabel="offered writes/s", ylabel="median wait (at most 5), s", yscale="log")
    throughput.legend()
    figure.savefig(file, dpi=100)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--out", type=Path, default=ROOT / "results/load",
                        help="folder for raft-load.csv and raft-load.png (default: results/load)")
    out = parser.parse_args().out
    out.mkdir(parents=True, exist_ok=True)
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        runs = itertools.product(("udp", "tcp"), LOSSES, WRITES_PER_S)
        table = pd.DataFrame(pool.map(lambda run: measure(*run), runs)).round(4)
    table.to_csv(out / "raft-load.csv", index=False)
    draw(table, out / "raft-load.png")
    print(table.to_string(index=False))


if __name__ == "__main__":
    main()
