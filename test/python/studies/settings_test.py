"""From the settings of a study to what it runs."""

import unittest

from workflow.shared.settings import families_of, numbers_in, overlaid, sizes_of

CATALOGUE = {"lan": {"number": 1}, "wan": {"number": 2}}


class Settings(unittest.TestCase):
    def test_the_small_form_differs_in_what_it_says_and_in_nothing_else(self):
        config = {"speed": {"runs": {"test": 12, "train": 4}, "options": "--quiet"}, "speed_smoke": {"runs": {"test": 1}}}
        sizes = sizes_of(config, "speed")
        self.assertEqual(sizes["speed"], config["speed"])
        self.assertEqual(sizes["speed_smoke"], {"runs": {"test": 1, "train": 4}, "options": "--quiet"})

    def test_changes_leave_the_base_as_it_is(self):
        base = {"runs": {"test": 12}}
        self.assertEqual(overlaid(base, {"runs": {"test": 1}}), {"runs": {"test": 1}})
        self.assertEqual(base, {"runs": {"test": 12}})

    def test_numbers_may_come_as_texts(self):
        given = numbers_in({"scale": "0.05", "runs": {"test": "3"}, "families": ["lan"], "run_s": 60})
        self.assertEqual(given, {"scale": 0.05, "runs": {"test": 3}, "families": ["lan"], "run_s": 60})

    def test_families_are_those_that_are_asked_for(self):
        self.assertEqual(families_of({"families": "all", "catalogue": CATALOGUE}), ["lan", "wan"])
        self.assertEqual(families_of({"families": ["wan"], "catalogue": CATALOGUE}), ["wan"])

    def test_a_family_that_is_not_in_the_catalogue_is_named(self):
        with self.assertRaisesRegex(ValueError, "family moon: expected one of lan, wan"):
            families_of({"families": ["lan", "moon"], "catalogue": CATALOGUE})

    def test_no_two_families_share_a_number(self):
        with self.assertRaisesRegex(ValueError, "another number for each family"):
            families_of({"families": "all", "catalogue": {**CATALOGUE, "moon": {"number": 1}}})


if __name__ == "__main__":
    unittest.main()
