# SPDX-License-Identifier: MIT
"""adapt keeps a part for what the whole cluster gains by it."""

import unittest
from unittest import mock

import numpy as np
import pandas as pd

from neural_consensus.adapt import decisions
from neural_consensus.adapt.paired import SIGNIFICANCE, p_value_of
from neural_consensus.adapt.parts import Classifier, Trial
from neural_consensus.adapt.workshop import CHOICE, TEST


def scores_of(figures, seeds=3, network="lan"):
    """Each figure has its whole, and its parts before and after. All seeds have the same."""
    rows = [(network, seed, model, figure, part, whole, 0, False)
            for seed in range(seeds) for figure, (whole, *sides) in figures.items()
            for model, parts in zip(("before", "after"), sides) for part in parts]
    return pd.DataFrame(rows, columns="network seed detector figure part whole squares is_capped".split())


def classifier(false=(1, 1, 1, 1), right=(7, 7, 7, 7), among_faults=(0, 0, 0, 0), links=(1, 1), length_s=3,
               **sizes):
    """The defaults are the original's counts in four minutes of a seed, and its two slow links."""
    return scores_of({"healthy_baseless": (1 / 60, [1] * 4, false), "faults_named": (10, [7] * 4, right),
                      "baseless_among_faults": (1 / 60, [0] * 4, among_faults),
                      "healthy_baseless_s": (1 / 60, [3] * 4, [length_s] * 4),
                      "diagnosed:slow-link": (1, [1, 1], links)}, **sizes)


def forecast(times, errors, errors_before=3, hours=1):
    return scores_of({"detection_s": (1, [0.2] * 3, times),
                      "false_positives": (hours, [errors_before] * 3, [errors] * 3)})


QUIET = (0, 0, 0, 0)


def probed_trial(stage, links, found):
    """Of a quiet classifier. `found` has the slow links that are diagnosed before and after."""
    sides = [[1] * count + [0] * (links - count) for count in found]
    scores = pd.concat([classifier(false=QUIET).query("figure != 'diagnosed:slow-link'"),
                        scores_of({"diagnosed:slow-link": (1, *sides)}, seeds=1)], ignore_index=True)
    return Trial(stage, "quiet", scores, decisions.on_classifier(scores))


def final_veto(links, in_choice, in_test):
    choice = probed_trial(CHOICE, links, in_choice)
    with mock.patch.object(Classifier, "judge", return_value=[probed_trial(TEST, links, in_test)]):
        test = Classifier(None, {}).final_test(choice, "quiet.ncm")
    return decisions.contradiction(choice.decision, test.decision)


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
                (classifier(false=QUIET, right=(6, 6, 8, 7)), True, "false incidents fall"),
                (classifier(false=QUIET, right=(6, 6, 6, 7)), False, "correct diagnoses fall"),
                (classifier(false=(2, 2, 2, 1), right=(9, 9, 9, 9)), False, "false incidents rise"),
                (classifier(false=QUIET, among_faults=(1, 1, 1, 0)), False, "among faults rise"),
                (classifier(false=(1, 0, 0, 0), length_s=60), False, "seconds of false incidents rise"),
                (classifier(false=QUIET, links=(1, 0)), False, "3 of 6 slow-link faults instead of 6"),
                (classifier(false=QUIET, seeds=2), False, "80 faults of 2 seeds prove nothing"),
                (pd.concat([classifier(false=QUIET, seeds=2)] * 2), False, "2 seeds prove nothing"),
                (pd.concat([classifier(right=[10] * 4), classifier(right=[6] * 4, network="wan")]), False,
                 "on wan correct diagnoses fall")]:
            with self.subTest(words):
                self.check(decisions.on_classifier(scores.reset_index()), is_adapted, words)

    def test_of_two_candidates_the_one_with_fewer_false_incidents_wins(self):
        trials = [Trial(CHOICE, name, scores, None) for name, scores in [
            ("eager", classifier(right=[10] * 4)), ("quiet", classifier(false=QUIET)),
            ("quiet and better", classifier(false=QUIET, right=[8] * 4))]]
        self.assertEqual(Classifier(None, {}).best_of(trials).candidate, "quiet and better")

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
                              (classifier(false=QUIET, links=(0, 0)), "0 of 6 slow-link")]:
            self.assertRegex(decisions.contradiction(choice, decisions.on_classifier(scores)), words)

    def test_the_final_veto_counts_the_losses_of_both_probes(self):
        for links, in_choice, in_test, veto in [(24, (9, 8), (9, 6), "^$"),
                                                (24, (9, 7), (9, 6), "13 of 48 slow-link .* instead of 18"),
                                                (24, (9, 20), (9, 4), "4 of 24"),
                                                (6, (6, 5), (6, 5), "^$"),
                                                (6, (6, 4), (6, 5), "9 of 12"),
                                                (6, (6, 6), (6, 3), "9 of 12"),
                                                (6, (0, 0), (2, 0), "0 of 6 slow-link .* instead of 2"),
                                                (6, (0, 0), (1, 0), "0 of 6"),
                                                (6, (2, 2), (2, 0), "0 of 6"),
                                                (6, (2, 2), (1, 0), "^$"),
                                                (6, (0, 0), (0, 0), "^$"),
                                                (6, (2, 6), (6, 0), "0 of 6")]:
            with self.subTest(in_choice=in_choice, in_test=in_test):
                self.assertRegex(final_veto(links, in_choice, in_test), veto)

    def test_a_fall_to_zero_is_vetoed_in_the_choice(self):
        for after, is_adapted, words in [(1, True, "false incidents fall"), (0, False, "0 of 6 slow-link")]:
            self.check(probed_trial(CHOICE, 6, (2, after)).decision, is_adapted, words)

    def test_equal_models_rarely_differ_even_if_errors_come_in_bursts(self):
        draws = np.random.default_rng(1)
        before, after = draws.poisson(0.07, (2, 200, 60)) * draws.integers(1, 9, (2, 200, 60))
        found = [p_value_of(differences) < SIGNIFICANCE for differences in after - before]
        self.assertLessEqual(np.mean(found), SIGNIFICANCE)


if __name__ == "__main__":
    unittest.main()
