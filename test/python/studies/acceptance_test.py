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

from neural_consensus.sweep.runner import Runner
from workflow.acceptance.goals import verdicts_of
from workflow.acceptance.runs import COLUMNS, scores_of_trials
from workflow.acceptance.trials import Trial, healthy_trials, trials_of_faults, trials_on_radios
from workflow.models.card import header_of
from workflow.models.recipes import training_of
from workflow.shared.presets import case_of
from workflow.shared.shard import sha256_of

ROOT = Path(__file__).parents[3]
PROGRAMS = ROOT / os.environ.get("NC_PROGRAMS", "build/bin")
MODELS = yaml.safe_load((ROOT / "workflow/models/settings.yaml").read_text())["models"]
ACCEPTANCE = yaml.safe_load((ROOT / "workflow/acceptance/settings.yaml").read_text())["acceptance"]


class Recipes(unittest.TestCase):
    def test_each_model_and_its_card_have_the_hash_the_recipe_and_the_credits(self):
        self.assertEqual({path.stem for path in ROOT.glob("models/*.ncm")}, set(MODELS["shipped"]))
        for name, pinned in MODELS["shipped"].items():
            self.assertEqual(sha256_of(ROOT / f"models/{name}.ncm"), pinned["sha256"], name)
            card = (ROOT / f"models/{name}.md").read_text()
            for part in (pinned["sha256"], training_of(MODELS, name), *MODELS["forecast"]["credits"]):
                self.assertIn(part, card, name)

    def test_the_files_of_rules_are_those_of_the_models(self):
        for name in MODELS["report_prices"]:
            self.assertEqual(json.loads((ROOT / f"models/{name}-rules.json").read_text()),
                             header_of((ROOT / f"models/{name}.ncm").read_bytes())["report_rules"])


def scores_in(rows, detector="neural"):
    return pd.DataFrame(rows, columns=COLUMNS).assign(detector=detector)


class Verdicts(unittest.TestCase):
    def test_a_goal_is_absolute_and_worse_is_beyond_chance(self):
        for shipped, new, misses_goal, is_worse in [([9, 8, 9, 7], [1, 0, 2, 1], False, False),
                                                    ([9, 8, 9, 7], [5, 4, 5, 4], True, False),
                                                    ([0, 0, 0, 0], [1, 1, 1, 1], False, True),
                                                    ([0, 1, 0, 1], [0, 0, 0, 4], False, False)]:
            rows = [("healthy rough", "lossy", seed, side, "baseless", count, 1)
                    for side, counts in (("shipped", shipped), ("new", new))
                    for seed, count in enumerate(counts)]
            verdict = next(verdicts_of(scores_in(rows)))
            self.assertEqual((verdict.new, verdict.misses_goal, verdict.is_worse),
                             (sum(new) / 4, misses_goal, is_worse), new)

    def test_the_worst_healthy_case_may_be_a_standard_one(self):
        rows = [(trial.group, trial.case.name, 1, side, "baseless", 60 * (trial.case.name == "shifting"), 1)
                for trial in healthy_trials(ACCEPTANCE, range(1, 2)) for side in ("shipped", "new")]
        missed = [each for each in verdicts_of(scores_in(rows)) if each.misses_goal]
        self.assertEqual([(each.worst_case, each.new) for each in missed], [("", 3), ("shifting", 60)])

    def test_the_probe_fails_if_one_kind_loses_over_a_tenth_whatever_the_others_gain(self):
        shipped = {"omission:node=2": 2, "pause:node=2": 0, "slow-link:node=2": 10, "slow-link:cut=2-3": 10}
        for of_single_links, misses_goal in [(8, False), (7, True)]:
            new = shipped | {"omission:node=2": 10, "slow-link:cut=2-3": of_single_links}
            rows = [("listed", case, 1, side, "named", count, 10)
                    for side, counts in (("shipped", shipped), ("new", new))
                    for case, count in counts.items()]
            verdict = next(verdicts_of(scores_in(rows)))
            self.assertEqual((verdict.worst_case, verdict.misses_goal), ("slow-link", misses_goal))

    def test_a_model_with_one_run_is_still_probed_before_and_after_a_warm_up(self):
        warm_ups = {option for trial in trials_of_faults(ACCEPTANCE, range(1, 2)) if trial.group == "listed"
                    for option in trial.case.options if option.startswith("--warm-up")}
        self.assertEqual(warm_ups, {"--warm-up=15s", "--warm-up=310s"})

    def test_default_slow_disks_are_probed_on_noisy_hosts(self):
        probed = [set(trial.case.options) for trial in trials_of_faults(ACCEPTANCE, range(1, 2))]
        for noise in (2, 3):
            wanted = {"--fault=slow-disk@3s+15s:node=2", f"--ns3::HostVitals::Noise={noise}"}
            self.assertTrue(any(wanted <= options for options in probed), noise)

    def test_each_recorded_network_is_laid_on_hosts_and_gets_faults_of_links(self):
        settings = ACCEPTANCE | {"data": "data"}
        networks = {trial.case.value_of("topology") for trial in healthy_trials(settings, range(1, 2))
                    if ".csv" in (trial.case.value_of("topology") or "")}
        trials = list(trials_on_radios(settings, range(1, 2)))
        self.assertEqual({trial.case.value_of("topology") for trial in trials}, networks)
        self.assertEqual([name.partition(":")[0] for name in networks], ["radios"] * 4)
        rows = [(trial.group, trial.case.name, trial.seed, side, "named", side == "shipped", 1)
                for trial in trials for side in ("shipped", "new")]
        self.assertEqual([(each.measure, each.is_worse) for each in verdicts_of(scores_in(rows))],
                         [("link faults named: recordings", True)])

    def test_the_lstm_may_have_twice_the_false_incidents_except_on_recordings(self):
        for group, count, misses in [("healthy rough", 2, [True, False]), ("recordings", 4, [True, True])]:
            rows = [(group, "lossy", 1, side, "baseless", count, 1) for side in ("shipped", "new")]
            self.assertEqual([next(verdicts_of(scores_in(rows, name), name)).misses_goal
                              for name in ("neural", "lstm")], misses, group)

    def test_the_lstm_stays_within_three_points_of_the_new_gru_on_their_common_runs(self):
        def rows_of(named_by_seed):
            return [("standard", "lan", seed, side, "faults_named", named if side == "new" else 50, 100)
                    for seed, named in enumerate(named_by_seed) for side in ("shipped", "new")]

        for of_gru, of_lstm, misses_goal in [([82, 60], [78], True), ([72, 99], [70], False)]:
            scores = pd.concat([scores_in(rows_of(of_gru)), scores_in(rows_of(of_lstm), "lstm")])
            self.assertEqual(next(verdicts_of(scores, "lstm")).misses_goal, misses_goal, of_lstm)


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
        self.assertEqual([set(sums[name]) for name in ("named", "accused", "liar_found")], [{3}, {0}, {1}])

    def test_they_are_calm_on_hosts_that_pause_and_lose_packets(self):
        case = case_of("rough", "--host-stalls=examples/zookeeper-pauses.csv.gz --loss=0.03 --duration=150s")
        self.assertEqual(set(self.sums_of([Trial("recordings", case, 1)])["baseless"]), {0})


if __name__ == "__main__":
    unittest.main()
