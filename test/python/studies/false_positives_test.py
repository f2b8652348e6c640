"""Healthy peers that are accused: the conditions and the detectors of the study."""

import unittest

from workflow.false_positives.preset import conditions_of, with_each_limit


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


if __name__ == "__main__":
    unittest.main()
