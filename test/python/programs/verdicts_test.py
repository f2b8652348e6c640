"""What a run says of its peers, and what evaluate-detector says of the same run."""

import csv
import os
import subprocess
import tempfile
import unittest
from collections import Counter
from pathlib import Path

from workflow.lockbox.scored import Scored
from workflow.shared.shard import CLASSES

ROOT = Path(__file__).parents[3]
PROGRAMS = Path(os.environ.get("NC_PROGRAMS", ROOT / "build/bin"))


def run(program, *options):
    subprocess.run([PROGRAMS / program, *options], check=True, cwd=ROOT, capture_output=True)


def evaluated_in(path):
    """The class that each window is given, by its time, observer and target as files of a run have them."""
    scored = Scored(path)
    pairs = zip(scored.time_ns, scored.observer, scored.target)
    windows = [(f"{time / 1e9:.9f}", str(observer), str(target)) for time, observer, target in pairs]
    return dict(zip(windows, (CLASSES[code] for code in getattr(scored, "class"))))


class Verdicts(unittest.TestCase):
    def test_the_class_of_a_tick_is_the_one_that_is_evaluated(self):
        with tempfile.TemporaryDirectory() as place:
            run(
                "consensus-scenario", "--quiet", "--duration=70s", "--profile=vitals", "--observations",
                "--detector=neural", f"--out={place}/run",
                "--fault=degrade@10s+20s:node=2,outcome=crash",
                "--fault=degrade@40s+20s:node=3,outcome=crash",
            )
            run(
                "evaluate-detector", "--model=models/vitals.ncm", "--replicates=0",
                f"--data={place}/run", f"--out={place}/evaluation", f"--scores={place}/scores.h5",
            )
            with open(f"{place}/run/verdicts.csv", newline="") as file:
                verdicts = list(csv.DictReader(file))
            evaluated = evaluated_in(f"{place}/scores.h5")
        said = {(row["time_s"], row["observer"], row["target"]): row["tick_class"] for row in verdicts}
        self.assertGreater(len(evaluated), 1000)
        # A host that was paused before the scores of a tick came says nothing of it.
        heard = [key for key in evaluated if key in said]
        self.assertGreater(len(heard), 0.98 * len(evaluated))
        self.assertEqual([key for key in heard if said[key] != evaluated[key]], [])
        named = Counter(row["class"] for row in verdicts)
        self.assertGreater(named["pre-failure"], 0, named)


if __name__ == "__main__":
    unittest.main()
