# SPDX-License-Identifier: MIT
"""The manual's figures are those of the shipped models, and workflow/published.sh keeps them so."""

import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import yaml

from workflow.published.catalogue import CATALOGUE, RECORD, Record, measurements_in, other_commands_in
from workflow.published.model_parts import hashes_of, shipped_hash
from workflow.published.reference_runs import RUNS, digest_of

ROOT = Path(__file__).parents[3]
PROGRAMS = ROOT / os.environ.get("NC_PROGRAMS", "build/bin")
LISTED = yaml.safe_load((ROOT / CATALOGUE).read_text())
# Stands in for the simulator, and writes the content of the file `behaviour`.
SIMULATOR = '#!/bin/bash\nout=${!#}\ncp behaviour "${out#--out=}/suspicions.csv"\n'


def with_flipped_bit(model, place):
    changed = bytearray(model)
    changed[place] ^= 1
    return bytes(changed)


class Manual(unittest.TestCase):
    def test_each_measurement_has_used_the_shipped_models(self):
        record = Record(ROOT)
        outdated = [name for name, each in measurements_in(ROOT).items() if record.replaced_parts(each)]
        self.assertEqual(outdated, [], "run workflow/published.sh --measure with these names")

    def test_pictures_of_the_training_show_the_shipped_models(self):
        for picture, parts in LISTED["of_the_training"].items():
            self.assertEqual(parts, {part: shipped_hash(ROOT, part) for part in parts}, picture)

    def test_the_catalogue_has_each_table_and_picture(self):
        listed = sum(other_commands_in(ROOT).values(), LISTED["without_command"])
        for measurement in measurements_in(ROOT).values():
            listed += [Path(file).name for file in measurement.files.values()]
            listed += [name for names in measurement.tables.values() for name in names]
        published = [file.name for kind in ("tables", "images") for file in (ROOT / "doc" / kind).iterdir()]
        for page in ROOT.glob("doc/**/*.md"):
            published += re.findall(r"^<!-- /(\S+) -->", page.read_text(), re.MULTILINE)
        self.assertEqual(*({name.removesuffix(".csv") for name in names} for names in (listed, published)))


class Fingerprints(unittest.TestCase):
    def test_a_change_of_one_part_leaves_the_hash_of_the_other(self):
        model = (ROOT / "models/vitals.ncm").read_bytes()
        first_weight = 19 + int.from_bytes(model[15:19], "little")
        for what, place, part in [("first weight", first_weight, "classifier"),
                                  ("a report rule", model.index(b'"memory":') + 2, "classifier"),
                                  ("last weight", -5, "forecast")]:
            differing = hashes_of(with_flipped_bit(model, place)).items() - hashes_of(model).items()
            self.assertEqual(list(dict(differing)), [part], what)

    def test_all_shipped_models_have_one_forecast(self):
        hashes = [hashes_of(file.read_bytes()) for file in ROOT.glob("models/*.ncm")]
        self.assertEqual(len({each["forecast"] for each in hashes}), 1)
        self.assertEqual(len({each["classifier"] for each in hashes}), len(hashes))

    def test_the_simulator_makes_each_reference_run(self):
        self.assertEqual(len({digest_of(name, PROGRAMS / "consensus-scenario") for name in RUNS}), len(RUNS))


class Command(unittest.TestCase):
    """On a manual with two measurements, each of which uses one part of a model."""

    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.root = Path(folder.name)
        measurements = {
            name: {"command": f"cp {name}.md results/ && echo {name} >>ran", "minutes": 1, "page": "page.md",
                   "parts": [f"vitals.{part}"], "reference": "suspicions", "tables": {f"{name}.md": [name]}}
            for name, part in (("speed", "forecast"), ("classes", "classifier"))}
        files = {CATALOGUE: yaml.safe_dump({"measurements": measurements}, sort_keys=False), RECORD: "{}",
                 "doc/page.md": "<!-- speed -->\n<!-- /speed -->\n[table](tables/classes.csv)\n",
                 "build/bin/consensus-scenario": SIMULATOR, "behaviour": "first"}
        files |= {f"{name}.md": f"<!-- {name} -->\n| {name} |\n| --- |\n| 1 |\n" for name in measurements}
        for name in ("build/bin", "doc/tables", "models", "results", "workflow/published"):
            (self.root / name).mkdir(parents=True)
        for name, text in files.items():
            (self.root / name).write_text(text)
        (self.root / "build/bin/consensus-scenario").chmod(0o755)
        shutil.copy(ROOT / "models/vitals.ncm", self.root / "models")

    def call(self, *arguments):
        return subprocess.run([sys.executable, "-m", "workflow.published", *arguments], cwd=self.root,
                              env=os.environ | {"PYTHONPATH": f"{ROOT}:{ROOT}/python"},
                              capture_output=True, text=True)

    def states(self):
        done = self.call()
        return done.returncode, *re.findall(r"page.md +(.*)", done.stdout)

    def test_it_publishes_and_then_lists_what_a_model_or_the_code_has_outdated(self):
        self.assertEqual(self.states(), (1, "never measured", "never measured"))
        self.call("--measure")
        self.assertIn("| 1 |\n<!-- /speed -->", (self.root / "doc/page.md").read_text())
        self.assertEqual((self.root / "doc/tables/classes.csv").read_text(), "classes\n1\n")
        self.assertEqual(self.states(), (0, "current", "current"))

        shutil.copy(ROOT / "models/core.ncm", self.root / "models/vitals.ncm")
        self.assertEqual(self.states(), (1, "current", "measured with another vitals.classifier"))
        self.call("--measure")
        (self.root / "behaviour").write_text("second")
        self.assertEqual(self.states(), (1, "the reference run differs", "the reference run differs"))

    def test_it_names_the_command_of_each_result(self):
        with open(self.root / CATALOGUE, "a") as catalogue:
            catalogue.write("without_models: {draw it: [a.png, b.csv]}\n")
        listed = self.call().stdout
        self.assertRegex(listed, "speed .*\n    cp speed.md results/")
        self.assertIn("a.png, b.csv\n    draw it\n", listed)

    def test_it_resumes_after_a_failure(self):
        (self.root / "classes.md").rename(self.root / "away")
        self.assertEqual(self.call("--measure").returncode, 2)
        self.assertEqual(self.states(), (1, "current", "never measured"))
        (self.root / "away").rename(self.root / "classes.md")
        self.assertEqual(self.call("--measure").returncode, 0)
        self.assertEqual((self.root / "ran").read_text().split(), ["speed", "classes"])

    def test_it_refuses_an_unknown_name_in_one_line(self):
        done = self.call("--measure", "sped")
        self.assertEqual(done.returncode, 2)
        self.assertEqual(done.stderr, "published.sh: 'sped' is not one of speed, classes\n")


if __name__ == "__main__":
    unittest.main()
