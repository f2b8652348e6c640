"""doc/reference/options.md beside the programs: its options and keys exist, with their defaults."""

import csv
import functools
import os
import random
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

from neural_consensus.texts import seconds

ROOT = Path(__file__).parents[3]
PROGRAMS = ROOT / os.environ.get("NC_BIN", os.environ.get("NC_PROGRAMS", "build/bin"))
PAGE = (ROOT / "doc/reference/options.md").read_text()
NAMES = re.findall(r"^## ([a-z]+-[a-z]+)$", PAGE, re.MULTILINE)
BUILT = [name for name in NAMES if (PROGRAMS / name).exists()]
NEURAL_ATTRIBUTES = {
    "threshold": "SuspicionThreshold",
    "false-positives": "Mistakes",
    "timeout": "HardTimeout",
    "wrong-reports": "FalseAlarms",
}


@functools.lru_cache(maxsize=None)
def said_by(program, *arguments):
    done = subprocess.run([PROGRAMS / program, *arguments], capture_output=True, text=True, cwd=ROOT)
    return done.stdout + done.stderr


def options_of(program):
    """What --help says of each option, in one line."""
    parts = re.split(r"^ +(?:-\w \[ )?--([a-z][a-z-]*)", said_by(program, "--help"), flags=re.MULTILINE)
    return {name: " ".join(text.split("\n\n")[0].split()) for name, text in zip(parts[1::2], parts[2::2])}


def sections():
    """The parts of the page, each with the program that it is about, or None."""
    parts = re.split(r"^## (.+)$", "## \n" + PAGE, flags=re.MULTILINE)
    return [(name if name in NAMES else None, text) for name, text in zip(parts[1::2], parts[2::2])]


def rows_of(text, header):
    for table in re.findall(rf"^\| {re.escape(header)} .*\n\|[-|]+\n((?:\|.*\n)+)", text, re.MULTILINE):
        for line in table.splitlines():
            yield [cell.strip() for cell in line.split("|")[1:-1]]


def keys_by_detector():
    detectors, keys = [], {}
    for names, described, _ in rows_of(PAGE, "detector | key"):
        detectors = re.findall(r"`(.+?)`", names) or detectors
        for detector in detectors:
            for key in re.findall(r"`(.+?)`", described):
                name, _, value = key.partition("=")
                keys.setdefault(detector, {})[name] = value
    return keys


def write_recording(path):
    """Half an hour of two peers, of which one loses heartbeats."""
    draw = random.Random(1)
    with open(path, "w") as file:
        print("observer,target,seq,sent_s,arrived_s", file=file)
        for number in range(1800):
            for target, loss in (2, 0), (3, 0.1):
                arrived = number + draw.uniform(0.001, 0.015)
                print(1, target, number, number, "" if draw.random() < loss else arrived, sep=",", file=file)


def needs(*programs):
    missing = [name for name in programs if name not in BUILT]
    return unittest.skipIf(missing, f"not in {PROGRAMS}: {', '.join(missing)}")


@unittest.skipUnless(BUILT, f"no programs in {PROGRAMS}: build them, or set NC_BIN")
class Options(unittest.TestCase):
    def test_options_exist(self):
        for section, text in sections():
            commands = re.sub(r" \\\n +", " ", text)
            for code in re.findall(r"`[^`\n]+`|^    .+", commands, re.MULTILINE):
                programs = [name for name in NAMES if name in code] or ([section] if section else NAMES)
                if set(programs) <= set(BUILT):
                    known = set().union(*map(options_of, programs))
                    if "neural-consensus compare" in text:  # adds its own to those of consensus-scenario
                        known |= set(re.findall(r"--([a-z-]+)", said_by("neural-consensus", "compare", "-h")))
                    self.assertLessEqual(set(re.findall(r"--([a-z][a-z-]*)\b", code)), known, code)

    @needs("consensus-scenario")
    def test_detectors_take_their_keys(self):
        for detector, keys in keys_by_detector().items():
            refusal = said_by("consensus-scenario", f"--detector={detector}:no-key=0")
            self.assertLessEqual(set(keys), set(re.findall(r"[\w-]+", refusal)), refusal)

    @needs("replay-detectors")
    def test_a_classical_detector_with_its_defaults_given_is_the_same(self):
        with tempfile.TemporaryDirectory() as folder:
            write_recording(f"{folder}/heartbeats.csv")
            for detector, keys in keys_by_detector().items():
                if detector in ("neural", "lstm", "alert-rules"):
                    continue
                given = ",".join(f"{key}={value}" for key, value in keys.items() if value)
                said = said_by(
                    "replay-detectors", f"--recording={folder}/heartbeats.csv",
                    f"--qos={folder}/{detector}.csv",
                    f"--detector={detector}", f"--detector={detector}:{given}",
                )
                with self.subTest(detector, said=said), open(f"{folder}/{detector}.csv") as file:
                    rows = [{**row, "parameters": ""} for row in csv.DictReader(file)]
                    self.assertEqual(rows[::2], rows[1::2])

    @needs("replay-detectors")
    def test_the_default_false_positive_target_is_three_an_hour(self):
        with tempfile.TemporaryDirectory() as folder:
            write_recording(f"{folder}/heartbeats.csv")
            said_by(
                "replay-detectors", f"--recording={folder}/heartbeats.csv", f"--qos={folder}/qos.csv",
                "--detector=neural", "--detector=neural:mistakes=3/6",
            )
            with open(f"{folder}/qos.csv") as file:
                times = [row["t_d_mean_s"] for row in csv.DictReader(file)]
        self.assertEqual(times[0::3], times[1::3])
        self.assertNotEqual(times[0::3], times[2::3])

    @needs("consensus-scenario")
    def test_keys_of_the_neural_detector_have_the_defaults_of_its_attributes(self):
        printed = said_by("consensus-scenario", "--PrintAttributes=ns3::NeuralFailureDetector")
        for key, attribute in NEURAL_ATTRIBUTES.items():
            default = re.search(rf"::{attribute}=\[(.*?)\]", printed)[1]
            if seconds(default) != 0:  # which stands for the model's own default
                self.assertEqual(seconds(keys_by_detector()["neural"][key]), seconds(default), key)


@needs("consensus-scenario")
class ModulePage(unittest.TestCase):
    page = (ROOT / "contrib/neural-consensus/doc/neural-consensus.rst").read_text()

    def test_attributes_have_their_defaults(self):
        classes = re.findall(r"^\* ``(ns3::\w+)``\n\n((?:  .*\n)+)", self.page, re.MULTILINE)
        self.assertGreater(len(classes), 5)
        for name, attributes in classes:
            printed = said_by("consensus-scenario", f"--PrintAttributes={name}")
            for attribute, stated in re.findall(r"``(\w+)`` \((\S+)\)", attributes):
                default = re.search(rf"{name}::{attribute}=\[(.*?)\]", printed)[1]
                if default.endswith("ns"):
                    self.assertAlmostEqual(seconds(stated), float(default[:-2]) / 1e9, msg=attribute)
                else:
                    self.assertEqual(stated, default, attribute)

    def test_all_log_components_are_listed(self):
        defined = {name for source in ROOT.glob("contrib/neural-consensus/**/*.cc")
                   for name in re.findall(r'NS_LOG_COMPONENT_DEFINE\("(\w+)"', source.read_text())}
        listed = re.findall(r"``(\w+)``", self.page.split("Logging\n")[1].split("Examples and Tests")[0])
        self.assertEqual(set(listed), defined)


if __name__ == "__main__":
    unittest.main()
