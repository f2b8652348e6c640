"""Healthy peers that are accused: conditions, and what counts as a class named wrongly."""

import unittest

import pandas as pd

from workflow.false_positives.preset import conditions_of, with_each_limit
from workflow.shared.named import named_in


class Plan(unittest.TestCase):
    def test_a_condition_is_a_network_at_a_level_unless_one_of_them_is_null(self):
        sweep = {"networks": {"lan": None, "wan": "--topology=wan"}, "levels": {"low": "--jitter=1ms", "high": None}}
        (case,) = conditions_of({"options": "--nodes=3", "sweeps": {"jitter": sweep}}).case
        self.assertEqual((case.name, case.options), ("wan, jitter low", ("--topology=wan", "--jitter=1ms", "--nodes=3")))

    def test_the_neural_detector_runs_with_each_limit(self):
        self.assertEqual(
            with_each_limit({"core": "neural:model=m"}, [1, 10]),
            {"core": "neural:model=m,false-alarms=1", "core, limit 10": "neural:model=m,false-alarms=10"},
        )


class Named(unittest.TestCase):
    def test_each_change_to_a_class_counts_once_and_healthy_ones_do_not(self):
        classes = ["slow", "healthy", "slow", "slow", "crashed", "healthy"]
        verdicts = pd.DataFrame({"time_s": range(6), "detector": "neural", "observer": 1, "target": 2, "class": classes})
        other = verdicts.assign(target=3)
        found = named_in(pd.concat([verdicts, other]), 1).set_index("class")["count"]
        self.assertEqual(dict(found), {"slow": 2, "crashed": 2})


if __name__ == "__main__":
    unittest.main()
