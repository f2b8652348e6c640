# SPDX-License-Identifier: MIT
"""Settings that no study reads are refused, and those of the plan reach its programs."""

import copy
import subprocess
import unittest
from pathlib import Path

import yaml

from workflow.plan import settings as plan
from workflow.shared.keys import Refusal, check_keys, known_keys
from workflow.shared.settings import overlaid

ROOT = Path(__file__).parents[3]
DEFAULTS = {name: settings for path in (ROOT / "configs/default.yaml", *ROOT.glob("workflow/*/settings.yaml"))
            for name, settings in yaml.safe_load(path.read_text()).items()}
KNOWN = known_keys(DEFAULTS | plan.KEYS)


class Keys(unittest.TestCase):
    def test_all_that_the_files_say_may_be_given(self):
        check_keys(DEFAULTS, KNOWN)

    def test_so_may_new_names_and_keys_that_similar_tables_have(self):
        for text in (
            "frontier: {runs: {validation: 8}}",
            "frontier_smoke: {options: --nodes=3}",
            "timeouts: {recordings: {mine: mine.csv}}",
            "lockbox: {evaluations: {mine: {command: ./mine, needs: [mine]}}}",
            "false_positives: {neural: {mine: {model: m, key: mistakes, values: [3], decides: forecast}}}",
            "corpus: {catalogue: {lan: {share: 2, draws: {jitter: [1, 5, ms]}}}}",
            "frontier: {detectors: {adr: {knob: {name: timeout, low: 0.11, high: 2}, settings: [{}]}}}",
            "corpus: {parts: {fault-free: {runs: {train: 2}}}}",
            "real_servers: {elections: {from_s: 20}, systems: {etcd: {from_s: 20}}}",
            "timeouts: {runs: {wan: {consul: 300}}}",
            "thesis: {sizes: {thesis: {variable: 0.2}}}",
            "plan_smoke: {neural_detector: {window_size: 5}}",
        ):
            check_keys(yaml.safe_load(text), KNOWN)

    def test_a_misspelt_key_is_refused_with_the_right_one(self):
        for text, refusal in {
            "frontir: {run_s: 60}": r"frontir \(frontier\?\) is no setting",
            "frontier: {runs: {validaton: 8}}": r"frontier.runs.validaton \(validation\?\) is no setting",
            "false_positives: {decides: forecast}": "decides .*is no setting",
            "false_positives: {runs: {rounds: 2}}": "rounds .*is no setting",
            "frontier: {runs: 8}": "frontier.runs is 8: expected keys",
            "frontier: {test: 8}": "frontier.test .*is no setting",
            "false_positives: {neural: {core: {modle: m.ncm}}}": r"core.modle \(model\?\) is no setting",
            "false_positives: {neural: {cor: {model: m.ncm}}}": r"cor \(core\?\) is new: expected its keys",
            "neural_detector: {encoder: {hiden_size: 8}}": r"hiden_size \(hidden_size\?\) is no setting",
            "plan: {networks: {traning: wan}}": r"traning \(training\?\) is no setting",
        }.items():
            with self.assertRaisesRegex(Refusal, refusal):
                check_keys(yaml.safe_load(text), KNOWN)
                plan.plans_of(overlaid(DEFAULTS, yaml.safe_load(text)))

    def test_the_workflow_then_ends_with_one_line(self):
        done = subprocess.run(["/usr/bin/snakemake", "demo", "--snakefile=workflow/Snakefile", "--dry-run",
                               "--config", "frontir=1"], capture_output=True, text=True, cwd=ROOT)
        self.assertEqual((done.returncode, done.stderr.count("\n")), (2, 1), done.stderr)


class Plan(unittest.TestCase):
    def plan_with(self, text):
        return plan.plans_of(overlaid(DEFAULTS, yaml.safe_load(text)))["plan"]

    def test_the_defaults_are_those_of_the_research_plan(self):
        options = plan.training_of(self.plan_with("{}"), "lstm", from_few=False).split()
        wanted = "--window=20 --hidden=64 --latent=32 --classifier=64,32 --epochs=100 --learning-rate=0.001"
        self.assertLessEqual(set(wanted.split()), set(options))

    def test_the_hidden_size_reaches_both_networks(self):
        changed = self.plan_with("neural_detector: {encoder: {hidden_size: '48'}}")
        for model in plan.MODELS:
            self.assertIn("--hidden=48", plan.training_of(changed, model, from_few=False))

    def test_no_two_sets_share_a_seed(self):
        larger = self.plan_with("plan: {runs: {train: 1005, test: 200}}")
        seeds = [seed for runs in plan.SETS for step in plan.steps_of(larger, runs) for seed in step]
        self.assertEqual(len(set(seeds)), 1005 + 2 * 200 + 6 + 2)

    def test_what_cannot_be_is_refused(self):
        for text, refusal in {
            "neural_detector: {classifier: {num_classes: 5}}": "num_classes: expected 6",
            "plan: {networks: {other: lan}}": "two different ones",
            "plan: {runs: {few: 1}}": "plan.runs.few",
        }.items():
            with self.assertRaisesRegex(Refusal, refusal):
                self.plan_with(text)
        edited = copy.deepcopy(DEFAULTS)
        del edited["neural_detector"]["encoder"]["latent_size"]
        with self.assertRaisesRegex(Refusal, "latent_size is missing"):
            plan.plans_of(edited)


if __name__ == "__main__":
    unittest.main()
