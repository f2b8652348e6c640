# SPDX-License-Identifier: MIT
"""A fine-tuning rehearses, so that a model keeps what its new data do not show."""

import json
import os
import subprocess
import xml.etree.ElementTree

from simulating import PROGRAMS, Runs

RECORDED = ("--profile=vitals", "--observations", "--nodes=3", "--warm-up=20s")
FAULTS = ("--duration=40s", "--fault=slow-disk@5s+10s:node=2,factor=200", "--fault=host-crash@25s+8s:node=3")
HARD = ("--epochs=20", "--learning-rate=0.01")


class Rehearsal(Runs):
    def program(self, name, *options, status=0, **more):
        done = subprocess.run([PROGRAMS / name, *options], cwd=self.place, capture_output=True, text=True,
                              **more)
        self.assertEqual(done.returncode, status, done.stderr)
        return done.stdout + done.stderr

    def recalls_of(self, model, *names):
        self.program("evaluate-detector", f"--model={model}", "--data=faults", "--out=scores")
        classes = json.loads((self.place / "scores/evaluation.json").read_text())["all"]["window"]["classes"]
        return [classes[name]["recall"] for name in names]

    def tuned(self, *options):
        self.program("adapt-detector", "--quiet", "--model=neural", "--only=classifier", "--data=healthy",
                     "--out=mine.ncm", *options)
        return "mine.ncm"

    def recalls_after(self, *options):
        """Of slow and crashed servers, after a fine-tuning on a run without any."""
        return self.recalls_of(self.tuned(*options), "slow", "crashed")

    def test_healthy_runs_do_not_make_the_classifier_blind(self):
        self.simulate(*RECORDED, "--duration=40s", "--topology=internet", out="healthy")
        self.simulate(*RECORDED, *FAULTS, out="faults")
        self.simulate(*RECORDED, *FAULTS, "--seed=2", out="others")
        self.assertGreater(min(self.recalls_after("--known=healthy", "--rehearse=others", *HARD)), 0.7)
        self.assertLess(min(self.recalls_after("--known=healthy", "--rehearse=healthy", *HARD)), 0.3)

    def test_the_outages_of_a_healthy_network_are_not_learnt_as_healthy(self):
        cuts = [f"--fault=partition@{start}s+4s:node={1 + start % 3}" for start in range(2, 40, 7)]
        self.simulate(*RECORDED, "--duration=40s", *cuts, out="healthy")
        (self.place / "healthy/labels.csv").unlink()
        self.simulate(*RECORDED, "--duration=20s", "--fault=partition@5s+8s:node=2", out="faults")
        self.simulate(*RECORDED, *FAULTS, "--seed=2", out="others")
        (before,) = self.recalls_of("neural", "partitioned")
        (after,) = self.recalls_of(self.tuned("--known=healthy", "--rehearse=others"), "partitioned")
        self.assertGreater(after, 0.9 * before)

    def test_the_default_runs_are_simulated_once_and_keep_the_diagnoses(self):
        self.simulate(*RECORDED, "--duration=20s", out="healthy")
        said = self.program("adapt-detector", "--model=neural", "--data=healthy", "--epochs=1",
                            "--out=mine.ncm")
        self.assertIn("--known=healthy and a rehearsal", said)
        self.simulate(*RECORDED, *FAULTS, "--detector=neural:model=mine.ncm")
        self.assertEqual([row["diagnosis"] for row in self.rows("run/incidents.csv")],
                         ["2 slow: disk", "3 crashed"])
        folder = self.place / self.program("adapt-detector", "--show-rehearsal").strip()
        written = {file: file.stat().st_mtime_ns for file in folder.glob("*/summary.json")}
        self.program("adapt-detector", "--show-rehearsal")
        self.assertGreater(len(written), 10)
        self.assertEqual({file: file.stat().st_mtime_ns for file in written}, written)

    def test_a_cache_that_cannot_be_written_gets_one_line(self):
        (self.place / "file").touch()
        said = self.program("adapt-detector", "--show-rehearsal", status=2,
                            env=os.environ | {"XDG_CACHE_HOME": str(self.place / "file")})
        self.assertRegex(said, "^.*expected XDG_CACHE_HOME to name a folder.*\n$")

    def test_a_stored_configuration_with_the_former_switches_still_runs(self):
        (self.place / "old.ini").write_text("all-layers = true\nweights-only = true\nall-windows = true\n"
                                            "hold = 2s\nmodel = neural\n")
        self.assertEqual(self.program("adapt-detector", "--config=old.ini", "--out=mine.ncm"),
                         "set the hold 2s; wrote mine.ncm\n")


class Evaluation(Runs):
    def test_the_calibration_error_follows_from_the_bins_and_both_pictures_open(self):
        self.simulate(*RECORDED, *FAULTS)
        done = subprocess.run([PROGRAMS / "evaluate-detector", "--model=neural", "--data=run",
                               "--out=scores"],
                              cwd=self.place, capture_output=True, text=True, check=True)
        reliability = json.loads((self.place / "scores/evaluation.json").read_text())["reliability"]["all"]
        bins = reliability["bins"]
        error = (sum(each["windows"] * abs(each["confidence"] - each["right"]) for each in bins)
                 / sum(each["windows"] for each in bins))
        self.assertAlmostEqual(reliability["calibration_error"], error)
        self.assertGreater(bins[-1]["right"], 0.9)
        self.assertRegex(done.stdout, f"calibration error *: {error:.3f}")
        for name, words in ("reliability", f"calibration error {error:.3f}"), ("confusion_matrix", "crashed"):
            picture = xml.etree.ElementTree.parse(self.place / f"scores/{name}.svg")
            self.assertIn(words, " ".join(picture.getroot().itertext()))
