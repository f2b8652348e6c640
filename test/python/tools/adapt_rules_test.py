# SPDX-License-Identifier: MIT
"""adapt keeps a part for what the whole cluster gains by it."""

import unittest

import numpy as np
import pandas as pd

from neural_consensus.adapt import decisions, holds
from neural_consensus.adapt.changes import AFTER, AS_QUIET, BEFORE
from neural_consensus.adapt.paired import SIGNIFICANCE, p_value_of
from neural_consensus.adapt.parts import Classifier, Trial
from neural_consensus.adapt.workshop import CHOICE
from neural_consensus.compare.scoring.diagnoses import (FALSE_LENGTH, NOISE, NOISE_LENGTH, OF_KIND,
                                                        OF_RANDOM_KIND)


def scores_of(figures, seeds=3, network="lan"):
    """Each figure has its whole, and its parts before, after and at equal quiet. All seeds have the same."""
    rows = [(network, seed, model, figure, part, whole, 0, False)
            for seed in range(seeds) for figure, (whole, *sides) in figures.items()
            for model, parts in zip((BEFORE, AFTER, AS_QUIET), sides) for part in parts]
    return pd.DataFrame(rows, columns="network seed detector figure part whole squares is_capped".split())


def classifier(false=(1, 1, 1, 1), natural=0, right=(7, 7, 7, 7), right_as_quiet=(7, 7, 7, 7),
               among_faults=(0, 0, 0, 0), links=(1, 1, 0, 0), length_s=3, **sizes):
    """The defaults are the original's counts in four minutes of a seed, and its four slow links."""
    original_links = [1, 1, 0, 0]
    return scores_of({"healthy_baseless": (1 / 60, [1] * 4, false),
                      NOISE: (1 / 60, [1] * 4, [each + natural for each in false]),
                      "baseless_among_faults": (1 / 60, [0] * 4, among_faults),
                      "healthy_baseless_s": (1 / 60, [3] * 4, [length_s] * 4),
                      f"{OF_RANDOM_KIND}pause": (1, *map(each_of_ten, ([7] * 4, right, right_as_quiet))),
                      f"{OF_KIND}slow-link": (1, original_links, links, original_links)}, **sizes)


def each_of_ten(counts):
    return [int(fault < count) for count in counts for fault in range(10)]


def forecast(times, errors, errors_before=3, hours=1):
    return scores_of({"detection_s": (1, [0.2] * 3, times),
                      "false_positives": (hours, [errors_before] * 3, [errors] * 3)})


QUIET = (0, 0, 0, 0)


def healthy_hour(**lengths):
    """Of two models, whose incidents of slow links are false and last so many seconds."""
    rows = [(model, figure, length_s, 1) for model, own in lengths.items() for length_s in own
            for figure in (f"{FALSE_LENGTH}link", f"{NOISE_LENGTH}link")]
    rows += [(model, NOISE, len(own), 1) for model, own in lengths.items()]
    return pd.DataFrame(rows, columns=["detector", "figure", "part", "whole"])


class Rules(unittest.TestCase):
    def check(self, decision, is_adapted, words):
        self.assertIn(words, decision.reason)
        self.assertEqual(decision.is_adapted, is_adapted, decision)
        self.assertEqual(decision.more_data > 1, "prove nothing" in words, decision)

    def test_on_a_classifier(self):
        for scores, is_adapted, words in [
                (classifier(), False, "no significant gain"),
                (classifier(false=QUIET), True, "false incidents fall"),
                (classifier(false=(0, 1, 1, 1)), False, "no significant gain"),
                (classifier(right=(8, 8, 8, 7)), True, "correct diagnoses rise"),
                (classifier(links=(1, 1, 1, 1), seeds=4, right=(6, 7, 7, 7)), True, "slow-link faults rise"),
                (classifier(false=QUIET, right=(6, 7, 7, 7)), True, "false incidents fall"),
                (classifier(false=QUIET, right=(6, 6, 6, 7)), False, "correct diagnoses fall"),
                (classifier(right=(6, 7, 7, 7)), False, "largest loss, the candidate diagnoses 81 of 120"),
                (classifier(false=(2, 2, 2, 1), right=(9, 9, 9, 9)), False, "of natural slowness rise"),
                (classifier(natural=1, right=(9, 9, 9, 9)), False, "of natural slowness rise"),
                (classifier(false=QUIET, among_faults=(1, 1, 1, 0)), False, "among faults rise"),
                (classifier(false=(1, 0, 0, 0), length_s=60), False, "seconds of false incidents rise"),
                (classifier(false=QUIET, links=(1, 0, 0, 0)), True, "false incidents fall"),
                (classifier(right=[10] * 4, links=QUIET), False, "0 of 12 slow-link faults instead of 6"),
                (classifier(false=QUIET, right=[5] * 4, right_as_quiet=[2] * 4), True, "diagnoses rise"),
                (classifier(false=QUIET, seeds=2), False, "88 faults of 2 seeds prove nothing"),
                (pd.concat([classifier(false=QUIET, seeds=2)] * 2), False, "2 seeds prove nothing"),
                (pd.concat([classifier(right=[10] * 4), classifier(right=[6] * 4, network="wan")]), False,
                 "on wan correct diagnoses fall")]:
            with self.subTest(words):
                self.check(decisions.on_classifier(scores.reset_index()), is_adapted, words)

    def test_of_two_candidates_more_diagnoses_win_and_then_fewer_incidents(self):
        candidates = {"quieter": classifier(false=(1, 0, 0, 0)), "quiet": classifier(false=QUIET),
                      "better": classifier(right=[10] * 4)}
        trials = [Trial(CHOICE, name, scores, decisions.on_classifier(scores))
                  for name, scores in candidates.items()]
        self.assertEqual(Classifier(None, {}).best_of(trials[:2]).candidate, "quiet")
        self.assertEqual(Classifier(None, {}).best_of(trials).candidate, "better")

    def test_a_hold_is_the_shortest_that_leaves_one_false_incident_more_than_the_other_has(self):
        for noisy, calm, expected in [([9, 4.25, 3, 1], [], {"link": 4.3}),
                                      ([9, 4.25, 3, 1], [20], {"link": 3.1}),
                                      ([9, 4.25], [1], {}),
                                      ([], [1, 1, 1], {})]:
            scores = healthy_hour(noisy=noisy, calm=calm)
            self.assertEqual(holds.as_quiet_as(scores, "noisy", "calm"), expected)

    def test_on_a_forecast(self):
        sooner, mixed, later = (0.1, 0.15, 0.19), (0.1, 0.15, 0.3), (0.3, 0.3, 0.3)
        for scores, is_adapted, words in [
                (forecast(sooner, 3), True, "detects crashes significantly sooner"),
                (forecast(sooner, 4), True, "detects crashes significantly sooner"),
                (forecast(sooner, 6), False, "exceed the target"),
                (forecast(mixed, 0), False, "does not detect"),
                (forecast(later, 0), False, "significantly later"),
                (forecast(later, 3, errors_before=9), True, "return to their target"),
                (forecast(later, 6, errors_before=9), False, "exceed the target"),
                (forecast(sooner, 0, hours=0.1), False, "prove nothing")]:
            with self.subTest(words):
                self.check(decisions.on_forecast(scores, target=3), is_adapted, words)

    def test_one_bad_seed_does_not_hide_a_missed_target(self):
        scores = forecast((0.1, 0.1, 0.1), 1, errors_before=0)
        scores.loc[scores.eval("seed == 0 and detector == 'after' and figure != 'detection_s'"), "part"] = 60
        self.check(decisions.on_forecast(scores, target=3), False, "exceed the target")

    def test_the_final_test_contradicts_by_harm_or_by_a_loss(self):
        choice = decisions.on_classifier(classifier(false=QUIET))
        for scores, words in [(classifier(false=(0, 1, 1, 1), right=(6, 7, 7, 7)), "^$"),
                              (classifier(false=(2, 1, 1, 1)), "turns into a loss"),
                              (classifier(false=QUIET, links=QUIET), "0 of 12 slow-link")]:
            test = decisions.on_classifier(scores, choice.gains)
            self.assertRegex(decisions.contradiction(choice, test), words)

    def test_equal_models_rarely_differ_even_if_errors_come_in_bursts(self):
        draws = np.random.default_rng(1)
        before, after = draws.poisson(0.07, (2, 200, 60)) * draws.integers(1, 9, (2, 200, 60))
        found = [p_value_of(differences) < SIGNIFICANCE for differences in after - before]
        self.assertLessEqual(np.mean(found), SIGNIFICANCE)


if __name__ == "__main__":
    unittest.main()
