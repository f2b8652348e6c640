"""Runs some of the random scenarios and writes a row about each.

python3 -m workflow.evidence.runs PROGRAM PROTOCOL FIRST COUNT TABLE
"""

import subprocess
import sys
import tempfile

import pandas as pd

from neural_consensus.programs import IN_BULK
from workflow.evidence.judge import judge
from workflow.evidence.scenarios import DURATION, SCENARIOS


def run(program, protocol, number):
    scenario = SCENARIOS[protocol](number)
    options = scenario["options"]
    with tempfile.TemporaryDirectory() as folder:
        command = [program, *IN_BULK, "--raft-trace", f"--out={folder}", *options]
        subprocess.run(command, check=True)
        result = judge(folder, DURATION)
    return {"scenario": number, "kind": scenario["kind"], "nodes": scenario["nodes"], **result}


def main(program, protocol, first, count, table):
    numbers = range(int(first), int(first) + int(count))
    pd.DataFrame([run(program, protocol, number) for number in numbers]).to_csv(table, index=False)


if __name__ == "__main__":
    main(*sys.argv[1:])
