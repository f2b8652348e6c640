# SPDX-License-Identifier: MIT
"""adapt keeps a part for what the whole cluster gains by it."""

import csv
import tempfile
import unittest
from pathlib import Path

import numpy as np
import pandas as pd

from neural_consensus.adapt import decisions
from neural_consensus.adapt.changes import AFTER, BEFORE
from neural_consensus.adapt.paired import SIGNIFICANCE, p_value_of, paired
from neural_consensus.compare.scoring import diagnoses
from neural_consensus.compare.scoring.diagnoses import (DIAGNOSED, FALSE_SECONDS, NOISE, OF_KIND,
                                                        OF_RANDOM_KIND)


def scores_of(figures, seeds=3, network="lan"):
    """Each figure has its whole, and its parts before and after. All seeds have the same."""
    rows = [(network, seed, model, figure, part, whole, 0, False)
            for seed in range(seeds) for figure, (whole, *sides) in figures.items()
            for model, parts in zip((BEFORE, AFTER), sides) for part in parts]
    return pd.DataFrame(rows, columns="network seed detector figure part whole squares is_capped".split())


def classifier(false=(1, 0, 0, 0), natural=(0, 0, 0, 0), right=(7, 7, 7, 7), among_faults=(0, 0, 0, 0),
               links=(1, 1, 1, 1, 1), probed=(1, 1, 0, 0), length_s=3, false_before=(1, 0, 0, 0), **sizes):
    """The defaults are the original's counts in a seed: in four stretches of five minutes, among four times
    ten random pauses, and among the slow links that are random or of the probe."""
    pauses, all_links = (each_of_ten([7] * 4), each_of_ten(right)), ([1] * 5, list(links))
    return scores_of({"healthy_baseless": (1 / 12, false_before, false),
                      NOISE: (1 / 12, false_before, np.add(false, natural)),
                      "baseless_among_faults": (1 / 12, [0] * 4, among_faults),
                      FALSE_SECONDS: (1 / 12, np.multiply(false_before, 3), np.multiply(false, length_s)),
                      DIAGNOSED: (1, pauses[0] + all_links[0], pauses[1] + all_links[1]),
                      f"{OF_RANDOM_KIND}pause": (1, *pauses), f"{OF_RANDOM_KIND}slow-link": (1, *all_links),
                      f"{OF_KIND}slow-link": (1, [1, 1, 0, 0], probed)}, **sizes)


def calmed(false_before=(1, 1, 1, 1), **others):
    """A candidate without any false incident."""
    return classifier(false=QUIET, false_before=false_before, **others)


def each_of_ten(counts):
    return [int(fault < count) for count in counts for fault in range(10)]


def forecast(times, errors, errors_before=3, hours=1):
    return scores_of({"detection_s": (1, [0.2] * 3, times),
                      "false_positives": (hours, [errors_before] * 3, [errors] * 3)})


QUIET = (0, 0, 0, 0)


class Rules(unittest.TestCase):
    def check(self, decision, is_adapted, words):
        self.assertIn(words, decision.reason)
        self.assertEqual(decision.is_adapted, is_adapted, decision)
        self.assertEqual(decision.more_data > 1, "prove nothing" in words, decision)

    def test_on_a_classifier(self):
        for scores, is_adapted, words in [
                (classifier(), False, "no significant gain"),
                (classifier(false=QUIET), False, "no significant gain"),
                (calmed(), True, "false incidents fall significantly from 12.0 to 0.0 an hour (p = 0.00049)"),
                (classifier(right=(8, 8, 8, 7)), True, "from 99 to 108 of 135 (p = 0.0039)"),
                (classifier(right=(8, 7, 7, 7)), False, "rise from 99 to 102 of 135 (p = 0.25)"),
                (classifier(false=(2, 1, 1, 1), right=[9] * 4), False, "false incidents rise"),
                (classifier(natural=(1, 1, 0, 0), right=[9] * 4), False, "needless incidents rise"),
                (classifier(natural=(9, 0, 0, 0), right=[9] * 4), False, "rise from 3.0 to 30.0"),
                (classifier(natural=(1, 0, 0, 0), right=[9] * 4), True, "random faults rise"),
                (calmed(among_faults=(1, 1, 1, 1)), False, "among faults rise"),
                (classifier(length_s=60, right=[9] * 4, seeds=6), False, "seconds of false incidents rise"),
                (calmed(seeds=2), False, "90 random faults of 2 seeds prove nothing"),
                (pd.concat([calmed(seeds=2)] * 2), False, "2 seeds prove nothing"),
                (pd.concat([classifier(right=[10] * 4), classifier(right=[6] * 4, network="wan")]), False,
                 "on wan correct diagnoses of random faults fall")]:
            with self.subTest(words):
                self.check(decisions.on_classifier(scores.reset_index()), is_adapted, words)

    def test_the_probe_can_only_veto(self):
        for scores, is_adapted, words in [
                (classifier(probed=[1] * 4, seeds=9), False, "no significant gain"),
                (classifier(probed=[1] * 4, links=[0] * 5, right=[10] * 4), False,
                 "0 of 15 slow-link faults among the random ones instead of 15"),
                (classifier(probed=QUIET, right=[10] * 4), False, "0 of 12 slow-link faults of the probe"),
                (classifier(probed=(1, 0, 0, 0), right=[10] * 4), True, "random faults rise")]:
            with self.subTest(words):
                self.check(decisions.on_classifier(scores), is_adapted, words)

    def test_quiet_may_cost_two_points_and_more_only_in_place_of_an_unusable_original(self):
        one_lost = calmed()
        one_lost.loc[one_lost.query(f"figure == '{DIAGNOSED}' and detector == 'after'").index[0], "part"] = 0
        fewer, unusable = (6, 7, 7, 7), (9, 9, 9, 9)
        for scores, is_adapted, words in [
                (one_lost, True, "false incidents fall"),
                (calmed(right=fewer), False, "fall from 99 to 96 of 135"),
                (calmed(right=fewer, false_before=unusable), True, "false incidents fall"),
                (classifier(right=fewer, false_before=unusable, false=[6] * 4), False, "fall from 99 to 96")]:
            with self.subTest(words):
                self.check(decisions.on_classifier(scores), is_adapted, words)

    def test_one_long_false_incident_is_no_significant_rise(self):
        spell = {"detector": "lstm", "start_s": 10, "opened_s": 10, "closed_s": 315, "false_s": 305,
                 "baseless": 1, "congested": 0}
        with tempfile.TemporaryDirectory() as folder:
            with Path(folder, "incident-spells.csv").open("w") as file:
                csv.writer(file).writerows([spell, spell.values()])
            for name in ("incidents.csv", "faults.csv"):
                Path(folder, name).touch()
            scores = pd.DataFrame(diagnoses.scores_of(Path(folder), ["neural", "lstm"], "healthy", 0, 600))
        scores = scores.assign(network="lan", seed=1).replace({"neural": BEFORE, "lstm": AFTER})
        change = paired(scores, FALSE_SECONDS)
        self.assertAlmostEqual(change.after, 6 * 305)
        self.assertEqual(change.p_value, 1)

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
        choice = decisions.on_classifier(calmed())
        for scores, words in [(classifier(), "^$"),
                              (classifier(false=(2, 0, 0, 0)), "turns into a loss"),
                              (calmed(right=(6, 7, 7, 7)), "fall from 99 to 96"),
                              (calmed(probed=QUIET), "0 of 12 slow-link")]:
            test = decisions.on_classifier(scores)
            self.assertRegex(decisions.contradiction(choice, test), words)

    def test_equal_models_rarely_differ_even_if_errors_come_in_bursts(self):
        draws = np.random.default_rng(1)
        before, after = draws.poisson(0.07, (2, 200, 60)) * draws.integers(1, 9, (2, 200, 60))
        found = [p_value_of(differences) < SIGNIFICANCE for differences in after - before]
        self.assertLessEqual(np.mean(found), SIGNIFICANCE)


if __name__ == "__main__":
    unittest.main()
