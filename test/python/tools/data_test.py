# SPDX-License-Identifier: MIT
"""data.load() gives the windows that the project's own training takes. corpus_test.py has the shards."""

import re
import shutil
import subprocess
import tracemalloc
import unittest

import numpy as np
from simulating import PROGRAMS, Runs

from neural_consensus import data

HAS_LIBTORCH = (PROGRAMS.parent / "lib/libneural-consensus-torch.so").exists()
FEATURES = ["latency_mean", "health_score", "witnesses", "write_time"]  # of core, core, witness and vitals
# By the letter of a tick: its label, grace, natural_silence, and identifiable by core, witness and vitals.
TICKS = {"h": "healthy,0,0,1,1,1", "c": "crashed,0,0,1,1,1", "g": "crashed,1,0,1,1,1",
         "n": "healthy,0,1,1,1,1", "w": "slow,0,0,0,1,1", "v": "slow,0,0,0,0,1", "p": ",0,0,0,0,0",
         "-": ",0,0,0,0,0"}


class Load(Runs):
    def write(self, timeline, name="run"):
        """Server 1 watches 2 and 3, once a second. It is paused at p, and down at -. Each feature is the
        tick, plus 100 for server 3, which is healthy."""
        seen = ["time_s,observer,target," + ",".join(FEATURES)]
        labels = ["time_s,observer,target,label,grace,natural_silence,identifiable_core,identifiable,"
                  "identifiable_vitals"]
        for tick, letter in enumerate(timeline):
            for target, value, state in [(2, tick, letter), (3, 100 + tick, "h")]:
                labels.append(f"{tick}.0,1,{target},{TICKS[state]}")
                if letter != "-":
                    seen.append(f"{tick}.0,1,{target}" + f",{value}" * len(FEATURES))
        (self.place / name).mkdir(exist_ok=True)
        for file, lines in [("observations.csv", seen), ("labels.csv", labels)]:
            (self.place / name / file).write_text("\n".join([*lines, ""]))
        return self.place / name

    def test_where_windows_end(self):
        for timeline, ends, options in [
                ("hhhhh", "..^^^", dict(window=3)),
                ("hhh--hhhh", ".^^...^^^", dict(window=2)),
                ("hhphh", ".^.^^", dict(window=2)),
                ("hggcnh", "^..^.^", dict(all_windows=True)),
                ("hgcc-cccch", "^.^^.^...^", {}),
                ("hgcc-cccch", "^.^^.^^^^^", dict(all_windows=True)),
                ("hwv", "^..", dict(features=["health_score", "latency_mean"])),
                ("hwv", "^^.", dict(features=["witnesses"])),
                ("hwv", "^^^", dict(features=["write_time", "latency_mean"])),
                ("hwv", "^^^", dict(features=["latency_mean"], all_windows=True))]:
            with self.subTest(timeline, **options):
                windows, _, _ = data.load(self.write(timeline), **options)
                last = windows[:, ..., 0].reshape(len(windows), -1)[:, -1]
                self.assertEqual("".join(".^"[tick in last] for tick in range(len(timeline))), ends)

    def test_a_window_has_the_ticks_of_one_pair_and_the_label_of_the_last(self):
        windows, labels, weights = data.load(self.write("hhc"), features=FEATURES[:1], window=2)
        self.assertEqual(windows.reshape(4, 2).tolist(), [[0, 1], [1, 2], [100, 101], [101, 102]])
        self.assertEqual([data.CLASSES[label] for label in labels], ["healthy", "crashed", *["healthy"] * 2])
        self.assertEqual(weights.tolist(), [1] * 4)
        self.assertEqual((windows.shape, windows[0].dtype, labels.dtype), ((4, 2, 1), "float32", "int64"))
        for index in (1, -1, slice(1, 3), [3, 0], labels == 2, (slice(None), -1)):
            np.testing.assert_array_equal(windows[index], np.asarray(windows)[index])
        self.assertEqual(data.load(self.place).windows.shape, (6, 4), "single rows with all features")

    def test_a_split_keeps_runs_apart(self):
        for number in range(5):
            self.write("h" * 2 ** number, f"run-{number}")
        loaded = data.load(self.place)
        training, validation = loaded.split(0.4)
        self.assertEqual(sorted([*set(training.windows.runs), *set(validation.windows.runs)]), [*range(5)])
        self.assertEqual(len(validation.labels), sum(2 * 2 ** run for run in set(validation.windows.runs)))
        self.assertEqual(len(set(validation.windows.runs)), 2)
        sizes = [len(loaded.split(0.4, seed)[1].windows) for seed in (1, 2)]
        self.assertEqual([size == len(validation.labels) for size in sizes], [True, False])

    def test_what_is_wrong_is_named(self):
        run, cut = self.write("hhh"), self.write("hhh", "cut")
        (cut / "labels.csv").write_text("".join((run / "labels.csv").read_text().splitlines(True)[:-1]))
        for call, words in [(lambda: data.load(self.place / "missing"), "no run in .*missing"),
                            (lambda: data.load(cut), "cut: .* no label for the row 2.0,1,3"),
                            (lambda: data.load(run, features=["moon"]), "no feature 'moon'"),
                            (lambda: data.load(run, features="witnesses"), "expected a list"),
                            (lambda: data.load(run, window=0), "1 to 1000"),
                            (lambda: data.load(run, window=4), "no window of 4 ticks"),
                            (lambda: data.load(run).split(), "at least 2 runs")]:
            with self.subTest(words), self.assertRaisesRegex(ValueError, words):
                call()

    def test_the_rows_are_in_memory_once(self):
        self.simulate("--duration=20s", "--clients=0", "--profile=vitals", "--observations")
        tracemalloc.start()
        self.addCleanup(tracemalloc.stop)
        windows, _, _ = data.load(*[self.place / "run"] * 3, window=50)
        held, _ = tracemalloc.get_traced_memory()
        self.assertEqual(windows.shape, (3 * 20 * 150, 50, 140))
        self.assertLess(held, 1.2 * (3 * 20 * 200) * 140 * 4)

    @unittest.skipUnless(HAS_LIBTORCH, "built without LibTorch")
    def test_train_detector_takes_as_many_windows(self):
        self.simulate("--nodes=3", "--duration=40s", "--profile=vitals", "--observations",
                      "--host-stalls=random", "--fault=host-crash@3s+8s:node=1",
                      "--fault=slow-disk@14s+8s:node=2", "--fault=partition@25s+7s:node=3")
        shutil.copytree(self.place / "run", self.place / "twin")  # one of the two is set aside
        core = data.load(self.place / "run").windows.features[:16]
        for options, keys in [("--profile=core", dict(features=core)),
                              ("--profile=vitals --all-windows=1", dict(all_windows=True))]:
            said = subprocess.run([PROGRAMS / "train-detector", "--data=.", "--window=8", "--epochs=1",
                                   "--hidden=8", "--type=streaming", "--out=m.ncm", *options.split()],
                                  cwd=self.place, capture_output=True, text=True, check=True).stdout
            self.assertEqual(len(data.load(self.place / "run", window=8, **keys).labels),
                             int(re.search(r"trained on (\d+) windows", said)[1]), options)


if __name__ == "__main__":
    unittest.main()
