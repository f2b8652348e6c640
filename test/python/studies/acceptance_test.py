# SPDX-License-Identifier: MIT
"""The shipped models are those of their recipes, and pass a small part of the acceptance table."""

import argparse
import json
import os
import tempfile
import unittest
from pathlib import Path

import pandas as pd
import yaml

from neural_consensus.model_file import header_of
from neural_consensus.sweep.runner import Runner
from workflow.acceptance.goals import verdicts_of
from workflow.acceptance.runs import COLUMNS, scores_of_trials
from workflow.acceptance.trials import Trial, long_trials, trials_of_faults
from workflow.models.recipes import training_of
from workflow.shared.presets import case_of
from workflow.shared.shard import sha256_of

ROOT = Path(__file__).parents[3]
PROGRAMS = ROOT / os.environ.get("NC_PROGRAMS", "build/bin")
MODELS = yaml.safe_load((ROOT / "workflow/models/settings.yaml").read_text())["models"]
SIZES = yaml.safe_load((ROOT / "workflow/acceptance/settings.yaml").read_text())
ACCEPTANCE = SIZES["acceptance"]


class Recipes(unittest.TestCase):
    def test_each_model_and_its_card_have_the_hash_the_recipe_and_the_credits(self):
        self.assertEqual({path.stem for path in ROOT.glob("models/*.ncm")}, set(MODELS["shipped"]))
        for name, pinned in MODELS["shipped"].items():
            self.assertEqual(sha256_of(ROOT / f"models/{name}.ncm"), pinned["sha256"], name)
            card = (ROOT / f"models/{name}.md").read_text()
            for part in (pinned["sha256"], training_of(MODELS, name), *MODELS["forecast"]["credits"]):
                self.assertIn(part, card, name)

    def test_the_file_of_rules_is_that_of_the_model(self):
        self.assertEqual(json.loads((ROOT / "models/vitals-rules.json").read_text()),
                         header_of((ROOT / "models/vitals.ncm").read_bytes())["report_rules"])


def verdicts_in(rows):
    return list(verdicts_of(pd.DataFrame(rows, columns=COLUMNS)))


class Verdicts(unittest.TestCase):
    def test_a_goal_is_absolute_and_worse_is_beyond_chance(self):
        for shipped, new, misses_goal, is_worse in [([9, 8, 9, 7], [1, 0, 2, 1], False, False),
                                                    ([9, 8, 9, 7], [5, 4, 5, 4], True, False),
                                                    ([0, 0, 0, 0], [1, 1, 1, 1], False, True),
                                                    ([0, 1, 0, 1], [0, 0, 0, 4], False, False)]:
            rows = [("healthy simulated", "lossy", seed, side, "baseless", count, 1)
                    for side, counts in (("shipped", shipped), ("new", new))
                    for seed, count in enumerate(counts)]
            verdict = verdicts_in(rows)[0]
            self.assertEqual((verdict.new, verdict.misses_goal, verdict.is_worse),
                             (sum(new) / 4, misses_goal, is_worse), new)

    def test_a_gain_is_measured_from_the_shipped_model_and_no_network_may_lose(self):
        named = {"shipped": {"lan": 70, "wan": 70}, "new": {"lan": 90, "wan": 66}}
        rows = [("random simulated", case, 1, side, "faults_named", count, 100)
                for side, counts in named.items() for case, count in counts.items()]
        self.assertEqual([(each.worst_case, each.new, each.misses_goal) for each in verdicts_in(rows)],
                         [("", 0.78, False), ("wan", 0.66, True)])

    def test_the_probe_fails_if_one_kind_loses_over_a_tenth_whatever_the_others_gain(self):
        shipped = {"omission:node=2": 2, "pause:node=2": 0, "slow-link:node=2": 10, "slow-link:cut=2-3": 10}
        for of_single_links, misses_goal in [(8, False), (7, True)]:
            new = shipped | {"omission:node=2": 10, "slow-link:cut=2-3": of_single_links}
            rows = [("listed", case, 1, side, "named", count, 10)
                    for side, counts in (("shipped", shipped), ("new", new))
                    for case, count in counts.items()]
            verdict = verdicts_in(rows)[-1]
            self.assertEqual([verdict.worst_case] * verdict.misses_goal, ["slow-link"] * misses_goal)

    def test_a_model_with_one_run_is_still_probed_before_and_after_a_warm_up(self):
        warm_ups = {option for trial in trials_of_faults(ACCEPTANCE, range(1, 2)) if trial.group == "listed"
                    for option in trial.case.options if option.startswith("--warm-up")}
        self.assertEqual(warm_ups, {"--warm-up=15s", "--warm-up=310s"})

    def test_default_slow_disks_are_probed_on_noisy_hosts(self):
        probed = [set(trial.case.options) for trial in trials_of_faults(ACCEPTANCE, range(1, 2))]
        for noise in (2, 3):
            wanted = {"--fault=slow-disk@3s+15s:node=2", f"--ns3::HostVitals::Noise={noise}"}
            self.assertTrue(any(wanted <= options for options in probed), noise)

    def test_recordings_are_trained_on_or_chosen_on_or_held_out(self):
        recordings = yaml.safe_load((ROOT / "workflow/recordings/settings.yaml").read_text())["recordings"]
        public = recordings["public"]
        taught = {each["source"] for each in public.values() if each.get("taught")}
        uses = [*taught, *ACCEPTANCE["recorded"], *SIZES["held_out"]["recorded"]]
        self.assertEqual(len(uses), len(set(uses)))
        self.assertLessEqual(set(uses), {each["source"] for each in public.values()})

    def test_each_long_run_has_its_own_seed(self):
        trials = [trial for part in ("random", "healthy") for trial in long_trials(ACCEPTANCE, part)]
        self.assertEqual(len({trial.case.rng_run(trial.seed) for trial in trials}), len(trials))


class ShippedModels(unittest.TestCase):
    def sums_of(self, trials):
        """By figure and detector."""
        has_torch = (PROGRAMS.parent / "lib/libneural-consensus-torch.so").exists()
        detectors = {name: name for name in ["neural", *["lstm"] * has_torch]}
        with tempfile.TemporaryDirectory() as folder:
            how = argparse.Namespace(jobs=1, slurm=False, per_job=1)
            runner = Runner(Path(folder), str(PROGRAMS / "consensus-scenario"), how)
            with runner.lock:
                scores = scores_of_trials("Trials", runner, list(trials), detectors)
        return scores.groupby(["figure", "side"]).part.sum()

    def test_they_tell_loss_in_either_direction_from_a_lie(self):
        listed = ["omission:node=2,loss=0.5", "omission:node=2,direction=in", "byzantine-lying:node=2"]
        settings = {"listed": listed, "fault_s": 15, "lasting": [], "lasting_s": 0, "topologies": ["lan"],
                    "least_probe_runs": 1}
        sums = self.sums_of(trials_of_faults(settings, range(1, 2)))
        self.assertEqual([set(sums[name]) for name in ("named", "kind omission", "accused", "liar_found")],
                         [{3}, {2}, {0}, {1}])

    def test_they_are_calm_on_hosts_that_pause_and_lose_packets(self):
        case = case_of("rough", "--host-stalls=examples/zookeeper-pauses.csv.gz --loss=0.03 --duration=150s")
        self.assertEqual(set(self.sums_of([Trial("recordings", case, 1)])["baseless"]), {0})


if __name__ == "__main__":
    unittest.main()
